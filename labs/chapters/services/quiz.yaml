pods-replaced:
  kind: predict-run
  options: [changes, stays, lost]
  right: stays
  misconceptions: { changes: address-follows-the-pods }
  section: how-a-service-tracks-its-pods
  run:
    commands:
      - kubectl run client --image=busybox:1.37 -- sleep 86400
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 2
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
                tier: backend
            spec:
              containers:
                - name: app
                  image: gcr.io/google-samples/hello-app:1.0
                  ports:
                    - name: http
                      containerPort: 8080
        EOF
      - sleep 20
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          selector:
            app: web
          ports:
            - port: 80
              targetPort: 8080
        EOF
      - sleep 5
      - kubectl get service web -o jsonpath='{.spec.clusterIP}' > address
      - kubectl delete pods -l app=web
      - sleep 20
      - kubectl exec client -- wget -qO- -T 2 http://$(cat address)
    matches: ^Hello, world!

which-port:
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [port, target, node]
  right: port
  section: create-a-service

no-target-port:
  kind: predict-run
  options: [detected, rejected, refused]
  right: refused
  misconceptions: { detected: target-port-is-detected }
  section: create-a-service
  run:
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: web }
        spec:
          selector: { app: web }
          ports:
            - port: 80
    setup:
      - kubectl run web --image=gcr.io/google-samples/hello-app:1.0 --labels=app=web
      - kubectl run client --image=busybox:1.37 -- sleep 86400
      - sleep 10
    given: [cat service.yaml]
    steps:
      - kubectl apply -f service.yaml
      - sleep 2
      - kubectl describe service web | grep TargetPort
      - kubectl exec client -- wget -qO- http://web
    marks: [Connection refused]
    picture:
      view: requests
      apps: [{ name: web }]
      requests: [{ to: web, command: "kubectl exec client -- wget -qO- -T 2 http://web" }]

selector-typo:
  kind: predict-run
  options: [empty, name, rejected]
  right: empty
  misconceptions: { name: service-finds-deployment-by-name }
  section: when-a-service-does-not-respond
  run:
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: web }
        spec:
          selector: { app: wbe }
          ports:
            - port: 80
    setup: [kubectl create deployment web --image=nginx:1.27, sleep 10]
    given: [cat service.yaml]
    steps: [kubectl apply -f service.yaml, sleep 2, kubectl describe service web | grep Endpoints]
    marks: ["^Endpoints: *(<none>)?$"]
    picture:
      view: requests
      apps: [{ name: web }]
      requests: [{ service: web }]

other-namespace:
  kind: predict-run
  options: [short, qualified, impossible]
  right: qualified
  misconceptions: { impossible: namespaces-block-traffic }
  section: call-it-by-name
  run:
    commands:
      - kubectl run client --image=busybox:1.37 -- sleep 86400
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 2
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
                tier: backend
            spec:
              containers:
                - name: app
                  image: gcr.io/google-samples/hello-app:1.0
                  ports:
                    - name: http
                      containerPort: 8080
        EOF
      - sleep 20
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          selector:
            app: web
          ports:
            - port: 80
              targetPort: 8080
        EOF
      - sleep 5
      - kubectl create namespace shop
      - sleep 1
      - kubectl run client -n shop --image=busybox:1.37 -- sleep 86400
      - sleep 10
      - kubectl exec client -n shop -- sh -c 'wget -qO- -T 2 http://web 2>&1; wget -qO- -T 2 http://web.default'
    matches: bad address[^]*Hello, world!

no-cloud:
  kind: predict-run
  options: [rejected, node, pending]
  right: pending
  misconceptions: { node: load-balancer-is-built-in }
  section: reach-a-service-from-outside
  run:
    setup: &served
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - kubectl expose deployment web --port=80
      - sleep 10
    steps:
      - kubectl expose deployment web --name=public --port=80 --type=LoadBalancer
      - sleep 120
      - kubectl get service public
    marks: [<pending>]

read-the-ports:
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [service, node, pod]
  right: node
  section: reach-a-service-from-outside

