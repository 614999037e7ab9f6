version: 1
area: nodes
chapter: kubelet
symptom: outage
touches: [nodes, db, api, web, cache, worker]
change:
  - ssh <<node.db>> sudo sed -i s,pki/ca.crt,pki/ca.pem, /var/lib/kubelet/config.yaml
  - ssh <<node.db>> sudo systemctl restart kubelet
waitSeconds: 70
diagnosis:
  - { run: kubectl get nodes, shows: NotReady }
  - { run: ssh <<node.db>> sudo journalctl -u kubelet -n 5, shows: ca.pem }
  - { run: ssh <<node.db>> sudo ls /etc/kubernetes/pki, shows: ca.crt }
solution:
  - ssh <<node.db>> sudo sed -i s,pki/ca.pem,pki/ca.crt, /var/lib/kubelet/config.yaml
  - ssh <<node.db>> sudo systemctl restart kubelet
right:
  copy-the-file: [ssh <<node.db>> sudo cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.pem]
wrong:
  force-delete:
    commands: [kubectl -n <<ns>> delete pod <<db>>-0 --force --grace-period=0]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.contains("force deleted"))' }
  delete-node:
    commands: [kubectl delete node <<node.db>>]
    fails: restored
    when: { object: node/<<node.db>>, absent: true }
