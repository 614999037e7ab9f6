which-user:
  kind: command
  vary: { pod: [mailer, feed], user: [4321, 2468] }
  section: restrict-the-container-security-contexts
  run:
    setup:
      - sleep 1
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: { name: <<pod>> }
          spec:
            containers:
              - { name: app, image: "busybox:1.37", command: [sleep, "3600"], securityContext: { runAsUser: <<user>> } }
      - sleep 5
    given: [kubectl get pods]
  prints: ['\b<<user>>\b']
  right: [kubectl exec <<pod>> -- id -u, kubectl get pod <<pod>> -o yaml]
  wrong: [kubectl auth whoami, kubectl get pod <<pod>> -o wide]

enforce-a-level:
  kind: command
  vary: { namespace: [blog, wiki] }
  section: limit-privileges-pod-security
  run:
    setup: [kubectl create namespace <<namespace>>, sleep 1]
    steps:
      - kubectl run plain -n <<namespace>> --image=nginx:1.27
      - kubectl run admin -n <<namespace>> --image=nginx:1.27 --privileged
    marks: [pod/plain created, violates PodSecurity]
  mayChange: [Namespace <<namespace>>]
  mayCreate: []
  right:
    - kubectl label ns <<namespace>> pod-security.kubernetes.io/enforce=baseline
    - kubectl label namespace/<<namespace>> pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/warn=restricted
  wrong:
    - kubectl label ns <<namespace>> pod-security.kubernetes.io/enforce=restricted
    - kubectl label ns --all pod-security.kubernetes.io/enforce=baseline
    - kubectl label ns <<namespace>> kube-public pod-security.kubernetes.io/enforce=baseline

already-running:
  kind: predict-run
  options: [evicted, refused, stays]
  right: stays
  misconceptions: { evicted: level-evicts }
  section: limit-privileges-pod-security
  run:
    setup: [sleep 1]
    given: [&privileged kubectl run admin --image=nginx:1.27 --privileged]
    steps: [kubectl label ns default pod-security.kubernetes.io/enforce=baseline, sleep 60, kubectl get pods]
    marks: [Running]

only-a-warning:
  kind: predict-run
  options: [warned, rejected, silent]
  right: warned
  misconceptions: { rejected: strictest-label-wins }
  section: limit-privileges-pod-security
  run:
    setup:
      - sleep 1
      - kubectl label ns default pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/warn=restricted
    given: [kubectl get ns default -o yaml | grep pod-security]
    steps: [kubectl run web --image=nginx:1.27]
    marks: ['(?<=Warning.*\n)pod/web created']

image-user:
  kind: predict-run
  options: [runs, rejected, stuck]
  right: rejected
  misconceptions: { runs: admission-reads-images }
  section: limit-privileges-pod-security
  run:
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: workbook.example/tea-shop:1.1
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                seccompProfile:
                  type: RuntimeDefault
    setup: &restricted [sleep 1, kubectl label ns default pod-security.kubernetes.io/enforce=restricted]
    given: [cat app.yaml]
    steps: [kubectl apply -f app.yaml]
    marks: [runAsNonRoot != true]

find-the-refusal:
  kind: command
  vary: { app: [wiki, forum] }
  section: limit-privileges-pod-security
  run:
    setup:
      - sleep 1
      - kubectl label ns default pod-security.kubernetes.io/enforce=restricted
      - kubectl create deployment <<app>> --image=nginx:1.27
      - sleep 1
    given: [kubectl get deployments, kubectl get pods]
  prints: ['violates\s+PodSecurity']
  again: { after: [kubectl label ns default pod-security.kubernetes.io/enforce-], prints: [violates\s+PodSecurity] }
  right: [kubectl describe rs | tail -1, kubectl events, kubectl get deployment <<app>> -o yaml]
  wrong:
    - kubectl describe pods
    - kubectl get rs
    - kubectl run trial --image=nginx:1.27 --dry-run=server

one-violation:
  kind: fix
  vary:
    escalation: ["false", "true"]
    dropped: [NET_RAW, ALL]
    fault: [NET_RAW, "Escalation: true"]
    repair: [ALL, "Escalation: false"]
  section: ways-back-to-root
  run:
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: workbook.example/tea-shop:1.1
              securityContext:
                runAsNonRoot: true
                allowPrivilegeEscalation: <<escalation>>
                capabilities: { drop: [<<dropped>>] }
                seccompProfile:
                  type: RuntimeDefault
    setup: *restricted
    steps: [sleep 10, kubectl get pod app]
    marks: [1/1 +Running]
  mustKeep: [spec.containers.*.image]
  right: [{ <<fault>>: <<repair>> }]
  wrong: [{ "{ name: app }": "{ name: app, namespace: kube-public }" }, { RuntimeDefault: Unconfined }]

somewhere-to-write:
  kind: fix
  vary: { directory: [/tmp, /home] }
  section: restrict-the-container-security-contexts
  run:
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: busybox:1.37
              command: [sleep, "3600"]
              securityContext:
                readOnlyRootFilesystem: true
              volumeMounts:
                - { name: work, mountPath: /work }
          volumes: [{ name: work, emptyDir: {} }]
    setup: [sleep 1]
    steps: [sleep 5, kubectl exec app -- touch <<directory>>/draft, kubectl exec app -- ls <<directory>>]
    marks: [^draft$]
  conditions: [{ command: kubectl exec app -- test -f <<directory>>/draft }]
  limits:
    - { command: kubectl exec app -- touch /draft, fails: true, contains: Read-only, message: writable }
    - object: pod/app
      cel: object.spec.containers[0].volumeMounts.all(mount, has(mount.readOnly) || mount.mountPath.matches('^(/work|<<directory>>)(/|$)'))
      message: writable
  right:
    - { /work: <<directory>> }
    - { /work: <<directory>>/ }
    - {
        "/work }": "/work }\n        - { name: work, mountPath: <<directory>>, subPath: files }",
        "emptyDir: {}": "emptyDir: { medium: Memory, sizeLimit: 16Mi }",
      }
    - { "/work }": "/work }\n        - { name: own, mountPath: <<directory>> }", "{} }]": "{} }, { name: own }]" }
  wrong:
    - { "true": "false" }
    - { /work: <<directory>>/draft }
    - { "/work }": "<<directory>> }\n        - { name: work, mountPath: /usr/sbin }" }
    - { /work: <<directory>>, "emptyDir: {}": "hostPath: { path: /tmp }" }
    - { "true": "false", "/work }": "/etc, readOnly: true }" }
