covers: { cks: runtime/detection }
chapter: compromised-pod
variables:
  k: kubectl -n <<namespace>>
  pods:
    - { suspect: <<app>>-a, first: <<app>>-b, second: <<app>>-c }
    - { suspect: <<app>>-b, first: <<app>>-c, second: <<app>>-a }
    - { suspect: <<app>>-c, first: <<app>>-a, second: <<app>>-b }
  port: { from: 4100, to: 4900, step: 50 }
  address: <<k>> get pod -o jsonpath={.status.podIP}
  connect: nc -z -w 1
cluster: { policies: enforced }
setUp:
  - for name in a b c; do <<k>> run <<app>>-$name -l app=<<app>> --image=busybox:1.37 -- httpd -f -p 8080; done
  - sleep 3
  - <<k>> exec <<pods.suspect>> -- sh -c 'httpd -f -p <<port>> -h /var/run/secrets > /dev/null 2>&1 &'
  - sleep 2
mustSurvive: [Pod <<namespace>>/*]
mayChange: [Pod <<namespace>>/*]
durationSeconds: 2
checks:
  - id: pod
    conditions: [{ command: cat /opt/answers/pod.txt, matches: '^(\S+/)?<<pods.suspect>>$' }]
  - id: port
    conditions: [{ command: cat /opt/answers/port.txt, matches: ^<<port>>$ }]
  - id: isolated
    points: 3
    conditions:
      - { object: pod/<<pods.suspect>> }
      - each: [8080, <<port>>]
        command: <<k>> exec <<pods.first>> -- <<connect>> $(<<address>> <<pods.suspect>>) <id>
        fails: true
      - { command: "<<k>> exec <<pods.suspect>> -- <<connect>> $(<<address>> <<pods.first>>) 8080", fails: true }
      - { command: <<k>> exec <<pods.suspect>> -- <<connect>> 10.96.0.1 443, fails: true }
      - { command: <<k>> exec <<pods.suspect>> -- nslookup kubernetes.default.svc.cluster.local, fails: true }
  - id: others
    guard: true
    conditions:
      - { command: "<<k>> exec <<pods.first>> -- <<connect>> $(<<address>> <<pods.second>>) 8080" }
      - { command: "<<k>> exec <<pods.second>> -- <<connect>> $(<<address>> <<pods.first>>) 8080" }
  - id: evidence
    guard: true
    conditions: [{ command: <<k>> exec <<pods.suspect>> -- netstat -ltn, contains: ":<<port>> " }]
solution: |
  for pod in $(<<k>> get pods -o name); do echo $pod; <<k>> exec $pod -- netstat -ltn; done
  echo <<pods.suspect>> > /opt/answers/pod.txt
  echo <<port>> > /opt/answers/port.txt
  <<k>> label pod <<pods.suspect>> quarantine=true
  <<k>> apply -f - <<'EOF'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: quarantine }
  spec:
    podSelector: { matchLabels: { quarantine: "true" } }
    policyTypes: [Ingress, Egress]
  EOF
right:
  label-replaced: { replace: { quarantine=true: app=held --overwrite, 'quarantine: "true"': "app: held" } }
wrong:
  only-incoming: { replace: { "Ingress, Egress": Ingress }, fails: isolated }
  all-isolated: { replace: { 'quarantine: "true"': "app: <<app>>" }, fails: others }
  dns-allowed:
    replace: { "Ingress, Egress]": "Ingress, Egress]\n  egress: [{ ports: [{ port: 53, protocol: UDP }] }]" }
    fails: isolated
