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
units:
  - patroni.service
  - patroni@*
preflight:
  - name: Layout
    script: layout.py
    ask: first
  - name: Requirements
    script: requirements.py
# A run waits for these, and asks after its timeout.
passing:
  - "* is behind"  # a replica that streams catches up by itself
# Nothing is tolerated. Anything else costs a copy, a vote or commits, and needs an approver's consent: a replica that does not
# stream, an unhealthy member of etcd, a broken cascade, a single copy, commits that wait, and a scheduled switchover.
