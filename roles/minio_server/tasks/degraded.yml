---
# Runs in preflight while a node is down. Restarts are then postponed to a later run. This file rejects changes that cannot wait for a restart, because other
# roles would apply them at once.
- name: degraded | Compare the running server with the inventory
  ansible.builtin.import_tasks: compare.yml

- name: degraded | Reject changes that need all nodes
  ansible.builtin.fail:
    msg: >-
      Nothing was changed. {{ __minio_down | intersect(__minio_nodes) | join(', ') }} is down, and a change of
      {{ __minio_server_blocked | join(', ') }} needs a restart of every node. Bring the host back, or revert this change in the
      inventory until then. To change the root credentials anyway, add -e minio_server_allow_down=true, which restarts all reachable nodes at once.
  when: __minio_server_blocked | length > 0
