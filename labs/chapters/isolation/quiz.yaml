two-namespaces:
  kind: predict-run
  claims: [001-10, 002-05]
  experiment: isolation-without-policy
  options: [no, yes, same-node]
  right: yes
  misconceptions: { no: namespace-is-a-network, same-node: namespace-is-a-network }
  section: namespaces-are-the-starting-point
  run:
    cluster: { workers: 2, policies: enforced }
    setup: &teams
      - kubectl create namespace red; kubectl create namespace blue; sleep 1
      - kubectl run web -n blue --image=nginx:1.27 --port=80 --expose
      - kubectl run client -n red --image=busybox:1.37 -- sleep 3600
      - sleep 10
    steps:
      [kubectl get pods -A -o wide | grep -e red -e blue, &call kubectl exec client -n red -- nc -zv -w 1 web.blue 80]
    marks: [open$]
    picture: &gates { view: gates, of: connection }

ignored:
  kind: predict-run
  claims: [002-05]
  experiment: isolation-ignored
  options: [nothing, refused, closed]
  right: nothing
  misconceptions: { refused: api-server-filters-packets, closed: api-server-filters-packets }
  section: isolate-a-namespace
  run:
    files:
      closed.yaml: &closed |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: closed, namespace: blue }
        spec:
          podSelector: {}
          policyTypes: [Ingress]
    setup: *teams
    given: [cat closed.yaml]
    steps: [kubectl apply -f closed.yaml, sleep 2, *call]
    marks: [open$]

two-policies:
  kind: predict-run
  claims: [002-05]
  experiment: isolation-two-policies
  options: [closed, newest, open]
  right: open
  misconceptions: { closed: policies-forbid, newest: policies-forbid }
  section: allow-a-specific-client
  run:
    cluster: &enforced { workers: 1, policies: enforced }
    files:
      closed.yaml: *closed
      open.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: open, namespace: blue }
        spec:
          podSelector: {}
          ingress:
            - from: [{ namespaceSelector: {} }]
    setup: *teams
    given: [tail -3 closed.yaml, tail -4 open.yaml]
    steps:
      - kubectl apply -f closed.yaml; sleep 2; kubectl apply -f open.yaml
      - sleep 2
      - *call
      - "kubectl replace --force -f closed.yaml # now the newer one"
      - sleep 2
      - *call
    marks: [80\) open$, 80\) open$]
    picture: *gates

