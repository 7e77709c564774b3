"""Matches sentences to the rules that check them.

A rule is a template and a function that asserts what the sentence says. A template has no final period, and its first
letter matches either case. `(a|b)` is a choice, and `[a]` is optional. Each placeholder becomes an argument of the
function, which is None inside a part that is absent:

    {node} {nodes}   n3, or a list of nodes, as a number or a frozenset
    {count}          "no", "a", "three", "once" or "12", as a number
    {duration}       "347 ms", which equals any number of nanoseconds that rounds to it
    {word} {text}    a string without or with spaces
    {request}        a Redis command, such as "SET x 7"
    {value}          a key or a value, such as "7" or "no value"
    {a|b}            the chosen string
    {clause}         text that must satisfy a rule of its own

A sentence must match at least one rule, and must satisfy all that it matches. Two clauses that are joined by "and" or
"but" need no further rule.
"""

import dataclasses
import functools
import re

NUMBERS = {word: i for i, word in enumerate("no one two three four five six seven eight nine".split())}
NUMBERS.update(none=0, a=1, an=1, once=1, twice=2)
PLACEHOLDERS = {
    "node": r"n\d+",
    "nodes": r"no node|all \w+ nodes|n\d+(?:, n\d+)*(?: (?:and|or) (?:n\d+|\w+ other nodes))?",
    "count": r"-?\d+|" + "|".join(NUMBERS),
    "duration": r"\d+(?:\.\d+)? m?s",
    "request": r'[A-Z][A-Z.]{2,}(?: "[^"]*"| [^\s,"]+){0,7}?|[aA] batch of \w+ operations|[aA]n increment',
    "value": r'no value|no elements|a list|"[^"]*"|\[.*?\]|[^\s,]+',
    "word": r"\S+",
    "text": r".+?",
    "clause": r".+?",
}


class Duration:
    def __init__(self, text):
        number, unit = text.split()
        self.ns = float(number) * (1e9 if unit == "s" else 1e6)
        self.error = 1e3 + (5e7 if unit == "s" else 5e5 if self.ns >= 1e7 else 5e4)

    def __eq__(self, ns):
        return abs(self.ns - ns) <= self.error

    def __repr__(self):
        return f"{self.ns / 1e6:g} ms"


def required_excerpt(template):
    """Returns a string that occurs in every sentence that matches the template."""
    fixed, removed = re.sub(r"\\.|\{.*?\}", "\n", template), 1
    while removed:
        fixed, removed = re.subn(r"[(\[][^()\[\]]*[)\]]", "\n", fixed)
    return "" if "|" in fixed else max(fixed.split("\n"), key=len)[1:]  # The first letter may have either case.


@dataclasses.dataclass(eq=False)
class Rule:
    template: str
    function: object
    lasting: bool

    def __post_init__(self):
        symbols = {"(": "(?:", ")": ")", "[": "(?:", "]": ")?", "|": "|"}
        self.kinds, pattern = [], ""
        for token in re.findall(r"\\.|\{.*?\}|.", self.template):
            if token[0] == "{":
                self.kinds.append(token[1:-1])
                pattern += f"({PLACEHOLDERS.get(token[1:-1]) or '|'.join(map(re.escape, token[1:-1].split('|')))})"
            else:
                pattern += symbols.get(token) or re.escape(token[-1])
        self.pattern = re.compile(pattern)
        self.excerpt = required_excerpt(self.template)


class Rules:
    def __init__(self, *inherited):
        self.rules = [rule for parent in inherited for rule in parent.rules]
        self.duties = [duty for parent in inherited for duty in parent.duties]
        self.parse = functools.lru_cache(20000)(self.parse)

    def past(self, *templates, lasting=False):
        """Declares a rule that is checked when its sentence appears or changes."""
        def declare(function):
            self.rules += [Rule(template, function, lasting) for template in templates]
            return function
        return declare

    def present(self, *templates):
        """Declares a rule that must hold for as long as its sentence is on display."""
        return self.past(*templates, lasting=True)

    def timeless(self, *templates):
        """Declares definitions and advice, which say nothing about the run."""
        assert not any("{" in template for template in templates)
        self.past(*templates)(lambda s: None)

    def drop(self, *functions):
        """Removes inherited rules whose words mean something else in this protocol."""
        self.rules = [rule for rule in self.rules if rule.function not in functions]

    def duty(self, function):
        """Declares a check for omissions. It receives the run, and every statement that was displayed."""
        self.duties.append(function)
        return function

    def parse(self, text):
        """Returns each rule that applies to the text or to one of its clauses, with the text of its arguments."""
        found = []
        other_case = text[:1].swapcase() + text[1:]
        for rule in [rule for rule in self.rules if rule.excerpt in text]:
            if match := rule.pattern.fullmatch(text) or rule.pattern.fullmatch(other_case):
                clauses = [self.parse(part) for kind, part in zip(rule.kinds, match.groups()) if kind == "clause" and part]
                found += sum(clauses, [(rule, match.groups())]) if all(clauses) else []
        for joint in () if found else re.finditer(r",? (?:and|but) ", text):
            if (left := self.parse(text[:joint.start()])) and (right := self.parse(text[joint.end():])):
                return left + right
        return found


@functools.lru_cache(20000)
def split_sentences(text):
    """Splits at the periods outside quotations."""
    return tuple(part for part in re.split(r'(?<!\.\.)\. (?![a-z]+\b(?!=))(?=(?:[^"]*"[^"]*")*[^"]*$)', text.removesuffix(".")) if part)


def parse_count(text):
    return NUMBERS[text] if text in NUMBERS else int(text)
