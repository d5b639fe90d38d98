import ringlab.classroom.harness.outcome

from . import accumulation as accumulation
from . import async_checkpoint as async_checkpoint
from . import best_batch as best_batch
from . import best_buckets as best_buckets
from . import bf16_wire as bf16_wire
from . import blame as blame
from . import bucketing as bucketing
from . import bytes as bytes
from . import cost as cost
from . import counterexample as counterexample
from . import deadlock as deadlock
from . import fedavg as fedavg
from . import fit as fit
from . import fsdp as fsdp
from . import invariant as invariant
from . import job_size as job_size
from . import launch_order as launch_order
from . import low_rank as low_rank
from . import mean as mean
from . import mixing as mixing
from . import mutants as mutants
from . import nat as nat
from . import overlap as overlap
from . import own_ring as own_ring
from . import peak_memory as peak_memory
from . import pipeline as pipeline
from . import pipes as pipes
from . import plan as plan
from . import precision as precision
from . import push_sum as push_sum
from . import quantize as quantize
from . import reference as reference
from . import replicas as replicas
from . import resume as resume
from . import resync as resync
from . import ring_sum as ring_sum
from . import sharded as sharded
from . import sliding_window as sliding_window
from . import slow_link as slow_link
from . import star as star
from . import step_time as step_time
from . import tensor_parallel as tensor_parallel
from . import tolerance as tolerance
from . import top_k_experts as top_k_experts
from . import torus as torus
from . import training_loop as training_loop
from . import two_stage as two_stage

# The lazy loader takes imports only from this package, so __init__.py imports this name itself.
Outcome = ringlab.classroom.harness.outcome.Outcome