no-way-out:
  kind: predict-run
  claims: [002-05]
  experiment: isolation-no-way-out
  options: [reached, no-name, nothing]
  right: no-name
  misconceptions: { reached: names-need-no-way, nothing: policies-forbid }
  section: restrict-egress-and-remember-dns
  run:
    cluster: *enforced
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: to-blue, namespace: red }
        spec:
          podSelector: {}
          policyTypes: [Egress]
          egress:
            - to:
                - namespaceSelector:
                    matchLabels:
                      kubernetes.io/metadata.name: blue
    setup: *teams
    given: [cat policy.yaml]
    steps: [kubectl apply -f policy.yaml, sleep 2, kubectl exec client -n red -- wget -qO- http://web.blue]
    marks: [bad address]
    picture: *gates

plain-pod:
  kind: predict-run
  claims: [001-16]
  experiment: isolation-plain-pod
  options: [refused, starts, waits]
  right: refused
  misconceptions: { starts: quota-is-only-a-sum, waits: scheduler-isolates }
  section: limit-resources-resourcequota-and-limitrange

shared-role:
  kind: predict-run
  claims: [001-10]
  experiment: isolation-shared-role
  options: [keeps, loses, copy]
  right: loses
  misconceptions: { keeps: everything-has-a-namespace, copy: everything-has-a-namespace }
  section: access#beyond-one-namespace

selector:
  kind: predict-run
  claims: [002-71]
  experiment: isolation-selector
  options: [waits, evicts, runs]
  right: runs
  misconceptions: { waits: selector-keeps-others-away, evicts: selector-keeps-others-away }
  section: scheduling-methods#node-selectors

scheduler:
  claims: [000-81]
  source: https://kubernetes.io/docs/concepts/security/multi-tenancy/
  options: [nodes, all, quotas]
  right: nodes
  misconceptions: { all: scheduler-isolates, quotas: scheduler-isolates }
  section: eight-boundaries

exploit:
  claims: [001-22]
  source: https://kubernetes.io/docs/concepts/containers/runtime-class/
  options: [limits, sandbox, namespace]
  right: sandbox
  misconceptions: { limits: containers/container-is-a-machine, namespace: containers/container-is-a-machine }
  section: choose-the-boundary

official:
  claims: [000-80]
  asks: recall
  source: https://blog.csdn.net/huakai_sun/article/details/82378856
  options: [documentation, api, ours]
  right: ours
  misconceptions: { documentation: one-list-of-levels, api: one-list-of-levels }
  section: eight-boundaries

privileged-deployment:
  kind: predict-run
  options: [refused, no-pods, stripped]
  right: no-pods
  misconceptions: { refused: pod-security-checks-workloads }
  section: limit-privileges-pod-security
  run:
    setup:
      - kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
      - "kubectl create deployment admin --image=nginx:1.27 --dry-run=client -o yaml | sed 's/resources: {}/securityContext: { privileged: true }/' > admin.yaml"
    given: [grep -A 3 containers admin.yaml]
    steps: [kubectl apply -f admin.yaml, sleep 10, kubectl get pods]
    marks: [admin created, No resources found]

service-port:
  options: [empty, replies, port]
  right: port
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  section: allow-a-specific-client
  run:
    cluster: *enforced
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: api }
        spec:
          podSelector: { matchLabels: { app: api } }
          policyTypes: [Ingress]
          ingress: [{ from: [{ podSelector: {} }], ports: [{ port: 80 }] }]
    setup:
      - kubectl create deployment api --image=workbook.example/web-app:1.0
      - kubectl expose deployment api --port=80 --target-port=8080
      - kubectl run client --image=busybox:1.37 -- sleep 3600
      - kubectl apply -f policy.yaml
      - sleep 10
    steps:
      - &api kubectl exec client -- nc -zv -w 1 api 80
      - sed s/80/8080/ policy.yaml | kubectl apply -f -
      - sleep 2
      - *api
    marks: [timed out, open$]

missing-replicas:
  options: [nodes, quota, policy]
  right: quota
  misconceptions: { nodes: scheduler-isolates }
  section: limit-resources-resourcequota-and-limitrange
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl create quota budget --hard=pods=3
      - sleep 2
      - kubectl create deployment web --image=nginx:1.27 --replicas=5
      - sleep 30
      - kubectl get deployment web
    matches: web    3/5     3            3           30s

ports-for-everyone:
  options: [plugin, namespaces, rules]
  right: rules
  section: review-a-policy
  run:
    cluster: { workers: 1, policies: enforced }
    commands:
      - kubectl run db --image=redis:7.2 --labels=app=db --port=6379 --expose
      - kubectl create namespace other; sleep 1; kubectl run client -n other --image=busybox:1.37 -- sleep 600
      - |-
        cat > policy.yaml <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: db }
        spec:
          podSelector: { matchLabels: { app: db } }
          policyTypes: [Ingress]
          ingress:
            - from: [{ podSelector: { matchLabels: { app: api } } }]
            - ports: [{ port: 6379 }]
        EOF
      - kubectl apply -f policy.yaml; sleep 10
      - kubectl exec client -n other -- nc -zv -w 1 db.default 6379 > seen 2>&1
      - sed 's/- ports/  ports/' policy.yaml | kubectl apply -f -; sleep 2
      - cat seen; kubectl exec client -n other -- nc -zv -w 1 db.default 6379
    matches: open\n.*timed out

