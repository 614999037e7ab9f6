schema: workbook.lab/v2
seed: 352
answer: predictions
picture: none
kind: ordering
views: [object, timeline, cluster]
claims: [003-150, 003-152, 003-153, 003-154, 003-155, 003-156, 003-157]
cluster: { workers: 1 }
reducedCluster: true
setUp: [kubectl apply -f ingress.yaml]

predictions:
  - { id: steps, kind: order, steps: [rules, listeners, balancer, groups, watch] }
  - id: counts
    kind: table
    rows: [as-it-is, same-service, new-service, one-port]
    columns:
      - { id: groups, kind: number, unit: count }
      - { id: listeners, kind: number, unit: count }
      - { id: rules, kind: number, unit: count }

runs:
  # The simulation has no AWS Load Balancer Controller, so the counts follow from the Ingress by the rules in its docs/how-it-works.md.
  - each:
      as-it-is: kubectl get ingress shop
      same-service: >-
        kubectl patch ingress shop --type=json -p
        '[{"op":"add","path":"/spec/rules/0/http/paths/-","value":{"path":"/help","pathType":"Prefix","backend":{"service":{"name":"web","port":{"number":80}}}}}]'
      new-service: >-
        kubectl patch ingress shop --type=json -p
        '[{"op":"add","path":"/spec/rules/0/http/paths/-","value":{"path":"/help","pathType":"Prefix","backend":{"service":{"name":"help","port":{"number":80}}}}}]'
      one-port: kubectl annotate ingress shop alb.ingress.kubernetes.io/listen-ports-
    steps:
      - <<value>>
      - kubectl describe ingress shop
      - { remark: balancer-plan }
      # A rule for each path, a target group for each Service port, and one listener unless the annotation lists more.
      - observe: counts/<<id>>
        cel: >-
          [stdout.findAll("/\\S* +\\w+:\\d+").map(path, path.find("\\S+$"))].map(backends, {
            "groups": size(["web:80", "cart:80", "pay:80", "help:80"].filter(backend, backend in backends)),
            "listeners": [1, size(stdout.findAll("\"HTTPS?\""))].max(),
            "rules": size(backends)
          })[0]

# A target group belongs to no balancer until a rule names it: it may come before or after.
checks:
  - id: steps
    points: 3
    prediction: steps
    before: [[watch, balancer], [watch, groups], [balancer, listeners], [listeners, rules], [groups, rules]]
    diagnoses:
      - { pair: [listeners, rules], message: no-listener, misconception: ingress-l7/rule-stands-alone }
  - id: groups
    points: 2
    prediction: counts
    columns: [groups]
    diagnoses:
      - { cell: as-it-is/groups, answer: "5", message: per-path, misconception: ingress-l7/group-per-path }
      - { cell: same-service/groups, answer: "4", message: per-path, misconception: ingress-l7/group-per-path }
  - { id: listeners, points: 2, prediction: counts, columns: [listeners] }
  - { id: rules, points: 2, prediction: counts, columns: [rules] }
