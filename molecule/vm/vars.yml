---
minio_lb_address: 198.18.30.10
minio_server_manage_hosts_file: true
__molecule_drives:
  minio1: {device: /dev/disk/by-id/nvme-QEMU_NVMe_Ctrl_drive1, format: true}
  minio2: {}
  minio3: {device: /dev/vdb, format: true}
minio_server_drives: ["{{ __molecule_drives[inventory_hostname] | default({}) | combine({'path': '/mnt/minio/drive1'}) }}"]
# Seconds to wait until a node serves requests. Raised because an emulated machine is about ten times slower than a real one.
minio_server_serve_timeout: 1800
# Seconds that verify.yml waits for repairs. Raised because emulated machines are slow.
minio_verify_repair_timeout: 1200
# Disable the watchdog service, because three emulated machines on two cores have no CPU to spare for it. Other scenarios test it.
minio_watchdog_enabled: false
# Raise the SSH timeout: a busy emulated machine can need more than the 10 s set in ansible.cfg.
ansible_ssh_args: -o ControlMaster=auto -o ControlPersist=300s -o ConnectTimeout=80
