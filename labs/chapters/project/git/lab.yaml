schema: workbook.lab/v2
version: 3
continues: sale
answer: files
editable: [deploy/, monitoring/, restore/, staging/, flux/]
cluster:
  nodes:
    - { name: worker-1, images: all, labels: { disk: ssd } }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all, taints: [{ key: old, effect: PreferNoSchedule }] }
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  outside: [{ name: warehouse, ip: 192.0.2.25, ports: [80] }]
  addOns: [prometheus, local-path-provisioner, ingress-controller, metrics-server, flux]
  policies: enforced
setUp:
  - kubectl create namespace provider
  - kubectl create secret generic database --from-literal=password=first-flush-1848
  - >-
    openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -keyout /tmp/tea.key -out /tmp/tea.crt -subj /CN=tea.example
    -addext subjectAltName=DNS:tea.example,DNS:staging.tea.example
  - kubectl create secret tls tea-tls --cert=/tmp/tea.crt --key=/tmp/tea.key
  - kubectl create namespace staging
  - kubectl create secret generic database -n staging --from-literal=password=second-infusion
  - kubectl create secret tls tea-tls -n staging --cert=/tmp/tea.crt --key=/tmp/tea.key
  - kubectl apply -f provided/redis.yaml -f provided/staging-redis.yaml
  - git config --global user.name Pipeline && git config --global user.email pipeline@tea.example
  - git init -q -b main /tmp/shop && cd /tmp/shop && echo 'The tea shop' > README && git add .
  - git commit -qm 'Begin' && git remote add origin https://git.workbook.example/shop.git && git push -qu origin main && cd
  - kubectl wait --for=condition=Available deployment --all --all-namespaces
  - kubectl taint node worker-1 reserved:NoSchedule

# Flux has just run when each of these changes is made, so it takes a whole interval.
days:
  new-commit:
    durationSeconds: 130
    faults:
      - id: new-commit
        atSeconds: 3
        steps:
          - background: >-
              sh provided/commit.sh 'Name the owner' sh -c 'for file in */shop.yaml; do
              yq -i "(select(.kind == \"Service\") | .metadata.annotations.owner) = \"Mei\"" $file; done'
      - { atSeconds: 0, steps: [{ background: sh provided/reconcile.sh gitrepositories }] }
  drift:
    durationSeconds: 130
    faults:
      - id: drift
        atSeconds: 3
        steps:
          - background: >-
              kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":9090}]'
      - { atSeconds: 0, steps: [{ background: sh provided/reconcile.sh }] }
  bad-commit:
    durationSeconds: 112
    customers:
      - { name: before-merge, service: web, everySeconds: 2, orders: 2 }
      - { name: after-revert, service: web, atSeconds: 108, orders: 1 }
    faults:
      - id: bad-commit
        atSeconds: 5
        steps:
          - background: >-
              sh provided/commit.sh 'Merge the old branch' yq -i 'select(.kind != "PersistentVolumeClaim"
              and .kind != "CronJob" and .spec.template.metadata.labels.app != "database")' production/shop.yaml
              && sh provided/reconcile.sh gitrepositories
      - id: revert
        atSeconds: 45
        steps:
          - background: sh provided/commit.sh Revert git revert --no-edit HEAD && sh provided/reconcile.sh gitrepositories

picture:
  view: shop
  parts: [web, api, database, queue, worker, report]
  flux: true
  limits: { drainSeconds: 3, pageSeconds: 300 }

checks:
  - { id: git, day: new-commit, points: 3, code: true }
  - { id: drift, day: drift, points: 2, code: true }
  - { id: git-replicas, day: new-commit, code: true }
  - { id: bad-commit, day: bad-commit, points: 3, code: true }
prerequisites:
  drift: ["git:git/flux"]
  git-replicas: ["git:git/flux"]
  bad-commit: ["git:git/flux"]
