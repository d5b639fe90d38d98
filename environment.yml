# For conda and for Binder. The names and ranges are those of pyproject.toml; tests/house/test_environment.py compares them.
name: ringlab
channels:
  - conda-forge
  - nodefaults
dependencies:
  - python=3.12
  - anywidget>=0.9.13
  - beautifulsoup4>=4.12
  - bleach>=6.1
  - cloudpickle>=3
  - greenlet>=3
  - ipykernel>=6.17.1
  - ipython>=7.34
  - ipywidgets>=7.7.1
  - jinja2>=3.1
  - jupyter_client>=7.4.9
  - jupyterlab>=4.4
  - latex2mathml>=3.77  # formulas on exported pages
  - lazy-loader>=0.4
  - markupsafe>=2.1.2
  - ml_dtypes>=0.5  # bfloat16 and the 8-bit floats, which numpy lacks
  - multiprocess>=0.70.16
  - nbclient>=0.10
  - nbconvert>=7.16.5
  - nbformat>=5.10.4
  - nbval>=0.11
  - numpy>=2
  - packaging>=23.2
  - plotly>=5.24.1
  - psutil>=5.9.5
  - pytest>=8
  - python-dateutil>=2.9
  - pyyaml>=6
  - tinycss2>=1.2
  - tqdm>=4.66
  - traitlets>=5.7.1
  - pip
  - pip:
      - "-e ."
