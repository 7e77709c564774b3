#!/usr/bin/env bash
# The throughput and latency of a user's programs, simulated seeds per minute, flooding, shrinking and debugging.
exec python3 -B "$ORRERY_ROOT/tests/bench/try_figures.py"
