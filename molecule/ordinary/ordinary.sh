#!/bin/sh
# Make a host look like a server that is already in use. Usage: ordinary.sh PASSWORD PROXY PACKAGE...
# It gets a German locale, an HTTP proxy that rejects everything (the distribution's mirrors bypass it), sudo with a
# password, a newer Python beside the system's, empty apt lists and a Docker bridge.
set -eu
password=$1 proxy=$2
shift 2
export DEBIAN_FRONTEND=noninteractive
apt-get update -q
apt-get install -qy --no-install-recommends locales python3-apt python3-venv "$@"
if [ -d /etc/nginx/sites-enabled ]; then
  printf 'server { listen 8080; return 200 "the intranet\\n"; }\n' > /etc/nginx/sites-enabled/intranet
  systemctl reload nginx
fi
# On the other hosts, ufw stays disabled, as on Ubuntu.
if [ "$(uname -n)" = minio1 ]; then
  ufw allow ssh
  ufw --force enable
fi
if command -v firewall-cmd > /dev/null; then
  systemctl start firewalld
  firewall-cmd --permanent --zone=work --add-interface=eth1
  firewall-cmd --reload
fi

localedef -i de_DE -f UTF-8 de_DE.UTF-8
echo 'LANG=de_DE.UTF-8' > /etc/default/locale

mirrors=$(sed -n 's|^deb [a-z]*://\([^/]*\)/.*|\1|p' /etc/apt/sources.list | sort -u | paste -sd,)
printf 'http_proxy=%s\nhttps_proxy=%s\nno_proxy=%s\n' "$proxy" "$proxy" "$mirrors" > /etc/environment

useradd -m -s /bin/bash ops
echo "ops:$password" | chpasswd
install -d -m 700 -o ops -g ops ~ops/.ssh
install -m 600 -o ops -g ops ~/.ssh/authorized_keys ~ops/.ssh/
printf 'Defaults env_keep += "http_proxy https_proxy no_proxy"\nops ALL=(ALL) ALL\n' > /etc/sudoers.d/ops

python3 -m venv --without-pip /opt/python3.13
printf '#!/bin/sh\nexec /opt/python3.13/bin/python3 "$@"\n' > /usr/local/bin/python3.13
chmod 755 /usr/local/bin/python3.13

ip link add br-5f1c2a9d7e60 type bridge
ip address add 172.18.0.1/16 dev br-5f1c2a9d7e60
ip link set br-5f1c2a9d7e60 up

rm -rf /var/lib/apt/lists/*
