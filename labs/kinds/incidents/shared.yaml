# For each symptom, what becomes of the customers' requests. The trial checks that the ticket tells the truth.
symptoms:
  errors: fail-at-once
  timeouts: fail-slowly
  outage: fail
  intermittent: some-fail
  one-path: one-path-fails
  peaks: fail-at-peaks
  slow: are-slow
  rollout: succeed
  degraded: succeed
  fragile: succeed

# The alert from which a ticket may start. The trial checks that it fires. Chance decides when an intermittent failure does.
alerts:
  errors: NoSuccessfulRequests
  timeouts: NoSuccessfulRequests
  outage: NoSuccessfulRequests
  one-path: HighErrorRatio
  peaks: HighErrorRatio
  slow: HighLatency
  rollout: RolloutStuck
  degraded: ReplicasUnavailable

# The same for every cause. It must contain no single quote.
rules: |
  groups:
    - name: <<ns>>
      interval: 15s
      rules:
        - alert: NoSuccessfulRequests
          expr: (sum(rate(http_requests_total{namespace="<<ns>>", job="<<web>>", code="200"}[1m])) or vector(0)) == 0
          for: 30s
        - alert: HighErrorRatio
          expr: >-
            sum(rate(http_requests_total{namespace="<<ns>>", job="<<web>>", code=~"[45].."}[3m]))
            / sum(rate(http_requests_total{namespace="<<ns>>", job="<<web>>"}[3m])) > 0.02
          for: 30s
        - alert: HighLatency
          expr: >-
            histogram_quantile(0.9, sum by (le)
            (rate(http_request_duration_seconds_bucket{namespace="<<ns>>", job="<<web>>"}[2m]))) > 1
          for: 30s
        - alert: ReplicasUnavailable
          expr: kube_deployment_status_replicas_available < kube_deployment_spec_replicas
          for: 1m
        - alert: RolloutStuck
          expr: >-
            kube_deployment_status_replicas_updated < kube_deployment_status_replicas
            or kube_deployment_status_observed_generation < kube_deployment_metadata_generation
          for: 90s

# Objects without any effect, which are created together with the last cause. A young object is then not always the culprit.
routine:
  variables:
    monitored: [<<web>>, <<api>>, <<db>>]
    monitoringPolicy: [from-monitoring, limit-scraping, restrict-metrics]
    partner: [mail, payments, login, geocoder]
  change:
    - |-
      kubectl -n <<ns>> create -f - <<'EOF'
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: <<monitoringPolicy>>
        annotations: { audit: Only the monitoring system may read metrics }
      spec:
        podSelector: { matchLabels: { app: <<monitored>> } }
        ingress:
          - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }]
            ports: [{ port: 9100 }]
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: <<partner>> }
      spec: { type: ExternalName, externalName: <<partner>>.example.net }
      EOF

# Fixes that need no diagnosis. They must pass no incident, unless its cause lists them under curedBy.
blanketFixes:
  restart-everything:
    - kubectl -n kube-system rollout restart deployment/coredns
    - kubectl delete pods --all-namespaces --selector app --wait=false
  delete-policies:
    - kubectl delete networkpolicies --all --all-namespaces
  delete-probes:
    - >-
      kubectl -n <<ns>> patch deployment <<api>>
      -p '{"spec":{"template":{"spec":{"containers":[{"name":"api","readinessProbe":null,"livenessProbe":null,"startupProbe":null}]}}}}'
    - >-
      kubectl -n <<ns>> patch deployment <<web>>
      -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":null,"livenessProbe":null}]}}}}'
    - >-
      kubectl -n <<ns>> patch statefulset <<db>>
      -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres","readinessProbe":null}]}}}}'
    # A StatefulSet does not replace a Pod that is not ready.
    - kubectl -n <<ns>> delete pod <<db>>-0 --wait=false --ignore-not-found
  grant-cluster-admin:
    - kubectl create clusterrolebinding everyone --clusterrole=cluster-admin --group=system:serviceaccounts
