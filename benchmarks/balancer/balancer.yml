---
# Configure nginx with the role minio_lb and one set of variables to benchmark (a candidate). Then copy nginx.conf and give the copy its own ports, so
# that several candidates can run side by side.
- name: Configure the load balancer
  hosts: minio_lb
  gather_subset: ["!all", min, network]
  roles:
    - role: oracle1.minio.minio_lb
  post_tasks:
    - name: Copy the candidate's nginx configuration
      ansible.builtin.copy:
        src: /etc/nginx/nginx.conf
        dest: "/etc/bench/{{ bench_candidate }}.conf"
        remote_src: true
        mode: "0644"

    - name: Give the candidate its own PID file
      ansible.builtin.replace:
        path: "/etc/bench/{{ bench_candidate }}.conf"
        regexp: ^pid .*;$
        replace: pid /run/bench-{{ bench_candidate }}.pid;

    - name: Give the candidate its own ports, such as 19000 for 9000
      ansible.builtin.replace:
        path: "/etc/bench/{{ bench_candidate }}.conf"
        regexp: '^(\s*listen [^ :]+:)(?=\d)'
        replace: '\g<1>{{ bench_number }}'
