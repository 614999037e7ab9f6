# cspell:ignore Blbi
variable-after-change:
  kind: predict-run
  options: [new, old, restart]
  right: old
  misconceptions: { new: variables-follow-the-configmap }
  section: the-password-changes
  run:
    setup:
      - kubectl create configmap settings --from-literal=COLOR=blue
      - kubectl create deployment web --image=nginx:1.27
      - kubectl set env deployment/web --from=configmap/settings
      - sleep 15
    given:
      - kubectl exec deployment/web -- printenv COLOR
      - kubectl patch configmap settings -p '{"data":{"COLOR":"green"}}'
    steps: [sleep 300, kubectl exec deployment/web -- printenv COLOR, kubectl get pods]
    marks: [^blue$]

file-after-change:
  kind: predict-run
  options: [new, old, missing]
  right: new
  section: use-them-as-files
  run:
    cluster: { addOns: [local-path-provisioner] }
    commands:
      - kubectl create configmap settings --from-literal=COLOR=blue
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts: [{ name: data, mountPath: /data }]
              volumes: [{ name: data, configMap: { name: settings } }]
        EOF
      - sleep 30
      - kubectl patch configmap settings -p '{"data":{"COLOR":"green"}}'
      - sleep 300
      - kubectl exec deployment/web -- cat /data/COLOR
    matches: ^green$

missing-configmap:
  kind: predict-run
  options: [rejected, empty, waits]
  right: waits
  section: use-them-as-environment-variables
  run:
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers:
              - name: app
                image: nginx:1.27
                envFrom:
                - configMapRef:
                    name: settings
    given: [tail -n 3 web.yaml, kubectl get configmap settings]
    steps: [kubectl apply -f web.yaml, sleep 10, kubectl get pods]
    marks: [CreateContainerConfigError]

read-a-secret:
  kind: predict-run
  options: [key, decode, hash]
  right: decode
  misconceptions: { key: secrets-are-encrypted }
  section: keep-passwords-in-a-secret
  run:
    cluster: { addOns: [local-path-provisioner] }
    commands:
      - kubectl create secret generic db --from-literal=password=tulip
      - kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
    matches: ^tulip$

empty-dir-restart:
  kind: predict-run
  options: [kept, emptied, image]
  right: kept
  misconceptions: { emptied: restart-empties-the-volume }
  section: pods#what-a-restart-keeps
  run:
    cluster: { addOns: [local-path-provisioner] }
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts: [{ name: data, mountPath: /data }]
              volumes: [{ name: data, emptyDir: {} }]
        EOF
      - sleep 30
      - kubectl exec deployment/web -- touch /data/file
      - kubectl exec deployment/web -- nginx -s stop
      - sleep 30
      - kubectl exec deployment/web -- ls /data
    matches: ^file$

delete-the-claim:
  kind: predict-run
  options: [kept, refused, deleted]
  right: deleted
  misconceptions: { kept: persistent-means-permanent }
  section: storage#when-the-claim-is-deleted
  run:
    cluster: { addOns: [local-path-provisioner] }
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: data }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
        EOF
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts: [{ name: data, mountPath: /data }]
              volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
        EOF
      - sleep 30
      - kubectl get pv -o name > volumes
      - kubectl delete deployment web
      - kubectl delete pvc data
      - sleep 60
      - kubectl get $(cat volumes)
    matches: persistentvolumes "pvc-.*" not found

pod-names-what:
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  options: [volume, claim, class]
  right: claim
  section: storage#request-persistent-storage

pending-claim:
  source: https://kubernetes.io/docs/concepts/storage/storage-classes/
  options: [pod, volume, size]
  right: pod
  section: storage#where-a-volume-comes-from

read-write-once:
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  options: [write, pod, node]
  right: node
  section: storage#who-can-use-it-at-the-same-time

scratch-space:
  source: https://kubernetes.io/docs/concepts/storage/volumes/
  options: [config, empty, claim]
  right: empty
  section: pods#volumes-are-shared-by-choice

