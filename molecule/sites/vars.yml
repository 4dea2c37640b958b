---
# Empty on purpose: every scenario needs a vars.yml, but test_sites.py writes a separate inventory for each of the two clusters.
{}
