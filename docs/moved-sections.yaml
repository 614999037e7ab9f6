# Where a link to a heading that has gone leads. Under the page that the link opens, a key is the section that took over
# its subject, as "ID" or "PAGE#ID", with the ids of the former headings. The pairs are model-labelled.
# cspell:disable
"*":
  quiz: [check-what-you-know]
  troubleshooting: [where-to-look]
access:
  pod-security#restrict-the-container-security-contexts: [restrict-the-container-security-contexts]
addressing:
  ip-classes#classes-are-history: [the-five-classes]
api-server:
  the-stages-of-a-request: [the-way-of-a-request]
  mutation-and-validation: [mutating-admission]
  add-your-own-rules-with-an-admission-policy: [your-own-rules]
  admission-webhooks: [rules-that-ask-somebody-else]
  etcd#concurrent-writes-and-resourceversion: [two-writers-one-object, update-objects-safely]
  controllers#follow-changes-with-list-and-watch: [how-everybody-hears-of-a-change, follow-changes-with-list-and-watch]
  crds#who-owns-which-field: [who-owns-which-field]
capstone:
  images#from-a-dockerfile-to-a-pod: [build-the-image]
  pod-security#restrict-the-container-security-contexts: [harden-it]
  checklist: [after-monday]
certificates:
  the-certificates-of-a-cluster: [three-authorities-three-doors]
  read-the-error: [read-the-message-to-its-end]
  renew-and-replace-certificates: [a-year-is-over-soon]
  how-a-new-node-gets-its-certificate: [the-first-certificate]
cni:
  who-calls-whom: [when-it-fails]
  when-addresses-run-out: [where-the-address-is-recorded]
  cni-plugins#six-plugins-that-provide-an-interface:
    [six-plugins, six-plugins-that-provide-an-interface, loopback, bridge, ptp, macvlan, ipvlan, vlan]
  cni-plugins#chain: [extend-the-chain-bandwidth]
  cni-plugins#call-a-plugin-yourself: [call-a-plugin-yourself]
components:
  follow-one-deployment: [you-wish-it-compares, desired-state-and-control-loops]
  the-control-plane-and-the-nodes: [who-needs-a-line-to-whom, which-connections-are-needed]
  kubelet: [how-a-node-says-that-it-is-alive]
  add-ons: [somebody-has-to-bring-the-network, the-pod-network]
  what-happens-when-a-component-stops: [who-runs-the-control-plane]
  find-the-missing-step: [whose-job-was-it]
configuration:
  use-them-as-environment-variables: [downward-api]
  pods#what-a-restart-keeps: [how-long-files-last]
  storage#request-persistent-storage: [request-persistent-storage]
containers:
  namespaces-what-a-process-sees: [namespaces-what-it-sees]
  cgroups-how-much-a-process-can-use: [cgroups-how-much-it-gets, memory-is-not-throttled]
  components#container-runtime: [who-starts-them, what-a-node-needs-to-run-containers]
controllers:
  controllers-compare-states-not-events: [it-compares-states-not-events]
  follow-changes-with-list-and-watch: [what-wakes-it]
  the-reconcile-loop: [the-loop-never-ends]
  owners: [sets-of-pods, replicaset-count-the-matching-pods]
  finalizers-why-a-deletion-waits: [what-a-namespace-waits-for]
  built-in-controllers:
    [
      many-controllers-no-conductor,
      controllers-cooperate-through-objects,
      replication-controller,
      who-does-what,
      who-creates-what,
      other-workload-controllers,
      controllers-for-services-and-nodes,
    ]
  crds#who-owns-which-field: [who-owns-which-field]
  deployments#release-a-new-version: [from-one-version-to-the-next, deployment-set-the-sizes-of-replicasets]
  services#how-a-service-tracks-its-pods: [a-service-and-its-list]
  storage#where-a-volume-comes-from: [claims-and-volumes, binding-claims-to-volumes]
