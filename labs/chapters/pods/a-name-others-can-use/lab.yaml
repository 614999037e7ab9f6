schema: workbook.lab/v2
version: 4
seed: 64
answer: files
claims: [000-47, 000-51, 000-52, 003-70]
cluster: { workers: 1 }
reducedCluster:
  controllers:
    [deployment, replica-set, endpoint-slice, garbage-collector, service-account, node-lifecycle, stateful-set]
editable: [web.yaml]
settleSeconds: 60
durationSeconds: 60
idle: [control-plane/garbage-collector-controller]
storyEvents: [EndpointsWritten]

predictions:
  - { id: resolves, kind: choice, options: [all-pods, same-node, itself] }
  - { id: service-gives, kind: choice, options: [pod-ip, virtual, node-ip] }

picture:
  view: apps
  apps:
    - name: web-0
      parts:
        - {
            kind: variable,
            name: hostname,
            command: "kubectl get pod web-0 -o jsonpath='{.spec.hostname}'",
            wanted: web-0,
          }
        - {
            kind: variable,
            name: subdomain,
            command: "kubectl get pod web-0 -o jsonpath='{.spec.subdomain}'",
            wanted: web,
          }
        - kind: server
          name: Service
          command: "kubectl get service web -o jsonpath='clusterIP: {.spec.clusterIP}'"
          matches: None$
        - kind: server
          name: DNS
          command: kubectl exec web-0 -- nslookup web-0.web.default.svc.cluster.local | tail -n +3 | grep -oE 'NXDOMAIN|10\.[0-9.]+'
          matches: ^10\.
checks:
  - id: predict-resolves
    prediction: resolves
    diagnoses:
      - { answer: all-pods, misconception: pods/pod-name-resolves }
      - { answer: same-node, misconception: pods/pod-name-resolves }
  - id: predict-service
    prediction: service-gives
    diagnoses:
      - { answer: pod-ip, misconception: pods/service-name-is-the-pod }
  - { id: has-a-record, points: 3, code: true }
  - { id: record-follows, points: 4, code: true }
prerequisites: { record-follows: [has-a-record] }
