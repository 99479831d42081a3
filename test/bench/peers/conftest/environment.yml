channels:
  - conda-forge
dependencies:
  - conftest=0.68.0
