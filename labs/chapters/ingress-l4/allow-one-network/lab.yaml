schema: workbook.lab/v2
version: 3
seed: 3406
answer: files
simulatedOnly: add-ons
cluster: { workers: 1, loadBalancers: [203.0.113.10] }
reducedCluster: everyday
editable: [admin.yaml]
setUp:
  - kubectl run admin -l app=admin --image=hashicorp/http-echo:1.0 -- -text=admin
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: Service
    metadata:
      name: admin
    spec:
      type: LoadBalancer
      selector:
        app: admin
      ports:
        - port: 80
          targetPort: 5678
          nodePort: 31900
    EOF
  - ssh worker-1 'ip netns add office; ip link add to-office type veth peer name eth0 netns office; ip addr add 169.254.9.1/32 dev to-office; ip link set to-office up; ip route replace 198.51.100.70 dev to-office; ip -n office addr add 198.51.100.70/32 dev eth0; ip -n office link set eth0 up; ip -n office route add default via 169.254.9.1 dev eth0 onlink'
  - ssh worker-1 'ip netns add stranger; ip link add to-stranger type veth peer name eth0 netns stranger; ip addr add 169.254.9.1/32 dev to-stranger; ip link set to-stranger up; ip route replace 198.51.100.200 dev to-stranger; ip -n stranger addr add 198.51.100.200/32 dev eth0; ip -n stranger link set eth0 up; ip -n stranger route add default via 169.254.9.1 dev eth0 onlink'
  - sleep 45
mayChange: [Service default/admin]
durationSeconds: 60

picture:
  view: trials
  gate: Service
  trials:
    - from: office
      to: default/admin
      label: 203.0.113.10
      command: ssh worker-1 ip netns exec office curl -is -m 2 http://203.0.113.10/
    - from: stranger
      to: default/admin
      label: 203.0.113.10
      command: ssh worker-1 ip netns exec stranger curl -is -m 2 http://203.0.113.10/
      fails: true
    - from: stranger
      to: default/admin
      label: node port
      command: ssh worker-1 ip netns exec stranger curl -is -m 2 http://192.168.64.3:$(kubectl get service admin -o jsonpath='{..nodePort}')/
      fails: true

checks:
  - { id: denied, points: 2, code: true }
  - id: node-port
    points: 2
    conditions:
      - command: kubectl get services -A --no-headers | grep -o '[0-9]*:[0-9]*/[A-Z]*' || echo none
        matches: ^none$
      - message: node-port/external
        command: kubectl get services -o jsonpath='{.items[*].spec.externalIPs[*]}'
        matches: ^$
  - { id: allowed, guard: true, critical: true, code: true }
  - { id: others, scope: true, critical: true }
