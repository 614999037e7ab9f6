schema: workbook.lab/v2
version: 3
seed: 491
answer: commands
cluster:
  nodes: [{ name: worker-1, images: all }]
  outside: [{ name: database, ip: 192.0.2.10, ports: [5432] }]
setUp:
  - kubectl apply -f shop.yaml
  - kubectl run client --image=busybox:1.37 -- sleep 86400
  - sleep 8
mayChange: [Deployment default/shop-green, Deployment default/shop-blue, Service default/shop spec.selector]
durationSeconds: 12

picture:
  view: requests
  apps:
    # In the order of the requests, so that the Services keep their rows after the switch.
    - name: shop-green
      image: workbook.example/api-with-database:2.0
      parts:
        - {
            kind: database,
            name: DEPENDS_ON,
            command: "kubectl exec deployment/shop-green -- sh -c 'echo ${DEPENDS_ON:-database}' | cut -d: -f1",
            matches: ^(database|192),
          }
    - name: shop-blue
      image: workbook.example/api-with-database:1.0
      replicas: 2
      parts:
        [
          {
            kind: database,
            name: DEPENDS_ON,
            command: "kubectl exec deployment/shop-blue -- printenv DEPENDS_ON | cut -d: -f1",
          },
        ]
  requests:
    - { to: shop-green, command: "kubectl exec client -- wget -qO- -T 2 http://preview" }
    - { to: shop-green, command: "kubectl exec client -- wget -qO- -T 2 http://shop" }
  facts:
    database:
      source: [pods, deployments, shop.yaml]
      value: test-database
      look: kubectl describe deployment shop-green
      hides: [part DEPENDS_ON]

checks:
  - id: green
    points: 2
    conditions:
      - message: green/version
        object: deployment/shop-green
        field: spec.template.spec.containers.*.image
        equals: workbook.example/api-with-database:2.0
      - { message: green/ready, command: kubectl get deployment shop-green --no-headers, matches: ^shop-green +2/2 +2 }
      - { command: kubectl exec client -- wget -qO- -T 2 preview }
  - id: switched
    points: 2
    conditions:
      - objects: endpointslices
        selector: { kubernetes.io/service-name: shop }
        cel: >-
          objects.exists(s, type(s.?endpoints.orValue(null)) == list && s.endpoints.size() > 0
          && s.endpoints.all(e, e.targetRef.name.startsWith("shop-green-")))
        observed: >-
          objects.map(s, type(s.?endpoints.orValue(null)) == list ? s.endpoints.map(e, e.targetRef.name).join(", ") : "").join("")
  - id: order
    guard: true
    critical: true
    conditions:
      # A switch is a write to the endpoints after a change to the Service. Both original green Pods must have stopped
      # by the first one, and so must the Pods of any attempt that still names the wrong database.
      - holds: >-
          [events.filter(e, e.reason == "ObjectUpdated" && e.kind == "Service" && e.name == "shop")].all(updates,
          [events.filter(e, e.reason == "Killing" && e.name.startsWith("shop-green-"))].all(stops,
          events.filter(e, e.reason == "EndpointsWritten" && e.facts.service == "shop" && updates.exists(u, u.id < e.id))
          .all(s, stops.filter(k, k.id < s.id).size() >= 2 && stops.filter(k, k.id > s.id).all(k,
          cluster.replicasets.filter(set, k.name.startsWith(set.metadata.name)).all(set,
          set.spec.template.spec.containers[0].?env.orValue([]).all(v,
          v.name != "DEPENDS_ON" || v.?value.orValue("database").matches("^(database|192[.]0[.]2[.]10:)")))))))
  - id: blue
    guard: true
    critical: true
    conditions:
      - { object: deployment/shop-blue, field: status.readyReplicas, equals: 2 }
      - object: deployment/shop-blue
        field: spec.template.spec.containers.*.image
        equals: workbook.example/api-with-database:1.0
  - { id: others, scope: true, critical: true }

diagnoses:
  - { checks: [switched], message: switched/nothing, command: kubectl get endpoints shop --no-headers, matches: <none> }

replies:
  harms: [green/version, switched/nothing]
