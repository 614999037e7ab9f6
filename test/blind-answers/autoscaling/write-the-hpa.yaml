right:
  - says: Targets five emails per replica with a window of 160 seconds
    files:
      hpa.yaml: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata:
          name: worker
        spec:
          scaleTargetRef:
            apiVersion: apps/v1
            kind: Deployment
            name: worker
          minReplicas: 1
          maxReplicas: 20
          metrics:
            - type: External
              external:
                metric: { name: queue_length }
                target: { type: AverageValue, averageValue: "5" }
          behavior:
            scaleDown:
              stabilizationWindowSeconds: 160
  - says: Targets four emails per replica, caps the replicas at six and keeps them for 180 seconds
    files:
      hpa.yaml: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata:
          name: worker
        spec:
          scaleTargetRef:
            apiVersion: apps/v1
            kind: Deployment
            name: worker
          minReplicas: 1
          maxReplicas: 6
          metrics:
            - type: External
              external:
                metric: { name: queue_length }
                target: { type: AverageValue, averageValue: "4" }
          behavior:
            scaleDown:
              stabilizationWindowSeconds: 180
            scaleUp:
              stabilizationWindowSeconds: 0
              policies:
                - { type: Pods, value: 10, periodSeconds: 15 }
wrong:
  - says: Keeps four replicas at all times, although at most two may remain at the end
    files:
      hpa.yaml: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata:
          name: worker
        spec:
          scaleTargetRef:
            apiVersion: apps/v1
            kind: Deployment
            name: worker
          minReplicas: 4
          maxReplicas: 5
          metrics:
            - type: External
              external:
                metric: { name: queue_length }
                target: { type: AverageValue, averageValue: "10" }
          behavior:
            scaleDown:
              stabilizationWindowSeconds: 60
  - says: Uses a window of 90 seconds, although the replicas must stay throughout the second burst
    files:
      hpa.yaml: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata:
          name: worker
        spec:
          scaleTargetRef:
            apiVersion: apps/v1
            kind: Deployment
            name: worker
          minReplicas: 1
          maxReplicas: 20
          metrics:
            - type: External
              external:
                metric: { name: queue_length }
                target: { type: AverageValue, averageValue: "5" }
          behavior:
            scaleDown:
              stabilizationWindowSeconds: 90
  - says: Targets one email per replica, which costs more than 32 worker-minutes
    files:
      hpa.yaml: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata:
          name: worker
        spec:
          scaleTargetRef:
            apiVersion: apps/v1
            kind: Deployment
            name: worker
          minReplicas: 1
          maxReplicas: 20
          metrics:
            - type: External
              external:
                metric: { name: queue_length }
                target: { type: AverageValue, averageValue: "1" }
          behavior:
            scaleDown:
              stabilizationWindowSeconds: 180
