---
buckets: [{name: from-file}]
