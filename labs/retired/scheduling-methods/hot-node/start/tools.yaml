# my-scheduler also scores nodes by measured usage.
apiVersion: v1
kind: ConfigMap
metadata: { name: my-scheduler-config, namespace: kube-system }
data:
  my-scheduler-config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    profiles:
      - schedulerName: my-scheduler
        plugins:
          score:
            enabled: [{ name: TargetLoadPacking, weight: 2 }]
---
# The descheduler runs every five minutes. With this policy it does nothing.
apiVersion: v1
kind: ConfigMap
metadata: { name: descheduler-policy-configmap, namespace: kube-system }
data:
  policy.yaml: |
    apiVersion: descheduler/v1alpha2
    kind: DeschedulerPolicy
    profiles: []
