title: Pacemaker
# A patch must leave these alone: they are upgraded while the cluster software of the node is stopped.
packages:
  - pacemaker
  - pacemaker-*
  - libpacemaker*
  - corosync
  - corosync-*
  - corosynclib
# stop.py only prepares a shutdown, and stops nothing.
rolling-restart: false
preflight:
  - name: Layout
    script: layout.py
    ask: first
  - name: Requirements
    script: requirements.py
    ask: first
  - name: Cold boot
    script: cold-boot.py
    ask: first
# A run waits for this, and asks after its timeout. It also waits while no other copy can be promoted, or DRBD synchronises the last one.
passing:
  - Pacemaker is still starting or moving resources  # a transition ends within its operations' timeouts
# Nothing is tolerated. Anything else needs an approver's consent: an offline node costs a vote, a stopped resource is an outage,
# and a failed operation may keep a resource from the node that should take it over.