hidden-directory:
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/
  options: [path, file, read]
  right: file
  section: subpath
  run:
    files:
      web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          volumes: [{ name: robots, configMap: { name: robots } }]
          containers:
          - name: app
            image: nginx:1.27
            volumeMounts:
            - name: robots
              readOnly: true
              mountPath: /usr/share/nginx/html/robots.txt
              subPath: robots.txt
    setup:
      - kubectl create configmap robots --from-literal=robots.txt=Disallow:/
      - sed '$d; s,/robots.txt,,' web.yaml | kubectl apply -f -
      - sleep 10
    given: [kubectl exec web -- ls /usr/share/nginx/html]
    steps:
      - grep -v subPath web.yaml | kubectl replace --force -f -
      - sleep 5
      - &robots kubectl exec web -- cat /usr/share/nginx/html/robots.txt
      - tail -n 2 web.yaml
      - kubectl replace --force -f web.yaml
      - sleep 5
      - kubectl exec web -- ls /usr/share/nginx/html
      - *robots
    marks: ['^index.html(?=\nrobots.txt)']

read-the-key:
  source: https://kubernetes.io/docs/concepts/configuration/secret/
  options: [key, name, value]
  right: key
  section: use-them-as-environment-variables

plain-data:
  source: https://kubernetes.io/docs/concepts/configuration/secret/
  options: [quotes, spec, string]
  right: string
  section: keep-passwords-in-a-secret

undo-a-setting:
  kind: predict-run
  options: [old, wrong, none]
  right: wrong
  section: make-a-change-take-effect
  run:
    setup:
      - kubectl create configmap settings --from-literal=MODE=good
      - kubectl create deployment web --image=nginx:1.27
      - kubectl set env deployment/web --from=configmap/settings
      - sleep 15
    given:
      - kubectl exec deployment/web -- printenv MODE
      - kubectl patch configmap settings -p '{"data":{"MODE":"wrong"}}'
      - kubectl rollout restart deployment/web
      - sleep 10
    steps: [kubectl rollout undo deployment/web, sleep 10, kubectl exec deployment/web -- printenv MODE]
    marks: { old: ^good$, wrong: ^wrong$ }

replicas-disagree:
  source: https://kubernetes.io/docs/concepts/configuration/configmap/
  options: [edited, slow, default]
  right: edited
  section: make-a-change-take-effect

own-address:
  source: https://kubernetes.io/docs/concepts/workloads/pods/downward-api/
  options: [map, literal, field]
  right: field
  section: use-them-as-environment-variables
  run:
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 2
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers:
                - name: web
                  image: nginx:1.27
                  env:
                    - name: ADVERTISE
                      valueFrom:
                        fieldRef: { fieldPath: status.podIP }
    setup: [kubectl apply -f web.yaml, sleep 10]
    steps:
      - tail -n 3 web.yaml
      - kubectl describe pods | grep '^IP:'
      - kubectl exec <<podOf/web>> -- printenv ADVERTISE
      - kubectl exec <<podOf/web/1>> -- printenv ADVERTISE
    marks: [^10.244.0.2$, ^10.244.0.3$]

stale-password:
  source: https://kubernetes.io/docs/concepts/configuration/secret/
  options: [secret, single, delay]
  right: single
  section: subpath
  run:
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          volumes: [{ name: credentials, secret: { secretName: db } }]
          containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
                - { name: credentials, mountPath: /etc/app/password, subPath: password }
                - { name: credentials, mountPath: /whole-volume }
    setup:
      - kubectl create secret generic db --from-literal=password=old
      - kubectl apply -f app.yaml
      - sleep 10
    steps:
      - kubectl describe pod app | grep 'from credentials'
      - kubectl patch secret db -p '{"stringData":{"password":"new"}}'
      - sleep 120
      - kubectl exec app -- cat /etc/app/password
      - kubectl exec app -- cat /whole-volume/password
    marks: [^old$, ^new$]

decode-a-password:
  kind: command
  vary: { secret: [db, mail], key: [pass, pin], value: [tulip, "4711"] }
  section: keep-passwords-in-a-secret
  run:
    setup: [kubectl create secret generic <<secret>> --from-literal=<<key>>=<<value>>]
    given: [kubectl describe secret <<secret>> | tail -n 3]
  prints: [\b<<value>>\b]
  right:
    - kubectl get secret <<secret>> -o jsonpath='{.data.<<key>>}' | base64 -d
    - kubectl get secret/<<secret>> -o json | jq -r .data.<<key>> | base64 --decode
  wrong: [kubectl get secret <<secret>> -o yaml, kubectl describe secret <<secret>>]

