---
# Part of preflight while a node is down. No node may restart then, and the other roles cannot wait for changes like these.
- name: degraded | Compare the running server with the inventory
  ansible.builtin.import_tasks: compare.yml

- name: degraded | Refuse changes that need all nodes
  ansible.builtin.fail:
    msg: >-
      Nothing was changed. {{ __minio_down | intersect(__minio_nodes) | join(', ') }} is down, and a change of
      {{ __minio_server_blocked | join(', ') }} needs a restart of every node. Bring the host back, or take this change out of the
      inventory until then. For new root credentials, -e minio_server_allow_down=true restarts the other nodes together.
  when: __minio_server_blocked | length > 0
