---
# Let benchmark.yml load a cluster that has objects.
minio_benchmark_confirm: false
