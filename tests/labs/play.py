"""Plays one lab without a page. It must pass, or with an injected bug violate the invariant that the lab names."""

import argparse
import os
import re
import subprocess
import sys
from pathlib import Path

options = argparse.ArgumentParser(description=__doc__)
options.add_argument("lab")
options.add_argument("bug", nargs="?")
options.add_argument("--chapter", default="core")
options.add_argument("--sim", action="store_true")
options.add_argument("--documented", action="store_true", help="the lab is an example in docs/labs.md")
options = options.parse_args()
root = Path(__file__).resolve().parents[2]
scratch = Path(os.environ["TMPDIR"])

if options.documented:
    text = re.search(rf"^```yaml\n(name: {options.lab}\n.*?)^```", (root / "docs/labs.md").read_text(), re.M | re.S)[1]
    (scratch / options.lab).mkdir()
    (scratch / options.lab / "lab.yaml").write_text(text)
    os.environ["ORRERY_LABS"] = str(scratch)
else:
    text = (root / "labs" / options.lab / "lab.yaml").read_text()

command = [f"{os.environ['ORRERY_BIN']}/orrery", "run", options.lab, "--headless", "--record", str(scratch / "run.orr")]
command += ["--chapter", options.chapter] + ["--sim"] * options.sim + (["--bug", options.bug] if options.bug else [])
run = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
print(*command, f"\nORRERY_SEED={os.environ.get('ORRERY_SEED')}\n{run.stdout}")

if run.returncode != (1 if options.bug else 0):
    sys.exit(f"the lab exited with {run.returncode}")
if options.bug:
    checker, invariant = re.search(rf"^  - flaw: {options.bug}\s.*?^    refutes: (\S+)/(\S+)", text, re.M | re.S).groups()
    if not re.search(rf"^orrery: .*{checker}[ /]{invariant}\b.*\be[0-9]+", run.stdout, re.M):
        sys.exit(f"the lab did not report a violation of {checker}/{invariant} with the events that show it")
elif "The lab expects" in run.stdout:
    sys.exit("a prediction had another outcome than the one that the lab explains")
