"""Planning for thousands of devices: what the plan says follows from numbers that can be worked out by hand."""

import json
import math
from types import SimpleNamespace

import numpy as np
import pytest
from nccl_logs import run, seconds

import ringlab as rl
from ringlab.__main__ import main
from ringlab.verdicts import BadInput

LLAMA_3_8B = {"model_type": "llama", "hidden_size": 4096, "num_hidden_layers": 32, "num_attention_heads": 32}
LLAMA_3_8B |= {"num_key_value_heads": 8, "intermediate_size": 14336, "vocab_size": 128256}
MIXTRAL = LLAMA_3_8B | {"model_type": "mixtral", "vocab_size": 32000, "num_local_experts": 8, "num_experts_per_tok": 2}
GPT_2 = {"model_type": "gpt2", "n_embd": 768, "n_layer": 12, "n_head": 12, "n_positions": 1024, "vocab_size": 50257}


def rows(plan):
    return {row.algorithm: row for row in plan.rows}


def test_a_plan_for_8192_ranks():
    plan = rl.plan(8192, "7B")
    hierarchical, ring = rows(plan)["hierarchical"], rows(plan)["ring"]
    assert (hierarchical.messages, ring.messages) == (2 * 7 + 2 * 1023, 2 * 8191)
    # 14 GB: the ring waits 16,382 times for 1 us and an 8192nd of it at 50 GB/s
    assert ring.whole == pytest.approx(16_382 * (1e-6 + 14e9 / 8192 / 50e9))
    inside, between = 14 * (1e-6 + 14e9 / 8 / 450e9), 2046 * (1e-6 + 14e9 / 8192 / 50e9)
    assert hierarchical.whole == pytest.approx(inside + between)
    assert plan.compute == pytest.approx(6 * 7e9 * 8192 / (9.89e14 * 0.4))
    assert plan.memory[:2] == [112e9, 28e9 + 84e9 / 8192]
    assert {row.played for row in plan.rows if row.messages > 2} == {None}


def test_a_device_keeps_gradients_as_long_as_they_are():
    """2 bytes of a weight, 12 of Adam's state, and the gradient's own; ZeRO-2 cuts the gradients and the state."""
    plan = rl.plan(8, "7B", itemsize=4)
    assert (plan.nbytes, plan.memory) == (28e9, [126e9, 7e9 * (2 + 4 + 1.5), 7e9 * (2 + 0.5 + 1.5), 126e9 / 8])
    assert "28 GB of gradients" in repr(plan) and "memory per GPU: DDP 126 GB" in repr(plan)


def test_with_small_buckets_messages_take_over():
    """535 buckets of at most 25 MiB, each of 16,382 messages: they queue long after backward is over."""
    plan = rl.plan(8192, "7B")
    ring, backward = rows(plan)["ring"], plan.compute * 2 / 3
    assert math.ceil(14e9 / (25 * 2**20)) == 535
    one = 16_382 * (1e-6 + 14e9 / 535 / 8192 / 50e9)
    assert ring.usual == pytest.approx(backward / 535 + 535 * one - backward)
    assert ring.bucket == 2**31
    assert ring.usual > 49 * ring.exposed


def test_where_runs_go_they_say_the_same():
    plan = rl.plan(16, "gpt2-small", per_host=4)
    assert plan.params == 124_439_808
    for row in plan.rows[:7]:
        assert row.played == pytest.approx(row.whole, rel=1e-12)


def test_it_goes_to_a_hundred_thousand_and_to_one():
    plan = rl.plan(100_000, "70B")
    assert [row.algorithm for row in plan.rows[:4]] == ["hierarchical", "ring", "leader", "multi-ring"]
    assert "fits in 80 GB: ZeRO-3 (which communicates 50% more)" in repr(plan)
    alone = rl.plan(1, "350M")
    assert alone.efficiency == 1
    assert "1 rank, 1 per host; 350 million parameters" in repr(alone)


