rounds-down:
  claims: [002-37]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-sized
every-change-counts:
  claims: [000-05]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-within-a-tenth
share-of-limits:
  claims: [002-37]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-sized
use-alone-counts:
  claims: [002-37]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-without-requests
always-enough:
  claims: [002-46]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-full-node
shrinks-at-once:
  claims: [000-05]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-shrinks
kubelets-tell-the-hpa:
  claims: [004-09]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-without-metrics-server
scales-anything:
  claims: [002-37]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-daemon-set
cpu-shows-all-work:
  claims: [002-44]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-waiting-worker
value-is-per-pod:
  claims: [002-44]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-value
cpu-wakes-from-zero:
  claims: [002-44]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: autoscaling-from-zero
nodes-follow-use:
  claims: [002-41]
  source: https://kubernetes.io/docs/concepts/cluster-administration/node-autoscaling/
  counterexample: autoscaling-busy-nodes
any-machine-will-come:
  claims: [002-42]
  source: https://kubernetes.io/docs/concepts/cluster-administration/node-autoscaling/
  counterexample: autoscaling-too-large
any-pod-can-move:
  claims: [002-42]
  source: https://kubernetes.io/docs/concepts/cluster-administration/node-autoscaling/
  counterexample: autoscaling-lone-pod
scalers-help-each-other:
  claims: [002-40]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/vertical-pod-autoscale/
  counterexample: autoscaling-two-cooks
growth-means-work:
  claims: [002-40]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/vertical-pod-autoscale/
  counterexample: autoscaling-two-cooks
every-scaler-changes-all:
  claims: [002-45]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/
  counterexample: autoscaling-vpa-changes
vpa-is-built-in:
  claims: [002-39]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/vertical-pod-autoscale/
  counterexample: autoscaling-without-vpa
ca-is-custom-metrics:
  claims: [002-43]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/
  counterexample: autoscaling-busy-nodes
