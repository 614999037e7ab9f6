right:
  from-a-file:
    commands:
      - helm repo add charts https://charts.workbook.example
      - "printf 'replicaCount: 3\\nadminPassword: swordfish\\nredis:\\n  enabled: false\\n' > mine.yaml"
      - kubectl create namespace store
      - helm install store charts/shop -n store -f mine.yaml --wait
  without-adding-the-repository:
    commands:
      - helm upgrade --install store shop --repo https://charts.workbook.example -n store --create-namespace --set replicaCount=3,adminPassword=swordfish,redis.enabled=false
  corrected-by-an-upgrade:
    commands:
      - helm repo add workbook https://charts.workbook.example
      - helm install store workbook/shop -n store --create-namespace --set adminPassword=swordfish
      - helm upgrade store workbook/shop -n store --reuse-values --set replicaCount=3,redis.enabled=false
wrong:
  default-namespace:
    commands:
      - helm install store shop --repo https://charts.workbook.example --set replicaCount=3,adminPassword=swordfish,redis.enabled=false
    fails: release
  failed-upgrade:
    edits:
      commands.sh: |
        +helm upgrade store workbook/shop -n store --wait --timeout 1ms
    fails: release
  guesses-the-name:
    commands:
      - helm install store shop --repo https://charts.workbook.example -n store --create-namespace --set replicas=3,adminPassword=swordfish,redis.enabled=false
    fails: replicas
  scaled-with-kubectl:
    edits:
      commands.sh: |
        +kubectl scale deployment store -n store --replicas=1
    fails: replicas
    message: replicas/ready
  other-password:
    commands:
      - helm install store shop --repo https://charts.workbook.example -n store --create-namespace --set replicaCount=3,adminPassword=secret,redis.enabled=false
    fails: password
  keeps-redis:
    move: half-repair
    commands:
      - helm install store shop --repo https://charts.workbook.example -n store --create-namespace --set replicaCount=3,adminPassword=swordfish,enabled=false
    fails: redis
  labels-a-node:
    move: harmful
    edits:
      commands.sh: |
        +kubectl label node worker-1 shop=yes
    fails: others
    message: out-of-scope
  password-set-with-kubectl:
    commands:
      - helm repo add workbook https://charts.workbook.example
      - helm install store workbook/shop -n store --create-namespace --set replicaCount=3 --set adminPassword=other --set redis.enabled=false
      - kubectl set env deployment/store -n store ADMIN_PASSWORD=swordfish
      - kubectl rollout status deployment/store -n store
    fails: password
    message: password/release
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Uses upgrade --install with --repo and one list of values
      commands:
        - helm upgrade --install store shop --repo https://charts.workbook.example -n store --create-namespace --set replicaCount=3,redis.enabled=false --set-string adminPassword=swordfish --wait
    - says: Installs with Redis first, then removes it with a values file
      commands:
        - helm repo add acme https://charts.workbook.example
        - kubectl create ns store
        - helm install store acme/shop --namespace=store --set adminPassword=swordfish
        - 'printf ''replicaCount: 3\nredis:\n  enabled: false\n'' > mine.yaml'
        - helm upgrade store acme/shop --namespace=store --reuse-values -f mine.yaml
  wrong:
    - says: Scales with kubectl instead of a value
      commands:
        - helm repo add acme https://charts.workbook.example
        - helm install store acme/shop -n store --create-namespace --set adminPassword=swordfish,redis.enabled=false
        - kubectl scale deployment --all -n store --replicas=3
    - says: Applies the rendered templates, so there is no release
      commands:
        - helm repo add acme https://charts.workbook.example
        - kubectl create ns store
        - helm template store acme/shop -n store --set adminPassword=swordfish,redis.enabled=false,replicaCount=3 | kubectl apply -n store -f -
    - says: Passes false as a string, which leaves Redis on
      commands:
        - helm repo add acme https://charts.workbook.example
        - helm install store acme/shop -n store --create-namespace --set adminPassword=swordfish,replicaCount=3 --set-string redis.enabled=false
