"""Runs the standard linters on every file that is not in older.txt. As in checks.py, a check yields findings."""

import collections
import concurrent.futures
import functools
import hashlib
import itertools
import json
import os
import pathlib
import re
import shutil
import subprocess

from checks import clang_fits, files

OLDER = "tests/tidy/older.txt"
FILES_PER_BATCH = 8
# Matches "path:line:column: message". A note without a rule name belongs to the previous finding.
FINDING = re.compile(r"^([^:\s]+):(\d+):(?:\d+:)? (?!note: .*[^]\n]$)(?:\w+: )?(.+)$", re.M)


def older(root):
    """Maps each path suffix in older.txt to its line number."""
    try:
        with open(os.path.join(root, OLDER), encoding="utf-8") as text:
            return {line.strip(): number for number, line in enumerate(text, 1) if not line.startswith("#")}
    except FileNotFoundError:
        return {}


def path_suffixes(path):
    parts = path.split("/")
    return {"/".join(parts[at:]) for at in range(len(parts))}


def newer(root, *extensions):
    ends = older(root).keys()
    return [path for path, _ in files(root, *extensions) if not ends & path_suffixes(path)]


def check_older(root):
    """Each line of older.txt must match exactly one file."""
    named = collections.Counter(end for path, _ in files(root) for end in path_suffixes(path))
    for end, number in older(root).items():
        if named[end] == 0:
            yield f"{OLDER}:{number}: no file is called {end}: write the name that it has now, or take the line out"
        elif named[end] > 1:
            yield f"{OLDER}:{number}: several files are called {end}: write more of the older one's path"


def report_if_missing(linter):
    """Each linter's Debian package has the same name as its command."""
    if not shutil.which(linter):
        yield f"{linter} is not here: apt-get install {linter}"


def lint(root, paths, *command):
    """Runs a linter on the files and yields its findings."""
    yield from report_if_missing(command[0])
    if paths and shutil.which(command[0]):
        done = subprocess.run([*command, *paths], cwd=root, capture_output=True, text=True, check=False)
        found = FINDING.findall(done.stdout)
        for path, line, what in found:
            yield f"{os.path.relpath(os.path.join(root, path), root)}:{line}: {what}"
        if done.returncode and not found:
            yield f"{command[0]} failed: {done.stderr.strip()[-300:]}"


def check_shell(root):
    yield from lint(root, newer(root, ".sh"), "shellcheck", "--format=gcc", "--shell=bash", "--external-sources")


def check_python(root):
    """Line length (E501) is a formatting matter, so it is ignored."""
    yield from lint(root, newer(root, ".py"), "flake8", "--extend-ignore=E501")


def check_types(root):
    """Requires type annotations everywhere except in tests."""
    sources = [path for path in newer(root, ".py") if not path.startswith("tests/")]
    yield from lint(root, sources, "mypy", "--no-error-summary", "--disallow-untyped-defs", "--cache-dir=/dev/null")


def check_go(root):
    """Formats and vets the modules in starters and adapters. Other Go files become packages only when a test copies them."""
    if not shutil.which("go"):
        yield "go is not here: apt-get install golang-go"
        return
    for module in sorted(path for top in ("starters", "adapters") for path in pathlib.Path(root).glob(f"{top}/*/go.mod")):
        folder = os.path.relpath(module.parent, root)
        unformatted = subprocess.run(["gofmt", "-l", folder], cwd=root, capture_output=True, text=True, check=False)
        for path in unformatted.stdout.splitlines():
            yield f"{path}:1: not formatted by gofmt. To format it, run: gofmt -w {path}"
        done = subprocess.run(["go", "vet", "./..."], cwd=module.parent, capture_output=True, text=True, check=False)
        found = FINDING.findall(done.stderr)
        for path, line, what in found:
            yield f"{os.path.normpath(os.path.join(folder, path))}:{line}: {what}"
        if done.returncode and not found:
            yield f"go vet failed: {done.stderr.strip()[-300:]}"


@functools.cache
def digest(path):
    with open(path, "rb") as file:
        return hashlib.sha256(file.read()).hexdigest()


def source_dependencies(root, build):
    """Yields each source with the files that its last compilation read, starting with the source itself."""
    told = subprocess.run(["ninja", "-C", build, "-t", "deps"], capture_output=True, text=True, check=False).stdout
    for entry in told.split("\n\n"):
        paths = [os.path.join(build, line.strip()) for line in entry.split("\n")[1:]]
        if paths and all(map(os.path.exists, paths)):
            yield os.path.relpath(paths[0], root), paths


