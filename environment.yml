# For conda and for Binder. The names and ranges are those of pyproject.toml; tests/house/test_environment.py compares them.
name: ringlab
channels:
  - conda-forge
  - nodefaults
dependencies:
  - python=3.12
  - anywidget>=0.9.13
  - cloudpickle>=3
  - greenlet>=3
  - ipywidgets>=8.1
  - jupyterlab>=4.4
  - latex2mathml>=3.77  # formulas on exported pages
  - lazy-loader>=0.4
  - ml_dtypes>=0.5  # bfloat16 and the 8-bit floats, which numpy lacks
  - multiprocess>=0.70.17
  - nbval>=0.11
  - numpy>=2
  - plotly>=6.3
  - tqdm>=4.66
  - pip
  - pip:
      - "-e ."
