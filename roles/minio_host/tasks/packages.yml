---
# For air-gapped hosts: the packages from `make bundle` become a local APT repository.
- name: packages | Copy the packages to the host
  ansible.builtin.copy:
    src: "{{ ['.' | realpath, minio_packages] | path_join if minio_packages is file else minio_packages }}"
    dest: "{{ __minio_packages_folder }}/"
    mode: "0644"
  register: __minio_packages_copied

- name: packages | Unpack the packages # noqa: no-handler the next tasks need them
  ansible.builtin.unarchive:
    src: "{{ __minio_packages_folder }}/{{ minio_packages | basename }}"
    dest: "{{ __minio_packages_folder }}"
    remote_src: true
  when: __minio_packages_copied is changed

- name: packages | Add the local repository to APT
  ansible.builtin.copy:
    content: "deb [trusted=yes] file:{{ __minio_packages_folder }} ./\n"
    dest: "{{ __minio_packages_source }}"
    mode: "0644"

- name: packages | Update the package index
  # Updates only the local repository, because other sources are unreachable. The touch tells later tasks that the APT cache is fresh.
  ansible.builtin.shell: # noqa: command-instead-of-module the module reads every source
    cmd: >-
      apt-get update -q -o Dir::Etc::sourcelist={{ __minio_packages_source }} -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0
      && touch /var/lib/apt/lists
  register: __minio_packages_read
  # Retry, because unattended upgrades can hold the APT lock for a while.
  until: __minio_packages_read.rc == 0
  retries: 60
  delay: 2
  changed_when: false
