---
- name: restart_node | Restart this node if it is safe to stop
  ansible.builtin.include_tasks: node.yml
  vars:
    __minio_server_action: restarted
