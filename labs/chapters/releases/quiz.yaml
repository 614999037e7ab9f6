ready-but-broken:
  kind: predict-run
  options: [finishes, stalls, undoes]
  right: finishes
  misconceptions: { stalls: rollout-sees-errors }
  section: releases#
  run:
    setup:
      - apply:
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            replicas: 2
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                containers:
                  - name: web
                    image: workbook.example/tea-shop:1.1
                    args: [web]
                    readinessProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 2 }
      - kubectl expose deployment web --port=80 --target-port=8080
      - &client kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 3600
      - sleep 10
    steps:
      - kubectl set image deployment/web web=workbook.example/tea-shop:1.4
      - kubectl rollout status deployment/web | tail -1
      - sleep 3
      - kubectl exec client -- curl -si -d tea=sencha web/orders | head -1
    marks: [successfully rolled out, "500"]

empty-green:
  kind: predict-run
  options: [blue, queued, nowhere]
  right: nowhere
  misconceptions: { blue: service-waits-for-green }
  section: blue-green
  run:
    files: &service
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: shop }
        spec:
          selector: { app: shop, color: blue }
          ports: [{ port: 80, targetPort: 5678 }]
    setup:
      - &blue kubectl run blue --image=hashicorp/http-echo:1.0 --labels=app=shop,color=blue -- -text=blue
      - &apply kubectl apply -f service.yaml
      - *client
      - sleep 10
    given: [&visit kubectl exec client -- curl -sS shop]
    steps: ["kubectl set selector service shop app=shop,color=green", sleep 2, *visit]
    marks: ['curl: \(7\)']
    picture:
      view: requests
      apps: [{ name: blue }]
      requests: [{ service: shop }]

share:
  kind: predict-run
  options: [half, quarter, third]
  right: quarter
  misconceptions: { half: service-splits-by-deployment }
  section: by-replica-count
  run:
    files: &tracks
      tracks.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: stable }
        spec:
          replicas: 3
          selector: { matchLabels: { app: shop, track: stable } }
          template:
            metadata: { labels: { app: shop, track: stable } }
            spec: { containers: [{ name: app, image: "hashicorp/http-echo:1.0", args: [-text=stable] }] }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: canary }
        spec:
          selector: { matchLabels: { app: shop, track: canary } }
          template:
            metadata: { labels: { app: shop, track: canary } }
            spec: { containers: [{ name: app, image: "hashicorp/http-echo:1.0", args: [-text=canary] }] }
    setup: &canary
      - sed 1,/---/d tracks.yaml | kubectl apply -f -; sleep 1
      - kubectl apply -f tracks.yaml
      - &both kubectl create service clusterip shop --tcp=80:5678
      - *client
      - sleep 10
    given: [kubectl get deployments]
    steps:
      - "kubectl describe pod -l track=canary | grep ^IP:"
      - "ssh worker-1 iptables-save | grep -m 1 -o 'default/shop.*probability 0...' # every connection meets this rule first"
    marks: [10.244.0.2:.*probability 0.25]
    picture:
      view: requests
      apps: [{ name: stable }, { name: canary }]
      requests: [{ service: shop, to: { stable: 75, canary: 25 } }]

removed-version:
  kind: predict-run
  options: [error, converted, warning]
  right: error
  misconceptions: { converted: removed-versions-are-converted }
  section: install#removed-apis
  run:
    cluster: { workers: 1 }
    commands:
      - "echo '{apiVersion: batch/v1beta1, kind: CronJob, metadata: {name: report}}' | kubectl apply -f -"
    matches: no matches for kind

existing-objects:
  source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/
  options: [deleted, frozen, remains]
  right: remains
  section: removed-apis

weights:
  source: https://gateway-api.sigs.k8s.io/reference/spec/
  options: [percent, fifth, half]
  right: fifth
  section: by-weighted-routes

tiny-share:
  source: https://kubernetes.io/docs/concepts/workloads/management/
  options: [route, replicas, surge]
  right: route
  section: by-weighted-routes

never-mixed:
  source: https://kubernetes.io/docs/concepts/workloads/management/
  options: [canary, rolling, blue-green]
  right: blue-green
  section: blue-green

