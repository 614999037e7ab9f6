undying-pod:
  wrong: only-deletes
  seconds: 5
  checks:
    gone:
      - { objects: pods, cel: size(objects) == 0 }
      - { object: deployment/shop, field: spec.replicas, equals: 1 }

follow-a-deployment:
  wrong: only-kubectl
  undo: [kubectl delete deployment shop --ignore-not-found --cascade=foreground]
  checks:
    replicaset: [{ printed: '(?m)^(replicaset.apps/)?shop-\w+ +1 +1' }]
    pod: [{ printed: 'shop-\w+-\w+ +[01]/1 +\w+' }]
    container: [{ printed: '\w{13} nginx shop-\S+' }]
    slice: [{ printed: 'shop-\w+ +IPv4 .*' }]

make-kubectl-lie:
  wrong: only-crashes
  seconds: 5
  checks:
    lie:
      - { command: kubectl get pods --no-headers, matches: 1/1 +Running }
      - { command: ssh worker-1 pgrep -c nginx, fails: true }
      - { command: ssh worker-1 curl -sS -m 2 10.96.0.80, fails: true }

running-but-unreachable:
  wrong: deletes-the-pod
  substitutions:
    - { text: "kube-proxy:v1.63.2", with: "missing:v1.63.2", because: This registry has every tag of kube-proxy. }
  during: [settle, "kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=20s; sleep 5"]
  checks:
    served: [&served { command: ssh worker-1 curl -sS -m 2 10.96.0.80, contains: Welcome to nginx }]

serve-without-kubectl:
  wrong: stops-a-unit
  checks:
    stopped: [{ command: kubectl get pods --request-timeout=3s 2>&1 | tail -1, contains: was refused }]
    responds: [{ printed: HTTP/1.1 200 OK }, *served]

asleep-on-the-job:
  wrong: only-the-manifest
  undo: ["ssh control-plane 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /root || true'"]
  seconds: 25
  checks:
    manifest: [{ command: ssh control-plane ls /etc/kubernetes/manifests/kube-scheduler.yaml }]
    served: [*served]

bind-two-pods:
  wrong: empty-node
  after: ["kubectl get pod large -o yaml >large.yaml"]
  undo: [kubectl delete pod large --force, kubectl create -f large.yaml]
  substitutions:
    - { text: '"cpu":"1"', with: '"cpu":"500m"', because: &half These nodes have two CPUs in place of four. }
    - { text: '"cpu":"2"', with: '"cpu":"1000m"', because: *half }
    - { text: '"cpu":"3"', with: '"cpu":"1500m"', because: *half }
  checks:
    read: [{ printed: 'cpu +1 \(50%\)' }]
    running: [&running { objects: pods, cel: 'objects.all(p, p.status.phase == "Running")' }]
    scored: [*running, { command: show pods .metadata.name .spec.nodeName, matches: 'large +worker-3\s+small +worker-1' }]

one-battery:
  wrong: one-turn-each
  startsOver: [reference]
  substitutions:
    - text: kubectl taint nodes --all node.kubernetes.io/not-ready-
      with: await_nodes
      because: The real controller manager removes this taint itself.
    - { text: sleep 2, with: sleep 35, because: "A restarted component waits for its old Lease, as the level's caveat says." }
  checks:
    running: [{ command: ssh worker-1 crictl ps --name nginx, contains: shop- }]
    served: [*served]
