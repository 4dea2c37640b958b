---
# The results of the certification tests, by MinIO release. Written by `make certify`.
{}
