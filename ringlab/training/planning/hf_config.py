"""Count a transformer's parameters from its Hugging Face ``config.json``. Biases and norms are left out."""

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from ...utils import validate
from ...verdicts import BadInput

MAX_DIMENSION = 10**8
# Feed-forward blocks have two matrices in these families, and three (a gated unit) in the next.
PLAIN = {"bert", "bloom", "falcon", "gpt2", "gpt_bigcode", "gpt_neo", "gpt_neox", "gptj", "mpt", "opt", "phi"}
PLAIN |= {"distilbert", "roberta", "starcoder2", "xlm-roberta"}
GATED = {"deepseek_v3", "gemma", "gemma2", "gemma3_text", "gpt_oss", "llama", "mistral", "mixtral", "olmo", "olmo2"}
GATED |= {"chatglm", "llama4_text", "phi3", "qwen2", "qwen2_moe", "qwen3", "qwen3_moe"}
TIED_BY_DEFAULT = (PLAIN - {"gpt_neox", "gptj", "phi"}) | {"gemma", "gemma2", "gemma3_text"}
LEARNED_POSITIONS = {"bert", "distilbert", "gpt2", "gpt_bigcode", "gpt_neo", "opt", "roberta", "xlm-roberta"}
# A multimodal model's `text_config` omits the values that equal its family's defaults.
OMITTED = {
    "gemma3_text": {"head_dim": 256, "num_attention_heads": 8, "num_key_value_heads": 4, "vocab_size": 262_208},
    "llama": {"hidden_size": 4096, "intermediate_size": 11008, "num_attention_heads": 32, "num_hidden_layers": 32},
}
# Keys that describe layers other than attention followed by a feed-forward block, or layers that differ in size.
OTHER_LAYOUTS = re.compile(
    r"mamba|ssm_|^state_size$|^d_state$|conv_kernel|^conv_L|^linear_|^lru_|rwkv|^attention_hidden_size$|hybrid_override"
    r"|block_type|^block_configs$|^attn_layer|^full_attn_idxs$|^hidden_size_per_layer|^moe_latent|multipliers$"
)
# Keys that size a model of an unknown family in a way that the count ignores.
UNREAD_SIZES = re.compile(
    r"moe_num_|num_moe_|expert_(?:ffn|hidden|num|dim)|^num_routed_experts$|^n_experts$|^moe_k$|^moe_top_?k$|^ffn_config$"
    r"|^d_ff$|^dim_ff$|^d_inner$|^ffn_\w*(?:factor|multiplier)$|_dense_intermediate_size$|_per_stack$|^num_hidden_groups$"
    r"|^num_codebooks$"
)
PER_LAYER = {"intermediate_size", "moe_intermediate_size", "num_attention_heads", "num_key_value_heads", "num_experts"}
ASK_FOR_SIZE = 'give its parameter count instead, such as "11B"'


class ModelSize(NamedTuple):
    """What a plan needs to know about a model."""

    params: int
    active: int  # parameters that one token passes through; fewer in a mixture of experts
    largest_layer: int
    attention_width: int  # heads * head size, summed over the layers
    estimated_shape: bool = False
    notes: tuple[str, ...] = ()
    frozen: int = 0  # parameters without gradients


class _Config:
    def __init__(self, values: Mapping[str, Any], source: str) -> None:
        self.values, self.source = values, source

    def get(self, *keys: str, default: int | None = None) -> int:
        """The first of these keys that is set; families name the same dimension differently."""
        for key in keys:
            if self.values.get(key) is not None:
                return int(validate.whole(f"{self.source}: {key}", self.values[key], int(default != 0), MAX_DIMENSION))
        if default is None:
            raise BadInput(
                f"{self.source} has no {keys[0]!r}", 'give a transformer\'s config.json, or a size like "7B"'
            )
        return default


