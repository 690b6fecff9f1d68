title: Pacemaker
# A patch must leave these alone: they are upgraded while the cluster software of the node is stopped.
packages:
  - pacemaker
  - pacemaker-*
  - libpacemaker*
  - corosync
  - corosync-*
  - corosynclib
preflight:
  - name: Layout
    script: layout.py
    ask: first
  - name: Requirements
    script: requirements.py
    ask: first
  - name: Cold boot
    script: cold-boot.py
    ask: every
