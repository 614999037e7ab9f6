seven:
  claims: [000-71]
  asks: recall
  source: https://en.wikipedia.org/wiki/OSI_model
  options: [kinds, layer, machines]
  right: layer
  misconceptions: { kinds: every-balancer-reads-urls, machines: balancers-are-free }
  section: four-layers-in-every-request

mgw:
  claims: [000-64]
  asks: recall
  source: https://tech.meituan.com/2017/01/05/mgw.html
  options: [successor, name, router]
  right: successor
  misconceptions: { name: balancers-rewrite-addresses, router: routers-read-ports }
  section: all-four-layers-in-one-request

same-connection:
  claims: [000-69, 000-70]
  experiment: load-balancing-same-connection
  options: ["4,7", "3,4,7", "7"]
  right: "7"
  misconceptions: { "4,7": layer-4-balances-requests, "3,4,7": routers-read-ports }
  section: four-layers-in-every-request

new-client:
  claims: [000-67, 000-68]
  experiment: load-balancing-new-client
  options: ["2,3,4,7", "3,4,7", "4,7"]
  right: 3,4,7
  misconceptions: { "2,3,4,7": frames-come-from-afar, "4,7": routers-read-ports }
  section: bond-two-links

nat-reply:
  claims: [000-67]
  experiment: load-balancing-nat-reply
  options: [director, router, server]
  right: director
  misconceptions: { router: answers-go-straight, server: two-may-answer }
  section: lvs#nat-mode-rewrite-the-destination

needs-address:
  claims: [000-67, 003-86]
  experiment: load-balancing-needs-address
  options: [server, director, virtual]
  right: virtual
  misconceptions: { server: balancers-rewrite-addresses, director: answers-come-back }
  section: direct-routing-rewrite-only-the-frame

listener:
  kind: predict-run
  claims: [000-74]
  experiment: load-balancing-listener
  options: [program, rules, pod]
  right: rules
  misconceptions: { program: node-port-is-a-listener, pod: node-port-needs-a-pod }
  section: packet#way-in

empty-node:
  kind: predict-run
  claims: [000-74]
  experiment: load-balancing-empty-node
  options: [answers, refuses, silent]
  right: answers
  misconceptions: { refuses: node-port-needs-a-pod, silent: node-port-is-a-listener }
  section: from-outside
  run:
    cluster: { workers: 2 }
    setup:
      - kubectl run web --image=hashicorp/http-echo:1.0 --overrides='{"spec":{"nodeName":"worker-1"}}' -- -text=web
      - kubectl create service nodeport web --tcp=80:5678 --node-port=30080; kubectl set selector service web run=web
      - sleep 10
    steps:
      [kubectl get pod web -o 'custom-columns=NAME:.metadata.name, NODE:.spec.nodeName', curl -sS -m 2 worker-2:30080]
    marks: { answers: ^web$, refuses: 'curl: \(7\)', silent: 'curl: \(28\)' }

minion:
  claims: [000-74]
  source: https://kubernetes.io/docs/concepts/architecture/nodes/
  options: [pod, agent, node]
  right: node
  misconceptions: { pod: containers-are-balanced, agent: node-port-is-a-listener }
  section: from-outside

one-pod:
  kind: number
  claims: [000-06]
  experiment: load-balancing-one-pod
  unit: count
  right: 1
  misconceptions: [[2, containers-are-balanced]]
  section: endpoints
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - { name: app, image: "nginx:1.27" }
            - { name: side, image: "busybox:1.37", command: [sleep, "3600"] }
    setup: [kubectl apply -f pod.yaml, kubectl label pod app app=app, kubectl expose pod app --port=80, sleep 10]
    given: [kubectl get pods]
    steps:
      - kubectl describe service app | grep Endpoints
      - { observe: count, cel: "size(stdout.split(':80')) - 1" }
    marks: [Endpoints]
    picture: { view: rooms, pod: app }

no-controller:
  kind: predict-run
  claims: [000-79]
  experiment: load-balancing-no-controller
  options: [works, nothing, refused]
  right: nothing
  misconceptions: { works: ingress-works-alone, refused: any-port-will-do }
  section: ingress
  run:
    setup: [kubectl run web --image=nginx:1.27 --port=80 --expose, sleep 10]
    steps:
      - kubectl create ingress web --rule='web.example/*=web:80'
      - sleep 60
      - kubectl get ingress web
      - "curl -sS -m 2 -H 'Host: web.example' worker-1"
    marks: { works: Welcome to nginx, nothing: 'web\.example +80 ', refused: "^[Ee]rror" }

