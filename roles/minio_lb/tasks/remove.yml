---
- name: remove | Gather facts
  ansible.builtin.setup:
    gather_subset: ["!all", min]
  when: ansible_facts.os_family is not defined

- name: remove | Check whether this collection configured nginx
  oracle1.minio.host_facts:
  register: __minio_lb_host

- name: remove | Skip the removal if this collection did not configure nginx
  ansible.builtin.meta: end_role
  when: not __minio_lb_host.facts.programs.nginx.ours

- name: remove | Release the VIP, close the ports and stop nginx
  oracle1.minio.host:
    units: >-
      {{ (__minio_lb_address_stopped + [{'name': __minio_lb_socket_unit}, __minio_lb_disk_timer, __minio_lb_acme_timer])
      | map('combine', {'state': 'stopped'}) }}

- name: remove | Remove nginx and its configuration
  ansible.builtin.package:
    name: "{{ __minio_lb_removed_packages[ansible_facts.os_family] }}"
    state: absent
  when: not __minio_lb_host.facts.programs.nginx.before
  module_defaults:
    ansible.builtin.apt:
      purge: true
      autoremove: true

# destroy.yml keeps them for a reinstallation, because a CA issues only a few certificates a week for the same names.
- name: remove | Delete the public certificates and the ACME account of a host that left the group
  oracle1.minio.host:
    files:
      - {path: /var/lib/minio-lb-acme, state: absent}
  when: not __minio_is_balancer

- name: remove | Remove the units and helper scripts
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_lb_settings_file }}", state: absent}
      - {path: "{{ __minio_lb_drained_dir }}", state: absent}
      - {path: "{{ __minio_lb_stopped_mark }}", state: absent}
      - {path: "{{ __minio_lb_hold_program }}", state: absent}
      - {path: "/etc/systemd/system/{{ __minio_lb_hold_unit }}", state: absent}
      - {path: "{{ __minio_lb_disk_program }}", state: absent}
      - {path: "{{ __minio_lb_disk_unit }}.service", state: absent}
      - {path: "{{ __minio_lb_disk_unit }}.timer", state: absent}
      - {path: "{{ __minio_lb_address_config }}", state: absent}
      - {path: "{{ __minio_lb_leave_program }}", state: absent}
      - {path: "{{ __minio_lb_stop_program }}", state: absent}
      - {path: "{{ __minio_lb_needrestart_file }}", state: absent}
      - {path: "{{ __minio_lb_clients_program }}", state: absent}
      - {path: "{{ __minio_lb_watch_dir }}", state: absent}
      - {path: "/etc/systemd/system/{{ __minio_lb_watch_unit }}", state: absent}
      - {path: "/etc/systemd/system/{{ __minio_lb_address_unit }}", state: absent}
      - {path: "/etc/systemd/system/{{ __minio_lb_clients_unit }}", state: absent}
      - {path: "/etc/systemd/system/{{ __minio_lb_socket_unit }}", state: absent}
      - {path: "{{ __minio_lb_acme_dir }}", state: absent}
      - {path: "{{ __minio_lb_acme_program }}", state: absent}
      - {path: "{{ __minio_lb_acme_unit }}.service", state: absent}
      - {path: "{{ __minio_lb_acme_unit }}.timer", state: absent}
      # The drop-in marks nginx as managed by this collection. It is deleted last, so that the next run can finish an interrupted removal.
      - {path: "{{ __minio_lb_drop_in | dirname }}", state: absent}
