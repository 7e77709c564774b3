"""Usage: python3 tests/tidy/prove.py BUILD, where BUILD has the page's npm packages.
Tests the tidy checks. Each must report exactly the problems that bad/NAME/expect lists for its small tree.
Inputs that are large or need compiling are generated here."""

import os
import shutil
import subprocess
import sys
import tempfile

import checks
import linters

HERE = os.path.dirname(os.path.abspath(__file__))


def make_long_file(tree):
    os.makedirs(os.path.join(tree, "node"), exist_ok=True)
    with open(os.path.join(tree, "node/long.c"), "w", encoding="utf-8") as out:
        out.write("int long_one(void)\n{\n" + "    ;\n" * 71 + "}\n")
        out.write("int short_one(void)\n{\n" + "    ;\n" * 70 + "}\n")
        out.write("\n" * (703 - 74 - 73))


def make_library(build, layer, text, unit="bad.c.o"):
    os.makedirs(os.path.join(build, "node"))
    source = os.path.join(build, "bad.c")
    unit = os.path.join(build, unit)
    with open(source, "w", encoding="utf-8") as out:
        out.write(text)
    subprocess.run(["cc", "-O1", "-fno-builtin", "-c", source, "-o", unit], check=True)
    subprocess.run(["ar", "cr", os.path.join(build, f"node/libnode_{layer}.a"), unit], check=True)


# time() and malloc() are forbidden, but strlen() and our own functions are allowed.
BAD_CODEC = """#include <stdlib.h>
#include <string.h>
#include <time.h>
int buf_append(void *);
void *bad(const char *s);
void *bad(const char *s)
{
    buf_append(0);
    return malloc(strlen(s) + (size_t)time(0));
}
"""
# These global names could collide with another protocol's.
BAD_PROTOCOL = """int bad_ops, propose;
static int seen;
int *see(void);
int *see(void)
{
    return &seen;
}
"""
# sqrt() is correctly rounded on every platform, but exp() is not.
BAD_BASE = """#include <math.h>
double bad(double x);
double bad(double x)
{
    return sqrt(x) + exp(x);
}
"""


def make_header(tree):
    os.makedirs(os.path.join(tree, "node/base"))
    os.makedirs(os.path.join(tree, "build/proto"))
    for name, text in (("alone", "#include <stddef.h>\nsize_t a(void);\n"), ("leaning", "size_t b(void);\n")):
        with open(os.path.join(tree, f"node/base/{name}.h"), "w", encoding="utf-8") as out:
            out.write(text)


def compare(name, expected, findings):
    """Returns True if each expectation is a prefix of one finding, and no finding is left over."""
    findings = list(findings)
    right = True
    for start in expected:
        hit = next((f for f in findings if f.startswith(start)), None)
        if hit is None:
            print(f"{name}: did not find: {start}")
            right = False
        else:
            findings.remove(hit)
    for extra in findings:
        print(f"{name}: found what is no fault: {extra}")
        right = False
    return right


def copy_lint_config(tree, build):
    """Copies the project's lint rules, and returns a stub build folder that points to the npm packages."""
    for name in (".clang-tidy", "tests/.clang-tidy", "observer/ui/eslint.config.js", ".prettierrc.json"):
        os.makedirs(os.path.dirname(os.path.join(tree, name)), exist_ok=True)
        shutil.copy(os.path.join(HERE, "../..", name), os.path.join(tree, name))
    own = os.path.join(tree, "build")
    os.makedirs(own)
    shutil.copy(os.path.join(build, "CMakeCache.txt"), own)
    return own


def test_check(name, check, scratch, build=None):
    tree = os.path.join(scratch, name)
    shutil.copytree(os.path.join(HERE, "bad", name), tree)
    with open(os.path.join(tree, "expect"), encoding="utf-8") as text:
        expected = text.read().splitlines()
    os.remove(os.path.join(tree, "expect"))
    if name == "lengths":
        make_long_file(tree)
    tool = {"format": "clang-format", "c": "clang-tidy"}.get(name)
    if tool and not checks.clang_fits(tool):
        return True
    more = [copy_lint_config(tree, build)] if build else []
    return compare(name, expected, check(tree, *more))


def main():
    right = True
    with tempfile.TemporaryDirectory() as scratch:
        for name, check in {**checks.ON_SOURCES, **linters.ON_SOURCES}.items():
            right = test_check(name, check, scratch) and right
        for name, check in linters.ON_BUILDS.items():
            right = test_check(name, check, scratch, sys.argv[1]) and right
        build = os.path.join(scratch, "symbols")
        make_library(build, "codec", BAD_CODEC)
        right = compare("symbols", ["node/codec (bad.c.o): asks the outside world for malloc",
                                    "node/codec (bad.c.o): asks the outside world for time"],
                        checks.check_symbols(scratch, build)) and right
        build = os.path.join(scratch, "tables")
        make_library(build, "protocols", BAD_PROTOCOL, "bad.o")
        right = compare("tables", ["node/libnode_protocols.a (bad): shows propose",
                                   "node/libnode_protocols.a (bad): shows see"],
                        checks.check_tables(scratch, build)) and right
        build = os.path.join(scratch, "maths")
        make_library(build, "base", BAD_BASE)
        right = compare("maths", ["node/libnode_base.a (bad.c.o): the last bits of exp()"],
                        checks.check_maths(scratch, build)) and right
        tree = os.path.join(scratch, "headers")
        make_header(tree)
        right = compare("headers", ["node/base/leaning.h:1: does not compile alone"],
                        checks.check_headers(tree, os.path.join(tree, "build"))) and right
    return 0 if right else 1


if __name__ == "__main__":
    sys.exit(main())
