"""bench_progress.py NAME: copies a benchmark's output, adds its name to each result, and shows progress on stderr."""

import json
import sys
import threading
import time

from bench_table import number, parse_result

SILENCE_S = 15


def main() -> None:
    name, began, heard = sys.argv[1], time.monotonic(), threading.Event()

    def show(text: str) -> None:
        sys.stderr.write(f"{time.monotonic() - began:5.0f} s  {text}\n")

    def break_silence() -> None:
        while True:
            if not heard.wait(SILENCE_S):
                show(f"still measuring {name}")
            heard.clear()

    threading.Thread(target=break_silence, daemon=True).start()
    for line in sys.stdin:
        if result := parse_result(line):
            heard.set()
            show(f"{result['what']}: {number(result['value'])} {result.get('unit', '')}".rstrip())
            line = json.dumps({"bench": name, **result}) + "\n"
        sys.stdout.write(line)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)
