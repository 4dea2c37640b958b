---
# The Python packages that ansible-builder installs with this collection. Dependencies on other
# collections belong in galaxy.yml.
version: 3
dependencies:
  python: requirements.txt
