right:
  last-port:
    says: the last free port
    commands:
      - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
      - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
      - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30082}]}}'
  made-anew:
    says: the Service made anew
    commands:
      - kubectl delete service shop
      - kubectl create service nodeport shop --tcp=80:5678 --node-port=80
      - kubectl create service nodeport shop --tcp=80:5678 --node-port=30080
      - kubectl create service nodeport shop --tcp=80:5678 --node-port=30081
  type-first:
    says: changes the type first, then the port
    edits:
      commands.sh: |
        +kubectl patch service shop -p '{"spec":{"type":"NodePort"}}'
         kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'

wrong:
  only-with-pod:
    says: only the node with the Pod answers
    answers: { places/far/answers: no }
    fails: places
    message: places/only-with-pod
  everywhere:
    says: the loopback address answers in each mode
    answers: { places/loopback-nftables/answers: yes }
    fails: places
    message: places/everywhere
  nowhere:
    says: the loopback address never answers
    answers: { places/loopback-iptables/answers: no }
    fails: places
  listener: { says: a program listens, answers: { listener: yes }, fails: listener, message: listener/yes }
  chosen-for-me:
    says: lets the API server choose
    edits:
      commands.sh: |
        -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
        +kubectl patch service shop -p '{"spec":{"type":"NodePort"}}'
    fails: open
  no-low-port:
    says: does not try port 80
    edits:
      commands.sh: |
        -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
    fails: range
  not-taken:
    says: does not try the port of the wiki
    edits:
      commands.sh: |
        -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
    fails: taken
  stolen:
    says: other Pods at the wiki's port
    edits:
      commands.sh: |
        -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
        +kubectl set selector service wiki app=shop
    fails: open

standard: []

harmless:
  other-order:
    says: the errors in another order
    commands:
      - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
      - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
      - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
  looked:
    says: with looks between
    edits:
      commands.sh: |
        +curl http://worker-2:30080/
        +ssh worker-1 ss -lnt
         kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
        +kubectl get services
        @@
        +curl http://worker-2:30081/
  twice:
    says: each twice
    edits:
      commands.sh: |
        +kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
         kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
        +kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
         kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
        +kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +kubectl patch service shop
         kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
  waited:
    says: with time between
    edits:
      commands.sh: |
        +sleep 10
         kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
        +sleep 10
  then-another:
    says: first one port, then another
    edits:
      commands.sh: |
        @@
         kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
        +kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30082}]}}'
  annotated:
    says: a note beside
    edits:
      commands.sh: |
        +kubectl annotate service shop note=mine
  more-errors:
    says: another port that is too high
    edits:
      commands.sh: |
        +kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":40000}]}}'
         kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'

blind:
  right:
    - says: Requests ports 80, 30080 and then 30081
    - says: Reads both errors and recreates the Service with node port 30082
      edits:
        commands.sh: |
          -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
          +kubectl delete service shop
          +kubectl create service nodeport shop --tcp=80:5678 --node-port=30082
          +sleep 5
    - says: Requests the ports 80, 30080 and 30081 in turn
      edits:
        commands.sh: |
          +sleep 5
    - says: Requests 30080 with a manifest and then recreates the Service with node port 30082
      commands:
        - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
        - |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Service
          metadata: { name: shop }
          spec:
            type: NodePort
            selector: { app: shop }
            ports: [{ port: 80, targetPort: 5678, nodePort: 30080 }]
          EOF
        - kubectl delete service shop
        - |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Service
          metadata: { name: shop }
          spec:
            type: NodePort
            selector: { app: shop }
            ports: [{ port: 80, targetPort: 5678, nodePort: 30082 }]
          EOF
        - sleep 5
  wrong:
    - says: Uses node port 30083, which the firewall does not allow
      edits:
        commands.sh: |
          -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
          +kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30083}]}}'
    - says: Sets the external traffic policy to Local, so shop does not respond on both nodes
      edits:
        commands.sh: |
          -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
          +kubectl patch service shop -p '{"spec":{"type":"NodePort","externalTrafficPolicy":"Local","ports":[{"port":80,"nodePort":30081}]}}'
    - says: Takes node port 30080 away from wiki instead of choosing a free port
      edits:
        commands.sh: |
          -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
          +kubectl patch service wiki -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30082}]}}'
          +kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
    - says: Sets the local traffic policy, so shop does not respond on worker-2
      edits:
        commands.sh: |
          -kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
          +kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local","type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
          +sleep 5
    - says: Changes the session affinity of wiki, although it must stay unchanged
      edits:
        commands.sh: |
          +kubectl patch service wiki -p '{"spec":{"sessionAffinity":"ClientIP"}}'
          +sleep 5
    - says: Echoes the second error instead of requesting node port 30080
      commands:
        - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
        - 'echo ''The Service "shop" is invalid: spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated'''
        - kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
        - sleep 5
evidence:
  places: { recording: test/parity/data/keys/real-network.txt }
  listener: { recording: test/parity/data/keys/real-network.txt }