def test_near_first_halving_and_parallel_rings_match_the_hierarchy():
    times = {name: row.whole for name, row in rows(rl.plan(1024)).items()}
    assert times["rabenseifner"] == pytest.approx(times["hierarchical"], rel=0.01)
    assert times["multi-ring"] < times["hierarchical"] < times["halving"] / 4


def test_with_one_nic_per_host_no_algorithm_beats_the_plain_ring_by_much():
    plan = rl.plan(1024, nics=1)
    assert min(row.whole for row in plan.rows) == pytest.approx(2 * 14e9 / 50e9, rel=0.02)


def test_a_plan_agrees_with_its_own_log_and_says_when_it_goes_beyond(tmp_path):
    path = tmp_path / "job.out"
    path.write_text(run(ranks=64))
    for network in (path, str(path), [path], rl.read_nccl(path), rl.fit_cluster(path)):
        same = rl.plan(64, 2**29, network=network)
        assert (same.per_host, same.extrapolating) == (4, ())
        assert same.best.whole == pytest.approx(seconds(2**30), rel=1e-3)
    larger = rl.plan(1024, 2**29, network=path)
    assert "extrapolating from 64 measured ranks to 1,024" in repr(larger)
    assert larger.whole_range == pytest.approx((larger.best.whole / 2.3, larger.best.whole * 2.3))
    assert larger.step_range[0] < larger.step < larger.step_range[1]
    assert "from 4 to 8 GPUs per host" in repr(rl.plan(64, per_host=8, network=path))
    assert rl.plan(64, 1000, network=path, alpha=1e-3).best.whole > 2e-3  # there and back, at least


def test_a_log_of_one_host_says_nothing_about_the_network():
    for plan in (rl.plan(1024, inside=rl.A100), rl.plan(1024, network=rl.A100)):
        assert 1 / plan.network.beta == pytest.approx(235e9, rel=0.05)
        assert "nominal link speeds" in plan.extrapolating[0]


@pytest.mark.parametrize("model", [7e9, "7e9", "7b", "7,000,000,000", "7000M", "7bn", "7 billion", ".007T"])
def test_spellings_of_a_size(model):
    assert rl.plan(1, model).params == 7 * 10**9


@pytest.mark.parametrize(
    "network", ["200G", "200 Gb/s", "200GbE", "25 GB/s", "hdr", "200Gb", "0.2 Tbps", "25000MB/s", "NDR200"]
)
def test_spellings_of_a_link(network):
    links = rl.plan(1, network=network, chip="a100").network
    assert (1 / links.beta, 1 / links.groups[2]) == pytest.approx((300e9, 25e9))


@pytest.mark.parametrize(("config", "params"), [(LLAMA_3_8B, 8.03e9), (MIXTRAL, 46.7e9), (GPT_2, 124.4e6)])
def test_a_config_gives_the_published_parameter_count(tmp_path, config, params):
    (tmp_path / "config.json").write_text(json.dumps(config), encoding="utf-8-sig")
    for model in (config, tmp_path, str(tmp_path / "config.json"), {"text_config": config}):
        assert rl.plan(1, model).params == pytest.approx(params, rel=1e-3)


def shape(family, *values, **more):
    keys = ("hidden_size", "intermediate_size", "num_hidden_layers", "num_attention_heads", "vocab_size")
    return {"model_type": family, **dict(zip(keys, values)), **more}


MAVERICK = shape("llama4_text", 5120, 8192, 48, 40, 202048, num_key_value_heads=8, intermediate_size_mlp=16384)
MAVERICK |= {"num_local_experts": 128, "num_experts_per_tok": 1, "interleave_moe_layer_step": 2}
DISTILBERT = {"dim": 768, "hidden_dim": 3072, "n_layers": 6, "n_heads": 12, "vocab_size": 30522}
CHATGLM = {"ffn_hidden_size": 13696, "num_layers": 28, "num_attention_heads": 32, "padded_vocab_size": 65024}


