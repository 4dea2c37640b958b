---
# Maximum seconds to wait for a heal, resync, decommission or rebalance. MinIO continues after a timeout; run the playbook again to keep waiting.
__minio_operations_timeout: 604800

# minio_heal_buckets as a list. An AWX survey passes it as one string, with commas, spaces or line breaks between the names.
__minio_heal_buckets: "{{ minio_heal_buckets | oracle1.minio.split_names }}"

__minio_heal_unpatched: "{{ ansible_play_hosts | oracle1.minio.unpatched_nodes(hostvars) }}"
__minio_heal_found: "{{ __minio_heal_healed.results | oracle1.minio.heal_report(__minio_heal_buckets, __minio_heal_unpatched, hostvars) }}"