stable-promise:
  source: https://kubernetes.io/docs/reference/using-api/deprecation-policy/
  options: [three, stays, none]
  right: stays

shared-data:
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [broken, restored, refused]
  right: broken
  section: keep-the-way-back-open

early-green:
  options: [newest, both, rollout]
  right: both
  section: blue-green
  run:
    setup:
      - *blue
      - &green kubectl run green --image=hashicorp/http-echo:1.0 --labels=app=shop,color=green -- -text=green
      - *both
      - *client
      - sleep 10
    steps:
      - kubectl get pods -l app=shop
      - &visits "kubectl exec client -- curl -sS -H 'Connection: close' 'shop/?[1-20]' 2>&1 | sort | uniq -c"
    marks: [^blue +1/1, ^green +1/1]
    picture:
      view: requests
      apps: [{ name: blue }, { name: green }]
      requests: [{ service: shop }]

reapplied:
  kind: predict-run
  options: [nothing, conflict, blue]
  right: blue
  misconceptions: { nothing: unchanged-file-changes-nothing }
  section: blue-green
  run:
    files: *service
    setup: [*blue, *green, *apply, *client, sleep 10]
    given:
      - kubectl patch service shop -p '{"spec":{"selector":{"color":"green"}}}'
      - sleep 2
      - *visit
    steps: [*apply, sleep 2, *visit]
    marks: [^blue$]
    picture:
      view: requests
      apps: [{ name: blue }, { name: green }]
      requests: [{ service: shop }]

missing-weight:
  options: [most, invalid, first]
  right: most
  source: https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/
  section: by-weighted-routes

testers-miss-the-canary:
  options: [order, path, weight]
  right: path
  section: by-weighted-routes
  run:
    cluster: &proxy { workers: 1, addOns: [ingress-controller], loadBalancers: [203.0.113.10] }
    files:
      swapped.yaml: |
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: { name: site }
        spec:
          parentRefs: [{ name: public }]
          rules:
            - matches: [{ headers: [{ name: X-Beta, value: "on" }] }]
              backendRefs: [{ name: canary, port: 80, weight: 100 }]
            - matches: [{ path: { value: /api } }]
              backendRefs: [{ name: stable, port: 80 }]
    setup: &gateway
      - *client
      - for pod in stable canary; do kubectl run $pod --image=hashicorp/http-echo:1.0 --port=80 --expose -- -listen=:80 -text=$pod; done
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata: { name: public }
          spec:
            gatewayClassName: workbook
            listeners: [{ name: http, port: 80, protocol: HTTP }]
      - sleep 10
    steps:
      - tail -4 swapped.yaml
      - kubectl apply -f swapped.yaml
      - sleep 2
      - "curl -s -H 'X-Beta: on' 203.0.113.10/ 203.0.113.10/api"
    marks: [^canary$, ^stable$]
    picture:
      view: requests
      apps: [{ name: canary }, { name: stable }]
      requests:
        [{ command: "curl -si -m 2 -H 'Host: shop.example' -H 'X-Beta: on' http://203.0.113.10/api", label: GET /api }]

