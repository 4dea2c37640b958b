---
- name: selinux | Install the SELinux management tools
  oracle1.minio.host:
    packages: "{{ __minio_lb_selinux_packages[ansible_facts.os_family] }}"

- name: selinux | Allow nginx to connect to the nodes, and keepalived to check nginx
  ansible.posix.seboolean:
    name: "{{ __minio_lb_boolean }}"
    state: true
    persistent: true
  # Set keepalived's SELinux boolean only on the Red Hat family, because Debian's policy does not have it.
  loop: "{{ ['httpd_can_network_connect'] + (['keepalived_connect_any'] if minio_lb_address and ansible_facts.os_family == 'RedHat' else []) }}"
  loop_control:
    loop_var: __minio_lb_boolean
    label: "{{ __minio_lb_boolean }}"

- name: selinux | Allow nginx to listen on its ports
  community.general.seport:
    ports: "{{ [minio_lb_port, minio_lb_console_port, __minio_lb_status_port] | map('string') | list }}"
    proto: tcp
    setype: http_port_t
    state: present
