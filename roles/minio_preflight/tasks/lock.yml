---
# Lock the first two reachable nodes. Concurrent playbook runs then have a lock in common, even if
# one run cannot reach one of the nodes. The fixed order prevents deadlocks.
- name: lock | Take the run lock
  oracle1.minio.run_lock:
    path: /run/oracle1-minio/{{ minio_cluster_name }}.lock
    timeout: "{{ minio_lock_timeout }}"
  become: true
  delegate_to: "{{ __minio_preflight_holder }}"
  loop: "{{ (__minio.pools[0].hosts | sort | reject('in', __minio_preflight_down | default(__minio.down)) | list)[:2] }}"
  loop_control:
    loop_var: __minio_preflight_holder
    label: "{{ __minio_preflight_holder }}"
  register: __minio_locked
  run_once: true # noqa: run-once[task] one cluster for all hosts
  when:
    - minio_lock | bool
    # Skip the second node if locking the first one failed.
    - __minio_locked | default({}) is not failed
