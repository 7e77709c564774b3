"""Installs the real DistilBERT into the build folder, and compares it with `transformers` (see tests/oracle)."""

import json
import os
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
CACHE = Path(os.environ["ORRERY_BUILD"], "cache")
*GUESSES, COMPARISON = map(json.loads, Path(__file__).with_name("reference.jsonl").read_text().splitlines())
TOLERANCE = 0.04  # The reference has 32-bit weights.
SPAIN = "I left Spain and grew up in France, so I speak _."
DEADLINE_S = 120


def orrery(*words, code=0, cache=CACHE, **variables):
    done = subprocess.run([ORRERY, *words], env={**os.environ, "XDG_CACHE_HOME": str(cache), **variables}, capture_output=True, text=True, check=False)
    assert done.returncode == code, f"{words} ended with {done.returncode}: {done.stdout}{done.stderr}"
    return done.stdout + done.stderr


def setUpModule():
    orrery("model", "install")


class Case(unittest.TestCase):
    def assert_close(self, numbers, expected, tolerance=TOLERANCE):
        self.assertLess(max(abs(a - b) for a, b in zip(numbers, expected, strict=True)), tolerance)

    def assert_guesses(self, probabilities, case):
        """A token that is missing from a top ten can be at most as likely as the tenth."""
        expected = dict(zip(case["guesses"], case["probabilities"]))
        ids = {*probabilities, *expected}
        self.assert_close(*([side.get(i, min(side.values())) for i in ids] for side in (probabilities, expected)))


class Fill(Case):
    def test_sentences(self):
        for case in (case for case in GUESSES if "attention" not in case):
            with self.subTest(case["settings"]["text"]):
                result = json.loads(orrery("model", "fill", "--json", case["settings"]["text"]))
                self.assertEqual(result["ids"], case["ids"])
                self.assert_guesses({guess["id"]: guess["probability"] for guess in result["guesses"]}, case)

    def test_bad_texts(self):
        for text, message in (("", "no blank"), ("No blank.", "no blank"), ("_ and [MASK]", "2 blanks"), ("a " * 62 + "_", "65 tokens")):
            self.assertIn(message, orrery("model", "fill", text, code=2))
        self.assertEqual(len(orrery("model", "fill", "a " * 61 + "_").splitlines()), 10)

    def test_text_as_people_type_it(self):
        self.assertEqual(orrery("model", "fill", "\ufeffThe user_name is\u200b ___."), orrery("model", "fill", "The user_name is [MASK]."))

    def test_insults_are_withheld(self):
        self.assertIn("(withheld)", orrery("model", "fill", "He called her a _."))

    def test_one_changed_byte_is_noticed(self):
        with tempfile.TemporaryDirectory() as folder:
            orrery("model", "install", "--from", CACHE / "orrery", cache=folder)
            with open(f"{folder}/orrery/distilbert-upper.bin", "r+b") as file:
                file.seek(1000000)
                file.write(b"damage")
            self.assertIn("damaged", orrery("model", "fill", "A _.", code=2, cache=folder))
            self.assertIn("SHA-256", orrery("model", "install", "--from", f"{folder}/orrery", code=1, cache=f"{folder}/other"))

    def test_only_an_intact_file_in_the_hugging_face_cache_needs_no_download(self):
        table = (CACHE / "orrery/distilbert-tokens.bin").read_bytes()
        first = table.index(b"[PAD]\0")  # The installed table has 20 bytes for each token.
        vocabulary = b"".join(table[at:at + 20].rstrip(b"\0") + b"\n" for at in range(first, first + 20 * 30522, 20))
        with tempfile.TemporaryDirectory() as folder:
            (snapshot := Path(folder, "hub/models--distilbert-base-uncased/snapshots/any")).mkdir(parents=True)
            for contents, first_download in (vocabulary, "model.safetensors"), (vocabulary.upper(), "vocab.txt"):
                (snapshot / "vocab.txt").write_bytes(contents)
                said = orrery("model", "install", code=1, cache=folder, HF_HOME=folder, HF_HUB_CACHE="", HF_ENDPOINT=f"file://{folder}")
                self.assertIn(f"{first_download} failed", said)


