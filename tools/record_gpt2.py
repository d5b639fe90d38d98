"""Record GPT-2's gradients and their ready times, and compare the samples with the whole matrices.

    python tools/record_gpt2.py pride_and_prejudice.txt ringlab/numerics/data/gpt2.npz

Needs torch, transformers and about 8 GB of memory. ringlab/numerics/data/README.md describes the method.
"""

import argparse
import importlib
import sys
import time
from pathlib import Path
from typing import Any

import numpy as np
import torch

TOKENS = 64  # per rank
TIMED_TOKENS, TIMED_PASSES = 512, 3
ELEMENTS = 512  # per matrix, on every rank
BLOCK, BLOCKS, BLOCK_RANKS = 256, 32, 16


def load(name: str, text: Path) -> tuple[Any, torch.Tensor]:
    """Return the pretrained model, without dropout, and the tokens of the text."""
    transformers = importlib.import_module("transformers")
    words = " ".join(text.read_text("utf-8").split())
    tokens = transformers.AutoTokenizer.from_pretrained(name)(words, verbose=False)["input_ids"]
    return transformers.AutoModelForCausalLM.from_pretrained(name).eval(), torch.tensor(tokens)


def ready_times(model: Any, tokens: torch.Tensor) -> dict[str, float]:
    """Return the fraction of the backward pass after which each gradient is complete, earliest first."""
    stamps: dict[str, float] = {}
    hooks = []
    for name, parameter in model.transformer.named_parameters():
        # The thread's CPU time leaves out the time given to other processes.
        hooks.append(
            parameter.register_post_accumulate_grad_hook(lambda _, name=name: stamps.update({name: time.thread_time()}))
        )
    batch, passes = tokens[None, :TIMED_TOKENS], []
    for _ in range(1 + TIMED_PASSES):
        loss = model(batch, labels=batch).loss
        start = time.thread_time()
        loss.backward()
        model.zero_grad()
        seconds = np.array(list(stamps.values())) - start
        passes.append(seconds / seconds[-1])
        print(f"backward pass: {seconds[-1]:.2f} s, first gradient after {passes[-1][0]:.1%}", flush=True)
    for hook in hooks:
        hook.remove()
    return dict(zip(stamps, np.median(passes[1:], axis=0), strict=True))  # the first pass warms up


