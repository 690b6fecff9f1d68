# The baseline for the race: a patch night as an operator would write it for Ansible, with the inventory's hooks and health check.
- name: Download on all hosts first
  hosts: cluster
  any_errors_fatal: true
  gather_facts: false
  vars: { ansible_pipelining: true }
  tasks:
    - name: Download
      shell: apt-get update && apt-get --yes --download-only dist-upgrade
      when: download_first

- name: Patch the hosts, one after the other
  hosts: cluster
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  vars:
    ansible_pipelining: true
    hook: "! echo set server web/{{ inventory_hostname }} state {{ state }} | socat - TCP:gate:9999 2>&1 | grep ."
  tasks:
    - name: Find out whether there is anything to do
      shell: "{{ '' if download_first else 'apt-get update && ' }}apt-get --simulate dist-upgrade"
      register: dry_run
      changed_when: false

    - when: "'Inst ' in dry_run.stdout"
      block:
        - name: Check the health of all hosts
          shell: "for host in {{ groups.cluster | join(' ') }}; do redis-cli -h $host ping || exit 2; done"
          changed_when: false

        - name: Drain
          shell: "{{ hook }} && sleep 2"
          vars: { state: drain }

        - name: Stop the application
          command: redis-cli shutdown save

        - name: Patch
          command: apt-get --yes -o Dpkg::Options::=--force-confold dist-upgrade
          environment: { DEBIAN_FRONTEND: noninteractive }

        - name: Stop what the patch has started
          command: redis-cli shutdown save

        - name: Reboot
          reboot:
            reboot_timeout: 180
            connect_timeout: 2

        - name: Start the application, and check its health
          shell: systemctl start ledger && redis-cli ping

        - name: Return to the load balancer
          shell: "{{ hook }}"
          vars: { state: ready }
