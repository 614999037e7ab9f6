right:
  no-node-ports:
    edits:
      game.yaml: |
        @@
           loadBalancerClass: service.k8s.aws/nlb
        +  allocateLoadBalancerNodePorts: false
  two-halves:
    edits:
      game.yaml: |
        -            except: [10.244.0.0/16]
        +            except: [10.244.0.0/17, 10.244.128.0/17]
  no-private-sources:
    edits:
      game.yaml: |
        -            except: [10.244.0.0/16]
        +            except: [10.0.0.0/8, 172.16.0.0/12]
  second-attribute:
    edits:
      game.yaml: |
        -    service.beta.kubernetes.io/aws-load-balancer-target-group-attributes: preserve_client_ip.enabled=true
        +    service.beta.kubernetes.io/aws-load-balancer-target-group-attributes: preserve_client_ip.enabled=true,deregistration_delay.timeout_seconds=30
  explicit-policy-type:
    edits:
      game.yaml: |
        @@
               app: game
        +  policyTypes: [Ingress]

wrong:
  no-selector:
    move: harmful
    edits:
      game.yaml: |
        -  selector:
        -    app: game
    fails: direct
    message: direct/selector
  local-policy-instead:
    edits:
      game.yaml: |
        -    service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
        +    service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: instance
        @@
           loadBalancerClass: service.k8s.aws/nlb
        +  externalTrafficPolicy: Local
    fails: direct
  source-replaced:
    edits:
      game.yaml: |
        -    service.beta.kubernetes.io/aws-load-balancer-target-group-attributes: preserve_client_ip.enabled=true
        +    service.beta.kubernetes.io/aws-load-balancer-target-group-attributes: preserve_client_ip.enabled=false
    fails: client
    message: client/source
  old-policy:
    edits:
      game.yaml: |
        -            cidr: 0.0.0.0/0
        -            except: [10.244.0.0/16]
        +            cidr: 192.168.64.0/24
    fails: client
  only-my-address:
    edits:
      game.yaml: |
        -            cidr: 0.0.0.0/0
        -            except: [10.244.0.0/16]
        +            cidr: 198.51.100.23/32
    fails: client
    message: client/anyone
  excludes-a-public-block:
    edits:
      game.yaml: |
        -            except: [10.244.0.0/16]
        +            except: [10.244.0.0/16, 45.1.0.0/16]
    fails: client
    message: client/anyone
  admits-pods:
    edits:
      game.yaml: |
        -            except: [10.244.0.0/16]
    fails: isolated
  all-ports:
    edits:
      game.yaml: |
        -      ports:
        -        - port: 80
    fails: isolated
  deletes-a-service:
    commands: [kubectl apply -f game.yaml, kubectl delete service kubernetes]
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Uses IP targets, preserves client addresses and allows everything except the Pod network
    - says: Uses IP targets with client addresses, turns off node ports and allows the address space in two halves
      edits:
        game.yaml: |
          @@
             type: LoadBalancer
          +  allocateLoadBalancerNodePorts: false
          @@
          -            cidr: 0.0.0.0/0
          -            except: [10.244.0.0/16]
          +            cidr: 0.0.0.0/1
          +            except: [10.244.0.0/17, 10.244.128.0/17]
          +        - ipBlock:
          +            cidr: 128.0.0.0/1
  wrong:
    - says: Excludes only half of the Pod network, although all of 10.244.0.0/16 must stay blocked
      edits:
        game.yaml: |
          -            except: [10.244.0.0/16]
          +            except: [10.244.0.0/17]
    - says: Allows only the upper half of the address space, although players come from anywhere
      edits:
        game.yaml: |
          -            cidr: 0.0.0.0/0
          -            except: [10.244.0.0/16]
          +            cidr: 128.0.0.0/1
    - says: Opens ports 80 and 81, although all ports except 80 must stay blocked
      edits:
        game.yaml: |
          +          endPort: 81

survivors:
  broad:game.yaml#1.spec.podSelector*: the policy may protect more Pods than the game's
