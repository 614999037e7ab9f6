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
  diagnosis: true
  trials:
    - from: default/web
      to: shop
      label: nslookup
      command: kubectl exec deploy/web -- nslookup shop.default.svc.cluster.local | grep -oE '^Name|NXDOMAIN|SERVFAIL|timed out|refused' | sed s,Name,resolves,
      look: kubectl exec deploy/web -- nslookup shop.default.svc.cluster.local
      otherLooks: (?=.*(kube-system|-A\b|all-namespaces)).*\b(get|describe|logs)\b|(get|describe) net|web.* (nslookup|dig)\b
      matches: ^resolves
      findings:
        - command: kubectl get deployment coredns -n kube-system | grep -o 'coredns *0/0' | sed 's/.*/Deployment & ready/'
          shows: 'coredns\s+0/0|coredns[^]*(\b0 desired|replicas: 0)'
        - command: kubectl logs -n kube-system -l k8s-app=kube-dns 2>&1 | grep -o 'plugin/loop. Loop.*detected' | head -1
          shows: plugin/loop
        - command: >-
            kubectl get endpoints kube-dns -n kube-system 2>&1 | grep '<none>' | sed 's/ .*/: no endpoints/'
          shows: kube-dns.*<(none|unset)> +\d+[ms]
        - command: >-
            kubectl get networkpolicy web -o jsonpath='NetworkPolicy web, egress: {.spec.egress}' | grep -v 53 | tr -d '"'
          shows: "Allowing egress|egress:"
    - from: default/web
      to: www
      label: nslookup
      command: kubectl exec deploy/web -- nslookup www.example.com | grep -oE '^Name|NXDOMAIN|SERVFAIL|timed out|refused' | sed s,Name,resolves,
      look: kubectl exec deploy/web -- nslookup www.example.com
      otherLooks: (?=.*(kube-system|-A\b|all-namespaces)).*\b(get|describe|logs)\b|(get|describe) net|web.* (nslookup|dig)\b
      matches: ^resolves
      findings:
        - command: kubectl get configmap coredns -n kube-system -o jsonpath='{.data.Corefile}' | grep -F 10.9.9.1
          shows: 10\.9\.9\.1\b
    - from: default/agent
      to: shop
      label: nslookup
      command: kubectl exec deploy/agent -- nslookup shop.default.svc.cluster.local | grep -oE '^Name|NXDOMAIN|SERVFAIL|timed out|refused' | sed s,Name,resolves,
      look: kubectl exec deploy/agent -- nslookup shop.default.svc.cluster.local
      otherLooks: agent.*(resolv\.conf|nslookup|dig|yaml|json)|describe.*agent|hostNetwork|dnsPolicy
      matches: ^resolves
      findings:
        - command: kubectl exec deploy/agent -- cat /etc/resolv.conf | grep -F 172.18.0.1
          shows: (nameserver|Server:)\s+172\.18\.0\.1
    - from: default/web
      to: new Service
      label: after 30 s
      spare: true
      after:
        - kubectl exec deploy/web -- nslookup picture.default.svc.cluster.local
        - kubectl create service clusterip picture --tcp=80; sleep 31
      command: kubectl exec deploy/web -- nslookup picture.default.svc.cluster.local | grep -oE '^Name|NXDOMAIN'
      matches: ^Name
      look: kubectl get configmap coredns -n kube-system -o yaml
      otherLooks: (get|describe) .*(cm|configmap).*coredns

checks:
  - { id: inside, points: 3, code: true }
  - { id: outside, points: 3, code: true }
  - { id: agent, points: 3, code: true }
  - { id: new-name, points: 2, code: true }
  - { id: still-closed, guard: true, critical: true, code: true }
prerequisites: { new-name: [inside] }
