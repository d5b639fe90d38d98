"""Tensors, modules, state dicts and tables as inputs. Bucket plans are compared with PyTorch's own assignment."""

import importlib
import os

import numpy as np
import pytest

import ringlab as rl
from ringlab.verdicts import BadInput


@pytest.fixture
def torch():
    return importlib.import_module("torch") if os.environ.get("CI") else pytest.importorskip("torch")


class Table:
    """Like a DataFrame: NumPy sees its values, and iteration gives its column labels."""

    columns = range(2)

    def __array__(self, dtype=None, copy=None):
        return np.array([[1.0, 2.0], [10.0, 20.0], [100.0, 200.0]])

    def __len__(self):
        return 3

    def __iter__(self):
        return iter(self.columns)


def test_a_table_has_one_row_per_rank():
    assert rl.run("ring", Table(), wire="virtual").outputs[0].tolist() == [111, 222]


def test_a_state_dict_as_input_is_refused_by_name():
    with pytest.raises(BadInput, match="rank 0's input is a dict"):
        rl.run("ring", [{"w": np.ones(2)}] * 2)


def test_arrays_count_with_their_dtype_and_once_if_tied():
    half = np.zeros(100, np.float16)
    assert rl.buckets.plan({"embedding": half, "head": half}).nbytes == 200
    assert rl.buckets.plan([half] * 3).nbytes == 600
    assert rl.buckets.plan([half], itemsize=4).nbytes == 400
    assert rl.buckets.plan({"a": (10,), "b": (10,), "c": np.int64(10)}).nbytes == 120


@pytest.mark.slow
@pytest.mark.parametrize("dtype", ["float32", "bfloat16"])
def test_tensors_are_reduced_by_value(torch, dtype):
    rows = torch.tensor([[1, 2], [10, 20]], dtype=getattr(torch, dtype), requires_grad=True)
    for inputs in (rows, list(rows)):
        output = rl.run("ring", inputs, wire="virtual").outputs[0]
        assert (output.dtype.name, output.tolist()) == (dtype, [11, 22])


@pytest.mark.slow
@pytest.mark.parametrize("device", ["cpu", "meta"])
def test_a_model_gets_the_buckets_that_pytorch_assigns(torch, device):
    with torch.device(device):
        model = torch.nn.Sequential(*(torch.nn.Linear(20, 20) for _ in range(9)), torch.nn.BatchNorm1d(20))
    model[8].weight = model[0].weight
    model[2:6].bfloat16()
    assert rl.buckets.plan(model.state_dict(), 2000, 500) == rl.buckets.plan(model, 2000, 500)
    model[1].requires_grad_(False)
    names, tensors = zip(*[(name, p) for name, p in model.named_parameters() if p.requires_grad][::-1])
    assigned, _ = torch.distributed._compute_bucket_assignment_by_size(tensors, [500, 2000])
    expected = {tuple(names[i] for i in bucket): sum(tensors[i].nbytes for i in bucket) for bucket in assigned}
    for form in (model, model.named_parameters(), model.state_dict(keep_vars=True)):
        assert {bucket.names: bucket.nbytes for bucket in rl.buckets.plan(form, 2000, 500)} == expected
    with pytest.raises(BadInput, match="no trainable parameters"):
        rl.buckets.plan(model.requires_grad_(False))


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:Lazy modules")
def test_a_lazy_module_needs_a_forward_pass_first(torch):
    model = torch.nn.Sequential(torch.nn.LazyLinear(4), torch.nn.LazyBatchNorm1d())
    for form in (model, model.state_dict(), list(model.parameters())):
        with pytest.raises(BadInput, match=r"uninitialized lazy parameters.*\nrun one forward pass"):
            rl.buckets.plan(form)
    model(torch.ones(2, 3))
    assert rl.buckets.plan(model).nbytes == 4 * sum(parameter.numel() for parameter in model.parameters())
