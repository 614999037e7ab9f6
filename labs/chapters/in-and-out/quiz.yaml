cluster-ip:
  kind: predict-run
  claims: [000-73, 002-02]
  experiment: in-and-out-cluster-ip
  options: [answer, silence, refused]
  right: silence
  misconceptions: { answer: cluster-ip-is-routed, refused: cluster-ip-is-routed }
  section: services#reach-a-service-from-outside

node-port:
  kind: predict-run
  claims: [002-01, 002-02]
  experiment: in-and-out-node-port
  options: [office, everybody, nobody]
  right: office
  misconceptions: { everybody: node-port-is-public, nobody: cluster-ip-is-routed }
  section: services#choose-an-entry-point

own-protocol:
  kind: predict-run
  claims: [002-03]
  experiment: in-and-out-own-protocol
  options: [works, slow, fails]
  right: fails
  misconceptions: { works: ingress-for-everything, slow: ingress-for-everything }
  section: ingress-l7#gateway-api

no-controller:
  kind: predict-run
  claims: [002-03]
  experiment: in-and-out-no-controller
  options: [refused, no-address, address]
  right: no-address
  misconceptions: { refused: ingress-without-controller, address: ingress-without-controller }
  section: ingress-l7#the-ingress-and-its-controller

first-policy:
  kind: predict-run
  claims: [002-05]
  experiment: in-and-out-first-policy
  options: [closes, opens, same]
  right: closes
  misconceptions: { opens: policy-opens-doors, same: policy-opens-doors }
  section: limit-connections-networkpolicy
  run:
    cluster: { workers: 1, policies: enforced }
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: shop }
        spec:
          podSelector:
            matchLabels: { app: shop }
          ingress:
            - from:
                - podSelector:
                    matchLabels: { app: other }
    setup:
      - kubectl run shop --image=nginx:1.27 -l app=shop --port=80 --expose
      - kubectl run client --image=busybox:1.37 -- sleep 3600
      - sleep 10
    given: [cat policy.yaml]
    steps: [&call kubectl exec client -- nc -zv -w 1 shop 80, kubectl apply -f policy.yaml, sleep 2, *call]
    marks: [open$, timed out]

closed-controller:
  kind: predict-run
  claims: [002-05]
  experiment: in-and-out-closed-controller
  options: ["200", "404", "502"]
  right: "502"
  misconceptions: { "200": controller-is-above-policies, "404": controller-is-above-policies }
  section: isolation#allow-a-specific-client

way-out:
  kind: predict-run
  claims: [002-08]
  experiment: in-and-out-way-out
  options: [silence, answer, question-only]
  right: answer
  misconceptions: { silence: policy-closes-both-ways, question-only: policy-closes-both-ways }
  section: restrict-egress-and-remember-dns
  run:
    cluster:
      { workers: 1, policies: enforced, outside: [{ name: partner, ip: 198.51.100.7, ports: [80], tellsCaller: true }] }
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: closed }
        spec:
          podSelector: {}
          policyTypes: [Ingress]
    setup: [kubectl run client --image=busybox:1.37 -- sleep 3600, sleep 10]
    given: [cat policy.yaml]
    steps:
      - kubectl apply -f policy.yaml
      - sleep 2
      - "kubectl exec client -- wget -qO- 198.51.100.7 # replies with the caller's address"
    marks: ['^192\.168\.']

forward:
  kind: predict-run
  claims: [002-07]
  experiment: in-and-out-forward
  options: [service, nothing, port]
  right: nothing
  misconceptions: { service: every-look-needs-a-service, port: every-look-needs-a-service }
  section: first-steps#open-its-web-page

tls:
  claims: [002-04]
  experiment: in-and-out-tls
  options: [controller, app, api-server]
  right: controller
  misconceptions: { app: app-holds-the-certificate, api-server: app-holds-the-certificate }
  section: ingress-l7#https

published:
  claims: [002-06]
  source: https://github.com/kubernetes-sigs/external-dns
  options: [opens, refuses, useless]
  right: useless
  misconceptions: { opens: cluster-ip-is-routed, refuses: cluster-ip-is-routed }
  section: services#reach-a-service-from-outside
