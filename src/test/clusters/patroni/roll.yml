# The baseline for the race: the rolling reboot as an operator would write it for Ansible.
- name: Put the leader last
  hosts: cluster
  any_errors_fatal: true
  gather_facts: false
  vars: { ansible_pipelining: true }
  tasks:
    - name: Ask Patroni
      command: curl -sf -m 5 http://{{ ansible_host }}:8008/patroni
      register: own
      changed_when: false

    - name: Sort the hosts
      group_by: { key: "{{ 'leader' if (own.stdout | from_json).role in ['master', 'primary'] else 'replicas' }}" }

- name: Reboot the hosts of a Patroni cluster, one after the other
  hosts: replicas:leader
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  vars:
    ansible_pipelining: true
    # Not paused, all etcd members healthy, and the leader itself sees all replicas stream, one of them synchronously.
    whole: >-
      state=$(curl -sf -m 5 http://{{ ansible_host }}:8008/cluster) && echo "$state" | jq -e '(.pause | not) and any(.members[]; .role == "sync_standby")' &&
      curl -sf -m 5 "$(echo "$state" | jq -r '.members[] | select(.role == "leader") | .api_url')" |
      jq -e '[.replication[]? | select(.state == "streaming")] | length == {{ groups.cluster | length - 1 }}' &&
      ETCDCTL_API=3 etcdctl --command-timeout 2s endpoint health --cluster
  tasks:
    - name: Begin with a whole cluster
      shell: "{{ whole }}"
      changed_when: false

    - name: Hand over to the synchronous standby
      shell: >-
        heir=$(curl -sf http://{{ ansible_host }}:8008/cluster | jq -er '.members[] | select(.role == "sync_standby") | .name') &&
        patronictl -c /etc/patroni/config.yml switchover --force --leader {{ inventory_hostname }} --candidate $heir | grep 'Successfully switched over'
      when: "'leader' in group_names"

    - name: Reboot
      reboot:
        reboot_timeout: 180
        connect_timeout: 2

    - name: Wait until the cluster is whole again
      shell: "{{ whole }}"
      register: asked
      until: asked.rc == 0
      retries: 120
      delay: 1
      changed_when: false