@pytest.mark.parametrize(
    ("config", "params"),
    [
        ({"text_config": MAVERICK}, 400e9),
        ({"text_config": shape("gemma3_text", 2560, 10240, 34)}, 3.88e9),
        ({"text_config": {"model_type": "llama", "vocab_size": 32064}}, 6.74e9),
        (shape("distilbert", max_position_embeddings=512, **DISTILBERT), 66.4e6),
        (shape("chatglm", 4096, multi_query_group_num=2, **CHATGLM), 6.24e9),
        (shape("xlm-roberta", 768, 3072, 12, 12, 250002, max_position_embeddings=514), 278e6),
        (shape("mpnet", 768, 3072, 12, 12, 30527, max_position_embeddings=514, hidden_act="gelu"), 109e6),
    ],
)
def test_less_usual_configs_are_within_a_percent_of_the_published_count(config, params):
    assert rl.plan(1, config).params == pytest.approx(params, rel=0.01)


@pytest.mark.parametrize(
    ("chip", "flops", "memory", "nvlink"),
    [
        ("NVIDIA A100-SXM4-40GB", 312e12, 40e9, 300e9),
        ("a100 80gb", 312e12, 80e9, 300e9),
        ("NVIDIA H100 80GB HBM3", 989e12, 80e9, 450e9),
        ("H200-SXM-141GB", 989e12, 141e9, 450e9),
        ("Tesla V100-SXM2-16GB", 125e12, 16e9, 150e9),
        ("362 TFLOPS, 48 GB", 362e12, 48e9, 450e9),
        ("1.3 PFLOP/s 192GB", 1.3e15, 192e9, 450e9),
        ("165tflops", 165e12, None, 450e9),
    ],
)
def test_spellings_of_a_chip(chip, flops, memory, nvlink):
    plan = rl.plan(1, chip=chip)
    assert (plan.chip.flops, plan.chip.memory, 1 / plan.network.beta) == pytest.approx((flops, memory, nvlink))


def test_spellings_of_a_context_and_the_speed_of_a_whole_host():
    assert len({rl.plan(1, context=context).compute for context in (32768, 32768.0, "32768", "32k")}) == 1
    assert "nics=1" in repr(rl.plan(16, network="3200 Gbps")) and "nics=1" not in repr(rl.plan(16, network="800G"))


def test_frozen_parameters_have_weights_but_no_gradients():
    sizes = {"base": (9000, False), "adapter": (1000, True)}
    tensors = [(name, SimpleNamespace(shape=(size,), requires_grad=trained)) for name, (size, trained) in sizes.items()]
    plan = rl.plan(4, SimpleNamespace(named_parameters=lambda: tensors), tokens=1, mfu=1)
    assert (plan.params, plan.nbytes, plan.memory[0], plan.memory[3]) == (10_000, 2000, 34_000, 34_000 / 4)
    assert plan.compute * plan.chip.flops == pytest.approx(4 * 9000 + 6 * 1000)


def test_flops_count_attention_and_only_the_active_experts():
    def per_token(model, **options):
        return rl.plan(1, model, tokens=1, mfu=1, **options).compute * 9.89e14

    assert per_token(LLAMA_3_8B, context=65536) - per_token(LLAMA_3_8B) == pytest.approx(12 * 32 * 4096 * 65536)
    assert per_token("6.7B", context=65536) - per_token("6.7B") == pytest.approx(12 * 32 * 4096 * 65536, rel=0.05)
    assert per_token(MIXTRAL) == pytest.approx(6 * 12.9e9, rel=0.01)


def test_tied_weights_in_a_state_dict_count_once():
    embedding = np.zeros((100, 8))
    assert rl.plan(1, {"in": embedding, "hidden": np.zeros((8, 8)), "out": embedding}).params == 864


