# The clusters of the stories. Scripts answer for their nodes and BMCs; no connection is ever made.
quiesce:
  ssh: { user: root, identity: ../engine/no-identity, known-hosts: ../engine/no-known-hosts }
  clusters:
    - name: hosts
      stack: hosts
      reboot: { patch: install-updates, needed: needs-reboot, health: check-host }
      nodes:
        - name: db-1
          address: 127.0.0.1
          port: 10101
          roles: [primary]
          power: { redfish: { url: "https://127.0.0.1:10201", user: admin, password-file: no-password } }
        - name: db-2
          address: 127.0.0.1
          port: 10102
          roles: [standby]
          power: { redfish: { url: "https://127.0.0.1:10202", user: admin, password-file: no-password } }
      applications:
        - { name: ledger, running: ledger status, halt: ledger stop, start: ledger start }
      schedule:
        readiness:
          - { runbook: hosts-shutdown, every: 6h }
          - { runbook: hosts-restart, every: 6h, variables: { drainLimit: never } }
    - name: ceph
      stack: ceph
      reboot: { patch: install-updates, needed: needs-reboot, health: check-host }
      nodes:
        - name: ce-1
          address: 127.0.0.1
          port: 10103
          facts: { rack: a }
          roles: [mon, osd]
          power: { redfish: { url: "https://127.0.0.1:10203", user: admin, password-file: no-password } }
        - name: ce-2
          address: 127.0.0.1
          port: 10104
          facts: { rack: b }
          roles: [mon, osd]
          power: { redfish: { url: "https://127.0.0.1:10204", user: admin, password-file: no-password } }
        - name: ce-3
          address: 127.0.0.1
          port: 10105
          facts: { rack: c }
          reboot: { patch: auto }
          roles: [mon, osd]
          power: { redfish: { url: "https://127.0.0.1:10205", user: admin, password-file: no-password } }
        - name: ce-4
          address: 127.0.0.1
          port: 10106
          facts: { rack: a }
          roles: [osd]
          power: { redfish: { url: "https://127.0.0.1:10206", user: admin, password-file: no-password } }
        - name: ce-c1
          address: 127.0.0.1
          port: 10107
          roles: [client]
          power: { redfish: { url: "https://127.0.0.1:10207", user: admin, password-file: no-password } }
      applications:
        - { name: ledger, running: ledger status, halt: ledger stop, start: ledger start }
    - name: ovs
      stack: open-vstorage
      reboot: { patch: install-updates, needed: needs-reboot, health: check-host }
      nodes:
        - name: ovs-m1
          address: 127.0.0.1
          port: 10108
          roles: [master]
          power: { redfish: { url: "https://127.0.0.1:10208", user: admin, password-file: no-password } }
        - name: ovs-m2
          address: 127.0.0.1
          port: 10109
          roles: [master]
          power: { redfish: { url: "https://127.0.0.1:10209", user: admin, password-file: no-password } }
        - name: ovs-m3
          address: 127.0.0.1
          port: 10110
          roles: [master]
          power: { redfish: { url: "https://127.0.0.1:10210", user: admin, password-file: no-password } }
        - name: ovs-e1
          address: 127.0.0.1
          port: 10111
          roles: [extra]
          power: { redfish: { url: "https://127.0.0.1:10211", user: admin, password-file: no-password } }
        - name: ovs-e2
          address: 127.0.0.1
          port: 10112
          roles: [extra]
          power: { redfish: { url: "https://127.0.0.1:10212", user: admin, password-file: no-password } }
        - name: ovs-b1
          address: 127.0.0.1
          port: 10113
          roles: [backend]
          power: { redfish: { url: "https://127.0.0.1:10213", user: admin, password-file: no-password } }
      vpools:
        - { name: vpool1, mount: /mnt/vpool1, config: /opt/OpenvStorage/config/storagedriver/storagedriver/vpool1.json }
    - name: vx
      stack: vxvm
      reboot: { patch: install-updates, needed: needs-reboot, health: check-host }
      nodes:
        - name: vb-1
          address: 127.0.0.1
          port: 10114
          roles: [member]
          power: { redfish: { url: "https://127.0.0.1:10214", user: admin, password-file: no-password } }
        - name: vb-2
          address: 127.0.0.1
          port: 10115
          roles: [member]
          power: { redfish: { url: "https://127.0.0.1:10215", user: admin, password-file: no-password } }
      applications:
        - { name: batch, running: batch status, halt: batch stop, start: batch start }
    - name: web
      stack: hosts
      reboot: { before: depool, after: repool, needed: needs-reboot, health: check-host }
      nodes:
        - { name: web-1, address: 127.0.0.1, port: 10116 }
        - { name: web-2, address: 127.0.0.1, port: 10117 }
      applications:
        - { name: shop, nodes: web-1, running: shop status, halt: shop stop, start: shop start }
    - name: grid
      stack: hosts
      reboot: { before: depool, after: repool, patch: install-updates, needed: needs-reboot, health: count-members }
      nodes:
        - { name: g-1, address: 127.0.0.1, port: 10181, facts: { rack: a } }
        - { name: g-2, address: 127.0.0.1, port: 10182, facts: { rack: a } }
        - { name: g-3, address: 127.0.0.1, port: 10183, facts: { rack: b } }
        - { name: g-4, address: 127.0.0.1, port: 10184, facts: { rack: b } }
        - { name: g-5, address: 127.0.0.1, port: 10185, facts: { rack: c } }
      applications:
        - { name: cron, nodes: g-1, running: cron status, halt: cron stop, start: cron start }
        - { name: member, running: member status, halt: member stop, start: member start }
  sites:
    - name: campus
      tiers: [[hosts], [ceph, ovs, vx]]
      battery: 10m
      schedule: { readiness: [{ runbook: site-shutdown, cron: "0 0 29 2 *" }] }
