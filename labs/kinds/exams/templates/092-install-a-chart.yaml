covers: { cka: architecture/packaging, ckad: deployment/helm }
chapter: helm
variables:
  version: [1.0.0, 1.1.0]
  replicas: [2, 3]
  port: [8000, 8080, 9000]
  repository: [stable, vendor, charts]
  url: https://charts.workbook.example
durationSeconds: 30
checks:
  - id: repository
    conditions: [{ command: helm repo list, matches: '(?m)^<<repository>>\s+<<url>>' }]
  - id: installed
    points: 3
    conditions:
      - { command: helm list -n <<elsewhere>>, matches: '(?m)^<<app>>\s.*deployed\s+web-<<version>>\s' }
      - command: helm get manifest <<app>> -n <<elsewhere>>
        cel: 'stdout.contains("replicas: <<replicas>>\n")'
        phrase: replicas
      - command: helm get manifest <<app>> -n <<elsewhere>>
        cel: 'stdout.contains("- port: <<port>>\n")'
        phrase: port
      - { object: deployment/<<app>>, namespace: <<elsewhere>>, field: status.readyReplicas, equals: <<replicas>> }
  - id: rendered
    conditions:
      - command: cat /opt/answers/cache.yaml
        cel: 'stdout.contains("name: <<other>>-redis")'
        phrase: release
      - command: cat /opt/answers/cache.yaml
        cel: 'stdout.matches("(?s)kind: StatefulSet.*name: <<other>>-redis.*storage: <<replicas>>Gi")'
        phrase: storage
      - { command: helm list -A -q | grep <<other>>, fails: true }
solution: |
  helm repo add <<repository>> <<url>>
  helm show values <<repository>>/web --version <<version>>
  helm install <<app>> <<repository>>/web --version <<version>> -n <<elsewhere>> --create-namespace --set replicaCount=<<replicas>>,service.port=<<port>>
  helm show values <<repository>>/redis
  helm template <<other>> <<repository>>/redis --set persistence.enabled=true,persistence.size=<<replicas>>Gi > /opt/answers/cache.yaml
right:
  with-a-file:
    replace:
      helm install: "echo '{ replicaCount: <<replicas>>, service: { port: <<port>> } }' > values.yaml; helm upgrade --install"
      --set replicaCount=<<replicas>>,service.port=<<port>>: -f values.yaml
wrong:
  value-of-the-newest-version: { replace: { replicaCount=: replicas= }, fails: installed }
  persistence-off: { replace: { "persistence.enabled=true,": "" }, fails: rendered }
