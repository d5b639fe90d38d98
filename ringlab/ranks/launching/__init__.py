"""Starting worker processes on this machine, by fork or by spawn, and ending them."""
