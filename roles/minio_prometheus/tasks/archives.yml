---
- name: archives | Check which versions are installed
  ansible.builtin.copy: &versions
    content: "{{ __minio.monitoring.plan.archives | map(attribute='url') | join('\n') }}\n"
    dest: "{{ __minio_prometheus_versions }}"
    owner: root
    group: root
    mode: "0644"
  check_mode: true
  diff: false
  register: __minio_prometheus_unpacked

- name: archives | Install the archives
  when:
    - __minio_prometheus_unpacked is changed
    - not ansible_check_mode
  block:
    - name: archives | Create the download cache on the controller
      ansible.builtin.file:
        path: "{{ __minio_prometheus_cache }}"
        state: directory
        mode: "0755"
      delegate_to: localhost
      run_once: true
      vars: &controller
        ansible_become: false
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: archives | Download the archives
      # A cached archive with the right checksum is not downloaded again. On an air-gapped controller, copy the archives to the cache.
      ansible.builtin.get_url:
        url: "{{ __minio_prometheus_archive.url }}"
        dest: "{{ __minio_prometheus_cache }}/{{ __minio_prometheus_archive.folder }}.tar.gz"
        checksum: sha256:{{ __minio_prometheus_archive[__minio.architecture] }}
        mode: "0644"
      delegate_to: localhost
      throttle: 1
      vars: *controller
      loop: "{{ __minio.monitoring.plan.archives }}"
      loop_control: &archive
        loop_var: __minio_prometheus_archive
        label: "{{ __minio_prometheus_archive.name }}"

    - name: archives | Install tar, and create the user, directories and units
      oracle1.minio.host:
        packages: [tar, gzip]
        users:
          - {name: prometheus, home: /var/lib/prometheus}
        owner: root
        group: root
        # What the packages of a distribution would create.
        files:
          - {path: /usr/local/lib/oracle1-minio, state: directory}
          - {path: "{{ __minio.monitoring.bin }}", state: directory}
          - {path: /var/lib/prometheus, state: directory, owner: prometheus}
          - {path: "{{ __minio_prometheus_textfiles }}", state: directory}
          - {path: /etc/systemd/system/prometheus-node-exporter.service, template: unit.service.j2}
          - only_with: is_monitor
            files:
              - {path: /etc/prometheus, state: directory}
              - {path: /etc/systemd/system/prometheus.service, template: unit.service.j2}
              - {path: /etc/systemd/system/prometheus-alertmanager.service, template: unit.service.j2}

    - name: archives | Unpack the binaries
      ansible.builtin.unarchive:
        src: "{{ __minio_prometheus_cache }}/{{ __minio_prometheus_archive.folder }}.tar.gz"
        dest: "{{ __minio.monitoring.bin }}"
        extra_opts: [--strip-components=1, --no-same-owner]
        include: "{{ [__minio_prometheus_archive.folder] | product(__minio_prometheus_archive.programs) | map('join', '/') | list }}"
        owner: root
        group: root
        # The SELinux type bin_t allows systemd to execute the binary.
        setype: bin_t
      loop: "{{ __minio.monitoring.plan.archives }}"
      loop_control: *archive

    - name: archives | Record the installed versions
      ansible.builtin.copy: *versions
