schema: workbook.lab/v2
version: 5
seed: 323
answer: commands
kind: fault injection
claims: [000-17, 003-104, 003-105, 003-113]
simulatedOnly: commands
cluster:
  workers: 1
  nodes:
    worker-1: { images: [registry.k8s.io/coredns/coredns:v1.14.2, registry.k8s.io/kube-proxy:v1.36.2] }
  addOns: [kubeadm]
  outside:
    - { name: office-dns, ip: 10.9.9.9, ports: [53], records: { www.example.com: 203.0.113.81 } }
    - name: resolver
      ip: 172.18.0.1
      ports: [53]
      records: { api.example.com: 203.0.113.80, www.example.com: 203.0.113.81 }
    - { name: example, ip: 203.0.113.81, ports: [80] }
  policies: enforced
files: [shop.yaml, coredns.yaml]
setUp:
  - kubectl apply -f coredns.yaml -f shop.yaml
  - kubectl rollout status deployment coredns -n kube-system
  - kubectl rollout status deployment web
  - kubectl scale deployment coredns -n kube-system --replicas=0
  - sleep 8
mayChange:
  - ConfigMap kube-system/coredns
  - Deployment kube-system/coredns
  - Deployment default/agent spec.template.spec
  - NetworkPolicy default/web spec.egress
durationSeconds: 242
faults:
  # CoreDNS has had time to read its Corefile again. What was changed inside a Pod goes with that Pod.
  - { id: replaced, atSeconds: 200, steps: [{ background: kubectl delete pods --all }] }
  - {
      id: asked,
      atSeconds: 210,
      steps: [{ background: kubectl exec deploy/web -- nslookup cart.default.svc.cluster.local }],
    }
  - { id: made, atSeconds: 211, steps: [{ background: kubectl create service clusterip cart --tcp=80 }] }

picture:
  view: trials
  gate: DNS
  trials:
    - from: default/web
      to: shop
      label: nslookup
      command: kubectl exec deploy/web -- nslookup shop.default.svc.cluster.local | grep -oE '^Name|NXDOMAIN|SERVFAIL|timed out|refused' | sed s,Name,resolves,
      matches: ^resolves
    - from: default/web
      to: www
      label: nslookup
      command: kubectl exec deploy/web -- nslookup www.example.com | grep -oE '^Name|NXDOMAIN|SERVFAIL|timed out|refused' | sed s,Name,resolves,
      matches: ^resolves
    - from: default/agent
      to: shop
      label: nslookup
      command: kubectl exec deploy/agent -- nslookup shop.default.svc.cluster.local | grep -oE '^Name|NXDOMAIN|SERVFAIL|timed out|refused' | sed s,Name,resolves,
      matches: ^resolves
    - from: default/web
      to: new Service
      label: after 30 s
      after:
        - kubectl exec deploy/web -- nslookup picture.default.svc.cluster.local
        - kubectl create service clusterip picture --tcp=80; sleep 31
      command: kubectl exec deploy/web -- nslookup picture.default.svc.cluster.local | grep -oE '^Name|NXDOMAIN|SERVFAIL|timed out|refused' | sed s,Name,resolves,
      matches: ^resolves
  facts:
    replicas:
      source: [deployments, endpoints]
      value: [coredns 0/0, 0 desired, replicas 0, kube-dns <none>]
      look: kubectl get deployments,pods -n kube-system
      hides: [trial 1]
    loop:
      source: [configmaps, log]
      value: [forward . 127.0.0.53, plugin/loop]
      look: kubectl get configmap coredns -n kube-system -o yaml
      hides: [trial 1]
    policy:
      source: networkpolicies
      value: egress
      lacks: 53/UDP
      look: kubectl describe networkpolicies
      hides: [trial 1]
    upstream:
      source: [configmaps, log]
      value: [forward . 10.9.9.1, "10.9.9.1:53"]
      look: kubectl get configmap coredns -n kube-system -o yaml
      hides: [trial 2]
    resolver:
      source: exec
      value: [nameserver 172.18.0.1, Server 172.18.0.1]
      look: kubectl exec deploy/agent -- cat /etc/resolv.conf
      hides: [trial 3]
    cache:
      source: configmaps
      value: denial*3600
      look: kubectl get configmap coredns -n kube-system -o yaml
      hides: [trial 4]

checks:
  - { id: inside, points: 3, code: true }
  - { id: outside, points: 3, code: true }
  - { id: agent, points: 3, code: true }
  - { id: new-name, points: 2, code: true }
  - { id: still-closed, guard: true, critical: true, code: true }
prerequisites: { outside: [inside], "agent:agent": [inside], new-name: [inside] }

replies:
  harms: [agent/network]
  milestones:
    - check: inside
      message: replicas
      command: kubectl get deployment coredns -n kube-system -o jsonpath={.spec.replicas}
      matches: ^[1-9]
    - check: inside
      message: loop
      command: kubectl get configmap coredns -n kube-system -o jsonpath={.data.Corefile}
      matches: forward \. (/etc/resolv\.conf|172\.18\.0\.1)
