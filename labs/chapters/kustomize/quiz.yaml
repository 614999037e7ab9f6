base-changes:
  kind: predict-run
  options: [image, neither, both]
  right: image
  misconceptions: { neither: overlay-is-a-copy }
  section: kustomize-a-base-and-overlays
  run:
    files:
      base/kustomization.yaml: &base "resources: [app.yaml]"
      test/kustomization.yaml: |
        resources: [../base]
        replicas:
          - { name: web, count: 1 }
    setup:
      - &web kubectl create deployment web --image=nginx:1.27 --replicas=3 --dry-run=client -o yaml > base/app.yaml
      - kubectl apply -k test
      - kubectl create deployment web --image=nginx:1.28 --replicas=5 --dry-run=client -o yaml > base/app.yaml
    given: [cat test/kustomization.yaml]
    steps: [grep -e replicas -e image base/app.yaml, kubectl kustomize test | grep -e replicas -e image]
    marks: ["replicas: 1", "nginx:1.28"]

print-an-overlay:
  kind: command
  vary: { overlay: [test, demo] }
  section: kustomize-a-base-and-overlays
  run:
    files:
      base/kustomization.yaml: *base
      test/kustomization.yaml: &test |
        resources: [../base]
        namespace: test
        images:
          - { name: nginx, newTag: "1.28" }
      demo/kustomization.yaml: &demo |
        resources: [../base]
        namespace: demo
        images:
          - { name: nginx, newTag: "1.28" }
    setup: &environments [*web, kubectl create namespace test, kubectl create namespace demo]
    given: [ls]
  prints: ['namespace"?: "?<<overlay>>', nginx:1.28, 'kind"?: "?Deployment']
  omits: ['namespace"?: "?(?!<<overlay>>)\w']
  mayCreate: []
  right:
    - kubectl kustomize <<overlay>>
    - kubectl apply -k <<overlay>> --dry-run=client -o yaml
    - kubectl create -k <<overlay>> --dry-run=server -o json
    - kustomize build <<overlay>>
  wrong:
    - kubectl kustomize base
    - kubectl apply -k <<overlay>> -o yaml
    - kubectl kustomize test; kubectl kustomize demo
    - kubectl kustomize <<overlay>> | grep -e image -e namespace

address-in-staging:
  kind: predict-run
  options: [rewritten, short, kept]
  right: kept
  misconceptions: { rewritten: namespace-rewrites-addresses }
  section: kustomize-a-base-and-overlays
  run:
    files:
      base/kustomization.yaml: *base
      base/app.yaml: |
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: app, namespace: live }
        data: { HOST: db.live }
      test/kustomization.yaml: |
        resources: [../base]
        namespace: test
    given: [cat base/app.yaml, cat test/kustomization.yaml]
    steps: [kubectl kustomize test]
    marks: { rewritten: db.test, short: db$, kept: db.live }

one-key:
  kind: predict-run
  options: [only, merged, base]
  right: merged
  misconceptions: { only: patch-replaces-object }
  section: patches
  run:
    files:
      kustomization.yaml: |
        resources: [app.yaml]
        patches:
          - patch: |
              apiVersion: v1
              kind: ConfigMap
              metadata: { name: app }
              data: { LOG: debug }
    setup:
      [kubectl create configmap app --from-literal=LOG=warn --from-literal=LANG=en --dry-run=client -o yaml > app.yaml]
    given: [head -4 app.yaml, cat kustomization.yaml]
    steps: [kubectl kustomize .]
    marks: ["LANG: en", "LOG: debug"]

one-argument:
  kind: predict-run
  options: [replaced, appended, first]
  right: replaced
  misconceptions: { appended: patch-appends }
  section: patches
  run:
    files:
      kustomization.yaml: |
        resources: [app.yaml]
        patches:
          - patch: |
              apiVersion: v1
              kind: Pod
              metadata: { name: app }
              spec:
                containers:
                  - name: app
                    args: [--debug]
    setup: [kubectl run app --image=busybox:1.37 --dry-run=client -o yaml -- --cache --tls > app.yaml]
    given: [grep -A 2 args app.yaml, cat kustomization.yaml]
    steps: [kubectl kustomize . | grep -A 3 args]
    marks: ['(?<=args:\n) +- --debug(?=\n +image)']

apply-an-overlay:
  kind: command
  vary: { overlay: [demo, test] }
  section: patches
  run:
    files: { base/kustomization.yaml: *base, test/kustomization.yaml: *test, demo/kustomization.yaml: *demo }
    setup: *environments
    given: [cat <<overlay>>/kustomization.yaml]
    steps: [sleep 10, kubectl get deployments -n <<overlay>>]
    marks: [3/3]
  conditions: [{ command: kubectl get deployment web -n <<overlay>> -o wide, contains: nginx:1.28 }]
  mayCreate: [Deployment <<overlay>>/web]
  right: [kubectl apply -k <<overlay>>, "kubectl kustomize <<overlay>> | kubectl apply -f -"]
  wrong:
    - kubectl apply -f <<overlay>>
    - kubectl apply -k base -n <<overlay>>
    - kubectl apply -k test; kubectl apply -k demo

second-container:
  kind: fix
  vary: { container: [server, main] }
  section: patches
  run:
    files:
      patch.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              resources:
                limits: { memory: 64Mi }
      kustomization.yaml: |
        resources: [base.yaml]
        patches: [{ path: patch.yaml }]
      base.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: <<container>>
              image: nginx:1.27
    setup: [sleep 1]
    given: [cat base.yaml]
    steps: ["kubectl get pod web -o custom-columns='CONTAINERS:.spec.containers[*].name,LIMIT:.spec..limits.memory'"]
    marks: [^<<container>> +\d]
  apply: [kubectl apply -k .]
  conditions:
    - { object: pod/web, field: spec.containers.*.name, equals: <<container>> }
    - { object: pod/web, field: spec.containers.*.image, equals: "nginx:1.27" }
    - { object: pod/web, field: spec.containers.*.resources.limits.memory, equals: 64Mi }
  limits:
    - object: pod/web
      cel: object.spec.containers.all(c, size(c.resources.limits) == 1 && c.resources.requests == c.resources.limits && !has(c.command) && !has(c.args) && !has(c.env))
      message: more
  right:
    - { "- name: web": "- name: <<container>>" }
    - { "- name: web": "- name: <<container>>", 64Mi: "67108864" }
  wrong:
    - { "- name: web": "- name: <<container>>", limits: requests }
    - { "- name: web": "- name: nginx" }
    - { "- name: web": "- name: web\n      image: nginx:1.27" }
    - { "- name: web": "- name: <<container>>", 64Mi: "64Mi, cpu: 100m" }
