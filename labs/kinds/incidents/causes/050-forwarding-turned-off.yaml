version: 1
area: nodes
chapter: pod-to-pod-cross-node
symptom: outage
touches: [nodes, db, api, web, cache, worker, entry, dns]
variables:
  file: /etc/sysctl.d/zz-hardening.conf
change:
  - ssh <<node.db>> 'echo net.ipv4.ip_forward = 0 | sudo tee <<file>>'
  - ssh <<node.db>> sudo sysctl --system
  - kubectl label node <<node.db>> hardening=applied
mustSurvive: [ssh <<node.db>> sudo sysctl --system]
diagnosis:
  - run: >-
      kubectl -n <<ns>> get pods -o wide; for pod in $(kubectl -n <<ns>> get pods -l app=<<api>> -o name);
      do kubectl -n <<ns>> exec $pod -- nc -zv -w 2 10.96.0.1 443; done
    shows: timed out
  - { run: ssh <<node.db>> sysctl net.ipv4.ip_forward, shows: = 0 }
  - { run: ssh <<node.db>> grep -r ip_forward /etc/sysctl.d, shows: hardening }
solution:
  - ssh <<node.db>> sudo rm <<file>>
  - ssh <<node.db>> sudo sysctl -w net.ipv4.ip_forward=1
right:
  correct-the-file:
    - ssh <<node.db>> sudo sed -i s/0/1/ <<file>>
    - ssh <<node.db>> sudo sysctl --system
  restart-the-unit:
    - ssh <<node.db>> sudo rm <<file>>
    - ssh <<node.db>> sudo systemctl restart systemd-sysctl
wrong:
  until-the-next-boot:
    commands: [ssh <<node.db>> sudo sysctl -w net.ipv4.ip_forward=1]
    fails: lasting
    when:
      command: ssh <<node.db>> 'sysctl -n net.ipv4.ip_forward; sysctl -q --system; sysctl -n net.ipv4.ip_forward'
      matches: ^1\s+0$