def batches_for_clang_tidy(root, paths):
    """Groups the files of each top-level folder, because clang-tidy is slow to start.

    A file with a va_list runs alone, because clang-tidy 14 reports it as uninitialized in any file but the first.
    """
    alone = [path for path in paths if "va_list" in pathlib.Path(root, path).read_text(encoding="utf-8")]
    batches = [[path] for path in alone]
    for _, group in itertools.groupby((path for path in paths if path not in alone), lambda path: path.split("/")[0]):
        together = list(group)
        batches += [together[at:at + FILES_PER_BATCH] for at in range(0, len(together), FILES_PER_BATCH)]
    return batches


def check_c(root, build):
    """Skips a source that passed before, unless it, its headers or the rules have changed."""
    yield from report_if_missing("clang-tidy")
    if not clang_fits("clang-tidy"):
        return
    new, read = set(newer(root, ".c", ".h")), dict(source_dependencies(root, build))
    rules = [path for path in (f"{root}/.clang-tidy", f"{root}/tests/.clang-tidy") if os.path.exists(path)]
    memory = os.path.join(build, "tidy.json")
    clean = []
    if os.path.exists(memory):
        with open(memory, encoding="utf-8") as text:
            clean = json.load(text)

    def input_hash(path):
        digests = path in read and "".join(map(digest, rules + read[path]))
        return digests and hashlib.sha256(digests.encode()).hexdigest()

    def lint_batch(batch):
        # The build reports compile errors.
        found = lint(root, batch, "clang-tidy", "--quiet", "-p", build)
        return [f for f in found if f.split(":")[0] in new and "[clang-diagnostic-error]" not in f]

    states = {path: input_hash(path) for path in sorted(new) if path.endswith(".c")}
    batches = batches_for_clang_tidy(root, [path for path, state in states.items() if state not in clean])
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        findings = list(pool.map(lint_batch, batches))
    unclean = {path for batch, found in zip(batches, findings) if found for path in batch}
    with open(memory, "w", encoding="utf-8") as text:
        json.dump([state for path, state in states.items() if state and path not in unclean], text)
    yield from sorted({finding for found in findings for finding in found})


def page_folder(build):
    """Returns the page's build folder, which contains node_modules."""
    with open(os.path.join(build, "CMakeCache.txt"), encoding="utf-8") as text:
        return re.search(r"^ORRERY_PAGE_DIR:PATH=(.+)$", text.read(), re.M).group(1)


def check_prettier(root, build):
    modules = os.path.join(page_folder(build), "node_modules")
    command = ["node", f"{modules}/prettier/bin/prettier.cjs", f"--plugin={modules}/prettier-plugin-svelte/plugin.js"]
    paths = newer(root, ".ts", ".svelte")
    mode = "--write" if os.environ.get("REWRITE") == "1" else "--list-different"
    done = subprocess.run([*command, mode, *paths], cwd=root, capture_output=True, text=True, check=False)
    if done.stderr:
        yield f"prettier failed: {done.stderr.strip()[-300:]}"
    elif done.returncode:
        for path in done.stdout.splitlines():
            yield f"{path}:1: not formatted by Prettier. To format it, run: REWRITE=1 ./orrery test tidy/prettier"


def check_page(root, build):
    page = page_folder(build)
    eslint = os.path.join(page, "node_modules/eslint/bin/eslint.js")
    if not os.path.exists(eslint):
        yield "eslint is not here: it comes with the page, which this build is without (-DORRERY_PAGE=ON)"
        return
    rules = shutil.copy(os.path.join(root, "observer/ui/eslint.config.js"), page)
    done = subprocess.run(["node", eslint, "--config", rules, "--format=json",
                           "--cache", f"--cache-location={build}/eslint.json", "--cache-strategy=content",
                           *newer(root, ".ts", ".svelte", ".js", ".mjs")],
                          cwd=root, capture_output=True, text=True, check=False)
    if done.returncode > 1:
        yield f"eslint failed: {done.stderr.strip()[-300:]}"
        return
    for file in json.loads(done.stdout):
        for fault in file["messages"]:
            yield f"{os.path.relpath(file['filePath'], root)}:{fault.get('line', 1)}: {fault['message']} [{fault['ruleId']}]"


ON_SOURCES = {"older": check_older, "shell": check_shell, "python": check_python, "types": check_types, "go": check_go}
ON_BUILDS = {"c": check_c, "page": check_page, "prettier": check_prettier}
