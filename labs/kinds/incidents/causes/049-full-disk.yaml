version: 1
area: nodes
chapter: resources
symptom: outage
touches: [nodes, db, api, web, cache, worker, entry]
variables:
  file: [/var/log/debug-trace.log, /root/capture.pcap, /opt/core.4711]
change:
  - ssh <<node.db>> sudo fallocate -l 85G <<file>>
waitSeconds: 75
diagnosis:
  - { run: kubectl -n <<ns>> events --types=Warning | grep 'low on' | tail -2, shows: ephemeral-storage }
  - { run: kubectl describe node <<node.db>> | grep -i -e DiskPressure -e disk-pressure, shows: disk-pressure }
  - { run: ssh <<node.db>> sudo find / -xdev -type f -size +1G, shows: <<file>> }
solution:
  - ssh <<node.db>> sudo rm <<file>>
right:
  truncate:
    - ssh <<node.db>> sudo truncate -s 0 <<file>>
    - ssh <<node.db>> sudo systemctl restart kubelet
wrong:
  remove-the-taint:
    commands: [kubectl taint node <<node.db>> node.kubernetes.io/disk-pressure-]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.contains("untainted"))' }
