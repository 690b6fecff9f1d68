# The baseline for time: the rolling reboot as an operator would write it for Ansible.
- name: Put the group's host last, so that the group moves once
  hosts: cluster
  any_errors_fatal: true
  gather_facts: false
  vars: { ansible_pipelining: true }
  tasks:
    - name: Ask Pacemaker
      command: crm_resource --locate --quiet --resource till
      register: holder
      run_once: true
      changed_when: false

    - name: Sort the hosts
      group_by: { key: "{{ 'busy' if holder.stdout == inventory_hostname else 'idle' }}" }

- name: Reboot the hosts of a Pacemaker cluster, one after the other
  hosts: idle:busy
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  vars:
    ansible_pipelining: true
    standby: crm_attribute --type nodes --node {{ inventory_hostname }} --name standby
    settle: crm_resource --wait --timeout 120s
    whole: crm_mon --output-as=xml | grep -c '<node name=.* online="true".* pending="false"' | grep -qx {{ groups.cluster | length }}
  tasks:
    - name: Begin with all nodes online, and see whether this one is in standby
      shell: "{{ whole }} && {{ standby }} --query --quiet --default off"
      register: was
      changed_when: false

    - name: Move the resources away
      shell: "{{ standby }} --update on && {{ settle }} && crm_mon -1 | grep 'till.*Started'"

    - name: Reboot
      reboot:
        reboot_timeout: 180
        connect_timeout: 2

    - name: Wait until the node has joined
      shell: systemctl start pacemaker && {{ whole }}
      register: asked
      until: asked.rc == 0
      retries: 120
      delay: 1
      changed_when: false

    - name: End the standby, unless it is the operator's
      shell: "{{ standby }} --delete && {{ settle }}"
      when: was.stdout == 'off'
