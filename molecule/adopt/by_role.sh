#!/bin/sh
# Install a cluster as the popular role ricsanfre/ansible-role-minio does, with its own user, ports, environment file
# and region.
set -e
apt-get update -q && apt-get install -qy --no-install-recommends xfsprogs
mkfs.xfs -q -L DATA /dev/vdb && mkdir -p /var/lib/minio
echo 'LABEL=DATA /var/lib/minio xfs defaults 0 2' >> /etc/fstab && mount /var/lib/minio
groupadd minio && useradd -r -g minio -s /usr/sbin/nologin minio
install -d -m 750 -o minio -g minio /etc/minio /var/lib/minio
cat > /etc/minio/minio.conf <<'END'
MINIO_VOLUMES="http://role{1...3}:9091/var/lib/minio"
MINIO_OPTS="--address :9091 --console-address :9092"
MINIO_ROOT_USER="theirs"
MINIO_ROOT_PASSWORD="the-password-of-others"
MINIO_SITE_REGION="eu-west-1"
END
chown minio: /etc/minio/minio.conf && chmod 640 /etc/minio/minio.conf
cat > /etc/systemd/system/minio.service <<'END'
[Unit]
Description=MinIO
Wants=network-online.target
After=network-online.target
[Service]
User=minio
Group=minio
EnvironmentFile=/etc/minio/minio.conf
ExecStart=/usr/local/bin/minio server $MINIO_OPTS $MINIO_VOLUMES
Restart=always
TimeoutStopSec=infinity
SendSIGKILL=no
[Install]
WantedBy=multi-user.target
END
systemctl enable --now --no-block minio
