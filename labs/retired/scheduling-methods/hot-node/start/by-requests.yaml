# The descheduler runs every five minutes. It evicts from nodes above 40% requested if another is below 25%.
apiVersion: v1
kind: ConfigMap
metadata: { name: descheduler-policy-configmap, namespace: kube-system }
data:
  policy.yaml: |
    apiVersion: descheduler/v1alpha2
    kind: DeschedulerPolicy
    profiles:
      - name: balance
        pluginConfig:
          - name: LowNodeUtilization
            args:
              thresholds: { cpu: 25 }
              targetThresholds: { cpu: 40 }
        plugins:
          balance: { enabled: [LowNodeUtilization] }
