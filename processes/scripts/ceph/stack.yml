title: Ceph
# A patch must leave these alone: Ceph is upgraded by its own procedure, monitors first.
packages:
  # Debian and RPM
  - ceph
  - ceph-*
  - cephadm
  - cephfs-*
  - libcephfs*
  - libcephsqlite*
  - librados*
  - librbd*
  - librgw*
  - python3-ceph*
  - python3-rados
  - python3-rbd
  - python3-rgw
  - rbd-*
  # Debian only
  - libsqlite3-mod-ceph*
  - radosgw
preflight:
  - name: Layout
    script: check-layout.py
    ask: first
  - name: Requirements
    script: check-requirements.py
    ask: every
# Their warnings are about clients or guests, so no approval in advance accepts them.
data-checks:
  - check-guests.py
  - check-unknown-clients.py
# `inventory import` gives the hosts of these Ansible groups a role. The names are those of ceph-ansible and cephadm-ansible.
groups:
  mons: mon
  osds: osd
  mgrs: mgr
  mdss: mds
  rgws: rgw
  admin: admin
  clients: client
