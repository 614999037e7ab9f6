// The manifests of the quiz's experiments in which one node is busy, and the other has the higher requests.

/** Two idle Pods with high requests. */
export const ARCHIVE: string = `apiVersion: apps/v1
kind: Deployment
metadata: { name: archive }
spec:
  replicas: 2
  selector: { matchLabels: { app: archive } }
  template:
    metadata: { labels: { app: archive } }
    spec:
      containers:
        - name: app
          image: workbook.example/web-app:1.0
          resources: { requests: { cpu: 800m } }
`;

/** An application that requests little, and keeps two CPUs busy. */
export function busyApp(name: string): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: 1
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: vish/stress
          args: [-cpus, "2"]
          resources: { requests: { cpu: 400m } }
`;
}

/** Evicts from nodes above 40% if another is below 25%. The descheduler runs every five minutes. */
export function deschedulerPolicy(by: "requests" | "usage"): string {
  return `apiVersion: v1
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
              ${by === "usage" ? "metricsUtilization: { source: KubernetesMetrics }" : ""}
        plugins:
          balance: { enabled: [LowNodeUtilization] }
`;
}
