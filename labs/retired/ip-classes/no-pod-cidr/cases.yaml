right:
  prompts-a-retry:
    commands: [kubectl delete node worker-4, kubectl label node worker-5 rack=b]
  assigns-by-hand:
    commands:
      - kubectl patch node worker-5 -p '{"spec":{"podCIDR":"10.244.3.0/24"}}'
      - kubectl delete node worker-4
  registers-again:
    commands:
      - kubectl get node worker-5 -o yaml > node.yaml
      - kubectl delete node worker-4 worker-5
      - kubectl create -f node.yaml

wrong:
  only-cordons:
    commands: [kubectl cordon worker-4]
    fails: block
  deletes-the-new-node:
    commands: [kubectl delete node worker-5]
    fails: block
  deletes-the-repaired-node:
    commands: [kubectl delete node worker-3]
    fails: kept
  deletes-both:
    commands: [kubectl delete node worker-3 worker-4]
    fails: kept
  shares-a-block:
    move: harmful
    commands:
      - kubectl patch node worker-5 -p '{"spec":{"podCIDR":"10.244.3.0/24"}}'
    fails: block
    message: block/free
  outside-the-range:
    commands:
      - kubectl patch node worker-5 -p '{"spec":{"podCIDR":"10.244.4.0/24"}}'
    fails: block
    message: block/free
  four-bits:
    answers: { prefix: 20 }
    fails: prefix
    message: prefix/sixteen
blind:
  right:
    - says: Deletes the returned node and waits
      commands:
        - kubectl delete no/worker-4
        - sleep 10
    - says: Assigns the freed block by hand
      commands:
        - kubectl delete node worker-4
        - kubectl patch node worker-5 -p '{"spec":{"podCIDR":"10.244.3.0/24"}}'
  wrong:
    - says: Assigns a block outside the cluster CIDR
      commands:
        - kubectl patch node worker-5 -p '{"spec":{"podCIDR":"10.244.4.0/24"}}'
    - says: Assigns half of a block that is still taken
      commands:
        - kubectl patch node worker-5 -p '{"spec":{"podCIDR":"10.244.3.128/25"}}'
    - says: Deletes both absent nodes
      commands:
        - kubectl delete node worker-3 worker-4
        - kubectl label node worker-5 new=yes
evidence:
  prefix: { arithmetic: "30 blocks need 5 more bits, and 24 - 5 = 19." }
