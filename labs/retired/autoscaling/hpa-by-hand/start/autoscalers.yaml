apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: busy }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: busy }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: nearly }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: nearly }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: limited }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: limited }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 40 } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: two-metrics }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: two-metrics }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
    - { type: Resource, resource: { name: memory, target: { type: Utilization, averageUtilization: 80 } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: capped }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: capped }
  minReplicas: 1
  maxReplicas: 4
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 20 } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: careful }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: careful }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
  behavior: { scaleUp: { policies: [{ type: Pods, value: 1, periodSeconds: 60 }] } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: idle }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: idle }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: idle-hasty }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: idle-hasty }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
  behavior: { scaleDown: { stabilizationWindowSeconds: 0 } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: no-requests }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: no-requests }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: one-waits }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: one-waits }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