def test_zero_3_also_holds_the_gathered_layer():
    plan = rl.plan(8192, LLAMA_3_8B)
    assert plan.peak_memory[3] - plan.memory[3] == pytest.approx(4 * 128256 * 4096)


def test_the_figure_goes_on_to_131072_ranks():
    plan = rl.plan(8192)
    ring = plan.figure().data[0]
    assert ring["x"][-1] == pytest.approx(131_072, rel=1e-3)
    assert ring["y"][9] == pytest.approx(rows(plan)["nccl ring"].whole, rel=1e-3)


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        ({"ranks": 8190}, "8190 ranks do not fill hosts of 8\nuse 8184 or 8192, or other hosts"),
        ({"ranks": 0}, "ranks=0 is out of range"),
        ({"ranks": 8, "model": "7"}, "model='7' is not a size"),
        ({"ranks": 8, "model": "1,500B"}, "is not a size"),
        ({"ranks": 8, "model": "missing/config.json"}, "cannot be read"),
        ({"ranks": 8, "model": {"model_type": "resnet"}}, "has no 'hidden_size'"),
        ({"ranks": 8, "model": GPT_2 | {"n_head": 0}}, "n_head=0 is out of range"),
        ({"ranks": 8, "model": {"is_encoder_decoder": True}}, "encoder-decoder"),
        ({"ranks": 8, "network": "0G"}, "network='0G' is not a link speed"),
        ({"ranks": 8, "mfu": 40}, "mfu=40 is out of range"),
        ({"ranks": 8, "chip": "H100 PCIe"}, "chip='H100 PCIe' is not known"),
        ({"ranks": 8, "network": "25GB"}, "network='25GB' is not a link speed"),
        ({"ranks": 8, "chip": "Z80"}, "chip='Z80' is not known"),
        ({"ranks": 8, "chip": "0 TFLOPS"}, "chip.flops"),
        ({"ranks": 8, "network": rl.Network(1, 0, slow={0: 2})}, "network= has links that are not all alike"),
    ],
)
def test_what_cannot_be_planned_is_told(arguments, says):
    with pytest.raises(BadInput) as caught:
        rl.plan(**arguments)
    assert says in str(caught.value)


def test_the_command_takes_an_unquoted_speed_and_the_ranks_of_a_log(tmp_path, capsys):
    assert main(["plan", "--ranks", "1024", "--network", "200", "Gbps", "--context", "8k"]) == 0
    assert "8 NICs of 25 GB/s" in capsys.readouterr().out
    (tmp_path / "osu.txt").write_text("# OSU MPI Allreduce Latency Test\n4 20.0\n1048576 90.0\n", encoding="utf-8")
    words = ["plan", "--ranks", "64", "--network", str(tmp_path / "osu.txt")]
    assert main(words) == 1 and "--log-ranks" in capsys.readouterr().err
    assert main([*words, "--log-ranks", "16"]) == 0 and "from 16 measured ranks to 64" in capsys.readouterr().out


def test_a_repeated_network_option_keeps_every_log(tmp_path, capsys):
    def said(*words):
        assert main(["plan", "--ranks", "1024", *map(str, words)]) == 0
        return capsys.readouterr().out

    large, small = tmp_path / "64.out", tmp_path / "16.out"
    large.write_text(run(ranks=64))
    small.write_text(run(ranks=16))
    assert said("--network", large, "--network", small) == said("--network", large, small) != said("--network", small)
    assert said("--network", "100G", "--network", "200G") == said("--network", "200G")