database-type:
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [cluster, node, balancer]
  right: cluster
  section: choose-an-entry-point

scale-up:
  source: https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/
  options: [apply, restart, nothing]
  right: nothing
  section: how-a-service-tracks-its-pods
  run:
    setup:
      - kubectl create deployment web --image=gcr.io/google-samples/hello-app:1.0 --replicas=2
      - kubectl expose deployment web --port=80 --target-port=8080
      - kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 3600
      - sleep 10
    given:
      - &visits "kubectl exec client -- curl -s -H 'Connection: close' 'web/?[1-30]' | grep Host | sort -u | wc -l # Pods that respond"
    steps: [kubectl scale deployment web --replicas=5, sleep 5, *visits]
    marks: [^ *5$]
    givenPicture: { view: requests, apps: [{ name: web }], requests: [{ service: web }] }
    picture: { view: requests, apps: [{ name: web }], requests: [{ service: web }] }

stray-pod:
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [included, ignored, replaces]
  right: included
  section: when-a-service-does-not-respond
  run:
    setup: *served
    given: [kubectl describe service web | grep Endpoints]
    steps:
      - kubectl run test --image=nginx:1.27 --labels=app=web
      - sleep 5
      - kubectl describe service web | grep Endpoints
    marks: [":80,.*:80,.*:80$"]
    givenPicture: { view: requests, apps: [{ name: web }], requests: [{ service: web }] }
    picture: { view: requests, apps: [{ name: web }, { name: test }], requests: [{ service: web }] }

read-the-endpoints:
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  options: [selector, client, target]
  right: target
  section: when-a-service-does-not-respond

read-the-labels:
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [missing, extra, owner]
  right: missing
  section: when-a-service-does-not-respond

node-port-inside:
  options: [type, port, target]
  right: port
  section: reach-a-service-from-outside
  run:
    setup:
      - kubectl run menu --image=gcr.io/google-samples/hello-app:1.0 --labels=app=menu
      - kubectl create service nodeport menu --tcp=80:8080 --node-port=30080
      - kubectl run client --image=busybox:1.37 -- sleep 86400
      - sleep 10
    steps:
      - kubectl exec client -- wget -qO- -T 2 http://menu:8080
      - kubectl exec client -- wget -qO- http://menu:80
    marks: [^wget, "Hello, world"]

call-from-outside:
  kind: command
  vary: { app: [shop, blog], port: [80, 9000], nodePort: [31500, 30420] }
  section: reach-a-service-from-outside
  run:
    setup:
      - kubectl run <<app>> --image=gcr.io/google-samples/hello-app:1.0 --labels=app=<<app>>
      - kubectl create service nodeport <<app>> --tcp=<<port>>:8080 --node-port=<<nodePort>>
      - sleep 10
    given: [kubectl get service <<app>>]
  prints: ["Hello, world"]
  sends: ['^tcp terminal > node/\S+:<<nodePort>>$']
  right:
    - curl http://worker-1:<<nodePort>>
    - curl -s worker-1:<<nodePort>>/
    - curl 192.168.64.3:<<nodePort>>
    - wget -qO- worker-1:<<nodePort>>
  wrong:
    - curl worker-1:<<port>>
    - kubectl port-forward pod/<<app>> 7000:8080 & sleep 1; curl localhost:7000
    - ssh worker-1 curl -s $(kubectl get svc <<app>> -o jsonpath={.spec.clusterIP}):<<port>>
    - ssh worker-1 curl -s worker-1:<<nodePort>>

