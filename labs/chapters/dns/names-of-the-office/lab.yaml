# The parts of kube-dns are from kubernetes.io, Using CoreDNS for Service Discovery, and the README of kubernetes/dns.
schema: workbook.lab/v2
version: 3
seed: 324
answer: files
kind: kubectl task
claims: [000-30, 003-109, 003-110, 003-111, 003-112, 003-114, 003-115]
simulatedOnly: process
cluster:
  workers: 1
  nodes:
    worker-1: { images: [registry.k8s.io/coredns/coredns:v1.14.2, registry.k8s.io/kube-proxy:v1.36.2] }
  addOns: [kubeadm]
  outside:
    - name: office-dns
      ip: 10.9.9.9
      ports: [53]
      records: { git.corp.local: 10.9.1.20, wiki.corp.local: 10.9.1.21 }
    - name: resolver
      ip: 172.18.0.1
      ports: [53]
      records: { api.example.com: 203.0.113.80, www.example.com: 203.0.113.81 }
reducedCluster: true
editable: [coredns.yaml]
setUp:
  - kubectl rollout status deployment coredns -n kube-system
  - kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 100000
settle:
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
mayChange: [ConfigMap kube-system/coredns]
settleSeconds: 20
durationSeconds: 95

predictions:
  - id: parts
    kind: classes
    items: [kubedns, dnsmasq, sidecar]
    classes: [forward, health, kubernetes, cache]
    answer: { kubedns: kubernetes, dnsmasq: cache, sidecar: health }
  - { id: source, kind: choice, options: [etcd, api-server, file] }

picture:
  view: apps
  apps:
    - name: client
      parts:
        - kind: server
          name: git.corp.local
          command: sleep 120; kubectl exec client -- nslookup git.corp.local | grep -oE '10\.9\.1\.20|NXDOMAIN|SERVFAIL|timed out' | head -1
          matches: ^10
        - kind: server
          name: wiki.corp.local
          command: sleep 120; kubectl exec client -- nslookup wiki.corp.local | grep -oE '10\.9\.1\.21|NXDOMAIN|SERVFAIL|timed out' | head -1
          matches: ^10
        - kind: server
          name: api.example.com
          command: sleep 120; kubectl exec client -- nslookup api.example.com | grep -oE '203\.0\.113\.80|NXDOMAIN|SERVFAIL|timed out' | head -1
          matches: ^203

checks:
  - id: parts
    points: 2
    prediction: parts
    diagnoses:
      - { cell: kubedns, answer: cache, message: cache, misconception: dns/reads-etcd }
  - id: source
    prediction: source
    diagnoses:
      - { answer: etcd, misconception: dns/reads-etcd }
      - { answer: file, misconception: dns/zone-is-a-file }
  - { id: office, points: 4, code: true }
  - { id: cluster, points: 2, guard: true, critical: true, code: true }
  - { id: internet, points: 2, guard: true, critical: true, code: true }
prerequisites: { "internet:internet": [cluster] }