crds:
  three-parts: [what-a-definition-needs, define-a-kind]
  write-the-controller: [a-form-not-a-machine, keep-running]
  who-owns-which-field: [write-beside-other-writers]
  change-the-api-without-losing-data: [when-the-form-changes]
  write-an-operator: [primer]
  deleting-a-crd-deletes-its-objects: [the-way-out]
  controllers#finalizers-why-a-deletion-waits: [clean-up]
delivery:
  first-week#your-shop: [your-shop]
  first-week#a-year-of-the-shop: [a-year-of-the-shop]
disaster-recovery:
  place-the-etcd-members: [two-cities-three-data-centers]
  stretched-cluster:
    [tell-kubernetes-where-it-stands, spread-the-pods, distance-has-a-price, distance-slows-every-write]
  fail-over-to-another-city: [a-city-goes-dark]
  failover: [fence-promote-switch]
  restore-a-backup: [copies-are-no-backup, backups]
  etcd#network-partitions: [the-line-breaks, when-the-link-between-sites-fails]
etcd:
  look-inside-etcd: [what-lies-in-there]
  members-and-quorum: [must-the-number-be-odd]
  electing-a-new-leader: [one-leader-at-a-time]
  concurrent-writes-and-resourceversion: [a-version-in-place-of-a-lock, where-the-version-comes-from, retry-in-a-script]
failure-detection:
  a-failure-looks-like-missing-heartbeats: [silence-step-by-step]
  which-pods-are-replaced: [what-becomes-of-the-pods]
  when-many-nodes-fail-at-once:
    [when-the-silence-itself-is-strange, four-questions-for-a-whole-cluster, check-the-health-of-a-cluster]
first-steps:
  run-an-application: [your-first-command]
glossary:
  load-balancing#four-layers-in-every-request: [layers, four-layers]
  packet#dnat: [in-the-kernel, services-in-the-kernel]
  in-and-out#nat-and-ports: [nat, nat-and-ports]
  ip-classes#networks-masks-and-cidr: [addresses]
helm:
  helm-charts#inside-a-chart: [inside-a-chart]
  kustomize#kustomize-a-base-and-overlays: [kustomize-a-base-and-overlays]
  kustomize#which-one-to-use: [which-one-to-use]
  kustomize#your-shop: [your-shop]
in-and-out:
  the-nodes-translation: [the-way-out, why-the-source-address-has-to-change]
  which-address-does-the-server-see: [the-gateways, who-is-calling, a-source-address-of-your-choice]
  who-creates-the-load-balancer: [who-makes-the-balancer]
  a-load-balancer-in-front-of-the-nodes:
    [a-port-of-every-node, a-port-on-every-node, a-balancer-in-front, why-the-pod-sees-a-nodes-address]
  keep-the-clients-address-externaltrafficpolicy: [cluster-or-local]
  layer-2-mode: [assign-an-address, choose-a-mode]
  in-production: [restrict-who-may-connect]
  troubleshooting: [when-egress-fails]
  packet#snat: [choose-what-is-masqueraded]
  services#create-a-service: [clusterip-inside-the-cluster]
  services#reach-a-service-from-outside: [nodeport-and-loadbalancer-from-outside]
  services#choose-an-entry-point:
    [five-doors, which-door, five-entry-points, choose-an-entry-point, port-forwarding-for-you-alone]
  load-balancing#ingress: [ingress-http-by-host-and-path]
  isolation#limit-connections-networkpolicy: [a-policy-only-closes, a-networkpolicy-only-restricts]
  isolation#restrict-egress-and-remember-dns: [who-may-go-out, restrict-where-a-pod-may-connect]
  reverse-proxies#run-your-own-load-balancer: [run-your-own-load-balancer]
  aws-load-balancers#pods-as-targets: [pods-as-targets]
  lvs#the-path-through-a-data-center: [the-path-through-a-data-center, build-one-rack]
  lvs#bond-two-links: [bond-two-links]
  lvs#bgp:
    [part-4-a-path-for-each-packet, add-a-multipath-route-with-ecmp, withdraw-a-failed-director, when-a-node-leaves]
  lvs#all-four-layers-in-one-request: [all-four-layers-in-one-request]
