#!/bin/sh
# Set up a drive and a systemd unit as in MinIO's own installation guide, but run the server as root.
set -e
apt-get update -q && apt-get install -qy --no-install-recommends xfsprogs
mkfs.xfs -q -L DISK1 /dev/vdb && mkdir -p /mnt/disk1
echo 'LABEL=DISK1 /mnt/disk1 xfs defaults,noatime 0 2' >> /etc/fstab && mount /dev/vdb /mnt/disk1
mkdir /mnt/disk1/minio
# A second pool on the same hosts.
mkfs.xfs -q -L DISK2 /dev/vdc && mkdir -p /mnt/disk2
echo 'LABEL=DISK2 /mnt/disk2 xfs defaults,noatime 0 2' >> /etc/fstab && mount /dev/vdc /mnt/disk2
cat > /etc/default/minio <<'END'
MINIO_VOLUMES="http://hand{1...3}:9000/mnt/disk1/minio http://hand{1...3}:9000/mnt/disk2"
MINIO_OPTS="--console-address :9001"
MINIO_ROOT_USER=minioadmin
MINIO_ROOT_PASSWORD=minio-secret-key-CHANGE-ME
END
cat > /etc/systemd/system/minio.service <<'END'
[Unit]
Description=MinIO
After=network-online.target
AssertFileIsExecutable=/usr/local/bin/minio
[Service]
Type=notify
EnvironmentFile=-/etc/default/minio
ExecStart=/usr/local/bin/minio server $MINIO_OPTS $MINIO_VOLUMES
Restart=always
LimitNOFILE=20000
[Install]
WantedBy=multi-user.target
END
systemctl enable --now --no-block minio
