covers: { cka: troubleshooting/components }
chapter: install
variables:
  part:
    - { name: kube-scheduler, short: scheduler }
    - { name: kube-controller-manager, short: controller-manager }
  fault:
    - {
        right: --kubeconfig=/etc/kubernetes/<<part.short>>.conf,
        wrong: --kubeconfig=/etc/kubernetes/<<part.short>>.config,
      }
    - { right: --leader-elect=, wrong: --leader-election= }
  manifest: /etc/kubernetes/manifests/<<part.name>>.yaml
cluster: { kubeadm: true }
setUp:
  - ssh control-plane sed -i s,<<fault.right>>,<<fault.wrong>>, <<manifest>>
  - sleep 30
  - kubectl -n <<namespace>> create deployment <<app>> --image=nginx:1.27
durationSeconds: 45
checks:
  - id: named
    conditions:
      - { command: cat /opt/answers/component.txt, matches: "^(kube-)?<<part.short>>(-control-plane)?$" }
  - id: repaired
    points: 3
    conditions:
      - { command: kubectl -n kube-system get pod <<part.name>>-control-plane --no-headers, matches: " Running " }
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 1 }
solution: |
  kubectl -n kube-system get pods
  kubectl -n kube-system logs <<part.name>>-control-plane --tail=3
  echo <<part.name>> > /opt/answers/component.txt
  ssh control-plane
  sed -i s,<<fault.wrong>>,<<fault.right>>, <<manifest>>
  exit
right:
  name-of-the-pod: { replace: { echo <<part.name>>: echo <<part.name>>-control-plane } }
wrong:
  pod-deleted:
    script: kubectl -n kube-system delete pod <<part.name>>-control-plane
    fails: repaired
