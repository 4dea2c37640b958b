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
    units: "{{ __minio.lb.stopped_units }}"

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
  when: not __minio.is_balancer

- name: remove | Remove the units and helper scripts
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_lb_settings_file }}", state: absent}
      - {path: "{{ __minio_lb_drained_dir }}", state: absent}
      - {path: "{{ __minio_lb_stopped_mark }}", state: absent}
      - {path: /usr/local/lib/minio_lb_hold.py, state: absent}
      - {path: /etc/systemd/system/minio-lb-hold.service, state: absent}
      - {path: /usr/local/lib/minio_lb_disk.py, state: absent}
      - {path: /etc/systemd/system/minio-lb-disk.service, state: absent}
      - {path: /etc/systemd/system/minio-lb-disk.timer, state: absent}
      - {path: /etc/keepalived/minio_lb.conf, state: absent}
      - {path: /usr/local/lib/minio_lb_leave.py, state: absent}
      - {path: /usr/local/lib/minio_lb_stop.py, state: absent}
      - {path: /etc/needrestart/conf.d/minio_lb.conf, state: absent}
      - {path: /usr/local/lib/minio_lb_clients.py, state: absent}
      - {path: /usr/local/lib/minio-lb-watch, state: absent}
      - {path: /etc/systemd/system/minio-lb-watch.service, state: absent}
      - {path: /etc/systemd/system/minio-lb-address.service, state: absent}
      - {path: /etc/systemd/system/minio-lb-clients.service, state: absent}
      - {path: /etc/systemd/system/minio-lb.socket, state: absent}
      - {path: "{{ __minio_lb_acme_dir }}", state: absent}
      - {path: /usr/local/lib/minio_lb_acme.py, state: absent}
      - {path: /etc/systemd/system/minio-lb-acme.service, state: absent}
      - {path: /etc/systemd/system/minio-lb-acme.timer, state: absent}
      # The drop-in marks nginx as managed by this collection. It is deleted last, so that the next run can finish an interrupted removal.
      - {path: /etc/systemd/system/nginx.service.d, state: absent}
