schema: workbook.lab/v2
version: 2
seed: 344
answer: commands
claims: [000-74, 002-02, 003-144, 003-145, 003-146]
simulatedOnly: commands
cluster: { nodes: { worker-1: { proxy: { mode: iptables } }, worker-2: { proxy: { mode: nftables } } } }
setUp:
  - kubectl apply -f apps.yaml
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 2
mayChange: [Service default/shop]
durationSeconds: 3

predictions:
  - id: places
    kind: table
    rows: [near, far, loopback-iptables, loopback-nftables]
    columns:
      - { id: answers, kind: choice, options: [yes, no] }
  - { id: listener, kind: choice, options: [yes, no] }

runs:
  - each:
      near: curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://worker-1:30080/
      far: curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://worker-2:30080/
      loopback-iptables: ssh worker-1 "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://127.0.0.1:30080/"
      loopback-nftables: ssh worker-2 "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://127.0.0.1:30080/"
    steps:
      - <<value>>
      - { observe: places/<<id>>/answers, cel: exitCode == 0 }
  - steps:
      - ssh worker-1 ss -lnt
      - observe: listener
        cel: stdout.contains(":30080")

checks:
  - id: places
    points: 3
    prediction: places
    diagnoses:
      - { cell: far/answers, answer: no, message: only-with-pod, misconception: ingress-l4/only-with-a-pod }
      - cell: loopback-nftables/answers
        answer: yes
        message: everywhere
        misconception: ingress-l4/every-address
  - id: listener
    prediction: listener
    diagnoses:
      - { answer: yes, misconception: ingress-l4/needs-a-listener }
  - id: range
    conditions:
      - holds: commands.exists(c, (c.stdout + c.stderr).contains("range of valid ports is 30000-32767"))
        observed: size(commands)
  - id: taken
    conditions:
      - holds: commands.exists(c, (c.stdout + c.stderr).contains("provided port is already allocated"))
        observed: size(commands)
  - id: open
    points: 3
    conditions:
      - command: kubectl get service shop -o jsonpath={.spec.ports[0].nodePort} || true
        cel: stdout != ""
        phrase: no-port
      - command: kubectl get service shop -o jsonpath={.spec.ports[0].nodePort}
        cel: stdout in ["30080", "30081", "30082"]
        phrase: port
      - each: [worker-1, worker-2]
        message: open/silent
        command: port=$(kubectl get service shop -o jsonpath={.spec.ports[0].nodePort}); echo $port $(curl -s -m 1 http://<<id>>:$port/)
        cel: stdout.matches("^[0-9]+ shop$")
        observed: stdout.find("[0-9]+")
