version: 1
area: control-plane
chapter: api-server
symptom: errors
touches: [control-plane, api, web, db, cache, worker, nodes, dns]
variables:
  port: [2380, 2739, 4001]
  manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
stopsChanges: true
change:
  - ssh control-plane sudo sed -i s,127.0.0.1:2379,127.0.0.1:<<port>>, <<manifest>>
waitSeconds: 40
diagnosis:
  - { run: kubectl get nodes, shows: refused }
  - run: ssh control-plane 'sudo crictl logs $(sudo crictl ps -a -q --name kube-apiserver | head -1) 2>&1 | tail -1'
    shows: ":<<port>>"
  - { run: ssh control-plane sudo grep -r -e etcd-servers -e listen-client /etc/kubernetes/manifests, shows: "2379" }
solution:
  - ssh control-plane sudo sed -i s,127.0.0.1:<<port>>,127.0.0.1:2379, <<manifest>>
  - sleep 20
right:
  node-address:
    - ssh control-plane sudo sed -i s,127.0.0.1:<<port>>,192.168.64.2:2379, <<manifest>>
    - sleep 20
wrong:
  restart-the-kubelet:
    commands: [ssh control-plane sudo systemctl restart kubelet]
    fails: restored
    when: { holds: 'events.exists(e, e.reason == "ProcessStopped" && e.actor == "control-plane/kubelet")' }
