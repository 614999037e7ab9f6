where-it-runs:
  source: https://kubernetes.io/docs/concepts/architecture/nodes/
  options: [laptop, node, registry]
  right: node
  section: run-an-application
  run:
    given: [kubectl get nodes]
    steps: [kubectl run web --image=nginx:1.27, sleep 10, kubectl get pods -o wide]
    marks: [Running .*worker-1]
    picture: { view: placement, show: commands }

missing-image:
  kind: predict-run
  options: [refused, latest, created]
  right: created
  misconceptions: { refused: created-means-running }
  section: when-a-pod-does-not-start
  run:
    steps: [kubectl run web --image=nginx:9.99, sleep 5, kubectl get pods]
    marks: [ErrImagePull]

deleted-pod:
  kind: predict-run
  options: [gone, replaced, stopped]
  right: gone
  misconceptions: { replaced: every-pod-is-replaced }
  section: summary
  run:
    setup: [kubectl run web --image=nginx:1.27, sleep 10]
    given: [kubectl get pods]
    steps: [kubectl delete pod web, sleep 60, kubectl get pods]
    marks: [^No resources found]
    givenPicture: { view: nodes, apps: [{ name: web }], height: 160 }

apply-twice:
  kind: predict-run
  options: [second, unchanged, error]
  right: unchanged
  misconceptions: { second: apply-always-creates }
  section: describe-a-pod-in-a-manifest
  run:
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec: { containers: [{ name: web, image: "nginx:1.27", env: [{ name: TEAM, value: shop }] }] }
        EOF
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec: { containers: [{ name: web, image: "nginx:1.27", env: [{ name: TEAM, value: shop }] }] }
        EOF
    matches: ^pod/web unchanged$

other-namespace:
  kind: predict-run
  options: [listed, error, hidden]
  right: hidden
  misconceptions: { listed: get-lists-every-namespace }
  section: namespaces
  run:
    commands:
      - kubectl create namespace shop
      - sleep 1
      - kubectl run web --image=nginx:1.27 -n shop
      - kubectl get pods
    matches: ^No resources found in default

change-a-variable:
  kind: predict-run
  options: [refused, live, restarted]
  right: refused
  misconceptions: { live: pods-are-editable }
  section: describe-a-pod-in-a-manifest
  run:
    files:
      web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              image: nginx:1.27
              env:
                - name: TEAM
                  value: billing # was shop
    setup: ["sed s/billing/shop/ web.yaml | kubectl apply -f -", sleep 10]
    given: [cat web.yaml]
    steps: [kubectl apply -f web.yaml 2>&1 | head -n 1, kubectl exec web -- printenv TEAM]
    marks: [pod updates may not change fields]

spec-and-status:
  source: https://kubernetes.io/docs/concepts/overview/working-with-objects/
  options: [spec, status, metadata]
  right: status
  section: describe-a-pod-in-a-manifest

crash-loop:
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
  options: [logs, exec, nodes]
  right: logs
  section: when-a-pod-does-not-start

never-started:
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
  options: [logs, explain, describe]
  right: describe
  section: when-a-pod-does-not-start
  run:
    setup: [kubectl cordon worker-1, kubectl run web --image=nginx:1.27, sleep 600]
    given: [kubectl get pods]
    steps: [kubectl logs web, kubectl explain pod.status | grep -m 1 reason, kubectl describe pod web | tail -n 1]
    marks: [FailedScheduling]

exec-runs-where:
  source: https://kubernetes.io/docs/tasks/debug/debug-application/get-shell-running-container/
  options: [node, container, local]
  right: container
  section: look-inside-a-pod

read-the-list:
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
  options: [logs, split, reverse]
  right: split
  section: when-a-pod-does-not-start

misplaced-env:
  options: [indent, names, namespace]
  right: indent
  section: describe-a-pod-in-a-manifest
  run:
    cluster:
      nodes:
        - { name: worker-1, images: all }
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: shop }
        spec:
          containers: [{ name: server, image: "httpd:2.4" }]
          env: [{ name: MODE, value: test }]
        EOF
    matches: unknown field "spec\.env"

