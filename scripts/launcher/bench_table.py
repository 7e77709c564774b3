"""Turns the benchmarks' lines of JSON into a table and, if asked, a file that can be compared."""

import argparse
import datetime
import json
import os
import platform
import sys
from typing import Any, Optional


def machine() -> dict[str, Any]:
    model = ""
    try:
        with open("/proc/cpuinfo", encoding="utf-8") as lines:
            model = next((line.split(":", 1)[1].strip() for line in lines if line.startswith("model name")), "")
    except OSError:
        pass
    return {"system": platform.platform(), "processor": model, "cores": os.cpu_count()}


def number(value: Any) -> str:
    if not isinstance(value, (int, float)) or isinstance(value, bool):
        return str(value)
    if abs(value) >= 1000:
        return f"{value:,.0f}"
    return f"{value:.3g}"


def parse_result(line: str) -> Optional[dict[str, Any]]:
    try:
        result = json.loads(line)
    except ValueError:
        return None
    if not (isinstance(result, dict) and "value" in result and ("what" in result or "name" in result)):
        return None
    result["what"] = str(result.get("what", result.pop("name", "")))
    return result


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--json")
    options = parser.parse_args()
    results = []
    for line in sys.stdin:
        if result := parse_result(line):
            results.append(result)
        else:
            print(line.rstrip("\n"))
    rows = [("", "what", "measured", "range", "unit", "aim", "")]
    for r in results:
        met = "" if r.get("met") is None else "met" if r["met"] else "NOT MET"
        span = " - ".join(map(number, r.get("range", ())))
        rows.append((str(r.get("bench", "")), r["what"], number(r["value"]), span, str(r.get("unit", "")),
                     str(r.get("aim", "")), met))
    widths = [max(len(row[i]) for row in rows) for i in range(len(rows[0]))]
    for row in rows:
        cells = [c.rjust(w) if i in (2, 3) else c.ljust(w) for i, (c, w) in enumerate(zip(row, widths))]
        print("  ".join(cells).rstrip())
    if options.json:
        when = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec="seconds")
        try:
            with open(options.json, "w", encoding="utf-8") as out:
                json.dump({"when": when, "machine": machine(), "results": results}, out, indent=1)
                out.write("\n")
        except OSError as error:
            print(f"orrery: {options.json} cannot be written: {error.strerror}", file=sys.stderr)
            return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