class Module(Case):
    def start(self, *flags):
        command = [ORRERY, "sandbox", "distilbert", "--headless", "--json", *flags]
        self.process = self.enterContext(subprocess.Popen(command, env={**os.environ, "XDG_CACHE_HOME": str(CACHE)}, stdout=subprocess.PIPE))
        self.addCleanup(self.process.terminate)
        self.recording = json.loads(self.process.stdout.readline())["recording"]

    def set(self, **settings):
        words = (f"{key}={','.join(map(str, value)) if isinstance(value, list) else value}" for key, value in settings.items())
        self.command = orrery("set", "n1", *words).split()[0].removeprefix("e")

    def events(self, pattern):
        """Waits for the events that follow the latest command."""
        deadline = time.monotonic() + DEADLINE_S
        while not (lines := orrery("timeline", "--from", self.command, "--pattern", f"distilbert.{pattern}", "--json")):
            self.assertLess(time.monotonic(), deadline, pattern)
            time.sleep(0.02)  # This polls for the event.
        return [json.loads(line)["trace"] for line in lines.splitlines()]

    def check(self, code):
        """Checking a recording needs no weights."""
        orrery("end")
        self.process.wait()
        return orrery("check", self.recording, code=code, cache=os.devnull)

    def test_hiding_windows_and_swaps(self):
        self.start()
        for case in (case for case in GUESSES if "attention" in case):
            with self.subTest(case["settings"]):
                self.set(**{"hide": [], "window": 0, "swap_keys": [], "swap_values": [], **case["settings"]})
                [head], [prediction] = self.events("Head"), self.events("Prediction")
                self.assert_guesses({guess["id"]: guess["score"] for guess in prediction["guesses"]}, case)
                n, blank = head["tokens"], prediction["blank"]
                self.assert_close(head["weights"][blank * n:(blank + 1) * n], case["attention"])
        self.assertIn("softmax of its masked", self.check(0))

    def test_if_hidden_predicts_what_hiding_does(self):
        self.start()
        self.set(text=SPAIN, if_hidden="true")
        [trial] = self.events("IfHidden position=3")
        self.set(hide=[3], if_hidden="false")
        self.assertEqual(self.events("Prediction")[0]["guesses"][0]["score"], trial["probability"])

    def test_embeddings(self):
        self.start()
        self.set(**dict(zip(("text_a", "text_b", "text_c"), COMPARISON["texts"])))
        [result] = self.events("Comparison")
        self.assertEqual([text["followed"] for text in result["texts"]], COMPARISON["follow"])
        self.assertEqual(result["texts"][0]["neighbors"][0]["text"], "banks")
        for pair in "c_to_a", "c_to_b":
            self.assertEqual(result[pair][0], 1)
            self.assert_close(result[pair][2:], COMPARISON[pair], 0.01)

    def test_bad_texts_are_rejected(self):
        self.start()
        for text, hide, message in ((" ", [], "no tokens"), ("_ _", [], "2 blanks"), ("a " * 63, [], "63 tokens"), ("a _", [4], "no position 4")):
            self.set(text=text, hide=hide)
            self.assertIn(message, self.events("Rejected")[0]["why"])

    def test_underscores(self):
        self.start()
        self.set(text="a_b ___")
        self.assertEqual([token["text"] for token in self.events("Prediction")[0]["tokens"][1:-1]], ["a", "_", "b", "[MASK]"])

    def test_the_checker_catches_an_ignored_mask(self):
        self.start("--bug", "ignored-mask")
        self.set(text=SPAIN, head=8, hide=[8])
        self.events("Head")
        self.assertIn("the query, the keys and the mask give", self.check(1))

    def test_a_link_names_the_missing_model(self):
        self.start()
        self.set(text="Cats chase _.")
        self.events("Prediction")
        link = orrery("share").split()[0]
        self.assertIn("exactly", orrery("open", link, "--headless"))
        self.assertIn("needs DistilBERT, but the model is not installed", orrery("open", link, "--headless", code=2, cache=os.devnull))


unittest.main()
