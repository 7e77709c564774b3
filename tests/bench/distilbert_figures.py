"""distilbert_figures.py NATIVE WASM: times a forward pass in our engine and in ONNX Runtime.

Each engine uses one thread and scores the vocabulary only at the blank. The engines take turns, and the result is the
median processor time. The weights are random, because their values do not affect the speed."""

import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import numpy as np
import onnx
import onnxruntime
from onnxruntime.quantization import quantize_dynamic

ROUNDS = 7 if os.environ.get("ORRERY_BENCH_QUICK") else 31
WIDTH, HEADS, VOCABULARY = 768, 12, 30522


class Graph:
    def __init__(self):
        self.nodes, self.constants, self.random = [], [], np.random.default_rng(1)

    def constant(self, value):
        self.constants.append(onnx.numpy_helper.from_array(np.asarray(value), f"constant{len(self.constants)}"))
        return self.constants[-1].name

    def weights(self, *shape):
        return self.constant(self.random.standard_normal(shape, np.float32) / 30)

    def op(self, kind, *inputs, **attributes):
        self.nodes.append(onnx.helper.make_node(kind, inputs, [f"node{len(self.nodes)}"], **attributes))
        return self.nodes[-1].output[0]

    def linear(self, x, columns=WIDTH, rows=WIDTH):
        return self.op("Add", self.op("MatMul", x, self.weights(columns, rows)), self.weights(rows))

    def normalize(self, x):
        return self.op("LayerNormalization", x, self.constant(np.ones(WIDTH, np.float32)), self.weights(WIDTH))

    def heads(self, x, order):
        return self.op("Transpose", self.op("Reshape", self.linear(x), self.constant([1, -1, HEADS, 64])), perm=order)

    def layer(self, x):
        scores = self.op("MatMul", self.heads(x, [0, 2, 1, 3]), self.heads(x, [0, 2, 3, 1]))
        weights = self.op("Softmax", self.op("Div", scores, self.constant(np.float32(8))))
        gathered = self.op("Transpose", self.op("MatMul", weights, self.heads(x, [0, 2, 1, 3])), perm=[0, 2, 1, 3])
        x = self.normalize(self.op("Add", x, self.linear(self.op("Reshape", gathered, self.constant([1, -1, WIDTH])))))
        return self.normalize(self.op("Add", x, self.linear(self.op("Gelu", self.linear(x, rows=3072)), columns=3072)))

    def distilbert(self):
        x = self.normalize(self.op("Add", self.op("Gather", self.weights(VOCABULARY, WIDTH), "ids"), self.op("Gather", self.weights(64, WIDTH), "positions")))
        for _ in range(6):
            x = self.layer(x)
        x = self.normalize(self.op("Gelu", self.linear(self.op("Gather", x, self.constant([3]), axis=1))))
        output = onnx.helper.make_tensor_value_info(self.op("Softmax", self.linear(x, rows=VOCABULARY)), onnx.TensorProto.FLOAT, [1, 1, VOCABULARY])
        inputs = [onnx.helper.make_tensor_value_info(name, onnx.TensorProto.INT64, [1, "n"]) for name in ("ids", "positions")]
        graph = onnx.helper.make_graph(self.nodes, "distilbert", inputs, [output], self.constants)
        return onnx.helper.make_model(graph, opset_imports=[onnx.helper.make_opsetid("", 20)], ir_version=9)


def onnx_timer(path):
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    session = onnxruntime.InferenceSession(path, options, providers=["CPUExecutionProvider"])

    def measure(n):
        positions, start = np.arange(n)[None], time.thread_time()
        session.run(None, {"ids": 2000 + 37 * positions, "positions": positions})
        return 1000 * (time.thread_time() - start)
    return measure


def program_timer(*command):
    process = subprocess.Popen([*command, "time"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def measure(n):
        print(n, file=process.stdin, flush=True)
        return float(process.stdout.readline())
    return measure


def report_ratio(what, ratio, limit):
    print(json.dumps({"what": what, "value": round(ratio, 2), "unit": "times", "aim": f"<= {limit}", "met": ratio <= limit}))


with tempfile.TemporaryDirectory() as folder:
    onnx.save(Graph().distilbert(), f"{folder}/float32.onnx")
    quantize_dynamic(f"{folder}/float32.onnx", f"{folder}/int8.onnx", per_channel=True, reduce_range=True)
    timers = {
        "native": program_timer(sys.argv[1]),
        "WebAssembly": program_timer("node", "--no-warnings", "--no-turbo-fast-api-calls", Path(__file__).parents[1] / "tab/run.mjs", sys.argv[2]),
        "ONNX Runtime float32": onnx_timer(f"{folder}/float32.onnx"),
        "ONNX Runtime int8": onnx_timer(f"{folder}/int8.onnx"),
    }
for tokens in 12, 32:
    rounds = [{name: measure(tokens) for name, measure in timers.items()} for _ in range(ROUNDS)]
    ms = {name: statistics.median(times[name] for times in rounds) for name in timers}
    for name, value in ms.items():
        print(json.dumps({"what": f"{tokens} tokens, {name}", "value": round(value, 1), "unit": "ms"}))
    report_ratio(f"{tokens} tokens, native time over ONNX Runtime float32", ms["native"] / ms["ONNX Runtime float32"], 1)
    for slower, faster in ("native", "ONNX Runtime int8"), ("WebAssembly", "native"):
        print(json.dumps({"what": f"{tokens} tokens, {slower} time over {faster}", "value": round(ms[slower] / ms[faster], 2), "unit": "times"}))