ingress-l7:
  the-ingress-and-its-controller: [an-ingress-does-nothing, ingress-or-gateway, which-rule-wins, move-the-site]
  proxy-errors: [when-it-answers-with-an-error]
  packet#way-in: [do-you-need-a-node-port, the-requests-path-to-the-pod]
  releases#by-weighted-routes: [split-traffic-between-versions]
  reverse-proxies#what-a-proxy-passes-on: [what-a-proxy-passes-on]
  aws-load-balancers#controllers-that-configure-a-cloud-load-balancer:
    [a-balancer-made-to-order, controllers-that-configure-a-cloud-load-balancer]
  aws-load-balancers#publish-a-service-through-an-alb: [publish-a-service-through-an-alb]
install:
  create-the-cluster: [add-control-plane-nodes]
  real-cluster#cluster: [get-a-real-cluster]
  disaster-recovery#restore-a-backup: [survive-the-loss-of-the-control-plane]
  disaster-recovery#back-up: [back-up]
  disaster-recovery#restore: [restore]
ip-classes:
  networks-masks-and-cidr: [an-address-is-32-bits, how-large-is-a-block]
  link-local: [addresses-that-machines-give-themselves]
  nodes-pods-and-services: [the-ranges-of-a-cluster]
  addressing#the-three-meanings-of-0000: [zero-means-three-things, the-three-meanings-of-0000]
  addressing#configure-a-small-network: [configure-a-small-network]
  addressing#when-the-mask-is-wrong: [when-the-mask-is-wrong]
  addressing#dhcp-addresses-from-a-server: [dhcp-addresses-from-a-server]
  addressing#multicast-one-packet-for-a-group: [multicast-one-packet-for-a-group]
isolation:
  namespaces-are-the-starting-point: [what-a-namespace-does-not-do]
  containers#one-kernel-for-all: [containers-share-a-kernel]
  scheduling-methods#dedicate-nodes: [a-node-of-ones-own, dedicate-nodes]
  tenancy#limit-resources-resourcequota-and-limitrange: [limit-resources-resourcequota-and-limitrange]
  tenancy#choose-the-boundary: [a-wall-for-each-trouble, choose-the-boundary]
  pod-security#limit-privileges-pod-security: [limit-privileges-pod-security]
  pod-security#restrict-the-container-security-contexts: [restrict-the-container-security-contexts]
kube-proxy:
  when-kube-proxy-stops: [it-carries-nothing, when-it-stops]
  more-than-one-backend: [read-kube-proxys-rules]
  iptables-mode-a-list-of-rules: [what-the-rules-cost]
  choosing-a-mode: [nftables-mode]
  in-production: [three-modes, who-chooses-the-mode, more-than-one-way-to-do-it]
  when-a-pod-calls-itself: [when-you-are-your-own-neighbour]
  a-rule-change-does-not-move-a-running-flow: [what-is-remembered]
  troubleshooting: [when-no-answer-comes, when-connection-tracking-fails]
  components#kube-proxy: [what-kube-proxy-does]
  packet#dnat: [the-way-there, a-virtual-ip, the-request-netfilter-and-dnat, build-a-service-by-hand]
  packet#conntrack: [the-way-back, the-reply-connection-tracking]
  load-balancing#one-pod-gets-everything: [a-service-balances-connections]
  glossary#firewalls-on-the-nodes: [firewalls-on-the-nodes]
