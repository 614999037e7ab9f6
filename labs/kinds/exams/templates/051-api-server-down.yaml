covers: { cka: troubleshooting/components }
chapter: install
variables:
  fault:
    - { flag: etcd-servers, right: "127.0.0.1:2379", wrong: "127.0.0.1:2397" }
    - { flag: etcd-cafile, right: pki/etcd/ca.crt, wrong: pki/etcd-ca.crt }
    - { flag: tls-cert-file, right: pki/apiserver.crt, wrong: pki/api-server.crt }
  manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
cluster: { kubeadm: true }
setUp:
  - sleep 5
  - ssh control-plane sed -i s,<<fault.right>>,<<fault.wrong>>, <<manifest>>
  - sleep 35
durationSeconds: 30
checks:
  - id: flag
    conditions: [{ command: cat /opt/answers/flag.txt, matches: '^(--)?<<fault.flag>>(=\S*)?$' }]
  - id: serving
    points: 3
    conditions:
      - { command: kubectl get --raw /readyz --request-timeout=5s, matches: ^ok$ }
      - { object: namespace/<<namespace>> }
solution: |
  ssh control-plane
  crictl ps -a --name kube-apiserver
  crictl logs --tail 3 $(crictl ps -a --name kube-apiserver -q | head -1)
  grep -n <<fault.wrong>> <<manifest>>
  sed -i s,<<fault.wrong>>,<<fault.right>>, <<manifest>>
  exit
  echo <<fault.flag>> > /opt/answers/flag.txt
right:
  with-dashes: { replace: { echo <<fault.flag>>: echo --<<fault.flag>> } }
wrong:
  kubelet-restarted: { script: ssh control-plane systemctl restart kubelet, fails: serving }
