---
# SSH settings for the demo hosts. lab/lab.py creates the key and the known_hosts file.
ansible_user: root
ansible_python_interpreter: /usr/bin/python3
ansible_ssh_private_key_file: "{{ inventory_dir }}/../../build/lab/demo/id_ed25519"
ansible_ssh_common_args: >-
  -o UserKnownHostsFile={{ inventory_dir }}/../../build/lab/demo/known_hosts
  -o StrictHostKeyChecking=accept-new
