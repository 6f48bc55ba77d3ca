# Leads a container through its life with Ansible's LXD modules and plugins. `url` names the socket.
- hosts: localhost
  gather_facts: false
  module_defaults:
    community.general.lxd_project: {url: "{{ url }}", name: blue}
    community.general.lxd_profile: {url: "{{ url }}", name: web}
    community.general.lxd_container: {url: "{{ url }}", name: c1}
  tasks:
    - name: Create a project
      community.general.lxd_project:
        config: {features.images: "false"}

    - name: Create a profile
      community.general.lxd_profile:
        config: {environment.ROLE: web}

    - name: Launch on another member, and change nothing the second time
      community.general.lxd_container:
        source: {type: image, alias: busybox}
        profiles: [default, web]
        target: m2
      loop: [true, false]
      register: result
      failed_when: result is failed or result.changed != item

    - name: Change a key
      community.general.lxd_container:
        config: {environment.STAGE: test}

    - ansible.builtin.meta: refresh_inventory

    - name: Find the container with the inventory plugin
      ansible.builtin.assert:
        that: hostvars.c1.ansible_lxd_state == "running"

    - name: Run a command with the connection plugin
      ansible.builtin.raw: echo $ROLE $STAGE
      delegate_to: c1
      vars: {ansible_connection: community.general.lxd, ansible_host: c1}
      register: result
      failed_when: result.stdout_lines != ["web test"]

    - name: Pass through every state
      community.general.lxd_container:
        state: "{{ item.to }}"
      loop:
        - {from: started, to: frozen}
        - {from: frozen, to: restarted}
        - {from: started, to: stopped}
        - {from: stopped, to: absent}
      register: result
      failed_when: result is failed or result.old_state != item.from

    - name: Delete the profile
      community.general.lxd_profile: {state: absent}

    - name: Delete the project
      community.general.lxd_project: {state: absent}
      register: result
      failed_when: result is failed or result is not changed
