"""A `torch.distributed` backend on top of the communicator.

    caller                          each rank
    launcher.py, torchrun.py  --->  worker.py    sets up the default group and calls the user's function
                                    backend.py   ProcessGroup: tensors -> Comm
                                    messages.py  sends and receives
                                    work.py      Work handles; asynchronous calls run on the rank's stream
                                    observer.py  forward, backward and optimizer regions; bucket labels; call sites
                                    shared_buckets.py   DDP's buckets in shared memory
                                    private.py   every use of a private PyTorch API

Only the modules on the right import PyTorch.
"""