load-balancing:
  one-pod-gets-everything: [layer-4-in-kubernetes]
  four-layers-in-every-request: [four-layers-four-decisions, part-1-the-layers, what-each-layer-can-decide]
  ingress: [one-door-for-all, many-sites-on-one-address-with-ingress]
  lvs#nat-mode-rewrite-the-destination:
    [layer-4-in-linux-lvs, part-2-a-server-for-each-connection, nat-mode-rewrite-the-destination]
  lvs#build-a-director-in-nat-mode: [build-a-director-in-nat-mode]
  lvs#direct-routing-rewrite-only-the-frame: [direct-routing-rewrite-only-the-frame]
  lvs#switch-to-direct-routing: [switch-to-direct-routing]
  lvs#tunnel-mode-wrap-the-packet: [tunnel-mode-wrap-the-packet, switch-to-a-tunnel]
  lvs#the-path-through-a-data-center: [the-path-through-a-data-center, build-one-rack]
  lvs#bond-two-links: [bond-two-links]
  lvs#bgp: [part-4-a-path-for-each-packet, add-a-multipath-route-with-ecmp]
  lvs#a-service-is-a-director-on-every-node: [a-service-is-a-director-on-every-node]
  reverse-proxies#weights-and-failover-with-nginx: [weights-and-failover-with-nginx, when-a-backend-fails]
  reverse-proxies#health-checks-with-haproxy: [health-checks-with-haproxy]
lvs:
  the-path-through-a-data-center: [build-one-rack]
maintenance:
  install#removed-apis: [removed-apis]
monitoring:
  saturation: [latency]
network-model:
  the-three-rules:
    [
      who-is-seen,
      what-the-rules-are-today,
      rule-1-an-address-for-every-pod,
      rule-2-no-translation-between-pods,
      rule-3-a-node-reaches-its-own-pods,
      where-addresses-are-translated,
    ]
  a-network-namespace-is-a-private-network-stack:
    [
      one-pod-one-namespace,
      one-pod-one-network-namespace,
      create-one,
      which-namespace-is-a-process-in,
      the-path-of-a-local-packet,
    ]
  how-a-bridge-learns: [a-question-to-everybody, what-a-bridge-knows, find-a-fault-on-a-bridge]
  when-routing-fails: [when-it-works-one-way-only, method-1-routes, write-the-routes-yourself]
  the-cost-a-smaller-mtu: [repair-an-mtu-mismatch]
  routing-instead-of-bridging: [without-a-bridge, build-the-routed-design, flannels-backends]
  pods#one-address-means-one-set-of-ports: [porting-an-application-to-a-pod]
  pods#the-sandbox-holds-the-pod-together: [who-holds-the-namespace, the-sandbox-holds-the-namespace]
  cni#what-has-to-happen-for-each-pod: [veth-pairs-and-bridges, build-it-by-hand]
  cni#overlay: [a-tunnel, method-2-an-overlay-network]
  packet#same-node: [frames-mac-addresses-and-arp]
  ip-classes#nodes-pods-and-services: [each-node-gets-a-block-of-addresses]
  ip-classes#the-node-that-gets-no-pod-cidr: [how-many-nodes-how-many-pods, how-many-pods-fit]
  glossary#debug-a-path: [diagnose-a-broken-network]
  glossary#firewalls-on-the-nodes: [firewalls-on-the-nodes, drop-by-default]
  aws-load-balancers#method-3-the-clouds-own-network: [in-a-cloud-aws, method-3-the-clouds-own-network]
  aws-load-balancers#tune-the-warm-pool: [tune-the-warm-pool]
  aws-load-balancers#leave-through-the-right-eni: [leave-through-the-right-eni]
pod-creation:
  from-kubectl: [through-the-gates, before-a-pod-is-stored-admission]
  created-and-bound: [who-makes-the-pod, from-a-deployment-to-a-pod-on-a-node]
  on-the-node: [who-tells-the-node]
  sandbox: [first-a-home-then-the-containers]
  containers-start-one-at-a-time: [one-container-after-another]
  running-and-ready: [afterwards]
  more-practice: [where-did-it-stop]
  what-the-kubelet-does: [the-six-tasks]
  what-it-delegates: [eyes-and-a-mouth-but-no-hands]
  static-pods: [pods-without-an-api-server, registration-happens-only-at-startup]
  who-connects-to-whom: [who-calls-whom]
  components#kubelet: [signs-of-life, heartbeats-and-status]