def test_the_command(tmp_path, capsys):
    drawing = tmp_path / "plan.html"
    assert main(["plan", "--ranks", "1024", "--model", "13B", "--alpha", "14", "--plot", str(drawing)]) == 0
    said = capsys.readouterr().out
    assert "1,024 ranks, 8 per host; 13 billion parameters, 26 GB of gradients" in said
    assert "8 NICs of 50 GB/s, latency 14 us" in said
    assert drawing.stat().st_size > 10**6
    assert main(["plan", "--ranks", "16", "--json", "-"]) == 0
    assert json.loads(capsys.readouterr().out)["rows"][0]["algorithm"] == "hierarchical"
    assert main(["plan", "--ranks", "1001"]) == 1
    assert main(["plan", "--alpha", "-1"]) == 1
    assert "BAD_INPUT: --alpha -1.0 is not a valid latency" in capsys.readouterr().err


def test_report_gives_the_step_with_default_buckets_if_it_differs():
    plan = rl.plan(8192, "7B", network="100G")
    seconds, unit = repr(plan).split("default of 25 MiB, a step takes ")[1].split()[:2]
    assert unit == "s"
    assert float(seconds) == pytest.approx(plan.compute + plan.best.usual, rel=0.005)
    assert float(seconds) > plan.step
    assert "default of 25 MiB" not in repr(rl.plan(1, "7B"))


@pytest.mark.parametrize(
    "layout",
    [
        {"hybrid_override_pattern": "M*E"},
        {"layer_types": ["linear_attention", "full_attention"]},
        {"layer_types": ["conv", "full_attention"]},
        {"attn_layer_period": 8, "mamba_d_state": 16},
        {"block_configs": [{"ffn": {"ffn_mult": 1.3}}]},
        {"attn_type_list": [0, 1]},
        {"intermediate_size": [1024, 2048]},
        {"model_type": "ernie4_5_moe", "moe_num_experts": 64},
        {"model_type": "longcat_flash", "n_routed_experts": 512, "expert_ffn_hidden_size": 2048},
        {"model_type": "arcee", "hidden_act": "relu2", "rms_norm_eps": 1e-5},
        {"model_type": "albert", "embedding_size": 128},
    ],
)
def test_a_layout_that_cannot_be_counted_is_refused(layout):
    with pytest.raises(rl.verdicts.BadInput, match="give its parameter count"):
        rl.plan(8, LLAMA_3_8B | layout)
    usual = {"layer_types": ["sliding_attention", "full_attention"], "attn_type_list": [1, 1]}
    assert rl.plan(8, LLAMA_3_8B | usual).params == rl.plan(8, LLAMA_3_8B).params


@pytest.mark.parametrize(("ranks", "tokens"), [(1024, 8192), (256, 16384), (4096, 8192)])
def test_the_step_range_holds_if_the_plans_own_buckets_are_as_slow_as_on_polaris(ranks, tokens):
    plan = rl.plan(ranks, "7B", chip="A100", network="200G", tokens=tokens)
    assert plan.best.bucket < 32 * 2**20
    count = -(-plan.nbytes // plan.best.bucket)
    one = 4.4 * plan.links.seconds(ranks, plan.nbytes / count)  # measured over modelled, at 4 MiB
    finished = 0.0
    for ready in range(1, count + 1):
        finished = max(finished, plan.compute * (1 + 2 * ready / count) / 3) + one
    assert plan.step_range[0] <= plan.step < finished / 1.2
    assert finished <= plan.step_range[1] == plan.to_dict()["step_range"][1]
    assert "slow end of its range" in plan.notes[-1]


def test_a_plan_whose_communication_is_always_hidden_has_no_warning():
    plan = rl.plan(16, "7B", tokens=2**20)
    assert plan.step_range[1] < 1.01 * plan.step
    assert "slow end" not in repr(plan)


def test_a_plans_network_gives_the_plans_time_or_is_refused_if_gpus_share_a_nic():
    plan = rl.plan(16, 1e9, nics=8)
    stated = next(row.whole for row in plan.rows if row.algorithm == "hierarchical")
    assert rl.cost.seconds("hierarchical", 16, plan.nbytes, network=plan.network) == pytest.approx(stated)
    with pytest.raises(rl.BadInput, match="NIC"):
        _ = rl.plan(16, 1e9, nics=1).network
