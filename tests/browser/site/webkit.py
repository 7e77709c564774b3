"""Uses the static site in WebKitGTK, which has Safari's engine. Playwright cannot drive Debian's build, so this uses WebDriver."""

import functools
import glob
import http.server
import os
import threading
import unittest

from selenium import webdriver
from selenium.webdriver.common.by import By
from selenium.webdriver.support import expected_conditions
from selenium.webdriver.support.wait import WebDriverWait

TIMEOUT_S = 180
SOLUTION = """const node = require('./orrery');
node.on('generate', (request) => node.reply(request, { id: `${request.src}-${request.body.msg_id}` }));
node.run();"""


class Site(unittest.TestCase):
    def setUp(self):
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=os.environ["ORRERY_SITE"])
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        self.address = f"http://127.0.0.1:{server.server_port}/"
        options = webdriver.WebKitGTKOptions()
        options.binary_location = glob.glob("/usr/lib/*/webkit2gtk-*/MiniBrowser")[0]
        options.add_argument("--automation")
        self.browser = self.enterContext(webdriver.WebKitGTK(options=options))
        self.browser.set_window_size(1366, 900)

    def find(self, selector, by=By.CSS_SELECTOR):
        return WebDriverWait(self.browser, TIMEOUT_S).until(expected_conditions.element_to_be_clickable((by, selector)), selector)

    def text(self, start, tag="*"):
        return self.find(f"//{tag}[starts-with(normalize-space(), '{start}')]", By.XPATH)

    def test_a_walkthrough_a_cluster_and_a_program(self):
        self.browser.get(f"{self.address}#/lab/heartbeat?seed=1")
        self.assertEqual(self.find(".say .term").value_of_css_property("text-decoration-line"), "underline")

        self.browser.get(f"{self.address}#/sandbox/heartbeat?seed=1")
        self.text("Kill", "button").click()
        self.text("Restart", "button").click()
        self.text("Take the lab", "a")

        self.browser.execute_script("localStorage.setItem('orrery-code-id-generator', arguments[0])", SOLUTION)
        self.browser.get(f"{self.address}#/assignment/id-generator")
        self.text("Run", "button").click()
        self.text("The partitions scenario passed")


if __name__ == "__main__":
    unittest.main()
