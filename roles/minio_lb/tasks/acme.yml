---
- name: acme | Check the public certificate
  oracle1.minio.endpoint_info: &probe
    url: "{{ '127.0.0.1' | oracle1.minio.url(__minio.scheme, minio_lb_port) }}{{ minio_lb_health_path }}"
    ca_path: "{{ __minio.ca_file }}"
    acme: {names: "{{ minio_lb_acme_names }}", port: "{{ minio_lb_port }}", directory: "{{ __minio_lb_acme_dir }}"}
  register: __minio_lb_public
  changed_when: ansible_check_mode and __minio_lb_public.acme.order_due

- name: acme | Order the public certificate
  when:
    - __minio_lb_public.acme.order_due
    - not ansible_check_mode
  block:
    # The CA connects to the VIP, which a new keepalived takes after some seconds. If it does not, the CA's reason says so.
    - name: acme | Wait for the VIP
      ansible.builtin.wait_for:
        host: "{{ minio_lb_address }}"
        port: 80
        timeout: 30
      register: __minio_lb_awaited
      failed_when:
        - __minio_lb_awaited is failed
        - __minio_lb_awaited.elapsed is not defined
      when: minio_lb_address | length > 0

    # The cluster serves without this certificate, so the installation goes on after a failed order. verify.yml fails at its end.
    - name: acme | Run certbot # noqa: command-instead-of-module
      ansible.builtin.command:
        argv: [systemctl, start, minio-lb-acme.service]
      register: __minio_lb_order
      changed_when: __minio_lb_order.rc == 0
      failed_when: __minio_lb_order.rc not in [0, 1]

    - name: acme | Read why the order failed
      oracle1.minio.endpoint_info: *probe
      register: __minio_lb_refusal
      when: __minio_lb_order.rc != 0

    - name: acme | Report the failed order
      ansible.builtin.debug:
        msg: >-
          WARNING: {{ inventory_hostname }} got {{ 'no' if __minio_lb_refusal.acme.faults else 'no new' }} certificate
          for {{ minio_lb_acme_names | join(', ') }}: {{ (__minio_lb_refusal.acme.order_error or 'see `journalctl -u minio-lb-acme`').rstrip('.') }}.
          Port 80 of these names must lead to a load balancer. A timer retries about every three hours, and site.yml retries at once.
      when: __minio_lb_order.rc != 0