call-another-namespace:
  kind: command
  vary: { app: [api, cart], namespace: [shop, sales] }
  section: call-it-by-name
  run:
    setup:
      - kubectl create namespace <<namespace>>
      - kubectl run client --image=busybox:1.37 -- sleep 86400
      - kubectl create deployment <<app>> -n <<namespace>> --image=gcr.io/google-samples/hello-app:1.0
      - kubectl expose deployment <<app>> -n <<namespace>> --port=80 --target-port=8080
      - sleep 10
    given: [kubectl get services -n <<namespace>>, kubectl exec client -- wget -qO- <<app>>]
  prints: ["Hello, world"]
  sends: [^tcp pod/client > service/<<namespace>>/<<app>>:80$]
  mayCreate: []
  right:
    - kubectl exec client -- wget -qO- <<app>>.<<namespace>>
    - kubectl exec -it client -- wget -O - http://<<app>>.<<namespace>>.svc.cluster.local:80
    - kubectl exec client -- wget -qO- $(kubectl get svc <<app>> -n <<namespace>> -o jsonpath={.spec.clusterIP})
  wrong:
    - kubectl exec client -n <<namespace>> -- wget -qO- <<app>>
    - kubectl exec client -- wget -qO- <<namespace>>.<<app>>
    - kubectl exec client -- wget -qO- $(kubectl get pods -n <<namespace>> -o jsonpath={..podIP}):8080

join-the-service:
  kind: command
  vary: { app: [cart, menu], label: [tier=web, env=live] }
  section: when-a-service-does-not-respond
  run:
    setup:
      - kubectl run <<app>> --image=nginx:1.27 --labels=app=<<app>>,team=shop
      - kubectl expose pod <<app>> --port=80 --selector=app=<<app>>,<<label>>
      - sleep 10
    given: [kubectl describe service <<app>> | grep Selector, kubectl get pods --show-labels]
    steps: [sleep 2, kubectl describe service <<app>> | grep Endpoints]
    marks: [":80$"]
    givenPicture: { view: requests, apps: [{ name: <<app>> }], requests: [{ service: <<app>> }] }
    picture: { view: requests, apps: [{ name: <<app>> }], requests: [{ service: <<app>> }] }
  mayChange: [Pod default/<<app>> metadata.labels]
  conditions: [{ command: kubectl get pod <<app>> --show-labels, contains: <<label>> }]
  limits: [{ object: pod/<<app>>, field: metadata.labels.team, equals: shop }]
  mayCreate: []
  right:
    - kubectl label pod <<app>> <<label>>
    - kubectl label pods -l app=<<app>> <<label>> --overwrite
  wrong:
    - kubectl label pod <<app>> team-
    - kubectl label service <<app>> <<label>>
    - kubectl label pod <<app>> <<label>> team-
    - kubectl label pod,service <<app>> <<label>>

refused-connection:
  kind: fix
  vary: { app: [quotes, prices], port: [3000, 5000] }
  section: when-a-service-does-not-respond
  run:
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: <<app>> }
        spec:
          selector: { app: <<app>> }
          ports:
            - port: 80
              targetPort: 8080
    setup:
      - kubectl run <<app>> --image=gcr.io/google-samples/hello-app:1.0 --labels=app=<<app>> --env=PORT=<<port>>
      - kubectl run client --image=busybox:1.37 -- sleep 86400
      - sleep 10
    given: [kubectl logs <<app>>]
    steps: [sleep 2, kubectl exec client -- wget -qO- -T 2 http://<<app>>]
    marks: ["Hello, world"]
    givenPicture:
      {
        view: requests,
        apps: [{ name: <<app>> }],
        requests: [{ to: <<app>>, command: "kubectl exec client -- wget -qO- -T 2 http://<<app>>" }],
        facts: { pod: { source: pods, value: Port, look: kubectl describe pods, hides: [labels, sockets, policy] } },
      }
    picture:
      {
        view: requests,
        apps: [{ name: <<app>> }],
        requests: [{ to: <<app>>, command: "kubectl exec client -- wget -qO- -T 2 http://<<app>>" }],
      }
  limits: [{ object: service/<<app>>, field: spec.type, equals: ClusterIP }]
  right: [{ "targetPort: 8080": "targetPort: <<port>>" }]
  wrong:
    - { "port: 80": "port: <<port>>" }
    - { "8080": "80" }
    - { "targetPort: 8080": "targetPort: <<port>>\n  type: NodePort" }
    - { "targetPort: 8080": "targetPort: <<port>>", "spec:": "spec:\n  externalIPs: [203.0.113.9]" }
