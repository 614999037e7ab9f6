schema: workbook.lab/v2
answer: commands
level:
  series: packet
  number: 5
  section: dns
  begin: { prompt: kubectl exec shop -- cat /etc/resolv.conf }
  example: |-
    kubectl exec shop -- curl -sS NAME
    # <<absolute>>
cluster:
  nodes:
    # The taint keeps the add-ons on the other node.
    - { name: worker-1, images: all, taints: [{ key: dedicated, value: shop, effect: NoSchedule }] }
    - { name: worker-2, images: all }
  addOns: [kubeadm]
setUp:
  - kubectl scale deployment coredns -n kube-system --replicas=1
  - kubectl run shop --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-1"}}'
  - sleep 2
  - kubectl create namespace warehouse
  - sleep 2
  - kubectl run stock -n warehouse --image=traefik/whoami --overrides='{"spec":{"nodeName":"worker-2"}}'
  - kubectl expose pod stock -n warehouse --port=80 --cluster-ip=10.96.0.60
  - sleep 15
  # The node traces packets once its network has been inspected.
  - ssh worker-1 ip neigh

picture:
  view: journey
  calls: [{ command: kubectl exec shop -- curl -sS -m 1 stock, to: stock }]
  followsLearner: true
  restsOn: 1
  aliases: [{ address: 10.96.0.60, label: Service }, { address: 10.96.0.10, label: DNS }]
  goals: [{ at: stock, kind: oneQuery }]
  map:
    - { name: shop, at: [0, 1.35], nameAbove: false }
    - {
        name: worker-1,
        address: "",
        at: [1, 1.35],
        narrowAt: [1.25, 1.35],
        icon: server,
        nameAbove: false,
        from: [shop],
      }
    - {
        name: worker-2,
        address: "",
        at: [3, 1.35],
        narrowAt: [2.85, 1.35],
        icon: server,
        nameAbove: false,
        from: [worker-1],
      }
    - { name: stock, at: [4, 1.35], nameAbove: false, from: [worker-2] }
    - { name: coredns, label: CoreDNS, at: [3, 0.15], narrowAt: [2.85, 0.15], nameAbove: true, from: [worker-2] }
  tables:
    - label: search list
      of: shop
      at: [0, 0.15]
      narrowAt: [0, 0.55]
      command: kubectl exec shop -- cat /etc/resolv.conf | awk '/^search/ { print $2, "…" }'
  facts:
    search:
      source: exec
      value: search default.svc.cluster.local
      look: kubectl exec shop -- cat /etc/resolv.conf
      hides: [table search list]

checks:
  - { id: by-name, code: true }
  - { id: one-query, code: true }
prerequisites: { one-query: [by-name] }
