"""`ringlab bench` and its subcommands. The measurements behind `rl.bench.compare` are in `timing/bench`."""
