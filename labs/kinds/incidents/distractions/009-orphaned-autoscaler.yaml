version: 1
touches: []
change:
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: { name: <<api>>-batch }
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: <<api>>-batch }
      maxReplicas: 4
      metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }]
    EOF
