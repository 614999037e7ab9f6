covers: { cka: networking/dns }
chapter: dns
variables:
  k: kubectl -n <<namespace>>
  zone: <<elsewhere>>.internal
  host: { from: 10, to: 90 }
  server: 10.9.9.<<host>>
  system: kubectl -n kube-system
cluster:
  addOns: [kubeadm]
  outside:
    - { name: office-dns, ip: <<server>>, ports: [53], records: { git.<<zone>>: 10.9.1.20 } }
    - { name: resolver, ip: 172.18.0.1, ports: [53], records: { www.example.com: 203.0.113.81 } }
setUp:
  - <<k>> run client --image=busybox:1.37 -- sleep 86400
  - sleep 5
durationSeconds: 1
checks:
  - id: saved
    conditions:
      - command: cat /opt/answers/coredns.yaml
        cel: 'stdout.contains("ConfigMap") && stdout.contains("forward . /etc/resolv.conf") && !stdout.contains("<<server>>")'
        phrase: not-original
  - id: forwarded
    points: 3
    conditions:
      - after: [<<system>> delete pods -l k8s-app=kube-dns --now, sleep 15]
        command: <<k>> exec client -- sh -c 'nslookup git.<<zone>>.; nslookup www.example.com.; nslookup kubernetes.default.svc.cluster.local.' | grep -v ':53$'
        matches: 10\.9\.1\.20[^]*203\.0\.113\.81[^]*10\.96\.0\.1$
solution: |
  <<system>> get configmap coredns -o yaml > /opt/answers/coredns.yaml
  <<system>> get configmap coredns -o jsonpath='{.data.Corefile}' > Corefile
  cat >> Corefile <<'EOF'
  <<zone>>:53 {
      errors
      forward . <<server>>
  }
  EOF
  <<system>> create configmap coredns --from-file=Corefile --dry-run=client -o yaml | <<system>> replace -f -
  <<system>> rollout restart deployment/coredns
right:
  reloaded-later: { replace: { <<system>> rollout restart deployment/coredns: "", "<<zone>>:53": <<zone>> } }
wrong:
  every-name-forwarded:
    script: <<system>> get configmap coredns -o yaml | sed s,/etc/resolv.conf,<<server>>, | <<system>> replace -f -
    fails: forwarded
  saved-afterwards: { append: <<system>> get configmap coredns -o yaml > /opt/answers/coredns.yaml, fails: saved }