second-address:
  kind: predict-run
  claims: [000-73, 000-77]
  experiment: load-balancing-second-address
  options: [works, shares, waits]
  right: waits
  misconceptions: { works: balancers-are-free, shares: ingress-works-alone }
  section: from-outside
  run:
    cluster: { workers: 1, loadBalancers: [203.0.113.10] }
    setup: [kubectl create service loadbalancer first --tcp=80, sleep 5]
    steps: [kubectl create service loadbalancer second --tcp=80, sleep 60, kubectl get services first second]
    marks:
      { works: '^second .* 203\.0\.113\.(?!10 )', shares: '^second .* 203\.0\.113\.10 ', waits: ^second .*<pending> }

kept-open:
  kind: predict-run
  claims: [000-69]
  options: [single, turns, random]
  right: single
  misconceptions: { turns: layer-4-balances-requests, random: layer-4-balances-requests }
  section: one-pod-gets-everything
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl create deployment api --image=gcr.io/google-samples/hello-app:1.0 --replicas=3
      - kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 86400
      - kubectl expose deployment api --port=80 --target-port=8080
      - sleep 15
      - kubectl exec client -- curl -s 'http://api/?[1-30]' | grep Hostname | sort -u | wc -l
    matches: '^\s*1\s*$'

headless:
  kind: predict-run
  options: [turns, fails, single]
  right: single
  misconceptions: { turns: headless-balances }
  section: client-side-balancing
  run:
    files:
      api.yaml: &echo |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: api, labels: { app: api } }
        spec:
          replicas: 3
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec:
              containers:
                - name: api
                  image: hashicorp/http-echo:1.0
                  args: ["-listen=:8080", "-text=$(POD)"]
                  env: [{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
    setup:
      - kubectl apply -f api.yaml
      - &headless kubectl expose deployment api --port=80 --target-port=8080 --cluster-ip=None
      - &client kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 3600; sleep 10
    steps:
      - kubectl get service api
      - kubectl exec client -- curl -sS 'api:8080/?[1-30]' | uniq -c
    marks: [30 api-]
    picture: &service { view: spread, service: Service, servers: [{ name: api }] }

scale-up:
  source: https://kubernetes.io/blog/2018/11/07/grpc-load-balancing-on-kubernetes-without-tears/
  options: [ready, reconnect, sync]
  right: reconnect
  misconceptions: { ready: layer-4-balances-requests, sync: layer-4-balances-requests }
  section: one-pod-gets-everything

by-path:
  claims: [000-70]
  source: https://kubernetes.io/blog/2018/11/07/grpc-load-balancing-on-kubernetes-without-tears/
  options: [proxy, selectors, tcp]
  right: proxy
  misconceptions: { selectors: every-balancer-reads-urls, tcp: every-balancer-reads-urls }
  section: four-layers-in-every-request

nginx-retry:
  kind: predict-run
  options: [error, refused, other]
  right: other
  misconceptions: { refused: ingress-l7/one-connection }
  section: weights-and-failover-with-nginx
  run:
    cluster: { workers: 1 }
    commands:
      - for n in a b; do kubectl run $n --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=$n; done
      - kubectl create configmap proxy --from-literal=default.conf='upstream u { server a:5678; server b:5678; } server { location / { proxy_pass http://u; } }'
      - kubectl run proxy --image=nginx:1.27 --port=80 --expose --overrides='{"spec":{"volumes":[{"name":"c","configMap":{"name":"proxy"}}],"containers":[{"name":"proxy","image":"nginx:1.27","volumeMounts":[{"name":"c","mountPath":"/etc/nginx/conf.d"}]}]}}' --override-type=strategic
      - kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 86400
      - sleep 15
      - kubectl delete pod a
      - sleep 2
      - kubectl exec client -- curl -s 'http://proxy/?[1-4]' | xargs
    matches: '^b b b b\s*$'

nginx-stale:
  kind: predict-run
  options: [follows, fails, falls-back]
  right: fails
  misconceptions: { falls-back: headless-balances }
  section: choose-the-pods-directly
  run:
    files:
      default.conf: server { location / { proxy_pass http://api:8080; } }
      api.yaml: *echo
      proxy.yaml: &nginx |
        apiVersion: v1
        kind: Pod
        metadata: { name: proxy }
        spec:
          volumes: [{ name: config, configMap: { name: proxy } }]
          containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
    setup:
      - kubectl apply -f api.yaml
      - kubectl expose deployment api --port=8080 --cluster-ip=None
      - *client
      - kubectl create configmap proxy --from-file=default.conf; kubectl apply -f proxy.yaml; sleep 8
    steps:
      - kubectl rollout restart deployment api
      - sleep 45
      - kubectl exec client -- curl -fsS <<pod/proxy>>/before-reload
      - kubectl exec proxy -- nginx -s reload 2>/dev/null; sleep 2
      - kubectl exec client -- curl -fsS <<pod/proxy>>/after-reload
    marks: ["50[24]", ^api-]
    picture: { view: spread, proxy: nginx, servers: [{ name: api }], only: before-reload }

haproxy-check:
  kind: predict-run
  options: [removes, keeps, retries]
  right: keeps
  section: health-checks-with-haproxy
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl run a --image=workbook.example/web-app --port=8080 --env=HTTP_PATHS=/=500 --expose
      - kubectl create configmap proxy --from-literal=haproxy.cfg="$(printf 'listen l\n bind :80\n mode http\n server a a:8080 check\n#')"
      - kubectl run proxy --image=haproxy:3.0 --port=80 --expose --overrides='{"spec":{"volumes":[{"name":"c","configMap":{"name":"proxy"}}],"containers":[{"name":"proxy","image":"haproxy:3.0","volumeMounts":[{"name":"c","mountPath":"/usr/local/etc/haproxy"}]}]}}' --override-type=strategic
      - kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 86400
      - sleep 15
      - kubectl exec client -- curl -s -o /dev/null -w '%{http_code}' http://proxy/
    matches: "^500"

least-connections:
  source: https://nginx.org/en/docs/http/load_balancing.html
  options: [round-robin, random, least]
  right: least
  section: least-connections
  run:
    files:
      default.conf: |
        upstream turns { server fast-1:5678; server fast-2:5678; server slow:5678; }
        upstream least { least_conn; server fast-1:5678; server fast-2:5678; server slow:5678; }
        server {
          listen 80;
          location /round-robin { proxy_pass http://turns; }
          location /least-connections { proxy_pass http://least; }
        }
      proxy.yaml: *nginx
      count-responses.sh: |
        for n in $(seq 36); do kubectl exec proxy -- curl -s localhost/$1 & sleep 0.3; done | sort | uniq -c
    setup:
      - for n in 1 2; do kubectl run fast-$n --image=hashicorp/http-echo:1.0 --port=5678 --expose --env=LATENCY_MS=300 -- -text=fast-$n; done
      - kubectl run slow --image=hashicorp/http-echo:1.0 --port=5678 --expose --env=LATENCY_MS=3000 -- -text=slow
      - sleep 2; kubectl create configmap proxy --from-file=default.conf; kubectl apply -f proxy.yaml; sleep 12
    steps: [sh count-responses.sh round-robin, sh count-responses.sh least-connections]
    marks: [12 slow, " [1-4] slow"]
    picture: { view: spread, proxy: least_conn, servers: [{ name: fast }, { name: slow }], only: least }

many-clients:
  options: [ten, two, five]
  right: two
  misconceptions: { ten: layer-4-balances-requests }
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  section: one-pod-gets-everything
  run:
    files: { api.yaml: *echo }
    setup:
      - kubectl apply -f api.yaml; kubectl scale deployment api --replicas=10
      - &expose kubectl expose deployment api --port=80 --target-port=8080
      - *client
    steps:
      - kubectl exec client -- curl -sS 'api/?[1-6]' | uniq -c
      - kubectl exec client -- curl -sS 'api/?[1-18]' | uniq -c
    marks: [6 api-, 18 api-]
    picture: *service

idle-replicas:
  options: [keep-alive, layer, selector]
  right: selector
  section: endpoints
  run:
    files: { api.yaml: *echo }
    setup:
      - kubectl apply -f api.yaml
      - *client
      - kubectl label pod <<podOf/api>> debug=on
      - kubectl expose deployment api --port=80 --target-port=8080 --selector=debug=on; sleep 2
    steps:
      - "kubectl exec client -- curl -sS -H 'Connection: close' 'api/?[1-12]' | uniq -c"
      - kubectl describe service api | grep -e Selector -e Endpoints
      - kubectl get pods -l app=api -L debug
    marks: ['debug=on(?=\nEndpoints: +[\d.]+:8080$)', " on$"]
    picture: *service

headless-port:
  options: [port, name, proxy]
  right: port
  section: choose-the-pods-directly
  run:
    files: { api.yaml: *echo }
    setup: [kubectl apply -f api.yaml, *headless, *client]
    steps: ["kubectl exec client -- curl -sS api:8080", kubectl exec client -- curl -sS api]
    marks: [^api-, "curl: .7"]
    picture: { view: journey, packet: TCP }

pooled-proxy:
  options: [even, single, clients]
  right: single
  misconceptions: { even: layer-4-balances-requests }
  source: https://kubernetes.io/blog/2018/11/07/grpc-load-balancing-on-kubernetes-without-tears/
  section: choose-the-pods-directly

proxy-at-layer-four:
  options: [algorithm, addresses, layer]
  right: layer
  section: part-3-a-server-for-each-request
  run:
    cluster: { workers: 1 }
    setup:
      - for pod in a b; do kubectl run $pod --image=gcr.io/google-samples/hello-app:1.0 --port=8080 --expose; done
      - |-
        cat > haproxy.cfg <<'EOF'
        defaults
          timeout connect 1s
          timeout client 30s
          timeout server 30s
        EOF
      - |-
        for mode in tcp:8004 http:8007; do cat >> haproxy.cfg <<EOF
        frontend ${mode%:*}
          mode ${mode%:*}
          bind :${mode#*:}
          default_backend ${mode%:*}-pods
        backend ${mode%:*}-pods
          mode ${mode%:*}
          balance roundrobin
          server a a:8080
          server b b:8080
        EOF
        done
      - kubectl create configmap proxy --from-file=haproxy.cfg; sleep 5
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: proxy }
        spec:
          containers:
            - { name: client, image: "curlimages/curl:8.16.0", command: [sleep, "600"] }
            - { name: proxy, image: "haproxy:3.0", volumeMounts: [{ name: config, mountPath: /usr/local/etc/haproxy }] }
          volumes: [{ name: config, configMap: { name: proxy } }]
        EOF
      - sleep 10
    steps:
      - "kubectl exec proxy -c client -- curl -s 'localhost:8004/?[1-4]' | grep Hostname | sort | uniq -c # mode tcp"
      - "kubectl exec proxy -c client -- curl -s 'localhost:8007/?[1-4]' | grep Hostname | sort | uniq -c # mode http"
    marks: ["4 Hostname: a", "2 Hostname: a", "2 Hostname: b"]

reach-several-pods:
  kind: command
  section: one-pod-gets-everything
  vary: { count: [12, 20] }
  run:
    setup:
      &api [kubectl create deployment api --image=gcr.io/google-samples/hello-app:1.0 --replicas=3, *expose, *client]
    given: ["kubectl exec client -- curl -s 'api/?[1-<<count>>]' | grep Hostname | uniq -c"]
    picture: *service
    givenPicture: { view: requests, apps: [{ name: api }], requests: [{ service: api }] }
  prints: ['(api-\w+-\w{5})[^]*(?!\1)api-\w+-\w{5}']
  sends: ["> service/api:80$[^]*> service/api:80$"]
  conditions:
    # The trace has only connections, one of them from the situation. Requests that share one are counted in the output.
    - holds: >-
        events.filter(e, e.facts.?kind.orValue('') == 'TCP S' && e.facts.decision == 'delivered').size() > <<count>> ||
        commands[0].stdout.split('\n').filter(line, line.contains('api-'))
        .map(line, line.matches('^ *[0-9]+ ') ? int(line.find('[0-9]+')) : 1).sum() >= <<count>>
      message: fewer
  mayCreate: []
  right:
    - "kubectl exec client -- curl -s -H 'Connection: close' 'api/?[1-<<count>>]' | grep Hostname | sort | uniq -c"
    - for i in $(seq <<count>>); do kubectl exec client -- curl -s api; done
    - kubectl exec client -- sh -c 'for i in $(seq <<count>>); do wget -qO- api; done' | awk '/Hostname/ {print $2}'
    - for i in 1 2 3 4; do kubectl exec client -- curl -s 'api/?[1-5]'; done
    - seq <<count>> | xargs -I{} kubectl exec client -- curl -s api
    - kubectl exec client -- sh -c 'for i in $(seq <<count>>); do curl -s api & done; wait'
  wrong:
    - "kubectl exec client -- curl -s 'api/?[1-40]'"
    - kubectl get pods
    - "kubectl get pods -l app=api -o name | sed 's|pod/|Hostname: |'"
    - for ip in $(kubectl get pods -l app=api -o jsonpath={..podIP}); do kubectl exec client -- curl -s "$ip:8080/?[1-7]"; done
    - for i in $(seq 6); do kubectl exec client -- curl -s api; done

name-the-pods:
  kind: command
  section: choose-the-pods-directly
  vary: { name: [api-pods, backends] }
  run:
    setup: *api
    given: [kubectl get deployments]
    steps: [sleep 2, kubectl exec client -- nslookup <<name>>.default.svc.cluster.local | grep -v Name]
    marks: [10\.244\., 10\.244\., 10\.244\.]
  conditions:
    - { object: service/<<name>>, field: spec.clusterIP, equals: None }
    - { object: service/<<name>>, cel: "object.spec.selector == {'app': 'api'}", message: selector }
    - object: service/<<name>>
      cel: "!has(object.spec.ports) || object.spec.ports.exists(port, port.targetPort == 8080 && port.protocol == 'TCP')"
      message: port
  right:
    - kubectl expose deployment api --name=<<name>> --port=8080 --cluster-ip=None
    - kubectl expose deploy/api --cluster-ip None --name <<name>>
    - kubectl create service clusterip <<name>> --clusterip=None --tcp=8080; kubectl set selector svc <<name>> app=api
    - kubectl expose service api --name=<<name>> --port=8080 --cluster-ip=None
  wrong:
    - kubectl expose deployment api --name=<<name>> --port=8080
    - kubectl create service clusterip <<name>> --clusterip=None --tcp=8080
    - kubectl expose $(kubectl get rs -o name) --name=<<name>> --port=8080 --cluster-ip=None
    - kubectl expose deployment api --name=<<name>> --port=80 --cluster-ip=None
    - kubectl expose deployment api --name=<<name>> --port=8080 --protocol=UDP --cluster-ip=None

take-turns:
  kind: fix
  section: choose-the-pods-directly
  vary: { name: [api-pods, api-direct] }
  run:
    files:
      default.conf: |
        server {
          listen 80;
          location / {
            proxy_pass http://api;
          }
        }
      proxy.yaml: *nginx
      api.yaml: *echo
    setup:
      - kubectl apply -f api.yaml
      - kubectl expose deployment api --port=80 --target-port=8080
      - kubectl expose deployment api --name=<<name>> --port=8080 --cluster-ip=None
      - *client
    given: [kubectl get services -l app=api]
    steps:
      - sleep 8
      - kubectl exec client -- curl -fsS '<<pod/proxy>>/?[1-9]' || kubectl logs proxy | grep -m1 -e error -e emerg
    marks: ['^(api-.+)\n(?!\1)(.+)\n(?!\1|\2)(.+)(?=(\n\1\n\2\n\3){2})'] # three Pods, and twice more in that order
    picture: &proxied { view: spread, proxy: nginx, service: Service, servers: [{ name: api }] }
    givenPicture: *proxied
  apply: [kubectl create configmap proxy --from-file=default.conf, kubectl apply -f proxy.yaml]
  conditions:
    - { command: cat default.conf, cel: "!stdout.matches('(?m)^[^#\\\\n]*10[.-]244[.-]')", message: addresses }
    - command: kubectl exec client -- curl -s -d item=1 "$(kubectl get pod proxy -o jsonpath={.status.podIP})/cart/[1-6]"
      matches: ^(api-.+)\n(?!\1)(.+)\n(?!\1|\2)(.+)\n\1\n\2\n\3$
  right:
    - { "//api;": "//<<name>>:8080;" }
    - { "//api;": "//<<name>>.default.svc.cluster.local:8080/;" }
    - { "server {": "upstream api { server <<name>>:8080; }\nserver {" }
    - { "server {": "upstream api { zone api 64k; server <<name>>:8080; }\nserver {" }
    - { "server {": "upstream api { least_conn; server <<name>>:8080 max_fails=0; }\nserver {" }
  wrong:
    - { "//api;": "//<<name>>;" }
    - { "//api;": "//api:80;" }
    - {
        "server {": "upstream api { server 10.244.0.2:8080; server 10.244.0.3:8080; server 10.244.0.4:8080; }\nserver {",
      }
    - { "//api;": "//<<name>>:8080;", "location /": "location = /" }