pods:
  five-shared-resources: [three-things-are-always-shared]
  the-sandbox-holds-the-pod-together: [who-holds-the-namespaces]
  processes-are-private-unless-you-share-them: [processes-are-private]
  one-address-means-one-set-of-ports: [one-address-many-ports]
probes:
  readiness-should-this-pod-get-traffic: [not-ready, what-readiness-does-and-to-whom]
  startup-has-it-finished-starting: [patience-at-the-start]
  how-long-detection-takes: [how-long-until-somebody-notices]
  four-ways-to-check: [four-ways-to-ask]
  what-probes-cannot-repair: [ready-is-not-healthy, three-probes-three-questions]
autoscaling:
  more-replicas-the-hpa: [a-loop-not-a-reflex]
  scale-down: [choose-the-target-and-the-window]
  scale-on-other-metrics: [what-cpu-does-not-see, down-to-nothing, scale-to-zero]
  more-nodes-the-cluster-autoscaler: [more-nodes]
  right-size-pods-the-vpa: [larger-pods]
releases:
  install#removed-apis: [removed-apis]
scheduler:
  filter-which-nodes-can-run-the-pod: [seven-questions-about-a-node, when-no-node-is-left, requests-not-usage]
  score-which-node-is-best: [the-best-of-those-that-are-left, when-two-nodes-are-equally-good, ties-and-replicas]
  bind-one-write-to-the-api-server: [one-write-and-no-call]
  node-affinity: [express-a-preference]
  scheduling-methods#node-selectors: [node-selectors-taints-and-tolerations]
scheduling-methods:
  dedicate-nodes: [a-label-is-no-fence, dedicated-nodes]
  scheduler#when-the-cluster-is-full: [when-the-cluster-is-full]
  resources#pending-the-requests-do-not-fit: [static-what-you-request]
  resources#choose-the-values: [when-requests-do-not-match-usage]
  autoscaling#right-size-pods-the-vpa: [resize-a-running-pod]
service-discovery:
  environment-variables: [whose-variables, who-comes-first, which-services-are-included, variables-are-a-snapshot]
  coredns-and-the-corefile: [who-answers]
  corefile: [other-zones, forward-one-zone-to-another-server, edit-the-corefile]
  the-clusters-zone: [names, dns-names, what-stands-in-the-zone]
  when-lookups-fail: [when-nobody-answers]
  when-the-address-changes: [tune-the-cache]
  packet#dns: [on-the-wire, how-a-dns-query-travels]
stateful:
  a-statefulset-gives-each-replica-an-identity: [data-inside, what-a-statefulset-promises]
  inside-or-outside-the-cluster:
    [
      data-outside,
      in-or-out-ask-this,
      reach-a-database-outside-the-cluster,
      by-name-externalname,
      by-address-your-own-endpointslice,
    ]
  failure-detection#at-most-one-pod-per-identity: [at-most-one-pod-per-identity]
storage:
  where-a-volume-comes-from: [write-a-class]
tenancy:
  choose-the-boundary: [eight-boundaries]
termination:
  one-deletion-starts-two-independent-sequences: [one-mark-two-lanes]
  count-the-lost-requests: [requests-that-come-too-late]
  prestop-hook: [what-the-program-hears-and-when]
  the-grace-period: [how-long-it-may-take]
  when-the-signal-does-not-arrive: [when-nobody-hears-the-signal]
  sidecars-stop-last: [helpers-go-last]
  what-survives: [what-is-given-back, is-anything-guaranteed]
  debugging#your-shop: [your-shop]
