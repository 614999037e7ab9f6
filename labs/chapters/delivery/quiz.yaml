not-pushed:
  kind: predict-run
  misconceptions: { interval: reconcile-ships-local-commits }
  options: [interval, local, refused]
  right: local
  section: release
  run:
    cluster: &flux { workers: 1, addOns: [flux] }
    setup:
      - &repository >-
        git config --global user.name Ana && git config --global user.email ana@example.com &&
        git init -q -b main app && cd app && git remote add origin https://git.workbook.example/app.git
      - &manifest kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml > web.yaml
      - &push git add . && git commit -qm "Add the application" && git push -qu origin main
      - &source flux create source git app --url=https://git.workbook.example/app.git --branch=main
      - &deliver flux create kustomization app --source=app --target-namespace=default --prune; sleep 10
      - &release sed -i s/1.27/1.28/ web.yaml && git commit -qam "Release 1.28"
    steps:
      - flux reconcile kustomization app --with-source 2>&1 | tail -1
      - &image kubectl describe deployment web | grep Image
      - git push -q
      - sleep 60
      - *image
    marks: ["nginx:1.27", "nginx:1.28"]

same-tag:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#updating-a-deployment
  options: [registry, stale, unchanged]
  right: unchanged
  section: release
  run:
    cluster: *flux
    setup:
      - *repository
      - echo secret | docker login registry.workbook.example -u learner --password-stdin
      - printf 'FROM nginx:1.27-alpine\nCOPY index.html /usr/share/nginx/html/\n' > Dockerfile
      - image=registry.workbook.example/public/app:prod; echo yesterday > index.html; docker build -q --push -t $image .
      - kubectl create deployment app --image=$image --dry-run=client -o yaml > app.yaml
      - *push
      - *source
      - *deliver
      - echo today > index.html; git commit -qam "Change the page"; git push -q
    steps:
      - docker build -q --push -t registry.workbook.example/public/app:prod .
      - git log --oneline -1
      - flux reconcile kustomization app --with-source 2>&1 | tail -1
      - sleep 600
      - kubectl describe deploy/app | grep Image
      - &page kubectl exec deploy/app -- wget -qO- 127.0.0.1
      - docker build -q --push -t registry.workbook.example/public/app:v2 .
      - sed -i s/:prod/:v2/ app.yaml && git commit -qam v2 && git push -q
      - sleep 75
      - *page
    marks: [^yesterday, ^today]

ready-but-broken:
  kind: predict-run
  misconceptions: { rolled-back: flux-rolls-back }
  options: [rolled-back, outdated, accepted]
  right: accepted
  section: blocked
  run:
    cluster: *flux
    setup:
      - *repository
      - *manifest
      - *push
      - *source
      - *deliver
      - sed -i s/1.27/typo/ web.yaml && git commit -qam Release && git push -q
      - &reconcile flux reconcile kustomization app --with-source; sleep 10
    steps: [flux reconcile kustomization app 2>&1 | tail -1, *image, flux get kustomizations, kubectl get pods]
    marks: [True\s+Applied revision, ImagePull]

suspended:
  source: https://fluxcd.io/flux/components/kustomize/kustomizations/#suspend
  options: [fetch, paused, invalid]
  right: paused
  section: drift

swinging:
  source: https://fluxcd.io/flux/faq/
  options: [window, load, git]
  right: git
  section: replicas
  run:
    cluster: *flux
    setup:
      - *repository
      - kubectl create deployment web --image=nginx:1.27 --replicas=3 --dry-run=client -o yaml > web.yaml
      - *push
      - *source
      - flux create kustomization app --source=app --target-namespace=default --prune --interval=10m
      - kubectl autoscale deployment web --min=9 --max=12; sleep 35
    steps:
      - kubectl describe hpa web | grep 'Min replicas'
      - kubectl get deployment web
      - &again flux reconcile kustomization app 2>&1 | tail -1
      - kubectl get deployment web
      - grep replicas web.yaml
    marks: [9/9, 3/3]

renamed-claim:
  source: https://fluxcd.io/flux/components/kustomize/kustomizations/#prune
  options: [pruned, moved, refused]
  right: pruned
  section: prune
  run:
    cluster: { workers: 1, addOns: [flux, local-path-provisioner] }
    files:
      app/db.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: pg
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: db }
        spec:
          strategy: { type: Recreate }
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              containers: [{ name: db, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: /data }] }]
              volumes: [{ name: data, persistentVolumeClaim: { claimName: pg } }]
    setup:
      - *repository
      - *push
      - *source
      - *deliver
      - kubectl rollout status deployment/db; kubectl exec deployment/db -- touch /data/orders
      - sed -i s/pg/orders-db/ db.yaml
    steps:
      - kubectl exec deployment/db -- ls /data/orders
      - git commit -qam "Rename the claim" && git push -q
      - sleep 75
      - kubectl get pvc -o name
      - kubectl exec deployment/db -- ls /data/orders
    marks: [No such file]

