title: Pacemaker
# A patch must leave these alone: they are upgraded while the cluster software of the node is stopped.
packages:
  - pacemaker
  - pacemaker-*
  - libpacemaker*
  - corosync
  - corosync-*
  - corosynclib
