cluster-scope:
  options: [scope, login, verb]
  right: scope
  section: permissions
  run:
    setup: [kubectl create rolebinding team --clusterrole=edit --user=sam]
    steps: [kubectl auth can-i list pods --as=sam, kubectl auth can-i list pods --as=sam -A]
    marks: [^yes, ^no]

flux-finds-nothing:
  source: https://fluxcd.io/flux/cmd/flux/
  options: [deleted, suspended, namespace]
  right: namespace
  section: flux
  run:
    cluster: &flux { workers: 1, addOns: [flux] }
    setup:
      - &repository >-
        git config --global user.name Ana && git config --global user.email ana@example.com &&
        git init -q -b main app && cd app && git remote add origin https://git.workbook.example/app.git
      - &manifest kubectl create deployment map --image=nginx:1.27 --dry-run=client -o yaml > map.yaml
      - &push git add . && git commit -qm "Add the application" && git push -qu origin main
      - kubectl create namespace visits; kubectl config set-context --current --namespace=visits
      - flux create source git app -n visits --url=https://git.workbook.example/app.git --branch=main
      - flux create kustomization web -n visits --source=app --target-namespace=visits --prune
    steps: [flux get kustomizations -A]
    marks: ['^visits\s+web\s.*False']

helm-label:
  options: [upgrade, git, secret]
  right: git
  misconceptions: { upgrade: label-proves-owner }
  section: helm
  run:
    cluster: *flux
    setup:
      - *repository
      - helm repo add workbook https://charts.workbook.example
      - helm template map workbook/web | yq '.metadata.labels["app.kubernetes.io/managed-by"] = "Helm"' > map.yaml
      - *push
      - &source flux create source git app --url=https://git.workbook.example/app.git --branch=main
      - &deliver flux create kustomization web --source=app --target-namespace=default --prune
    steps:
      - helm upgrade map workbook/web
      - "kubectl get secrets # where Helm keeps releases"
      - flux trace deployment map -n default | grep -m1 Status
      - grep -m2 -e Source -e managed-by map.yaml
    marks: [Managed by Flux]

owned-hpa:
  kind: predict-run
  options: [stays, reset, copied]
  right: reset
  misconceptions: { stays: accepted-means-lasting }
  section: operator
  run:
    cluster: &keda { workers: 1, addOns: [keda] }
    setup:
      - kubectl create deployment queue --image=nginx:1.27
      - apply:
          apiVersion: keda.sh/v1alpha1
          kind: ScaledObject
          metadata: { name: queue }
          spec:
            scaleTargetRef: { name: queue }
            maxReplicaCount: 4
            triggers:
              - type: cron
                metadata: { timezone: Etc/UTC, start: 0 9 * * *, end: 0 17 * * *, desiredReplicas: "1" }
      - sleep 5
    steps:
      - kubectl patch hpa keda-hpa-queue -p '{"spec":{"maxReplicas":10}}'
      - sleep 60
      - kubectl get hpa,scaledobject -o yaml | grep ' maxReplica'
    marks: ["maxReplicas: 4", "maxReplicaCount: 4"]

pod-of-an-operator:
  source: https://kubernetes.io/docs/concepts/overview/working-with-objects/owners-dependents/
  options: [bare, hidden, custom]
  right: custom
  section: operator

unexpected-line:
  options: [colleague, cluster, default]
  right: cluster
  misconceptions: { colleague: diff-is-my-edit }
  section: diff
  run:
    setup:
      - git config --global user.name Ana && git config --global user.email ana@example.com
      - kubectl create deployment web --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml > web.yaml
      - git init -q -b main && git add web.yaml && git commit -qm "Add the application"
      - kubectl apply -f web.yaml; kubectl scale deployment web --replicas=6; sed -i s/1.27/1.28/ web.yaml; sleep 10
    steps: [kubectl get deployment web, grep replicas web.yaml, git show HEAD:web.yaml | grep replicas]
    marks: [6/6, "replicas: 2"]

diff-fails-the-job:
  source: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_diff/
  options: [invalid, permission, differences]
  right: differences
  section: diff

removed-file:
  kind: predict-run
  options: [deletion, nothing, error]
  right: nothing
  misconceptions: { deletion: empty-diff-is-safe }
  section: diff
  run:
    cluster: *flux
    setup:
      - *repository
      - mkdir production; for name in prices hours; do kubectl create configmap $name --from-literal=adult=14 --dry-run=client -o yaml > production/$name.yaml; done
      - *push
      - *source
      - flux create kustomization web --source=app --path=production --target-namespace=default --prune
    given: [ls production, rm production/prices.yaml]
    steps: [kubectl diff -f production/ | wc -l, flux diff kustomization web --path production]
    marks: ["^ *0$", prices deleted]

old-revision:
  source: https://fluxcd.io/flux/components/kustomize/kustomizations/
  options: [fetched, push, resume]
  right: fetched
  section: diff
  run:
    cluster: *flux
    setup:
      - *repository
      - *manifest
      - *push
      - *source
      - *deliver
      - flux suspend kustomization web; kubectl scale deployment map --replicas=2
      - yq -i '.spec.replicas = 2' map.yaml && git commit -qam "Keep the emergency fix"
    steps:
      - git push -q && git log --oneline
      - flux resume kustomization web 2>&1 | tail -1
      - flux get sources git
      - flux reconcile kustomization web --with-source 2>&1 | tail -1
    marks: [Keep the emergency fix, stored artifact.*ec8205d]

