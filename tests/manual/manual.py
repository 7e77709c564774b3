"""manual.py ROOT ORRERY [PAGE...]: types the commands in README.md and docs/*.md as they are written.

A page fails if a command does not have the effect that pages.py describes, or if the page and
pages.py list different commands. Pages run side by side, each in its own home folder.
Prints "ok WHAT", "not ok WHAT" or "skip WHAT: WHY"."""

import glob
import itertools
import os
import re
import signal
import sys
from concurrent.futures import ThreadPoolExecutor

from pages import PAGES
from reader import Failure, Reader

# Most pages spend their time waiting for timeouts, so more of them can run than there are cores.
PAGES_AT_ONCE = 3 * len(os.sched_getaffinity(0))


def commands(text):
    """The lines of shell blocks, and the first column of tables headed "Command | Effect"."""
    for block in re.finditer(r"^```sh\n((?s:.*?))^```|^\| Command \| Effect \|\n((?:\|.*\n)+)", text, re.M):
        lines = block[1].splitlines() if block[1] else re.findall(r"^\| `(.*?)` \|", block[2], re.M)
        yield from (line for line in lines if line)


def mismatch(lines, steps):
    """Why the steps do not cover the page's commands, or None."""
    bare = (re.sub(r"\s+#.*", "", line) for line in lines)
    for line, step in itertools.zip_longest(bare, steps):
        if step is None or line != step.line:
            return f"the page has {line!r} where pages.py has {step and step.line!r}"
        if not (step.skip or step.shows or step.then):
            return f"pages.py asserts no effect of {line!r}"
        if re.search(r"--sim\b|orrery sim\b", line) and "--seed" not in line:
            return f"{line!r} is simulated but has no seed"
    return None


def check_page(root, orrery, name):
    """The lines to print. A page stops at its first failure, because later steps depend on it."""
    with open(f"{root}/{name}", encoding="utf-8") as page:
        text = page.read()
    lines, steps = list(commands(text)), PAGES.get(name, [])
    if why := mismatch(lines, steps):
        return [f"not ok {name}: {why}"]
    report = []
    with Reader(root, orrery) as reader:
        for lab in re.finditer(r"^```yaml\n(name: (\S+)\n.*?)^```", text, re.M | re.S):
            reader.write(f"labs/{lab[2]}/lab.yaml", lab[1])
        for line, step in zip(lines, steps):
            if step.skip:
                report.append(f"skip {name}: {step.line}: {step.skip}")
                continue
            try:
                reader.type(line, step)
            except Failure as why:
                return [*report, f"not ok {name}: {step.line}\n{why}"]
            report.append(f"ok {name}: {step.line}")
    return report


def main():
    root, orrery, *wanted = sys.argv[1:]
    names = list(dict.fromkeys([*PAGES, *sorted(glob.glob("docs/*.md", root_dir=root))]))
    by_name = {alias: name for name in names for alias in (name, os.path.basename(name), os.path.basename(name)[:-3])}
    if unknown := [name for name in wanted if name not in by_name]:
        print(f"There is no page {unknown[0]!r}. The pages are: {' '.join(names)}")
        return 2
    # A shell's background job ignores SIGINT. The terminals would inherit that, and each would end only at its timeout.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    failed = False
    with ThreadPoolExecutor(PAGES_AT_ONCE) as pool:
        for report in pool.map(lambda name: check_page(root, orrery, by_name[name]), wanted or names):
            for line in report:
                print(line, flush=True)
                failed |= line.startswith("not ok")
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
