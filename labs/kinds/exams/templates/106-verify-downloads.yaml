covers: { cks: setup/binaries }
chapter: install
variables:
  case:
    - { altered: kubelet, swapped: kubectl, source: kubeadm, genuine: kube-proxy }
    - { altered: kubeadm, swapped: kube-proxy, source: kubelet, genuine: kubectl }
    - { altered: kubectl, swapped: kubeadm, source: kube-proxy, genuine: kubelet }
    - { altered: kube-proxy, swapped: kubelet, source: kubectl, genuine: kubeadm }
  build: { from: 1000, to: 9999 }
setUp:
  - mkdir -p /opt/download /opt/publisher && cd /opt/download
  - for name in kubeadm kubectl kubelet kube-proxy; do echo "$name <<build>>" | sha256sum | base64 > $name; done
  - sha256sum kube* > /opt/publisher/SHA256SUMS
  - echo <<build>> | sha256sum | base64 > <<case.altered>>; cat <<case.source>> > <<case.swapped>>; touch kube*
  - sha256sum kube* > SHA256SUMS; cd
durationSeconds: 1
checks:
  - id: found
    points: 2
    conditions:
      - command: cat /opt/answers/rejected.txt
        matches: '^(\S*/)?(<<case.altered>>\s+(\S*/)?<<case.swapped>>|<<case.swapped>>\s+(\S*/)?<<case.altered>>)$'
  - id: removed
    points: 2
    conditions:
      - { each: [<<case.altered>>, <<case.swapped>>], command: test ! -e /opt/download/<id> }
  - id: kept
    guard: true
    conditions:
      - { each: [<<case.source>>, <<case.genuine>>], command: test -s /opt/download/<id> }
solution: |
  cd /opt/download
  sha256sum kube* | grep -vFf /opt/publisher/SHA256SUMS | awk '{print $2}' > /opt/answers/rejected.txt
  rm $(cat /opt/answers/rejected.txt)
right:
  with-paths: { replace: { "{print $2}": '{print "/opt/download/" $2}' } }
wrong:
  list-of-the-mirror: { replace: { /opt/publisher/: "" }, fails: found }
  names-ignored:
    replace:
      {
        "sha256sum kube* |": "cut -c1-64 /opt/publisher/SHA256SUMS > /tmp/sums; sha256sum kube* |",
        f /opt/publisher/SHA256SUMS: f /tmp/sums,
      }
    fails: removed