pick-up-a-change:
  kind: command
  vary: { app: [web, api], variable: [LEVEL, THEME], old: [info, light], new: [debug, dark] }
  section: the-password-changes
  run:
    setup:
      - kubectl create configmap settings --from-literal=<<variable>>=<<old>>
      - kubectl create deployment <<app>> --image=nginx:1.27
      - kubectl set env deployment/<<app>> --from=configmap/settings
      - sleep 15
    given:
      - kubectl patch configmap settings -p '{"data":{"<<variable>>":"<<new>>"}}'
      - kubectl exec deployment/<<app>> -- printenv <<variable>>
    steps: [sleep 10, kubectl exec deployment/<<app>> -- printenv <<variable>>]
    marks: [^<<new>>$]
  mayChange:
    - Deployment default/<<app>> spec.template.metadata
    - Deployment default/<<app>> spec.template.spec.containers.0.env*
  conditions:
    - after:
        - kubectl patch configmap settings -p '{"data":{"<<variable>>":"next"}}'
        - kubectl delete pods --all; sleep 5
      command: kubectl exec deployment/<<app>> -- printenv <<variable>>
      contains: next
  right:
    - kubectl rollout restart deployment/<<app>>
    - kubectl delete pods -l app=<<app>>
    - kubectl set env deployment/<<app>> RELOADED=1
    - kubectl patch deploy <<app>> -p '{"spec":{"template":{"metadata":{"labels":{"config":"2"}}}}}'
    - kubectl scale deploy <<app>> --replicas=0; kubectl scale deploy <<app>> --replicas=1
    - kubectl exec deploy/<<app>> -- sh -c 'kill 1'
    - kubectl delete rs -l app=<<app>>
    - kubectl get deploy <<app>> -o yaml | kubectl replace --force -f -
  wrong:
    - kubectl set env deployment/<<app>> <<variable>>=<<new>>
    - kubectl rollout status deployment/<<app>>
    - kubectl create cm copy --from-literal=<<variable>>=<<new>>; kubectl set env deploy/<<app>> --from=cm/copy
    - kubectl set env deploy/<<app>> --from=configmap/settings --resolve
    - kubectl scale deploy <<app>> --replicas=2

rejected-secret:
  kind: fix
  vary: { secret: [mail, db], password: [open-sesame, green-tea], encoded: [b3Blbi1zZXNhbWU=, Z3JlZW4tdGVh] }
  section: keep-passwords-in-a-secret
  run:
    files:
      secret.yaml: |
        apiVersion: v1
        kind: Secret
        metadata:
          name: <<secret>>
        data:
          password: <<password>>
    steps: ["kubectl get secret <<secret>> -o jsonpath='{.data.password}' | base64 -d"]
    marks: [^<<password>>$]
  conditions: [{ object: secret/<<secret>>, field: data.password, equals: <<encoded>> }]
  diagnoses: { value: secret/<<secret>> created }
  right:
    - { "data:\n  password": "stringData:\n  password" }
    - { "password: <<password>>": "password: <<encoded>>" }
  wrong:
    - { "password: <<password>>": "password: '<<password>>'" }
    - { "password: <<password>>": "password: open" }
    - { "data:\n  password: ": "stringData:\n  password: |\n    " }

container-not-created:
  kind: fix
  vary: { secret: [mail, db], key: [token, pass], value: [tulip, maple] }
  section: use-them-as-environment-variables
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: nginx:1.27
              env:
                - name: PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: <<secret>>
                      key: PASSWORD
    setup: [kubectl create secret generic <<secret>> --from-literal=<<key>>=<<value>>]
    given: [kubectl describe secret <<secret>> | tail -n 3]
    steps: [sleep 10, kubectl get pods, kubectl exec app -- printenv PASSWORD]
    marks: [^<<value>>$]
  conditions:
    - after:
        - kubectl patch secret <<secret>> -p '{"stringData":{"<<key>>":"next"}}'
        - kubectl replace --force -f pod.yaml; sleep 5
      command: kubectl exec app -- printenv PASSWORD
      contains: next
  right:
    - { "key: PASSWORD": "key: <<key>>" }
    - {
        "      env:": "      envFrom: [{ secretRef: { name: <<secret>> } }]\n      env:",
        "valueFrom:": "value: $(<<key>>)",
        "secretKeyRef:": "",
        "name: <<secret>>\n": "\n",
        "key: PASSWORD": "",
      }
  wrong:
    - { "name: PASSWORD": "name: <<key>>" }
    - { "key: PASSWORD": "key: PASSWORD\n              optional: true" }
    - { "key: PASSWORD": "key: <<key>>\n        - { name: PASSWORD, value: <<value>> }" }
