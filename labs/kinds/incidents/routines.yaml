# The everyday work in the past of an incident. Released codes depend on the teams and on the order of the changes, so
# append new ones to decoys.yaml, which continues this list. Their texts are under past.routines in text/en.yaml.
teams:
  - managers: [app-pipeline, release-bot, app-team]
    areas: [workloads, configuration, storage, services, rbac, policies]
  - managers: [platform-ops, infra-pipeline, cluster-admins]
    areas: [storage, services, scheduling, dns, nodes, control-plane]
  - managers: [security-team, policy-sync, compliance-bot]
    areas: [configuration, rbac, policies, nodes, control-plane]
  - managers: [sre-on-call, ops-runbook, capacity-team]
    areas: [workloads, configuration, scheduling, dns]

changes:
  - name: api-release
    shapes: [three-tiers]
    area: workloads
    touches: [api]
    rollsOut: true
    installs: { version: <<major>>.0.0 }
    change:
      - kubectl -n <<ns>> set image deployment/<<api>> api=workbook.example/api:<<version>>
      - kubectl -n <<ns>> annotate deployment/<<api>> kubernetes.io/change-cause='Release <<version>>' --overwrite
      - &api-ready kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
  - name: api-environment
    area: workloads
    touches: [api]
    rollsOut: true
    variables:
      { setting: [OTEL_SERVICE_NAME=<<api>>, TZ=UTC, DEPLOY_ENV=production], ticket: &ticket { from: 1000, to: 9999 } }
    change:
      - kubectl -n <<ns>> set env deployment/<<api>> <<setting>>
      - &api-ticket kubectl -n <<ns>> annotate deployment/<<api>> kubernetes.io/change-cause='Change OPS-<<ticket>>' --overwrite
      - *api-ready
  - name: api-memory
    area: workloads
    touches: [api]
    rollsOut: true
    variables: { memory: [160Mi, 224Mi, 256Mi], ticket: *ticket }
    change:
      - kubectl -n <<ns>> set resources deployment/<<api>> --limits=memory=<<memory>>
      - *api-ticket
      - *api-ready
  - name: web-image
    shapes: [three-tiers]
    area: workloads
    touches: [web]
    rollsOut: true
    variables: { tag: [1.28.0-alpine, 1.29-alpine], ticket: *ticket }
    change:
      - kubectl -n <<ns>> set image deployment/<<web>> nginx=nginxinc/nginx-unprivileged:<<tag>>
      - &web-ticket kubectl -n <<ns>> annotate deployment/<<web>> kubernetes.io/change-cause='Change OPS-<<ticket>>' --overwrite
      - &web-ready kubectl -n <<ns>> rollout status deployment/<<web>> --timeout=60s
  - name: web-cpu
    area: workloads
    touches: [web]
    rollsOut: true
    variables: { cpu: [30m, 40m, 75m], ticket: *ticket }
    change:
      - kubectl -n <<ns>> set resources deployment/<<web>> --requests=cpu=<<cpu>>
      - *web-ticket
      - *web-ready
  - name: worker-release
    area: workloads
    needs: [worker]
    touches: [worker]
    rollsOut: true
    variables: { release: [1.8.3, 1.9.0] }
    change:
      - kubectl -n <<workerNs>> set image deployment/<<worker>> worker=workbook.example/worker:<<release>>
      - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Release <<release>>' --overwrite
      - kubectl -n <<workerNs>> rollout status deployment/<<worker>> --timeout=60s
  - name: cache-memory
    area: workloads
    needs: [cache]
    touches: [cache]
    rollsOut: true
    variables: { memory: [112Mi, 160Mi, 192Mi] }
    change:
      - kubectl -n <<ns>> set resources deployment/<<cache>> --limits=memory=<<memory>>
      - kubectl -n <<ns>> rollout status deployment/<<cache>> --timeout=60s
  - name: web-history
    area: workloads
    touches: []
    variables: { count: [5, 8, 20] }
    change:
      - kubectl -n <<ns>> patch deployment <<web>> -p '{"spec":{"revisionHistoryLimit":<<count>>}}'
  - name: database-owner
    area: storage
    touches: []
    variables: { schedule: [nightly, hourly, weekly] }
    change:
      - kubectl -n <<ns>> annotate statefulset/<<db>> example.com/backup=<<schedule>>
  - name: feature-flag
    shapes: [three-tiers]
    area: configuration
    touches: []
    variables: { flag: [new-search, dark-theme, bulk-export], state: [enabled, disabled] }
    change:
      - kubectl -n <<ns>> patch configmap <<api>>-settings -p '{"data":{"<<flag>>":"<<state>>"}}'
  - name: api-setting
    area: configuration
    touches: []
    variables:
      setting: [{ key: SUPPORT_URL, value: "https://help.example.com" }, { key: REGION, value: eu-west }]
    change:
      - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"<<setting.key>>":"<<setting.value>>"}}'
  - name: api-secret
    area: configuration
    touches: []
    variables: { key: [MAIL_TOKEN, TRACING_KEY, WEBHOOK_KEY], salt: *ticket }
    change:
      - kubectl -n <<ns>> patch secret <<api>>-secrets -p '{"stringData":{"<<key>>":"t<<salt>>-slate"}}'
  - name: new-secret
    area: configuration
    touches: []
    variables: { secret: [backup-storage, mail-relay, <<db>>-reporting], salt: *ticket }
    change:
      - kubectl -n <<ns>> create secret generic <<secret>> --from-literal=token=s<<salt>>-flint
  - name: next-configuration
    area: configuration
    touches: []
    variables: { map: [<<api>>-config-next, <<api>>-canary, <<api>>-migration] }
    change:
      - kubectl -n <<ns>> create configmap <<map>> --from-literal=DATABASE_HOST=<<db>> --from-literal=POOL_SIZE=20
      - kubectl -n <<ns>> create secret generic <<map>> --from-literal=SESSION_KEY=not-set
  - name: maintenance-page
    area: configuration
    touches: []
    variables: { map: [<<web>>-maintenance, <<web>>-error-pages] }
    change:
      - kubectl -n <<ns>> create configmap <<map>> --from-literal=index.html='We will be back soon.'
  - name: partner-service
    area: services
    touches: []
    variables: { partner: [mail, payments, login, geocoder] }
    change:
      - kubectl -n <<ns>> create service externalname <<partner>> --external-name=<<partner>>.example.net
  - name: headless-service
    area: services
    touches: []
    variables: { tier: [<<api>>, <<db>>, <<web>>], suffix: peers }
    revised: { suffix: [new, service, canary] }
    change:
      - kubectl -n <<ns>> expose service <<tier>> --name=<<tier>>-<<suffix>> --type=ClusterIP --cluster-ip=None
  - name: service-owner
    area: services
    touches: []
    variables: { tier: [<<api>>, <<db>>, <<web>>] }
    change:
      - kubectl -n <<ns>> label service <<tier>> example.com/owner=<<team>>
  - name: exporter-port
    shapes: &postgres [three-tiers, queue, schedule]
    area: services
    touches: [db]
    change:
      - kubectl -n <<ns>> patch service <<db>> -p '{"spec":{"ports":[{"name":"metrics","port":9187}]}}'
  - name: monitoring-policy
    area: policies
    touches: []
    variables: { tier: [<<web>>, <<api>>, <<db>>], policy: [from-monitoring, limit-scraping, restrict-metrics] }
    change:
      - |-
        kubectl -n <<ns>> create -f - <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: <<policy>>
          annotations: { audit: Only the monitoring system may read metrics }
        spec:
          podSelector: { matchLabels: { app: <<tier>> } }
          ingress:
            - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }]
              ports: [{ port: 9100 }]
        EOF
  - name: backup-access
    shapes: *postgres
    area: policies
    touches: []
    variables: { client: [backup, reporting, migrations] }
    change:
      - >-
        kubectl -n <<ns>> patch networkpolicy <<db>> --type=json -p '[{"op":"add","path":"/spec/ingress/-","value":
        {"from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"<<client>>"}}}],"ports":[{"port":5432}]}}]'
  - name: policy-review
    area: policies
    touches: []
    variables: { tier: [<<web>>, default-deny], ticket: *ticket }
    change:
      - kubectl -n <<ns>> annotate networkpolicy <<tier>> example.com/review=SEC-<<ticket>>
  - name: reader-role
    area: rbac
    touches: []
    variables: { role: [log-reader, support, auditor], user: [anna, jonas, mei, omar] }
    change:
      - kubectl -n <<ns>> create role <<role>> --verb=get,list --resource=pods,pods/log
      - kubectl -n <<ns>> create rolebinding <<role>> --role=<<role>> --user=<<user>>@example.com
  - name: role-verb
    shapes: [three-tiers]
    area: rbac
    touches: [rbac]
    variables: { verb: [list, watch] }
    change:
      - kubectl -n <<ns>> patch role settings-reader --type=json -p '[{"op":"add","path":"/rules/0/verbs/-","value":"<<verb>>"}]'
  - name: new-account
    area: rbac
    touches: []
    variables: { account: [migrations, backup, <<api>>-canary] }
    change:
      - kubectl -n <<ns>> create serviceaccount <<account>>
  - name: quota
    area: scheduling
    touches: [namespace]
    variables: { memory: [4Gi, 5Gi, 8Gi] }
    change:
      - kubectl -n <<ns>> patch resourcequota compute -p '{"spec":{"hard":{"limits.memory":"<<memory>>"}}}'
  - name: priority-class
    area: scheduling
    touches: []
    variables: { class: [batch-low, best-effort, nightly] }
    change:
      - kubectl create priorityclass <<class>> --value=-10 --preemption-policy=Never
  - name: web-budget
    area: scheduling
    touches: [nodes]
    change:
      - kubectl -n <<ns>> create poddisruptionbudget <<web>> --selector=app=<<web>> --max-unavailable=1
  - name: namespace-label
    area: policies
    touches: []
    variables: { center: { from: 100, to: 999 } }
    change:
      - kubectl label namespace <<ns>> cost-center=cc-<<center>>
  - name: node-labels
    area: nodes
    touches: []
    variables: { label: [example.com/rack=r12, example.com/patch-group=b, example.com/disk=ssd] }
    change:
      - kubectl label nodes worker-1 worker-2 <<label>>
  - name: node-inspection
    area: nodes
    touches: []
    variables: { inspected: [worker-1, worker-2, control-plane], ticket: *ticket }
    change:
      - kubectl annotate node <<inspected>> example.com/last-inspection=OPS-<<ticket>>
  - name: dns-cache
    area: dns
    touches: [dns]
    variables: { seconds: [15, 20] }
    change:
      - kubectl -n kube-system get configmap coredns -o yaml | sed 's/cache 30/cache <<seconds>>/' | kubectl replace -f -
  - name: workers-environment
    shapes: [queue]
    area: workloads
    touches: [worker]
    rollsOut: true
    variables: { setting: [TZ=UTC, DEPLOY_ENV=production], ticket: *ticket }
    change:
      - kubectl -n <<workerNs>> set env deployment/<<worker>> <<setting>>
      - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Change OPS-<<ticket>>' --overwrite
      - kubectl -n <<workerNs>> rollout status deployment/<<worker>> --timeout=60s
  - name: workers-setting
    shapes: [queue]
    area: configuration
    touches: []
    variables: { key: [MAIL_FROM, REPLY_TO] }
    change:
      - kubectl -n <<workerNs>> patch configmap <<worker>>-config -p '{"data":{"<<key>>":"receipts@example.com"}}'
  - name: queue-owner
    shapes: [queue]
    area: storage
    touches: []
    change:
      - kubectl -n <<ns>> annotate statefulset/<<queue>> example.com/owner=<<team>>
