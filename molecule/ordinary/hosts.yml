---
# An inventory as users write it, with sudo and Python discovery. The other scenarios connect as root and set the interpreter.
all:
  vars:
    ansible_become: true
    ansible_become_password: "{{ __molecule_password }}"
    __molecule_password: correct horse
    # The URL of the HTTP proxy that the hosts use. It runs on the third host and logs every request.
    __molecule_proxy: http://198.18.23.13:3128
  hosts:
    minio1: &host {ansible_user: ops, ansible_python_interpreter: auto}
    minio2: *host
    minio3: *host
