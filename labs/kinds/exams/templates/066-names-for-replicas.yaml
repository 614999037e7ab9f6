covers: { cka: networking/dns, ckad: networking/services }
chapter: stateful
variables:
  k: kubectl -n <<namespace>>
  service: [peers, members, cluster]
  index: [0, 1]
  name: <<app>>-<<index>>.<<app>>-<<service>>.<<namespace>>.svc.cluster.local
  target: <<other>>.<<elsewhere>>.example.com
cluster: { addOns: [kubeadm] }
objects: |
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: <<app>> }
  spec:
    serviceName: <<app>>-<<service>>
    replicas: 2
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        containers: [{ name: web, image: "nginx:1.27-alpine" }]
# CoreDNS is ready only after 10 seconds if its first readiness probe comes before it listens.
setUp: [kubectl -n kube-system rollout status deployment/coredns, sleep 5]
mayChange: []
durationSeconds: 3
checks:
  - id: records
    points: 2
    conditions:
      - { object: service/<<app>>-<<service>>, field: spec.clusterIP, equals: None }
      - command: <<k>> exec <<app>>-0 -- wget -qO- -T 2 <<app>>-1.<<app>>-<<service>>
        contains: Welcome to nginx
  - id: name
    conditions: [{ command: cat /opt/answers/name.txt, matches: '^<<name>>\.?$' }]
  - id: alias
    points: 2
    conditions:
      - { object: service/<<other>>, field: spec.type, equals: ExternalName }
      - { object: service/<<other>>, field: spec.externalName, matches: '^<<target>>\.?$' }
solution: |
  <<k>> get statefulset <<app>> -o jsonpath='{.spec.serviceName} {.spec.selector}{"\n"}'
  <<k>> create service clusterip <<app>>-<<service>> --clusterip=None --tcp=80
  <<k>> set selector service <<app>>-<<service>> app=<<app>>
  echo <<name>> > /opt/answers/name.txt
  <<k>> create service externalname <<other>> --external-name=<<target>>
right:
  absolute-name: { replace: { cluster.local: cluster.local. } }
wrong:
  with-a-cluster-ip: { replace: { " --clusterip=None": "" }, fails: records }
  generated-selector: { replace: { <<k>> set selector service <<app>>-<<service>> app=<<app>>: "" }, fails: records }