rollback-returns:
  kind: predict-run
  misconceptions: { restart: undo-lasts }
  options: [history, revert, restart]
  right: revert
  section: rollback
  run:
    cluster: *flux
    setup: [*repository, *manifest, *push, *source, *deliver, *release, git push -q, *reconcile]
    given: [kubectl rollout history deployment/web, *image, kubectl get replicasets]
    steps:
      - kubectl rollout undo deployment/web --to-revision=1
      - kubectl delete replicaset web-697578869
      - sleep 60
      - *image
      - git revert --no-edit HEAD && git push -q
      - sleep 120
      - *image
    marks: [nginx:1.28, nginx:1.27]

extra-object:
  kind: predict-run
  misconceptions: { pruned: prune-deletes-everything-else }
  options: [stays, pruned, committed]
  right: stays
  section: prune
  run:
    cluster: *flux
    setup: [*repository, *manifest, *push, *source, *deliver]
    given: [kubectl create configmap extra]
    steps: [*again, kubectl get configmap extra, git pull]
    marks: [^extra]

leaked-password:
  source: https://docs.github.com/en/authentication/keeping-your-account-and-data-secure/removing-sensitive-data-from-a-repository
  options: [nothing, encrypt, replace]
  right: replace
  section: secrets
  run:
    cluster: *flux
    setup:
      - *repository
      - *manifest
      - kubectl create secret generic db --from-literal=password=hunter2 --dry-run=client -o yaml > secret.yaml
      - git add . && git commit -qm "Add secret.yaml"
      - git rm secret.yaml && git commit -qm "Remove secret.yaml" && git push -qu origin main
      - kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=hunter2 --port=5432 --expose; sleep 20
    steps:
      - kubectl get secret db
      - git show HEAD~1:secret.yaml | yq .data.password | base64 -d
      - &log-in kubectl exec db -- env PGPASSWORD=hunter2 psql -h db -U postgres -c 'SELECT 1'
      - kubectl exec db -- psql -U postgres -c "ALTER USER postgres PASSWORD 'correct-horse'"
      - *log-in
    marks: [hunter2]

out-of-sync:
  source: https://argo-cd.readthedocs.io/en/stable/user-guide/auto_sync/
  options: [heal, prune, interval]
  right: heal
  section: argo-cd

why-not-applied:
  kind: command
  section: blocked
  vary: { count: [1, 2] }
  run:
    cluster: *flux
    setup:
      - *repository
      - *manifest
      - *push
      - *source
      - *deliver
      - yq -i '.spec.replicas = -<<count>>' web.yaml && git commit -qam "Resize web" && git push -q
      - flux reconcile source git app; sleep 2
    given: [git log --oneline, git status -sb]
  prints: [must\s+be\s+greater\s+than]
  right: [flux get kustomizations, kubectl describe kustomization app -n flux-system, flux events]
  wrong: [flux get sources git, kubectl describe deployment web]

hold-the-fix:
  kind: command
  section: drift
  vary: { name: [website, intranet], count: [3, 2] }
  run:
    cluster: *flux
    setup:
      - *repository
      - *manifest
      - *push
      - *source
      - flux create kustomization <<name>> --source=app --target-namespace=default --prune; cd; sleep 5
    given: [kubectl get kustomizations -n flux-system -o name, kubectl scale deployment web --replicas=<<count>>]
    steps: [sleep 70, flux get kustomizations, kubectl get deployment web]
    marks: [<<count>>/<<count>>]
  conditions: [{ command: flux get kustomizations, matches: 'sha1:\w+\s+True' }]
  mayChange: [Kustomization flux-system/<<name>> spec.suspend, GitRepository flux-system/app spec.suspend]
  right:
    - flux suspend kustomization <<name>>
    - kubectl patch kustomization <<name>> -n flux-system --type=merge -p '{"spec":{"suspend":true}}'
    - flux suspend ks --all
  wrong:
    - flux suspend source git app
    - kubectl rollout pause deployment/web
    - kubectl patch kustomization <<name>> -n flux-system --type=merge -p '{"spec":{"suspend":true,"prune":false}}'

wrong-directory:
  kind: fix
  section: release
  vary: { wanted: [production, staging], other: [staging, production] }
  run:
    cluster: *flux
    files:
      flux.yaml: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata:
          name: app
          namespace: flux-system
        spec:
          sourceRef:
            kind: GitRepository
            name: app
          path: ./<<wanted>>
          targetNamespace: default
          interval: 1m
          prune: true
    setup:
      - *repository
      - for name in production staging; do mkdir -p apps/$name; kubectl create configmap $name-prices --dry-run=client -o yaml > apps/$name/prices.yaml; done
      - *push
      - *source
      - cd
    given: [git -C app ls-files]
    steps: [sleep 5, flux get kustomizations, kubectl get configmaps]
    marks: [^<<wanted>>-prices]
  conditions: [{ object: configmap/<<other>>-prices, absent: true }]
  mustKeep: [spec.prune]
  right: [{ ./<<wanted>>: ./apps/<<wanted>> }, { ./<<wanted>>: apps/<<wanted>>/ }]
  wrong: [{ ./<<wanted>>: ./apps }, { ./<<wanted>>: ./apps/<<other>> }]
