title: Patroni
# A patch must leave these alone: their packages restart the daemons, or change them under a running database.
packages:
  - patroni
  - patroni-*
  - postgresql
  - postgresql-*
  - postgresql1?-*
  - etcd
  - etcd-server
preflight:
  - name: Layout
    script: layout.py
    ask: first
  - name: Requirements
    script: requirements.py
