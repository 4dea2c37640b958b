---
# Gives each new node an SSH key for the host of the existing cluster from which it copies data. The key can only read files, and
# is removed at the end of the run.
- name: move | connect | Install rsync
  oracle1.minio.host:
    packages: [rsync]

- name: move | connect | Install rsync on the old host
  oracle1.minio.host:
    packages: [rsync]
  delegate_to: "{{ minio_move_from.host }}"
  # Install on one source host at a time, because several new nodes may copy from the same machine.
  throttle: 1

- name: move | connect | Create a folder for the SSH key
  ansible.builtin.file:
    path: "{{ __minio_move_folder }}"
    state: directory
    mode: "0700"

- name: move | connect | Create an SSH key
  ansible.builtin.command:
    argv: [ssh-keygen, -q, -t, ed25519, -N, "", -C, "{{ __minio_move_comment }}", -f, "{{ __minio_move_folder }}/key"]
    creates: "{{ __minio_move_folder }}/key"

- name: move | connect | Read the public key
  ansible.builtin.slurp:
    src: "{{ __minio_move_folder }}/key.pub"
  register: __minio_move_key

- name: move | connect | Read the old host's SSH host keys and login user
  ansible.builtin.command:
    argv: [sh, -c, "id -un; cat /etc/ssh/ssh_host_*_key.pub"]
  delegate_to: "{{ minio_move_from.host }}"
  vars:
    ansible_become: false
  changed_when: false
  register: __minio_move_machine

- name: move | connect | Authorize the key for read-only rsync on the old host
  ansible.builtin.lineinfile:
    path: "~/.ssh/authorized_keys"
    regexp: " {{ __minio_move_comment }}$"
    line: "{{ __minio_move_permission }} {{ __minio_move_key.content | b64decode | trim }}"
    create: true
    mode: "0600"
  delegate_to: "{{ minio_move_from.host }}"
  vars:
    ansible_become: false
    # authorized_keys options that restrict the key to `rsync --server --sender`, so that it can only read files.
    __minio_move_permission: >-
      restrict,command="case \"$SSH_ORIGINAL_COMMAND\" in 'rsync --server --sender '*) exec
      {{ '' if __minio_move_machine.stdout_lines[0] == 'root' else 'sudo -n ' }}$SSH_ORIGINAL_COMMAND;; esac"
  # One host at a time, because several new nodes may edit the same authorized_keys file on a source host.
  throttle: 1

- name: move | connect | Trust the old host's SSH host keys
  ansible.builtin.copy:
    content: "{{ __minio_move_machine.stdout_lines[1:] | map('regex_replace', '^', 'old ') | join('\n') }}\n"
    dest: "{{ __minio_move_folder }}/known_hosts"
    mode: "0600"
