#!/usr/bin/env bash
# The observer's memory in sandboxes that are left running.
exec python3 -B "$ORRERY_ROOT/tests/bench/long_runs.py"