def whole_gradients(model: Any, tokens: torch.Tensor, ranks: int) -> dict[str, np.ndarray]:
    """Return an array (ranks, elements) for each of three matrices. No two ranks share any text."""
    passages = tokens[: len(tokens) // TOKENS * TOKENS].reshape(-1, TOKENS)
    if len(passages) < ranks:
        sys.exit(f"The text has {len(tokens):,} tokens, and {ranks} ranks need {ranks * TOKENS:,}.")
    depth = model.config.n_layer
    names = ["h.0.attn.c_attn.weight", f"h.{depth // 2}.mlp.c_fc.weight", f"h.{depth - 1}.attn.c_proj.weight"]
    weights = {name: model.transformer.get_parameter(name) for name in names}
    whole = {name: np.empty((ranks, weight.numel()), np.float32) for name, weight in weights.items()}
    for rank, passage in enumerate(np.random.default_rng(0).permutation(len(passages))[:ranks]):
        batch = passages[None, passage]
        gradients = torch.autograd.grad(model(batch, labels=batch).loss, list(weights.values()))
        for name, gradient in zip(names, gradients, strict=True):
            whole[name][rank] = gradient.numpy().ravel()
        print(f"rank {rank + 1} of {ranks}", end="\r", file=sys.stderr)
    return whole


def sample(whole: dict[str, np.ndarray]) -> dict[str, Any]:
    """Return the arrays to store. All ranks are sampled at the same positions."""
    rng = np.random.default_rng(0)
    gradients, blocks, largest = [], [], []
    for x in whole.values():
        gradients.append(x[:, stratified(np.einsum("re,re->e", x, x), ELEMENTS, rng)])
        few = x[:BLOCK_RANKS].reshape(BLOCK_RANKS, -1, BLOCK)
        chosen = stratified(np.einsum("rbe,rbe->b", few, few), BLOCKS, rng)
        blocks.append(few[:, chosen].reshape(BLOCK_RANKS, -1))
        largest.append(np.abs(few).max(axis=(1, 2)))
    return {"layers": list(whole), "gradients": np.hstack(gradients), "blocks": blocks, "largest": largest}


def stratified(sizes: np.ndarray, count: int, rng: np.random.Generator) -> np.ndarray:
    """Sort the positions by size into `count` equal groups, and take the one nearest each group's mean, shuffled."""
    groups = np.array_split(np.argsort(sizes), count)
    return rng.permutation([group[np.abs(sizes[group] - sizes[group].mean()).argmin()] for group in groups])


def error(computed: torch.Tensor, exact: torch.Tensor) -> float:
    return float((computed.double() - exact).norm() / exact.double().norm())


def drift(x: torch.Tensor) -> dict[str, float]:
    """Lesson 09's quantities, computed with PyTorch. The running sum starts at rank 0 for every element."""
    found = {}
    for name, dtype in (("fp16", torch.float16), ("bf16", torch.bfloat16)):
        total, exact = torch.zeros(x.shape[1], dtype=dtype), torch.zeros(x.shape[1], dtype=torch.float64)
        for row in x:
            total += row.to(dtype)
            exact += row.to(dtype)
        found[f"{name} running sum"] = error(total, exact)
    for scale in (1, 1024):
        zeros = sum(int(((row * scale).half() / len(x) == 0).sum()) for row in x)
        found[f"zero after dividing first, loss scale {scale}"] = zeros / x.numel()
    return found


def compression(x: torch.Tensor, largest: torch.Tensor) -> dict[str, float]:
    """Lesson 12's quantities, over all the ranks."""
    found = {}
    blocks = x.reshape(len(x), -1, BLOCK)
    for name, peak in (("matrix", largest[:, None, None]), ("block", blocks.abs().amax(2, keepdim=True))):
        found[f"int8, a scale per {name}"] = error((blocks / peak * 127).round() * peak / 127, blocks)
    kept = x.abs() >= torch.from_numpy(np.quantile(x.abs().numpy(), 0.9, axis=1, keepdims=True))
    found["density of the sum of the top 10%"] = float(kept.any(0).float().mean())
    return found


def compare(whole: dict[str, np.ndarray], record: dict[str, Any]) -> None:
    """Print each quantity for the whole matrices and, in brackets, for their samples."""
    rows: dict[str, list[str]] = {}
    elements = torch.from_numpy(record["gradients"]).split(ELEMENTS, dim=1)
    for i, x in enumerate(map(torch.from_numpy, whole.values())):
        largest = torch.from_numpy(record["largest"][i])
        true = drift(x) | compression(x[:BLOCK_RANKS], largest)
        sampled = drift(elements[i]) | compression(torch.from_numpy(record["blocks"][i]), largest)
        for name in true:
            rows.setdefault(name, []).append(f"{100 * true[name]:.2g} ({100 * sampled[name]:.2g})")
    for name, cells in {"Percent": list(whole), **rows}.items():
        print("|", " | ".join([name, *cells]), "|")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("text", type=Path, help="a UTF-8 text file")
    parser.add_argument("output", type=Path, help="the .npz file to write")
    parser.add_argument("--model", default="openai-community/gpt2", help="a model with GPT-2's architecture")
    parser.add_argument("--ranks", type=int, default=256)
    args = parser.parse_args()
    if args.ranks < BLOCK_RANKS:
        parser.error(f"--ranks must be at least {BLOCK_RANKS}")
    if not args.text.is_file():
        parser.error(f"there is no file {args.text}")
    if not args.output.parent.is_dir():
        parser.error(f"there is no folder {args.output.parent}")
    torch.set_num_threads(1)
    model, tokens = load(args.model, args.text)
    whole = whole_gradients(model, tokens, args.ranks)
    ready = ready_times(model, tokens)
    record = sample(whole)
    np.savez_compressed(args.output, **record, parameters=list(ready), ready=list(ready.values()))
    compare(whole, record)


if __name__ == "__main__":
    main()