old-template:
  kind: predict-run
  options: [new, old, mixed]
  right: mixed
  misconceptions: { new: every-controller-rolls-out }
  section: built-in-controllers
  run:
    setup:
      - apply:
          apiVersion: v1
          kind: ReplicationController
          metadata: { name: signs }
          spec:
            replicas: 2
            template:
              metadata: { labels: { app: signs } }
              spec: { containers: [{ name: web, image: "nginx:1.27" }] }
      - sleep 10
    given: [kubectl set image rc/signs web=nginx:1.28]
    steps: [kubectl delete pod <<podOf/signs>>, sleep 30, "kubectl describe pods | grep Image: | sort"]
    marks: ["nginx:1.27", "nginx:1.28"]

inherited-reason:
  options: [inherited, same, rollback]
  right: inherited
  section: history
  run:
    setup:
      - kubectl create deployment web --image=nginx:1.27 --replicas=0
      - kubectl set resources deployment web --limits=memory=256Mi
      - "kubectl annotate deployment web kubernetes.io/change-cause='Ana: raise the memory limit'; sleep 2"
      - kubectl create rolebinding sam --clusterrole=edit --user=sam
    steps:
      - kubectl describe deployment web | grep change-cause
      - kubectl set image deployment/web nginx=nginx:1.28 --as=sam
      - sleep 2
      - kubectl rollout history deployment/web
    marks: [^3 +Ana]

read-the-values:
  kind: command
  section: helm
  vary: { release: [tours, cafe], page: [Closed on Mondays, Open until six] }
  run:
    setup:
      - helm repo add workbook https://charts.workbook.example
      - helm install <<release>> workbook/web --version 1.1.0 --set page="<<page>>"
    given: [kubectl describe deployment <<release>> | grep -o 'meta.helm.*']
  prints: ['(page"?: ?|^)"?<<page>>']
  sends: [/secrets]
  right:
    [
      helm get values <<release>>,
      helm get values <<release>> --all -o json,
      "helm get values <<release>> -o json | jq -r .page",
    ]
  wrong: [helm show values workbook/web, helm history <<release>>]

find-the-reason:
  kind: command
  section: history
  vary: { count: [2, 3], limit: [license, database] }
  run:
    cluster: *flux
    setup:
      - *repository
      - *manifest
      - *push
      - yq -i '.spec.replicas = <<count>>' map.yaml
      - git commit -qa -m "Resize map" -m "The <<limit>> allows no more than <<count>> Pods."
      - sed -i s/1.27/1.28/ map.yaml && git commit -qam "Release 1.28"
    given: [git blame --date=short map.yaml | grep replicas]
  prints: [The <<limit>> allows]
  right: [git log map.yaml, git show -s HEAD~1]
  wrong: [git show -s, git log --oneline]

capped-by-the-owner:
  kind: fix
  section: operator
  vary: { app: [booking, tours], count: [4, 3] }
  run:
    cluster: *keda
    files:
      scaler.yaml: |
        apiVersion: keda.sh/v1alpha1
        kind: ScaledObject
        metadata: { name: <<app>> }
        spec:
          scaleTargetRef: { name: <<app>> }
          minReplicaCount: 1
          maxReplicaCount: 2
          triggers:
            - type: cron
              metadata:
                timezone: Etc/UTC
                start: 0 9 * * *
                end: 0 17 * * *
                desiredReplicas: "2"
    setup: ["kubectl create deployment <<app>> --image=nginx:1.27", sleep 5]
    steps: [sleep 45, kubectl get hpa, kubectl get deployment <<app>>]
    marks: [<<app>> +<<count>>/<<count>> +<<count>>]
  mustKeep: [spec.minReplicaCount]
  conditions:
    - object: scaledobjects.keda.sh/<<app>>
      cel: >-
        !has(object.spec.idleReplicaCount) && !json.matches('keda.sh/paused|"Disabled"') &&
        object.spec.triggers.map(trigger, trigger.metadata).all(cron, cron.desiredReplicas == '1' ||
        cron.timezone.matches('(UTC|GMT)$') && cron.start.matches('^00? 0?9( [*?]){3}$') && cron.end.matches('^00? 17( [*?]){3}$'))
      message: night
  right:
    - { "maxReplicaCount: 2": "maxReplicaCount: <<count>>", '"2"': '"<<count>>"' }
    - { "maxReplicaCount: 2": "maxReplicaCount: 10", '"2"': '"<<count>>"' }
    - { "maxReplicaCount: 2": "", Etc/UTC: UTC, '"2"': '"<<count>>"' }
    - { "maxReplicaCount: 2": "maxReplicaCount: <<count>>", '"2"': '"8"' }
  wrong:
    - { "maxReplicaCount: 2": "maxReplicaCount: <<count>>" }
    - { '"2"': '"8"' }
    - {
        "minReplicaCount: 1": "minReplicaCount: <<count>>",
        "maxReplicaCount: 2": "maxReplicaCount: <<count>>",
        '"2"': '"<<count>>"',
      }
    - { "maxReplicaCount: 2": "idleReplicaCount: 0", '"2"': '"<<count>>"' }
    - { "maxReplicaCount: 2": "", "0 17": "0 18", '"2"': '"<<count>>"' }
    - {
        "maxReplicaCount: 2": "advanced: { horizontalPodAutoscalerConfig: { behavior: { scaleDown: { selectPolicy: Disabled } } } }",
        '"2"': '"<<count>>"',
      }
    - { "metadata: { name": "metadata: { annotations: { autoscaling.keda.sh/paused-replicas: '<<count>>' }, name" }
    - {
        "maxReplicaCount: 2": "",
        '"2"': "'<<count>>'\n    - { type: cron, metadata: { timezone: UTC, start: 0 17 * * *, end: 0 9 * * *, desiredReplicas: '2' } }",
      }