switch-back:
  kind: command
  section: blue-green
  vary: { bad: [green, blue], good: [blue, green] }
  run:
    setup: [*blue, *green, *both, *client, "kubectl set selector service shop app=shop,color=<<bad>>", sleep 10]
    given: [kubectl get pods -l app=shop --show-labels, kubectl describe service shop | grep Selector]
    steps: [sleep 2, *visits]
    marks: [20 <<good>>]
    picture:
      view: requests
      apps: [{ name: blue }, { name: green }]
      requests: [{ service: shop, to: <<good>> }]
  mayChange: [Service default/shop spec.selector]
  mustSurvive: [Pod default/*, Service default/shop]
  conditions: [{ object: service/shop, field: spec.selector.color, equals: <<good>> }]
  limits: [{ object: service/shop, field: spec.selector.app, equals: shop, message: too-wide }]
  mayCreate: []
  right:
    - kubectl set selector service shop app=shop,color=<<good>>
    - kubectl patch svc shop -p '{"spec":{"selector":{"color":"<<good>>"}}}'
    - kubectl get svc shop -o yaml | sed s/<<bad>>/<<good>>/ | kubectl replace -f -
  wrong:
    - kubectl set selector service shop app=<<good>>
    - kubectl set selector service shop app=shop
    - kubectl set selector service shop color=<<good>>
    - kubectl label pod <<good>> live=yes; kubectl set selector svc shop app=shop,color=<<good>>,live=yes

widen-the-canary:
  kind: command
  section: by-replica-count
  vary: { percent: [40, 50], pods: [2, 3] }
  run:
    files: *tracks
    setup: *canary
    given: [kubectl get deployments]
    steps: [sleep 5, kubectl get deployments, *visits]
    marks: [^canary +<<pods>>/]
    picture:
      view: requests
      apps: [{ name: stable }, { name: canary }]
      requests: [{ service: shop }]
  mayChange: [Deployment default/canary spec.replicas]
  conditions:
    - { object: deployment/canary, field: status.readyReplicas, equals: <<pods>> }
    - { after: [sleep 30], holds: ready.shop == <<pods+3>> }
    - { objects: horizontalpodautoscalers, cel: "objects.all(hpa, hpa.spec.minReplicas == hpa.spec.maxReplicas)" }
  mustSurvive: [Pod default/stable-*]
  right:
    [
      kubectl scale deployment canary --replicas=<<pods>>,
      kubectl scale --replicas <<pods>> deploy/canary,
      "kubectl autoscale deploy canary --min=<<pods>> --max=<<pods>>",
    ]
  wrong:
    - kubectl scale deployment canary --replicas=4
    - kubectl scale deployment stable --replicas=1
    - kubectl scale deploy canary --replicas=<<pods>>; kubectl rollout restart deploy stable
    - kubectl scale deploy canary --replicas=<<pods>>; kubectl run extra --image=nginx:1.27 -l app=shop
    - kubectl scale deploy canary --replicas=<<pods>>; kubectl autoscale deploy stable --min=5 --max=5
    - kubectl autoscale deploy canary --min=<<pods>> --max=9; sleep 30

canary-gets-most:
  kind: fix
  section: by-weighted-routes
  vary: { percent: [10, 20], rest: [90, 80], ratio: [9, 4] }
  run:
    cluster: *proxy
    files:
      route.yaml: |
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: { name: site }
        spec:
          parentRefs: [{ name: public }]
          rules:
            - backendRefs:
                - name: stable
                  port: 80
                - name: canary
                  port: 80
                  weight: <<percent>>
    setup: *gateway
    steps: [sleep 2, "kubectl exec client -- curl -fsS '203.0.113.10/?[1-50]' 2>&1 | sort | uniq -c"]
    marks: [\d\d stable]
    picture:
      view: requests
      apps: [{ name: stable }, { name: canary }]
      requests:
        [
          {
            command: "curl -si -m 2 -H 'Host: shop.example' http://203.0.113.10/",
            label: GET /,
            to: { stable: <<rest>>, canary: <<percent>> },
          },
        ]
  conditions:
    - object: httproutes.gateway.networking.k8s.io/site
      cel: >-
        object.spec.rules.all(rule, size(rule.backendRefs) == 2 && rule.backendRefs.all(ref, ref.port == 80) &&
        rule.backendRefs.exists(stable, stable.name == 'stable' && rule.backendRefs.exists(canary,
        canary.name == 'canary' && stable.?weight.orValue(1) == <<ratio>> * canary.?weight.orValue(1))))
    - { command: kubectl exec client -- curl -s -d item=1 203.0.113.10/cart, matches: stable|canary }
  right:
    - { "name: stable": "name: stable\n          weight: <<rest>>" }
    - { "weight: <<percent>>": "weight: 1", "name: stable": "name: stable\n          weight: <<ratio>>" }
  wrong:
    - { "name: canary": "name: beta" }
    - { "weight: <<percent>>": "weight: 0" }
    - { "name: stable": "name: stable\n          weight: 100" }
    - {
        "name: stable": "name: stable\n          weight: <<rest>>",
        "- backendRefs": "- matches: [{ path: { type: Exact, value: / } }]\n      backendRefs",
      }
