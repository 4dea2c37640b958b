---
# While a node is down, MinIO restarts are postponed. Preflight then runs this file to reject
# changes such as new root credentials: other roles would use the new value at once, while MinIO
# would keep the old one.
- name: degraded | Compare the running server with the inventory
  ansible.builtin.import_tasks: compare.yml

- name: degraded | Reject changes that need all nodes
  ansible.builtin.fail:
    msg: >-
      Nothing was changed. {{ __minio.down | intersect(__minio.nodes) | join(', ') }} is down, and a change of
      {{ __minio.restart.blocked | join(', ') }} needs a restart of every node. Bring the host back, or revert this change in the
      inventory until then. To change the root credentials anyway, add -e minio_server_allow_down=true, which restarts all reachable nodes at once.
  when: __minio.restart.blocked | length > 0
