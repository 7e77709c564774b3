#!/usr/bin/env bash
# The time that `orrery grade` needs for a large class.
PYTHONPATH=$ORRERY_ROOT/tests/labs exec python3 -B "$ORRERY_ROOT/tests/bench/grade_class.py"
