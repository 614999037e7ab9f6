what-rolls-out:
  kind: predict-run
  claims: [004-58]
  experiment: tour-what-rolls-out
  options: [replicas, strategy, image]
  right: image
  misconceptions: { replicas: every-change-rolls-out, strategy: every-change-rolls-out }
  section: deployments#release-a-new-version

most:
  kind: number
  claims: [004-59]
  experiment: tour-most-in-rollout
  facts: { replicas: 10, right: 13 }
  unit: count
  right: 13
  misconceptions: [[12, surge-and-unavailable-round-alike]]
  variants:
    - facts: { replicas: 6, right: 8 }
      unit: count
      right: 8
      misconceptions: [[7, surge-and-unavailable-round-alike]]
    - facts: { replicas: 7, right: 9 }
      unit: count
      right: 9
      misconceptions: [[8, surge-and-unavailable-round-alike]]
  section: deployments#release-a-new-version

fewest:
  kind: number
  claims: [001-14, 004-59]
  experiment: tour-fewest-in-rollout
  facts: { replicas: 10, right: 8 }
  unit: count
  right: 8
  misconceptions: [[7, surge-and-unavailable-round-alike]]
  variants:
    - facts: { replicas: 6, right: 5 }
      unit: count
      right: 5
      misconceptions: [[4, surge-and-unavailable-round-alike]]
    - facts: { replicas: 7, right: 6 }
      unit: count
      right: 6
      misconceptions: [[5, surge-and-unavailable-round-alike]]
  section: deployments#release-a-new-version

scaled-set:
  kind: predict-run
  claims: [004-57]
  experiment: tour-scaled-set
  options: [stays, put-back, rolls]
  right: put-back
  misconceptions: { stays: deployment-counts-pods, rolls: every-change-rolls-out }
  section: built-in-controllers

bare-pod:
  claims: [000-49, 004-53]
  experiment: tour-bare-pod
  options: [gone, again, restarted]
  right: gone
  misconceptions: { again: replication-controller-is-current, restarted: controllers/same-pod-again }
  section: first-steps#summary

who-places:
  claims: [004-56]
  experiment: tour-who-places-daemons
  options: [controller, kubelet, scheduler]
  right: scheduler
  misconceptions: { controller: daemon-sets-place-their-pods, kubelet: daemon-sets-place-their-pods }

pods-of-a-job:
  kind: number
  claims: [004-56]
  experiment: tour-pods-of-a-job
  facts: { limit: 2, right: 3 }
  unit: count
  right: 3
  misconceptions: [[2, backoff-limit-counts-pods]]
  variants:
    - facts: { limit: 4, right: 5 }
      unit: count
      right: 5
      misconceptions: [[4, backoff-limit-counts-pods]]
    - facts: { limit: 3, right: 4 }
      unit: count
      right: 4
      misconceptions: [[3, backoff-limit-counts-pods]]
  section: jobs#when-it-fails

claims-stay:
  kind: predict-run
  claims: [004-60]
  experiment: tour-claims-after-deletion
  options: [stays, deleted, released]
  right: stays
  misconceptions: { deleted: claims-go-with-the-set, released: owners-take-all-with-them }
  section: order
  run:
    cluster: { workers: 1, addOns: [local-path-provisioner] }
    files:
      db.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              containers: [{ name: db, image: "redis:7.2", volumeMounts: [{ name: data, mountPath: /data }] }]
          volumeClaimTemplates:
            - metadata: { name: data }
              spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    setup: [kubectl apply -f db.yaml, kubectl rollout status statefulset/db]
    given: [kubectl exec db-0 -- touch /data/orders]
    steps:
      - kubectl delete statefulset db
      - sleep 30
      - kubectl get pods,pvc -o name
      - kubectl apply -f db.yaml
      - sleep 5
      - kubectl exec db-0 -- ls /data
    marks: [orders]

load-balancer:
  kind: predict-run
  claims: [004-62]
  experiment: tour-load-balancer
  options: [address, pending, refused]
  right: pending
  misconceptions: { address: every-cluster-has-load-balancers, refused: every-cluster-has-load-balancers }
  section: services#reach-a-service-from-outside

endpoints:
  kind: predict-output
  claims: [004-63, 004-64]
  experiment: tour-endpoints-today
  options: [silent, warning, refused]
  right: warning
  misconceptions: { silent: endpoints-is-the-list, refused: service-controller-writes-endpoints }

unknown-finalizer:
  kind: predict-run
  claims: [004-65]
  experiment: tour-unknown-finalizer
  options: [waits, gone, refused]
  right: waits
  misconceptions: { gone: terminating-means-working, refused: finalizers-are-bureaucracy }
  section: finalizers-why-a-deletion-waits

volume:
  kind: number
  claims: [004-66]
  experiment: tour-volume-for
  facts: { asked: 8, right: 20 }
  unit: count
  right: 20
  misconceptions: [[100, largest-volume], [8, volumes-are-cut-to-size]]
  variants:
    - facts: { asked: 3, right: 5 }
      unit: count
      right: 5
      misconceptions: [[100, largest-volume], [3, volumes-are-cut-to-size]]
    - facts: { asked: 12, right: 20 }
      unit: count
      right: 20
      misconceptions: [[100, largest-volume], [12, volumes-are-cut-to-size]]

orphans:
  claims: [002-84]
  experiment: tour-orphans
  options: [deleted, stopped, run-on]
  right: run-on
  misconceptions: { deleted: owners-take-all-with-them, stopped: terminating-means-working }
  section: controllers-that-clean-up

waiting-claim:
  claims: [004-66]
  asks: reason
  experiment: tour-waiting-claim
  options: [for-ever, for-a-pod, for-the-scheduler]
  right: for-a-pod
  misconceptions: { for-ever: claims-bind-at-once, for-the-scheduler: scheduler-binds-volumes }
  section: storage#where-a-volume-comes-from

who-writes:
  kind: match
  claims: [002-84, 004-56, 004-60]
  source: https://kubernetes.io/docs/concepts/workloads/controllers/
  left: [deployment, cron-job, stateful-set, service, node]
  options: [replicasets, jobs, claims, slices, taints]
  pairs: { deployment: replicasets, cron-job: jobs, stateful-set: claims, service: slices, node: taints }
  misconception: deployment-counts-pods
  section: built-in-controllers
