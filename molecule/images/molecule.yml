---
# Three hosts from any systemd image, created by Molecule's docker driver. The default is the lab image. For a public
# image:
#   MOLECULE_IMAGE=geerlingguy/docker-rockylinux9-ansible make molecule SCENARIO=images
dependency:
  name: shell
  enabled: true
  command: sh -c 'test -n "$MOLECULE_IMAGE" || python "$MOLECULE_PROJECT_DIRECTORY/lab/lab.py" image'
driver:
  name: docker
platforms:
  - &host
    name: minio1
    image: ${MOLECULE_IMAGE:-oracle1-lab:bookworm}
    pre_build_image: true
    command: /lib/systemd/systemd
    cgroupns_mode: host
    capabilities: [SYS_ADMIN, NET_ADMIN, SYS_PTRACE]
    security_opts: [seccomp=unconfined, apparmor=unconfined]
    tmpfs: [/run, /run/lock, /tmp]
    # A drive must be a separate file system, so use a Docker volume.
    volumes: ["/sys/fs/cgroup:/sys/fs/cgroup:rw", /mnt/minio/drive1]
    docker_networks:
      - name: oracle1-images
        ipam_config: [{subnet: 198.18.20.0/24}]
    networks: [{name: oracle1-images, ipv4_address: 198.18.20.11}]
  - <<: *host
    name: minio2
    networks: [{name: oracle1-images, ipv4_address: 198.18.20.12}]
  - <<: *host
    name: minio3
    networks: [{name: oracle1-images, ipv4_address: 198.18.20.13}]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/hosts.yml
  playbooks:
    # create.yml and destroy.yml deliberately do not exist, so the docker driver uses its built-in playbooks.
    create: create.yml
    destroy: destroy.yml
scenario:
  # The sequences have no verify step, because site.yml itself ends by verifying all services.
  create_sequence: [dependency, create]
  test_sequence: [dependency, destroy, create, converge, idempotence, destroy]
