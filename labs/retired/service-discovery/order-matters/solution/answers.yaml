by-name: yes
when: container-start