forward-backward:
  source: https://kubernetes.io/docs/tasks/access-application-cluster/port-forward-access-application-cluster/
  options: [same, address, order]
  right: order
  section: open-its-web-page
  run:
    setup: [kubectl run shop --image=gcr.io/google-samples/hello-app:1.0 --env=PORT=3000, sleep 10]
    steps: [kubectl port-forward pod/shop 9000:3000 & sleep 1, curl -s http://localhost:9000]
    marks: ["Hello, world"]

created-but-not-found:
  options: [namespace, container, pulling]
  right: namespace
  section: namespaces
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl create namespace team-a; sleep 1
      - kubectl run notes -n team-a --image=nginx:1.27; sleep 10
      - kubectl logs notes 2>&1; kubectl logs notes -n team-a
    matches: '"notes" not found[^]*nginx'

why-it-exits:
  kind: command
  vary: { pod: [orders, stock], image: ["mysql:8.4", "postgres:17"] }
  section: when-a-pod-does-not-start
  run:
    setup:
      - kubectl run <<pod>> --image=<<image>>; sleep 30
      # The flag --previous finds a log only while the container waits.
      - { until: "has(cluster.pods[0].status.containerStatuses[0].state.waiting)", limitSeconds: 300 }
    given: [kubectl get pods]
  prints: [Database is uninitialized]
  # The message must come from this Pod, and not from another with the same image.
  again:
    after: [kubectl delete pod <<pod>>; sleep 5]
    prints: [^]
    omits: [Database is uninitialized]
  right: [kubectl logs <<pod>>, kubectl logs pod/<<pod>> --previous]
  wrong:
    - kubectl describe pod <<pod>>
    - kubectl logs pod <<pod>>
    - kubectl run copy --image=<<image>> --restart=Never --rm -i

read-a-file:
  kind: command
  vary: { pod: [web, shop], file: [/menu, /offer], tea: [jasmine, peppermint] }
  section: look-inside-a-pod
  run:
    setup:
      - kubectl run <<pod>> --image=nginx:1.27
      - sleep 10
      - kubectl exec <<pod>> -- sh -c 'echo <<tea>> tea > <<file>>'
    given: [kubectl get pods]
  prints: [<<tea>> tea]
  right: [kubectl exec <<pod>> -- cat <<file>>, kubectl exec -it pod/<<pod>> -- head <<file>>]
  wrong: [cat <<file>>, kubectl exec <<pod>> -- ls <<file>>]

delete-the-other:
  kind: command
  vary: { pod: [web, api], namespace: [test, demo] }
  section: namespaces
  run:
    setup:
      - kubectl create namespace <<namespace>>
      - kubectl run <<pod>> --image=nginx:1.27
      - sleep 1
      - kubectl run <<pod>> -n <<namespace>> --image=nginx:9.99
      - sleep 10
    given: [kubectl get pods -A]
    steps: [sleep 3, kubectl get pods -A]
    marks: [^default +<<pod>> .*Running]
  mayChange: [Pod <<namespace>>/<<pod>>]
  conditions: [{ command: kubectl get pod <<pod>> -n <<namespace>>, fails: true, contains: NotFound }]
  right:
    - kubectl delete pod <<pod>> -n <<namespace>>
    - kubectl --namespace=<<namespace>> delete po/<<pod>> --wait=false
  wrong: [kubectl delete pod <<pod>>, kubectl delete namespace <<namespace>>]

rejected-manifest:
  kind: fix
  vary: { pod: [shop, blog], variable: [MODE, THEME], value: [test, dark] }
  section: describe-a-pod-in-a-manifest
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: <<pod>>
        spec:
          containers:
            - name: server
              image: nginx:1.27
          env:
              - name: <<variable>>
                value: <<value>>
    steps: [sleep 10, kubectl exec <<pod>> -- printenv <<variable>>]
    marks: [^<<value>>$]
  mustKeep: [spec.containers.*.image]
  right: [{ "  env:": "      env:" }]
  wrong: [{ "  env:": "    env:" }, { "  env:": "env:" }]
