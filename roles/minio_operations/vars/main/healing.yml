---
# Maximum seconds to wait for a heal, resync, decommission or rebalance. MinIO continues after a timeout; run the playbook again to keep waiting.
__minio_operations_timeout: 604800

# An AWX survey passes a list as one string, with commas, spaces or line breaks between the names.
__minio_heal_buckets: "{{ [minio_heal_buckets] | flatten | join(' ') | regex_findall('[^\\s,]+') }}"

# The reachable nodes. They count as unpatched unless one of them runs the patched build.
__minio_heal_reached: >-
  {{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, '__minio_report_redundancy'))
  | selectattr('1.redundancy', 'defined') | list }}
__minio_heal_unpatched: >-
  {{ [] if 'server' in __minio_heal_reached | map(attribute='1.redundancy.source') else __minio_heal_reached | map('first') | list }}
__minio_heal_results: "{{ __minio_heal_healed.results | map(attribute='heal') | list }}"
__minio_heal_settings_result: "{{ hostvars[__minio_heal_unpatched[0]].__minio_heal_settings if __minio_heal_unpatched else {} }}"
__minio_heal_found:
  buckets: "{{ __minio_heal_results if __minio_heal_buckets else __minio_heal_results[0].buckets }}"
  bucket_settings: "{{ __minio_heal_settings_result.repaired | default([]) }}"
  problems: "{{ __minio_heal_results | map(attribute='problems') | flatten + __minio_heal_settings_result.problems | default([]) }}"
  not_checked: "{{ __minio_heal_limits if __minio_heal_unpatched else {} }}"
__minio_heal_limits:
  reason: >-
    This release lacks the integrity patches. Its heal cannot find or repair tags, retention and legal holds that a drive missed, outdated
    inline data, or the hidden objects, which lie below the name of another object (a/b below a). Update to the patched build.
  hidden_objects: >-
    {{ __minio_heal_unpatched | map('extract', hostvars, '__minio_heal_content') | map(attribute='content.nested.names', default=[])
    | flatten | unique | sort }}
