---
# Three systemd hosts that `make demo` creates on this machine. Their addresses come from lab/demo.json.
minio_server:
  hosts:
    minio1: {ansible_host: 198.18.1.11}
    minio2: {ansible_host: 198.18.1.12}
    minio3: {ansible_host: 198.18.1.13}
minio_lb:
  hosts:
    minio1:
    minio2:
    minio3:
minio_monitoring:
  hosts:
    minio3:

# The group `lab` gives these hosts their SSH settings, from group_vars/lab.yml.
lab:
  children:
    minio_server:
