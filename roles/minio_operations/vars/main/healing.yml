---
# Maximum seconds to wait for a resync or another copy. MinIO continues after a timeout; run the playbook again to keep waiting.
__minio_operations_timeout: 604800
# Seconds without progress after which the wait for a heal, decommission or rebalance fails. One object of some terabytes takes hours.
__minio_operations_stall_timeout: 86400

# minio_heal_buckets as a list. An AWX survey passes it as one string, with commas, spaces or line breaks between the names.
__minio_heal_buckets: "{{ lookup('oracle1.minio.preflight_options', answer='minio_heal_buckets') | oracle1.minio.split_names }}"

__minio_heal_unpatched: "{{ __minio.operations.unpatched }}"
__minio_heal_found: "{{ __minio.operations.heal_report(__minio_heal_healed.results, __minio_heal_buckets) }}"

# The manifest variables, as {name: value}. The old root user of a migration is left out: it is no user on the old cluster.
__minio_operations_names: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$|_old_root$)') }}"
__minio_operations_parts: "{{ dict(__minio_operations_names | zip(query('ansible.builtin.vars', *__minio_operations_names))) }}"
__minio_operations_manifest: "{{ __minio_operations_parts | combine(__minio_manifest_file) | oracle1.minio.manifest }}"

# Whether resync.yml makes a repair instead of a full resync.
__minio_resync_repairs: "{{ [minio_resync_damaged, minio_resync_undone, minio_resync_confirm] | reject('eq', '') | list | length > 0 }}"

# The accounts that the manifest has for replication targets and other sites.
__minio_resync_rules: "{{ __minio_operations_manifest.buckets | default([]) | map(attribute='replication', default=[]) | flatten }}"
__minio_resync_sites: "{{ __minio_operations_manifest.site_replication | default([]) | map(attribute='sites', default=[]) | flatten }}"
__minio_resync_peers: "{{ (__minio_resync_rules | map(attribute='target', default={}) + __minio_resync_sites) | selectattr('secret_key', 'defined') }}"
__minio_resync_targets: >-
  {{ __minio_resync_peers | selectattr('access_key', 'defined') | map('dict2items')
  | map('selectattr', 'key', 'in', ['endpoint', 'bucket', 'access_key', 'secret_key']) | map('list') | map('items2dict')
  + ([__minio_backup_site_account | combine({'ca_content': minio_backup_site.ca | default(none)})] if minio_backup_site else []) }}