admit-a-namespace:
  kind: command
  vary:
    {
      selector: [namespaceSelector, podSelector],
      target: [ns red, pod client -n red],
      other: [pod client -n red, ns red],
      rest: [podSelector, namespaceSelector],
    }
  section: allow-a-specific-client
  run:
    cluster: *enforced
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: web, namespace: blue }
        spec:
          podSelector: {}
          ingress:
            - from:
                - <<selector>>:
                    matchLabels: { web: allow }
                  <<rest>>: {}
    setup: *teams
    given: [cat policy.yaml, kubectl apply -f policy.yaml]
    steps: [sleep 2, *call]
    marks: [open$]
  mayChange: [Namespace red metadata.labels.web, Pod red/client metadata.labels.web]
  mayCreate: []
  right: [kubectl label <<target>> web=allow, kubectl label --overwrite <<target>> web=allow]
  wrong:
    - kubectl label <<other>> web=allow
    - kubectl delete -f policy.yaml
    - kubectl label ns --all web=allow
    - kubectl label <<target>> web=allow; kubectl label ns blue team=blue

try-a-port:
  kind: command
  vary: { service: [cache, queue] }
  section: namespaces-are-the-starting-point
  run:
    cluster: *enforced
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: only-app }
        spec:
          podSelector: {}
          ingress: [{ from: [{ podSelector: { matchLabels: { run: app } } }] }]
    setup:
      - kubectl run <<service>> --image=redis:8 --port=6379 --expose
      - kubectl run app --image=busybox:1.37 -- sleep 3600
      - kubectl apply -f policy.yaml
      - sleep 10
    given: [kubectl get service <<service>>]
  prints: ["6379.*open"]
  diagnoses: { udp: 'nc\b.* -[a-z]*u' }
  sends: [^tcp pod/app > service/<<service>>:6379$]
  right:
    - kubectl exec app -- nc -zv -w 1 <<service>> 6379
    - kubectl exec pod/app -- nc -vz <<service>>.default 6379
    - kubectl exec app -- nc -zv $(kubectl get svc <<service>> -o jsonpath={.spec.clusterIP}) 6379
  wrong:
    - kubectl describe networkpolicy
    - kubectl exec app -- nc -zv -w 1 <<service>> 80
    - kubectl exec app -- nc -zvu -w 1 <<service>> 6379
    - kubectl exec app -- nc -zv $(kubectl get pod <<service>> -o jsonpath={.status.podIP}) 6379

one-rule:
  kind: fix
  vary: { client: [api, cart] }
  section: review-a-policy
  run:
    cluster: *enforced
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: db }
        spec:
          podSelector:
            matchLabels: { run: db }
          ingress:
            - from:
                - podSelector:
                    matchLabels: { run: <<client>> }
            - ports: [{ port: 6379 }]
    setup:
      - kubectl run db --image=redis:8 --port=6379 --expose
      - kubectl run <<client>> --image=busybox:1.37 -- sleep 3600
      - kubectl run guest --image=busybox:1.37 -- sleep 3600
      - sleep 10
    steps: [sleep 2, kubectl exec <<client>> -- nc -zv -w 1 db 6379, kubectl exec guest -- nc -zv -w 1 db 6379]
    marks: [open$, timed out]
  conditions:
    - policies:
        from: [&client { namespace: default, labels: { run: <<client>> } }]
        to: [&db { namespace: default, labels: { run: db } }]
        except: [TCP port 6379]
    - policies: { from: ["*"], without: [*client], to: [*db] }
    - policies: { from: [0.0.0.0/0], to: [&db-pod { namespace: default, labels: { run: db } }] }
  limits:
    - policies: { from: [*db-pod], to: [{ namespace: default, labels: { run: guest } }], open: all }
      message: other-traffic
    - policies: { from: [*db-pod], to: [{ namespace: default, labels: { run: <<client>> } }], open: all }
      message: other-traffic
  right:
    - { "- ports": "  ports" }
    - { "- ports: [{ ": "  ports: [{ protocol: TCP, " }
    - {
        "- ports": "  ports",
        "matchLabels: { run: db }": "matchExpressions: [{ key: run, operator: In, values: [db] }]",
      }
  wrong:
    - { "- ports: [{ port: 6379 }]": "" }
    - { "- ports": "      namespaceSelector: {}\n      ports" }
    - { "- ports": "  ports", "matchLabels: { run: db }": "{}" }
    - { "- ports": "    - ipBlock: { cidr: 172.16.0.0/12 }\n      ports" }
    - { "- ports": "  ports", "  ingress:": "  policyTypes: [Ingress, Egress]\n  ingress:" }
