---
# The cluster serves without this certificate, so a failed order does not stop the run.
- name: acme | Run certbot # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: [systemctl, start, minio-lb-acme.service]
  register: __minio_lb_order
  changed_when: false
  failed_when: __minio_lb_order.rc not in [0, 1]

- name: acme | Report the failed order
  ansible.builtin.debug:
    msg: >-
      WARNING: {{ inventory_hostname }} got no certificate for {{ minio_lb_acme_names | join(', ') }}. Port 80 of these names must lead to
      a load balancer. `journalctl -u minio-lb-acme` has the reason. A timer retries; `systemctl start minio-lb-acme` retries at once.
  when: __minio_lb_order.rc != 0
