version: 2
codeVersion: 2
covers: { cka: troubleshooting/usage, ckad: environment/resources }
chapter: resources
variables:
  k: kubectl -n <<namespace>>
  names:
    - { killed: <<app>>, broken: <<other>> }
    - { killed: <<other>>, broken: <<app>> }
  memory:
    - { limit: 64, used: 150, tripled: 192 }
    - { limit: 96, used: 220, tripled: 288 }
    - { limit: 128, used: 300, tripled: 384 }
  resources: spec.template.spec.containers.*.resources
setUp:
  - |-
    for name in <<app>> <<other>>; do
      [ $name = <<names.killed>> ] && env='{ name: MEMORY_MB, value: "<<memory.used>>" }' || env='{ name: EXIT_AFTER_SECONDS, value: "2" }, { name: EXIT_CODE, value: "1" }'
      <<k>> apply -f - <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $name }
    spec:
      selector: { matchLabels: { app: $name } }
      template:
        metadata: { labels: { app: $name } }
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              env: [$env]
              resources: { requests: { cpu: 100m, memory: 32Mi }, limits: { memory: <<memory.limit>>Mi } }
    EOF
    done
  - sleep 20
mayChange: [Deployment <<namespace>>/<<names.killed>> spec.template.spec.containers.0.resources]
durationSeconds: 10
checks:
  - id: found
    conditions: [{ command: cat /opt/answers/killed.txt, matches: '^(deploy\S*/)?<<names.killed>>$' }]
  - id: limit
    points: 2
    conditions:
      - { object: deployment/<<names.killed>>, field: <<resources>>.limits.memory, equals: <<memory.tripled>>Mi }
      - { command: <<k>> rollout status deployment/<<names.killed>> --watch=false, contains: successfully rolled out }
  - id: guaranteed
    points: 2
    conditions:
      - objects: pods
        selector: { app: <<names.killed>> }
        phrase: classes
        cel: size(objects) > 0 && objects.all(p, p.status.qosClass == "Guaranteed")
        observed: objects.map(p, p.status.qosClass).join(", ")
      - { object: deployment/<<names.killed>>, field: <<resources>>.limits.cpu, equals: 100m }
solution: |
  <<k>> describe pods | grep -E '^Name:|Reason:|memory:'
  echo <<names.killed>> > /opt/answers/killed.txt
  <<k>> set resources deployment <<names.killed>> --requests=memory=<<memory.tripled>>Mi --limits=cpu=100m,memory=<<memory.tripled>>Mi
right:
  in-cores: { replace: { cpu=100m: cpu=0.1 } }
  only-limits:
    append: "<<k>> patch deployment <<names.killed>> --type=json -p '- { op: remove, path: /spec/template/spec/containers/0/resources/requests }'"
wrong:
  request-raised: { replace: { "--requests=": "--requests=cpu=200m,", cpu=100m: cpu=200m }, fails: guaranteed }
  no-cpu-limit: { replace: { "cpu=100m,": "" }, fails: guaranteed }
  decimal-unit: { replace: { <<memory.tripled>>Mi: <<memory.tripled>>M }, fails: limit }
