# An inventory: which clusters and nodes Quiesce works on, and how it reaches them.
#
# Copy this file to ./inventory.yml (or name yours with --quiesce.inventory=/path/to/file) and change it. It is read
# once, at the start. If anything in it is wrong Quiesce does not start and lists everything that is wrong, with line
# numbers. A key that is not explained here does not exist.
#
#   names       1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or digit
#   paths       ~ is the home of the user who runs Quiesce; a relative path starts in the folder of this file
#   durations   500ms, 10s, 2m, 1h 30m, or ISO 8601 (PT10S)
#   passwords   never stand in here: this file only says where they are read
#   quotes      a value that begins with '!' needs quotes around all of it: YAML would take the '!' for a tag
#   limits      4 MiB, 20,000 nodes, 50 levels of nesting, 100,000 aliases, 100,000 characters in one word or comment,
#               and 500,000 keys and values, counting what aliases stand for

quiesce:

  # How nodes are reached, unless a cluster or a node says otherwise (below). Every key may be left out.
  ssh:
    user: root                          # default root
    port: 22                            # default 22
    identity: ~/.ssh/id_ed25519         # the private key, without a passphrase; default ~/.ssh/id_ed25519
    known-hosts: ~/.ssh/known_hosts     # default ~/.ssh/known_hosts. A host whose key is not in here, or has changed,
                                        # is sent nothing: collect the keys with ssh-keyscan and check them
    connect-timeout: 10s                # how long a connect may take; default 10s
    # jump: ops@bastion:22              # go through this host; same identity, same known hosts; default: none
    sudo: false                         # true: commands are run through `sudo -n`; default false

  clusters:

    # stack: open-vstorage, vxvm, or any other word of lower-case letters, digits and hyphens. The runbooks for a cluster
    # are those whose id begins with this word and a hyphen, so no stack may begin with another one and a hyphen. Nodes of
    # a stack of your own may have any roles; without roles they are members.

    # An Open vStorage environment. At least one node must be a master.
    - name: ovs-lab
      stack: open-vstorage
      nodes:
        # roles: master (runs the model's database and the message queue), extra (any other storage router),
        # backend (only disks). A node may be both master and backend. What a node really is, is read from the node
        # before anything is done, and a difference is shown in the plan.
        - name: ovs-m1
          address: 10.0.0.11            # a host name or an IP address, also with a port: node1:2222, "[fd00::1]:2222".
                                        # Address and port together are unique, and so is the controller
          roles: [master]
          # power says how the node is switched on, cut off when it does not obey, and how its power state is read. What
          # it cannot do, a person does: without power, as with by-hand, that is everything. A node
          # whose power can be read (redfish, ipmi) counts as down when its port is closed and its power is off. Of all
          # others the network alone tells, and a host that hangs looks there like one that is off. One of:
          power:
            wake-on-lan:                                    # switches on only; nobody answers, so nobody knows
              mac: "52:54:00:00:00:11"
              # broadcast: 10.0.0.255                       # default 255.255.255.255, which reaches only the network
                                                            # of the default route
              # port: 7                                     # UDP; default 9
        - name: ovs-m2
          address: 10.0.0.12
          roles: [master]
          power: by-hand                                    # a person is asked to press the button
        - name: ovs-m3
          address: 10.0.0.13
          roles: [master]
          power:
            redfish:                                        # the node's management controller
              url: https://10.0.1.13                        # https; http only for the own machine
              user: admin
              password-file: ~/ovs-m3.pw                    # its first line; or password-env: NAME_OF_A_VARIABLE
              # auth: session                               # default basic: user and password with each request. A
                                                            # session is opened and closed each time; only for a
                                                            # controller that refuses basic
              # system: "1"                                 # only if the controller has more than one system
              # certificate: controllers.pem                # only if this Java does not trust its certificate: the
                                                            # certificate itself, or the authority that made it
        - name: ovs-e1
          address: 10.0.0.21
          roles: [extra]
          power:
            ipmi:                                           # an older controller, by ipmitool, which must be installed
              address: 10.0.1.21
              user: admin
              password-env: OVS_E1_BMC_PASSWORD             # or password-file
              cipher-suite: 17                              # default 17; old controllers need 3
              # privilege: operator                         # default administrator; a login that may do less is refused
                                                            # like a wrong password. To switch needs operator
              through: ops@mgmt1:22                         # where ipmitool runs; default: beside Quiesce. Reached with
                                                            # the identity, known hosts and jump host of this node,
                                                            # never through sudo
        # SSH settings of one node: user, port, identity and sudo directly, the others in an ssh map.
        - name: ovs-e2
          address: 10.0.0.22
          port: 2222
          user: quiesce
          sudo: true
          ssh: { connect-timeout: 30s }
          roles: [extra]
        - { name: ovs-b1, address: 10.0.0.31, roles: [backend] }
        - { name: ovs-b2, address: 10.0.0.32, roles: [backend] }
      # The vPools of the environment: where each is mounted, and its client configuration (a file on the nodes, or the
      # configuration URL of later releases).
      vpools:
        - name: vpool1
          mount: /mnt/vpool1
          config: /opt/OpenvStorage/config/storagedriver/storagedriver/vpool1.json
        - name: vpool2
          mount: /mnt/vpool2
          # in the store, by the GUID of the vPool; Quiesce puts the node's own id in the place of {storagedriver}
          config: "arakoon://config/ovs/vpools/d1f0b7a2-5c3e-4d7a-9b0e-6a7c1f2e3d40/hosts/{storagedriver}/config?\
                   ini=%2Fopt%2FOpenvStorage%2Fconfig%2Farakoon_cacc.ini"

    # A cluster of Veritas Volume Manager. Its nodes have no role but member, which need not be written.
    - name: vx-lab
      stack: vxvm
      # SSH settings of one cluster; the same keys as above. `jump: none` goes directly where all others jump.
      ssh:
        user: root
        connect-timeout: 5s
      nodes:
        - { name: vx1, address: 10.0.2.1 }
        - { name: vx2, address: 10.0.2.2 }
        - { name: vx3, address: 10.0.2.3, roles: [member] }
      # What uses shared volumes and is not managed by VCS. A run that takes a node out of the cluster halts what runs
      # there, in this order, and starts it in the opposite order when the node is back. The lines are run by a shell of
      # the node, as the user of ssh, or as root with `sudo: true`. All three are needed. They run in the
      # locale of the node. {{name}} in a line is filled from the cluster's facts; write it outside quotes.
      applications:
        - name: reporting
          running: pgrep -u report -x reportd     # exits 0 while it runs here, 1 while it does not
          halt: service reportd stop
          start: service reportd start            # must return: a server that stays in the foreground needs nohup … &
          nodes: [vx1, vx2]                       # names or roles of the nodes where it may run; default: every node
          timeout: 20m                            # how long its halt or start may take before a person is asked; default
                                                  # 10m in the VxVM runbooks (quiesce.vxvm.done-within), otherwise 5m
                                                  # (quiesce.drain.down-within)
        - name: nightly-export
          running: systemctl --quiet is-active nightly-export
          halt: systemctl stop nightly-export
          start: systemctl start nightly-export
