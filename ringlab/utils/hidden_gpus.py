"""The setting that hides a machine's GPUs from CUDA, so that portable code chooses the CPU."""

NO_GPUS = {"CUDA_VISIBLE_DEVICES": "-1"}  # not "": on Windows, an empty value removes the variable
