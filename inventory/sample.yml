# A sample inventory. Keep the clusters that you need, and start Quiesce with --quiesce.inventory=FILE.
# docs/reference/inventory.md lists every key. Quiesce reads the file again when it changes.
# The stacks hosts (plain Linux), ceph, open-vstorage, pacemaker, patroni and vxvm come with runbooks.

quiesce:

  # Defaults for all nodes. A cluster or a node can override them in its own ssh map.
  ssh:
    user: root
    identity: ~/.ssh/id_ed25519         # or a list; see also agent and passphrase-file
    known-hosts: ~/.ssh/known_hosts     # a host that is not listed here is sent nothing
    # jump: ops@bastion:22
    # config: ~/.ssh/config             # in place of the keys above; addresses may then be aliases

  clusters:

    # Two plain Linux hosts.
    - name: web
      stack: hosts
      nodes:
        - { name: web-1, address: 10.0.0.1, facts: { rack: a } }
        - { name: web-2, address: 10.0.0.2, facts: { rack: b }, reboot: { timeout: 25m } }
      # Optional. Operators choose whether a reboot patches first, and whether it asks if it is needed.
      reboot:
        patch: auto                                     # apt, dnf or zypper; or a command line of your own
        needed: auto                                    # or a line that exits with 0 if so, and with 1 if not
        health: /usr/lib/nagios/plugins/check_http -H localhost
        before: touch /var/www/maintenance && sleep 10  # leaves the load balancer before anything stops
        after: rm -f /var/www/maintenance
      # Stopped in this order before the hosts go off, and started in reverse order.
      applications:
        - name: nginx
          running: systemctl --quiet is-active nginx    # exits with 0 while it runs
          halt: systemctl stop nginx
          start: systemctl start nginx                  # must return

    # Ceph. Name each host as `ceph node ls` does. Each needs python3, and one the admin key.
    - name: ceph-east
      stack: ceph
      ssh: { user: ops, sudo: true }
      # Whoever starts a run cannot approve it, and only these groups may start, answer and abort.
      # See docs/access.md.
      # approval: { second-person: true, start: [storage], answer: [storage, oncall], abort: [storage, oncall] }
      # Values for commands, in applications and in your own runbooks. Write {{name}} outside quotes.
      facts:
        units: [shop-web, shop-worker]
      # A command that uses $QUIESCE_SECRET_SHOP_DB gets this value. Instead of command, write file or env.
      # secrets:
      #   shop_db: { command: vault kv get -field=password secret/shop }
      nodes:
        - { name: ce-1, address: 10.0.5.1, roles: [mon, osd] }
        - { name: ce-2, address: 10.0.5.2, roles: [mon, osd] }
        - { name: ce-3, address: 10.0.5.3, roles: [mon, osd] }
        - { name: ce-4, address: 10.0.5.4, roles: [osd] }
        - { name: app-1, address: 10.0.5.9, roles: [client] }   # stays on in a shutdown
      applications:
        - name: shop
          running: systemctl --quiet is-active {{units}}
          halt: systemctl stop {{units}}
          start: systemctl start {{units}}
          nodes: [client]                               # names or roles; default: every node
          timeout: 20m
      # Read-only runs that Quiesce starts by itself. Without a schedule it contacts no host unasked.
      schedule:
        state: 5m                                       # how often the cluster's health is checked
        readiness:                                      # plan-only runs: could this be approved today?
          - { runbook: ceph-shutdown, cron: "0 6 * * mon-fri", variables: { leaveOut: app-1 } }
          - { runbook: ceph-stop-host, node: ce-4, every: 12h }

    # Open vStorage. Its nodes show each way to power on; all of them work with any stack.
    - name: ovs-east
      stack: open-vstorage
      nodes:
        - name: ovs-m1
          address: 10.0.1.11
          roles: [master]
          power:
            redfish:
              url: https://10.0.2.11
              user: admin
              password-file: ~/bmc.pw                   # its first line
              # certificate: bmc-ca.pem                 # if Java does not trust the BMC's certificate
        - name: ovs-m2
          address: 10.0.1.12
          roles: [master]
          power:
            ipmi:
              address: 10.0.2.12
              user: admin
              password-env: OVS_M2_BMC_PASSWORD
              through: ops@mgmt1:22                     # where ipmitool runs; default: beside Quiesce
        - name: ovs-m3
          address: 10.0.1.13
          roles: [master]
          power:
            wake-on-lan: { mac: "52:54:00:00:00:13" }
        - { name: ovs-e1, address: "10.0.1.21:2222", roles: [extra], power: by-hand }
        - { name: ovs-b1, address: 10.0.1.31, roles: [backend] }
      vpools:
        - name: vpool1
          mount: /mnt/vpool1
          config: /opt/OpenvStorage/config/storagedriver/storagedriver/vpool1.json
        - name: vpool2
          mount: /mnt/vpool2
          # Later releases keep the configuration in Arakoon. Quiesce replaces {storagedriver} with the node's id.
          config: "arakoon://config/ovs/vpools/d1f0b7a2-5c3e-4d7a-9b0e-6a7c1f2e3d40/hosts/{storagedriver}/config?\
                   ini=%2Fopt%2FOpenvStorage%2Fconfig%2Farakoon_cacc.ini"

    # Veritas Volume Manager. List the programs that use shared volumes outside VCS as applications.
    - name: vx-east
      stack: vxvm
      nodes:
        - { name: vx1, address: 10.0.3.1 }
        - { name: vx2, address: 10.0.3.2 }
        - { name: vx3, address: 10.0.3.3 }
      applications:
        - name: reporting
          running: pgrep -u report -x reportd
          halt: service reportd stop
          start: service reportd start

  # A site goes down tier by tier, and comes up in reverse.
  sites:
    - name: east
      tiers:
        - [web]
        - [ceph-east, ovs-east, vx-east]
      battery: 15m
