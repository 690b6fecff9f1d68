# The baseline for the rolling reboot: the same job as an operator would write it for Ansible.
- name: Reboot the hosts of a Ceph cluster, one after the other
  hosts: ceph
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  vars:
    ansible_pipelining: true
    short: "{{ inventory_hostname_short }}"
    admin: "{{ (groups.ceph | reject('eq', inventory_hostname)) | first }}"
    ceph: "timeout 30 ceph --connect-timeout 10"
    s: "{{ status.stdout | from_json }}"
    whole: >-
      {{ status.rc == 0 and s.quorum | length == s.monmap.num_mons and s.osdmap.num_up_osds == s.osdmap.num_osds and s.pgmap.num_pgs > 0
         and s.pgmap.pgs_by_state | selectattr('state_name', 'match', 'active[+]clean') | map(attribute='count') | sum == s.pgmap.num_pgs }}
  tasks:
    - name: Begin with a whole cluster
      command: "{{ ceph }} status -f json"
      delegate_to: "{{ admin }}"
      register: status
      until: whole
      retries: 90
      delay: 2
      changed_when: false
      when: inventory_hostname == ansible_play_hosts_all[0]

    - name: Find the host's OSDs
      command: "{{ ceph }} osd ls-tree {{ short }}"
      delegate_to: "{{ admin }}"
      register: osds
      changed_when: false

    - name: Ask whether they and the monitor may stop
      shell: >-
        {{ ceph }} osd ok-to-stop {{ osds.stdout_lines | join(' ') }}
        {% if inventory_hostname in groups.mons %} && {{ ceph }} mon ok-to-stop {{ short }} {% endif %}
      delegate_to: "{{ admin }}"
      register: asked
      until: asked.rc == 0
      retries: 90
      delay: 2
      changed_when: false

    - name: Set noout for the host, and hand over the manager if it is active there
      shell: >-
        {{ ceph }} osd set-group noout {{ short }} && active=$({{ ceph }} mgr stat) &&
        case $active in *'"active_name": "{{ short }}'[.\"]*) {{ ceph }} mgr fail ;; esac
      delegate_to: "{{ admin }}"

    - name: Stop the OSDs while the host's monitor still runs, so that the clients learn of it at once
      command: systemctl stop ceph-osd@*

    - name: Reboot
      reboot:
        reboot_timeout: 180
        connect_timeout: 2

    - name: Wait for the monitors, the OSDs and active+clean
      command: "{{ ceph }} status -f json"
      delegate_to: "{{ admin }}"
      register: status
      until: whole
      retries: 90
      delay: 2
      changed_when: false

    - name: Take noout back
      command: "{{ ceph }} osd unset-group noout {{ short }}"
      delegate_to: "{{ admin }}"
