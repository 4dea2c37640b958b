---
# This inventory is empty on purpose. Each scenario generates its hosts and groups into build/lab/molecule-NAME/hosts.json.
all: {}
