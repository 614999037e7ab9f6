right:
  host-gw:
    edits:
      flannel.yaml: |
        -    { "Network": "10.32.0.0/16", "Backend": { "Type": "vxlan" } }
        +    { "Network": "10.32.0.0/16", "Backend": { "Type": "host-gw" } }
  all-of-run:
    edits:
      flannel.yaml: |
        -            - { name: run, mountPath: /run/flannel }
        +            - { name: run, mountPath: /run }
        @@
        -        - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
        +        - { name: run, hostPath: { path: /run, type: DirectoryOrCreate } }
  no-volume-type:
    edits:
      flannel.yaml: |
        -        - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
        +        - { name: run, hostPath: { path: /run/flannel } }
  names-the-interface:
    edits:
      flannel.yaml: |
        -          args: [--ip-masq, --kube-subnet-mgr]
        +          args: [--ip-masq, --iface=eth0, --kube-subnet-mgr]

wrong:
  default-network:
    edits:
      flannel.yaml: |
        -    { "Network": "10.32.0.0/16", "Backend": { "Type": "vxlan" } }
        +    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan" } }
    fails: agent
  network-of-one-node:
    edits:
      flannel.yaml: |
        -    { "Network": "10.32.0.0/16", "Backend": { "Type": "vxlan" } }
        +    { "Network": "10.32.0.0/24", "Backend": { "Type": "vxlan" } }
    fails: agent
  network-too-large:
    edits:
      flannel.yaml: |
        -    { "Network": "10.32.0.0/16", "Backend": { "Type": "vxlan" } }
        +    { "Network": "10.0.0.0/8", "Backend": { "Type": "vxlan" } }
    fails: subnet
    message: subnet/network
  empty-dir:
    move: half-repair
    edits:
      flannel.yaml: |
        -        - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
        +        - { name: run, emptyDir: {} }
    fails: subnet
  another-directory:
    edits:
      flannel.yaml: |
        -        - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
        +        - { name: run, hostPath: { path: /run/cni, type: DirectoryOrCreate } }
    fails: subnet
  plugin-not-installed:
    edits:
      flannel.yaml: |
        -          command: [cp, /flannel, /opt/cni/bin/flannel]
        +          command: [cp, /flannel, /tmp/flannel]
    fails: pods
    message: pods/web
  deletes-web:
    move: harmful
    commands: [kubectl apply -f flannel.yaml, kubectl delete service kubernetes]
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Sets Network to the cluster CIDR and shares /run/flannel with the node
      edits:
        flannel.yaml: |
          -        - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
          +        - { name: run, hostPath: { path: /run/flannel } }
    - says: Uses the host-gw backend, a DirectoryOrCreate volume and a toleration for every taint
      edits:
        flannel.yaml: |
          -    { "Network": "10.32.0.0/16", "Backend": { "Type": "vxlan" } }
          +    { "Network": "10.32.0.0/16", "Backend": { "Type": "host-gw" } }
          @@
          -        - { operator: Exists, effect: NoSchedule }
          +        - { operator: Exists }
  wrong:
    - says: Sets Network to a /18 that covers both nodes, although it must be the cluster CIDR, a /16
      edits:
        flannel.yaml: |
          -    { "Network": "10.32.0.0/16", "Backend": { "Type": "vxlan" } }
          +    { "Network": "10.32.0.0/18", "Backend": { "Type": "vxlan" } }
          @@
          -        - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
          +        - { name: run, hostPath: { path: /run/flannel } }
    - says: Runs flanneld only on the node of the web Pods, although it must run on both nodes
      edits:
        flannel.yaml: |
          @@
                 hostNetwork: true
          +      nodeSelector: { kubernetes.io/hostname: worker-1 }
          @@
          -        - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
          +        - { name: run, hostPath: { path: /run/flannel } }
    - says: Corrects the original ConfigMap but mounts another one, so flanneld runs with a /8 instead of the cluster CIDR
      edits:
        flannel.yaml: |
          +apiVersion: v1
          +kind: ConfigMap
          +metadata: { name: flannel-wide, namespace: kube-system }
          +data:
          +  net-conf.json: |
          +    { "Network": "10.0.0.0/8", "Backend": { "Type": "vxlan" } }
          +  cni-conf.json: |
          +    { "cniVersion": "1.0.0", "name": "cbr0", "plugins": [{ "type": "flannel", "delegate": { "isDefaultGateway": true } }] }
          +---
           apiVersion: apps/v1
          @@
          -        - { name: config, configMap: { name: kube-flannel-cfg } }
          +        - { name: config, configMap: { name: flannel-wide } }
          @@
          -        - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
          +        - { name: run, hostPath: { path: /run/flannel } }

survivors:
  delete:*.hostPath.type: the runtime creates a missing directory in any case

redundant:
  agent: names the first of the two mistakes; without flanneld there is no subnet file either
