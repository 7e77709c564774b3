#!/usr/bin/env bash
# The time that `orrery grade` needs for a large class.
export PYTHONPATH=$ORRERY_ROOT/tests/labs
python3 -B "$ORRERY_ROOT/tests/bench/grade_class.py" && python3 -B "$ORRERY_ROOT/tests/bench/grade_challenges.py"
