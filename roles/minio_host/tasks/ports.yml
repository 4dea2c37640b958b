---
# Runs if a connection between the hosts has failed, as it does before the services are installed.
- name: ports | Listen in place of the services that do not run
  oracle1.minio.port_probe:
    listen: "{{ __minio.open_ports }}"

- name: ports | Connect to the other hosts again
  oracle1.minio.port_probe:
    listen: "{{ __minio.open_ports }}"
    connect: "{{ __minio.system.services.connects }}"
    addresses: "{{ __minio.system.probed }}"
    source: "{{ inventory_hostname }}"
  register: __minio_host_ports

- name: ports | Stop listening
  oracle1.minio.port_probe:

- name: ports | Name the closed ports that storage does not need
  ansible.builtin.debug:
    msg: "Pending: {{ __minio_host_ports.closed.optional | join('; ') }}. {{ __minio_host_ports_remedy }}"
  when: __minio_host_ports.closed.optional | length > 0

- name: ports | Fail if a port of the nodes is closed
  ansible.builtin.assert:
    that: __minio_host_ports.closed.required | length == 0
    quiet: true
    fail_msg: "{{ __minio_host_ports.closed.required | join('; ') }}. No drive or service was changed. {{ __minio_host_ports_remedy }}"
  any_errors_fatal: true
