- name: Reboot the hosts, one after the other
  hosts: cluster
  serial: 1
  gather_facts: false
  tasks:
    - name: Reboot
      reboot:
