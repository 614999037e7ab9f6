apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: worker
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: worker }
  minReplicas: 0
  maxReplicas: 5
  metrics:
    - type: External
      external:
        metric: { name: queue_length }
        target: { type: AverageValue, averageValue: "5" }