def from_config(values: object, source: str) -> ModelSize:
    """Size a decoder-only or encoder-only transformer. Raises BadInput for other architectures."""
    if not isinstance(values, Mapping):
        raise BadInput(f"{source} is not a model configuration", "give a Hugging Face config.json")
    notes = []
    if isinstance(values.get("text_config"), Mapping):
        text = values["text_config"]
        values = {**values, **OMITTED.get(str(text.get("model_type")), {}), **text}
        notes.append("only the language model of this multimodal configuration is counted")
    if values.get("is_encoder_decoder"):
        raise BadInput(f"{source} describes an encoder-decoder model", ASK_FOR_SIZE)
    if key := _uncountable(values):
        raise BadInput(f"{source} has {validate.shown(key)}, a layout whose parameters cannot be counted", ASK_FOR_SIZE)
    config, family = _Config(values, source), str(values.get("model_type"))
    tied = family in TIED_BY_DEFAULT or family not in PLAIN | GATED  # the default of transformers' base class
    if family not in PLAIN | GATED:
        activation = str(values.get("hidden_act", values.get("activation_function")))
        if key := _ambiguous(values, activation):
            family = f"model_type {validate.shown(family)} with {validate.shown(key)}"
            raise BadInput(f"{source} has {family}, a layout whose parameters cannot be counted", ASK_FOR_SIZE)
        is_plain = activation.startswith(("gelu", "relu")) and "rms_norm_eps" not in values
        note = f"model_type {validate.shown(family)} is counted as if it were {'BERT' if is_plain else 'Llama'}"
        notes.append(f"{note}; check the parameter count")
        family = "bert" if is_plain else "llama"

    width = config.get("hidden_size", "n_embd", "n_embed", "d_model", "dim")
    layers = config.get("num_hidden_layers", "n_layer", "n_layers", "num_layers")
    attention, attention_width = _attention(config, width)
    per_unit = width * (2 if family in PLAIN else 3)
    usual = width * config.get("expansion_ratio", default=4)
    inner = config.get("intermediate_size", "n_inner", "ffn_dim", "ffn_hidden_size", "hidden_dim", default=usual)
    dense = sparse = attention + per_unit * inner
    sparse_layers = idle = 0
    if experts := config.get("num_local_experts", "num_experts", "n_routed_experts", default=0):
        expert = per_unit * config.get("moe_intermediate_size", default=inner)
        shared = per_unit * config.get("shared_expert_intermediate_size", default=0)
        shared += expert * config.get("n_shared_experts", default=0)
        if family == "llama4_text":  # one shared expert, and wider dense layers in between
            shared, dense = expert, attention + per_unit * config.get("intermediate_size_mlp", default=2 * inner)
        sparse = attention + experts * (expert + width) + shared
        sparse_layers = max(0, layers - config.get("first_k_dense_replace", default=0))
        sparse_layers //= config.get("decoder_sparse_step", "interleave_moe_layer_step", default=1)
        idle = sparse_layers * expert * max(0, experts - config.get("num_experts_per_tok", default=2))
        notes.append("every rank is assumed to hold all experts (no expert parallelism)")

    embedding = width * config.get("vocab_size", "padded_vocab_size")
    params = (layers - sparse_layers) * dense + sparse_layers * sparse
    params += embedding * (1 if values.get("tie_word_embeddings", tied) else 2)
    if family in LEARNED_POSITIONS:
        params += width * config.get("max_position_embeddings", "n_positions", default=0)
    return ModelSize(params, params - idle, max(sparse, embedding), layers * attention_width, notes=tuple(notes))


def _uncountable(values: Mapping[str, Any]) -> str | None:
    """The first setting that `from_config` would miscount, such as state-space or linear-attention layers."""
    kinds = values.get("layer_types")
    for kind in kinds if isinstance(kinds, list) else ():
        if not str(kind).endswith("attention") or "linear" in str(kind):
            return str(kind)
    if isinstance(kinds := values.get("attn_type_list"), list) and 0 in kinds:  # MiniMax's linear attention
        return "attn_type_list"
    for key, value in values.items():
        if value and (OTHER_LAYOUTS.search(str(key)) or (isinstance(value, list) and key in PER_LAYER)):
            return str(key)
    return None


def _ambiguous(values: Mapping[str, Any], activation: str) -> str | None:
    """The first setting that keeps an unknown family from being counted like BERT or Llama."""
    if activation in ("relu2", "xielu") and "rms_norm_eps" in values:  # gated in some such families, not in others
        return activation
    if values.get("is_moe") is False and values.get("num_experts"):
        return "is_moe"
    if values.get("embedding_size") not in (None, values.get("hidden_size")):
        return "embedding_size"
    return next((str(key) for key, value in values.items() if value and UNREAD_SIZES.search(str(key))), None)


def _attention(config: _Config, width: int) -> tuple[int, int]:
    """The parameters of one attention block, and its heads * head size."""
    heads = config.get("num_attention_heads", "n_head", "n_heads", "num_heads")
    if latent := config.get("kv_lora_rank", default=0):  # multi-head latent attention
        plain, rotary, value = map(config.get, ("qk_nope_head_dim", "qk_rope_head_dim", "v_head_dim"))
        query, rank = heads * (plain + rotary), config.get("q_lora_rank", default=0)
        params = rank * (width + query) if rank else width * query
        params += width * (latent + rotary) + latent * heads * (plain + value) + heads * value * width
        return params, (query + heads * value) // 2
    size = config.get("head_dim", "kv_channels", default=max(1, width // heads))
    shared = config.get("num_key_value_heads", "num_kv_heads", "multi_query_group_num", default=heads)
    if config.values.get("multi_query") and not config.values.get("new_decoder_architecture"):
        shared = 1
    return 2 * width * size * (heads + shared), heads * size
