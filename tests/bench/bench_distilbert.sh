#!/usr/bin/env bash
# Compares DistilBERT's engine, natively and in WebAssembly, with ONNX Runtime.
set -euo pipefail

venv=$ORRERY_BUILD/onnx-venv
[ -e "$venv/bin/pip" ] || /usr/bin/python3 -m venv "$venv"
"$venv/bin/pip" install --quiet numpy onnx onnxruntime >&2
"$venv/bin/python" -B "$ORRERY_ROOT/tests/bench/distilbert_figures.py" "$(dirname "$ORRERY_BIN")/tests/transformer" \
    "$ORRERY_TAB/observer/tab/transformer.wasm"
