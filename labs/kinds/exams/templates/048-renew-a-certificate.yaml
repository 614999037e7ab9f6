covers: { cka: architecture/kubeadm }
chapter: certificates
variables:
  age:
    - { millis: 25920000000, expires: "2026-06-26" }
    - { millis: 28512000000, expires: "2026-05-27" }
    - { millis: 29808000000, expires: "2026-05-12" }
  certificate:
    - { name: apiserver-kubelet-client, use: kubelet, issuer: kubernetes }
    - { name: apiserver-etcd-client, use: etcd, issuer: etcd-ca }
  show: ssh control-plane openssl x509 -noout -in /etc/kubernetes/pki
cluster: { kubeadm: true, certificates: { ageMillis: <<age.millis>> } }
setUp: [sleep 5]
durationSeconds: 1
checks:
  - id: expiry
    conditions: [{ command: cat /opt/answers/expiry.txt, matches: ^<<age.expires>>$ }]
  - id: issuer
    conditions: [{ command: cat /opt/answers/issuer.txt, matches: "^(issuer= ?)?(CN ?= ?)?<<certificate.issuer>>$" }]
  - id: renewed
    points: 2
    conditions: [{ command: <<show>>/<<certificate.name>>.crt -enddate, contains: "2027" }]
  - id: others
    guard: true
    conditions:
      - { each: [apiserver, front-proxy-client, etcd/server], command: <<show>>/<id>.crt -enddate, contains: "2026" }
solution: |
  ssh control-plane grep -e client-cert -e certfile /etc/kubernetes/manifests/kube-apiserver.yaml
  <<show>>/<<certificate.name>>.crt -enddate -issuer
  echo <<age.expires>> > /opt/answers/expiry.txt
  echo <<certificate.issuer>> > /opt/answers/issuer.txt
  ssh control-plane kubeadm certs renew <<certificate.name>>
right:
  as-printed: { replace: { echo <<certificate.issuer>>: <<show>>/<<certificate.name>>.crt -issuer } }
wrong:
  all-renewed: { replace: { renew <<certificate.name>>: renew all }, fails: others }
