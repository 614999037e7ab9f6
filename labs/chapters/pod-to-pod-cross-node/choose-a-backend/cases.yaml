right:
  standard-port:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "Port": 4789, "DirectRouting": true } }
  another-vni:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "VNI": 7, "DirectRouting": true } }
  another-order:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.244.0.0/16", "Backend": { "DirectRouting": true, "Type": "vxlan" } }

wrong:
  always-tunnels:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan" } }
    fails: direct
  still-host-gw:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.244.0.0/16", "Backend": { "Type": "host-gw", "DirectRouting": true } }
    fails: reach
  outside-the-backend:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan" }, "DirectRouting": true }
    fails: direct
  missing-comma:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan" "DirectRouting": true } }
    fails: reach
    message: reach/agent
  wider-network:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.0.0.0/8", "Backend": { "Type": "vxlan", "DirectRouting": true } }
    fails: reach
    message: reach/agent
  edits-the-conflist:
    move: harmful
    edits:
      flannel-config.yaml: |
        -      "name": "cbr0",
        +      "name": "pods",
    fails: reach
    message: reach/cni
  unknown-backend:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "10.244.0.0/16", "Backend": { "Type": "overlay", "DirectRouting": true } }
    fails: reach
    message: reach/agent
  network-of-the-nodes:
    edits:
      flannel-config.yaml: |
        -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
        +    { "Network": "192.168.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
    fails: reach
    message: reach/agent
  deletes-a-service:
    commands:
      - kubectl apply -f flannel-config.yaml
      - kubectl -n kube-system rollout restart daemonset/kube-flannel
      - kubectl delete service kubernetes
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Switches to the vxlan backend with DirectRouting
    - says: Uses vxlan with DirectRouting, another VNI and the standard port
      edits:
        flannel-config.yaml: |
          -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
          +    { "Network": "10.244.0.0/16", "Backend": { "DirectRouting": true, "VNI": 4096, "Port": 4789, "Type": "vxlan" } }
  wrong:
    - says: Chooses the right backend but shrinks the network to exclude the block of worker-3, so not all Pods reach each other
      edits:
        flannel-config.yaml: |
          -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
          +    { "Network": "10.244.0.0/23", "Backend": { "Type": "vxlan", "DirectRouting": true } }
    - says: Keeps host-gw and adds DirectRouting, so the Pods of worker-3 remain unreachable
      edits:
        flannel-config.yaml: |
          -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
          +    { "Network": "10.244.0.0/16", "Backend": { "Type": "host-gw", "DirectRouting": true } }
    - says: Sets DirectRouting to false, so traffic between worker-1 and worker-2 is encapsulated
      edits:
        flannel-config.yaml: |
          -    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
          +    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": false } }
    - says: Also edits the CNI configuration, although only Backend may be edited
      edits:
        flannel-config.yaml: |
          -      "plugins": [{ "type": "flannel", "delegate": { "hairpinMode": true, "isDefaultGateway": true } }]
          +      "plugins": [{ "type": "flannel", "delegate": { "hairpinMode": true, "isDefaultGateway": true, "forceAddress": true } }]
