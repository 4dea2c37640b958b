---
# Empty on purpose: every scenario needs a vars.yml, but test_offline.py passes its variables directly to the air-gapped controller.
{}
