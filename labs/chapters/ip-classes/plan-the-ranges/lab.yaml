schema: workbook.lab/v2
answer: files
claims: [000-110, 000-111, 000-112, 000-113, 000-114]
level:
  series: ip-classes
  number: 7
  finale: true
  begin: { line: 8 }
  section: the-node-that-gets-no-pod-cidr
cluster:
  nodes: [{ name: worker-1, images: all, cni: none }]
  outside:
    - { name: stock, ip: 10.244.0.80, ports: [5432] }
    - { name: bank, ip: 172.32.0.9, ports: [443] }
    - { name: printer, ip: 192.168.0.9, ports: [631] }
simulatedOnly: own-nodes
editable: [kubeadm.yaml]
setUp:
  - &record >-
    kubectl create configmap ranges
    --from-literal=pods="$(yq .networking.podSubnet kubeadm.yaml)"
    --from-literal=services="$(yq .networking.serviceSubnet kubeadm.yaml)"
  # The first node gets the first /24.
  - &configure |-
    ssh worker-1 'cat > /etc/cni/net.d/pods.json' <<EOF
    { "cniVersion": "1.0.0", "name": "pods", "type": "bridge", "isDefaultGateway": true, "ipMasq": true,
      "ipam": { "type": "host-local", "subnet": "$(yq .networking.podSubnet kubeadm.yaml | cut -d/ -f1)/24" } }
    EOF
  - sleep 10
  - kubectl run shop --image=busybox:1.37 -- sleep infinity
  - sleep 5
mayChange: [Pod default/shop, ConfigMap default/ranges]
apply:
  - kubectl delete pod/shop configmap/ranges --ignore-not-found --now
  - ssh worker-1 'ip link del cni0 2>/dev/null; rm -f /var/lib/cni/networks/pods/*'
  - *record
  - *configure
  - kubectl run shop --image=busybox:1.37 -- sleep infinity
durationSeconds: 5

picture:
  view: address-map
  scene: pings
  node: worker-1
  pod: shop
  ranges: plan
  hosts:
    - { name: stock, icon: database, address: 10.244.0.80, far: true }
    - { name: bank, icon: bank, address: 172.32.0.9, far: true }
    - { name: printer, icon: printer, address: 192.168.0.9, far: true }
  zoom: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16]
  goals: [{ kind: pods, check: pods }, { kind: size, check: size }, { kind: services, check: services }]
  podsMin: 1000
  networks: { office: 10.0.0.0/8, VPN: 172.16.0.0/12, nodes: 192.168.0.0/17 }

checks:
  - { id: pods, code: true }
  - { id: size, code: true }
  - { id: services, code: true }
prerequisites: { size: ["pods:no-block"] }

replies:
  harms: [hides, hides-bank]
