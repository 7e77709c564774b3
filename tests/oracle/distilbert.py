"""The results of Hugging Face's `transformers`, with 32-bit weights, that tests/model/real.py compares with.

    pip install torch transformers
    python3 tests/oracle/distilbert.py >tests/model/reference.jsonl
"""

import json
import sys

import torch
from transformers import AutoModelForMaskedLM, AutoTokenizer

SOURCE = sys.argv[1] if len(sys.argv) > 1 else "distilbert/distilbert-base-uncased"
REVISION = "12040accade4e8a0f71eabdb258fecc2e7e948be"
SPAIN = "I left Spain and grew up in France, so I speak _."
KEY = "The key to the cabinets _ missing."
SENTENCES = [
    SPAIN, KEY, "The _ of Japan is Tokyo.", "The [MASK] barked at the mailman", "_", "Could you pass me the _, please?",
    "A spider has _ legs.", "I don't know what you are _ about.", "The album was released in _ 2004.",
    "Kubernetes restarts a _ when its liveness probe fails.", "  THE CAFÉ in Zürich\tserves _ 👍!", "東京 is in _, and 서울 is not.",
    "Water boils at 100°C [SEP] and _ at 0°C.", "Η Αθήνα, Москва and İstanbul are _.", "a" * 101 + " is a long _.",
    "The rain kept falling and " * 12 + "_.",
]
EXPERIMENTS = [
    {"text": SPAIN, "layer": 6, "head": 8, **change}
    for change in ({}, {"hide": [8]}, {"hide": [3, 12]}, {"window": 6}, {"swap_keys": [3, 8]}, {"swap_values": [3, 8]},
                   {"swap_keys": [3, 8], "swap_values": [3, 8]})
] + [
    {"text": KEY, "layer": 3, "head": 1, "window": 3},
    {"text": KEY, "layer": 1, "head": 3, "window": 4, "hide": [5], "swap_values": [2, 7]},
    {"text": "Mary gave John a book and _ smiled.", "layer": 5, "head": 2, "swap_keys": [1, 3]},
]
BANKS = {"texts": ["We fished from the river bank.", "She put her money in the bank.", "The bank approved my loan."], "follow": [6, 7, 2]}

torch.set_grad_enabled(False)
torch.set_num_threads(1)
tokenizer = AutoTokenizer.from_pretrained(SOURCE, revision=REVISION)
model = AutoModelForMaskedLM.from_pretrained(SOURCE, revision=REVISION, attn_implementation="eager")


def rounded(numbers):
    return [round(float(x), 4) for x in numbers]


def swapper(head, pair):
    def swap(_module, _inputs, output):
        part = output[0, :, 64 * (head - 1):64 * head]
        part[pair] = part[pair[::-1]]
    return swap


def run(text, layer=1, head=1, hide=(), window=0, swap_keys=(), swap_values=()):
    ids = tokenizer(text.replace("_", "[MASK]")).input_ids
    n = len(ids)
    mask = torch.zeros(n, n)
    for query in range(n):
        for key in set(range(n)) - {query}:
            # Every text with a window ends in a period.
            if key in hide or window and abs(query - key) > window and key not in (0, n - 2, n - 1):
                mask[query, key] = torch.finfo().min
    attention = model.distilbert.transformer.layer[layer - 1].attention
    hooks = [part.register_forward_hook(swapper(head, pair)) for part, pair in ((attention.k_lin, swap_keys), (attention.v_lin, swap_values)) if pair]
    output = model(torch.tensor([ids]), attention_mask=mask[None, None], output_attentions=True, output_hidden_states=True)
    for hook in hooks:
        hook.remove()
    return ids, output


def guess(case):
    ids, output = run(**case)
    blank = ids.index(tokenizer.mask_token_id)
    top = output.logits[0, blank].softmax(-1).topk(10)
    result = {"settings": case, "ids": ids, "guesses": top.indices.tolist(), "probabilities": rounded(top.values)}
    if "head" in case:
        result["attention"] = rounded(output.attentions[case["layer"] - 1][0, case["head"] - 1, blank])
    return result


def compare(texts, follow):
    a, b, c = (torch.stack(run(text)[1].hidden_states[1:])[:, 0, at] for text, at in zip(texts, follow))
    return {"texts": texts, "follow": follow, "c_to_a": rounded(torch.cosine_similarity(c, a)), "c_to_b": rounded(torch.cosine_similarity(c, b))}


for line in [*(guess({"text": text}) for text in SENTENCES), *map(guess, EXPERIMENTS), compare(**BANKS)]:
    print(json.dumps(line, ensure_ascii=False))
