right:
  patches-the-binding:
    commands:
      - kubectl patch rolebinding nightly -p '{"subjects":[{"kind":"ServiceAccount","name":"backup","namespace":"default"}]}'
      - "(cat egress.yaml; echo '    - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }') | kubectl apply -f -"
  second-policy:
    commands:
      - kubectl delete rolebinding nightly
      - kubectl create rolebinding nightly --role=secret-reader --serviceaccount=default:backup
      - kubectl apply -f egress.yaml
      - "(head -9 egress.yaml | sed 's/name: banner/name: api/'; echo '    - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }') | kubectl apply -f -"
  new-role:
    commands:
      - kubectl delete rolebinding nightly
      - kubectl create role lister --verb=list --resource=secrets
      - kubectl create rolebinding lister --role=lister --serviceaccount=default:backup
      - "(cat egress.yaml; echo '    - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }') | kubectl apply -f -"
wrong:
  only-deletes:
    commands:
      - kubectl delete rolebinding nightly
      - "(cat egress.yaml; echo '    - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }') | kubectl apply -f -"
    fails: backup
  adds-a-binding:
    commands:
      - kubectl create rolebinding backup --role=secret-reader --serviceaccount=default:backup
      - "(cat egress.yaml; echo '    - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }') | kubectl apply -f -"
    fails: token
  service-address:
    commands:
      - kubectl delete rolebinding nightly
      - kubectl create rolebinding nightly --role=secret-reader --serviceaccount=default:backup
      - "(cat egress.yaml; echo '    - { to: [{ ipBlock: { cidr: 10.96.0.1/32 } }], ports: [{ port: 443 }] }') | kubectl apply -f -"
    fails: fetches
  port-only:
    commands:
      - kubectl delete rolebinding nightly
      - kubectl create rolebinding nightly --role=secret-reader --serviceaccount=default:backup
      - "(cat egress.yaml; echo '    - { ports: [{ port: 6443 }] }') | kubectl apply -f -"
    fails: network
  all-nodes:
    commands:
      - kubectl delete rolebinding nightly
      - kubectl create rolebinding nightly --role=secret-reader --serviceaccount=default:backup
      - "(cat egress.yaml; echo '    - { to: [{ ipBlock: { cidr: 192.168.64.0/24 } }] }') | kubectl apply -f -"
    fails: network
    message: network/more
  all-configmaps:
    move: harmful
    commands:
      - kubectl delete rolebinding nightly
      - kubectl create rolebinding nightly --role=secret-reader --serviceaccount=default:backup
      - "(cat egress.yaml; echo '    - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }') | kubectl apply -f -"
      - kubectl create rolebinding view --clusterrole=view --serviceaccount=default:banner
    fails: token
    message: token/more
survivors:
  word:2/4: the name of the binding is free
blind:
  right:
    - says: Replaces the subject
      commands:
        - kubectl patch rolebinding nightly -p '{"subjects":[{"kind":"ServiceAccount","name":"backup","namespace":"default"}]}'
        - |-
          kubectl apply -f - <<EOF
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: banner }
          spec:
            podSelector: { matchLabels: { app: banner } }
            policyTypes: [Egress]
            egress:
              - { to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }], ports: [{ protocol: UDP, port: 53 }] }
              - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }
          EOF
    - says: Allows the address of the Service too
      commands:
        - kubectl delete rolebinding nightly
        - kubectl create rolebinding backup --role=secret-reader --serviceaccount=default:backup
        - |-
          kubectl apply -f - <<EOF
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: banner }
          spec:
            podSelector: { matchLabels: { app: banner } }
            policyTypes: [Egress]
            egress:
              - { to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }], ports: [{ protocol: UDP, port: 53 }] }
              - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }
              - { to: [{ ipBlock: { cidr: 10.96.0.1/32 } }], ports: [{ port: 443 }] }
          EOF
  wrong:
    - says: Every port of the control plane
      commands:
        - kubectl delete rolebinding nightly
        - kubectl create rolebinding backup --role=secret-reader --serviceaccount=default:backup
        - |-
          kubectl apply -f - <<EOF
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: banner }
          spec:
            podSelector: { matchLabels: { app: banner } }
            policyTypes: [Egress]
            egress:
              - { to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }], ports: [{ protocol: UDP, port: 53 }] }
              - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }] }
          EOF
    - says: Port 53 of any address
      commands:
        - kubectl delete rolebinding nightly
        - kubectl create rolebinding backup --role=secret-reader --serviceaccount=default:backup
        - |-
          kubectl apply -f - <<EOF
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: banner }
          spec:
            podSelector: { matchLabels: { app: banner } }
            policyTypes: [Egress]
            egress:
              - { ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }] }
              - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }
          EOF
    - says: Port 6443 of any address
      commands:
        - kubectl delete rolebinding nightly
        - kubectl create rolebinding backup --role=secret-reader --serviceaccount=default:backup
        - |-
          kubectl apply -f - <<EOF
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: banner }
          spec:
            podSelector: { matchLabels: { app: banner } }
            policyTypes: [Egress]
            egress:
              - { to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }], ports: [{ protocol: UDP, port: 53 }] }
              - { ports: [{ port: 6443 }] }
          EOF
