no-controller:
  kind: predict-run
  claims: [000-79, 004-08]
  experiment: ingress-no-controller
  options: [refused, nothing, reached]
  right: nothing
  misconceptions: { refused: object-is-enough, reached: object-is-enough }
  section: the-ingress-and-its-controller

node-port:
  kind: predict-run
  claims: [003-148]
  experiment: ingress-node-port
  options: [reached, refused, redirected]
  right: reached
  misconceptions: { refused: opens-node-ports, redirected: opens-node-ports }
  section: services#reach-a-service-from-outside

no-class:
  kind: predict-run
  claims: [003-150]
  experiment: ingress-no-class
  options: [nobody, both, older]
  right: nobody
  misconceptions: { both: object-is-enough, older: first-rule-wins }
  section: the-ingress-and-its-controller
  run:
    cluster: { workers: 1, addOns: [ingress-controller, aws-load-balancer-controller], loadBalancers: [203.0.113.10] }
    setup:
      - kubectl create service nodeport wiki --tcp=80
      - kubectl create ingress one --rule=b.example/=wiki:80 --class=workbook
      - kubectl create ingress two --rule=c.example/=wiki:80 --class=alb
        --annotation=alb.ingress.kubernetes.io/scheme=internet-facing
      - sleep 10
    given: [kubectl get ingressclasses -o name]
    steps:
      - kubectl create ingress without --rule=a.example/=wiki:80
      - sleep 30
      - kubectl get ingresses
    marks: [without +<none> +a.example +80]

cluster-ip:
  claims: [003-143, 003-151]
  experiment: ingress-cluster-ip
  options: [node-port, balancer, works]
  right: works
  misconceptions: { node-port: always-node-port, balancer: always-node-port }
  section: gateway-api

prefix:
  kind: predict-run
  claims: [003-157, 003-161]
  experiment: ingress-prefix
  facts: { path: /foobar }
  options: [foo, rest, nobody]
  right: rest
  misconceptions: { foo: prefix-is-text, nobody: prefix-is-text }
  variants:
    - facts: { path: /foo/bar }
      options: [foo, rest, nobody]
      right: foo
      misconceptions: { rest: prefix-is-text, nobody: prefix-is-text }
    - facts: { path: /Foo }
      options: [foo, rest, nobody]
      right: rest
      misconceptions: { foo: prefix-is-text, nobody: prefix-is-text }
  section: load-balancing#ingress
  run:
    cluster: &proxy { workers: 1, addOns: [ingress-controller], loadBalancers: [203.0.113.10] }
    setup:
      - for pod in foo rest; do kubectl run $pod --image=hashicorp/http-echo:1.0 --port=80 --expose -- -listen=:80 -text=$pod; done
      - kubectl create ingress site --class=workbook --rule='/foo*=foo:80' --rule='/*=rest:80'
      - sleep 10
    given: [kubectl describe ingress site | grep :80]
    steps: [curl -s 203.0.113.10<<path>>]
    marks: { foo: ^foo$, rest: ^rest$, nobody: 404 Not Found }
    picture:
      view: requests
      apps: [{ name: foo }, { name: rest }]
      requests: [{ command: "curl -si -m 2 -H 'Host: shop.example' http://203.0.113.10<<path>>", label: GET <<path>> }]

star:
  kind: predict-run
  claims: [003-161]
  experiment: ingress-star
  options: [partners, nobody, first-label]
  right: nobody
  misconceptions: { partners: star-is-everything, first-label: star-is-everything }

status:
  kind: number
  claims: [003-142]
  experiment: ingress-status
  facts: { fault: no Pod is ready }
  unit: count
  right: 503
  misconceptions: [[502, error-is-an-error]]
  variants:
    - facts:
        fault: the Service names a port on which the program does not listen
      unit: count
      right: 502
      misconceptions: [[503, error-is-an-error]]
    - facts: { fault: no rule has this host }
      unit: count
      right: 404
      misconceptions: [[503, error-is-an-error]]
  section: proxy-errors

forged:
  claims: [003-162]
  experiment: ingress-forged
  options: [first, sender, last]
  right: last
  misconceptions: { first: header-is-the-visitor, sender: one-connection }

sender:
  kind: predict-run
  claims: [003-158, 003-159]
  experiment: ingress-sender
  options: [proxy, visitor, service]
  right: proxy
  misconceptions: { visitor: one-connection, service: always-node-port }
  section: proxy-errors
  run:
    cluster: *proxy
    setup:
      - kubectl run web --image=nginx:1.27 --port=80 --expose
      - kubectl create ingress site --class=workbook --rule='/*=web:80'
      - sleep 15
    steps:
      - curl -s -o /dev/null 203.0.113.10
      - kubectl logs web --tail=1
      - kubectl get pods -A -o wide | grep ingress
    marks: ["^10.244.0.2 ", "ingress-controller.* 10.244.0.2 "]

groups:
  kind: number
  claims: [003-155]
  asks: reason
  experiment: ingress-groups
  facts: { paths: 5, services: 3 }
  unit: count
  right: 3
  misconceptions: [[5, group-per-path]]
  variants:
    - { facts: { paths: 8, services: 2 }, unit: count, right: 2, misconceptions: [[8, group-per-path]] }
    - { facts: { paths: 6, services: 4 }, unit: count, right: 4, misconceptions: [[6, group-per-path]] }
  section: controllers-that-configure-a-cloud-load-balancer

listeners:
  kind: number
  claims: [003-156]
  asks: reason
  experiment: ingress-rules-in-all
  unit: count
  right: 10
  misconceptions: [[5, rule-stands-alone]]
  section: controllers-that-configure-a-cloud-load-balancer

missing-service:
  claims: [003-132]
  experiment: ingress-missing-service
  options: [refused, told, other]
  right: told
  misconceptions: { refused: object-is-enough, other: first-rule-wins }
  section: proxy-errors

protocol:
  claims: [002-03, 003-132]
  asks: reason
  experiment: ingress-protocol
  options: [works, fails, with-tls]
  right: fails
  misconceptions: { works: any-protocol, with-tls: any-protocol }
  section: gateway-api

state:
  claims: [000-79]
  asks: recall
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  options: [removed, growing, frozen]
  right: frozen
  misconceptions: { removed: object-is-enough, growing: any-protocol }
  section: the-ingress-and-its-controller

retired:
  claims: [000-79, 004-08]
  asks: recall
  source: https://kubernetes.io/blog/2025/11/11/ingress-nginx-retirement/
  options: [default, retired, renamed]
  right: retired
  misconceptions: { default: object-is-enough, renamed: object-is-enough }
  section: the-ingress-and-its-controller

alb:
  claims: [003-152, 003-153]
  asks: recall
  source: https://kubernetes-sigs.github.io/aws-load-balancer-controller/
  options: [aws-controller, alb-controller, cloud-manager]
  right: aws-controller
  misconceptions: { alb-controller: rule-stands-alone, cloud-manager: object-is-enough }
  section: controllers-that-configure-a-cloud-load-balancer

weights:
  source: https://gateway-api.sigs.k8s.io/reference/spec/
  options: [half, quarter, percent]
  right: quarter
  section: by-weighted-routes
  run:
    cluster: *proxy
    setup:
      - kubectl create deployment old --image=hashicorp/http-echo:1.0 -- /http-echo -text=old
      - kubectl create deployment new --image=hashicorp/http-echo:1.0 --replicas=3 -- /http-echo -text=new
      - for name in old new; do kubectl expose deployment $name --port=80 --target-port=5678; done
      - kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 3600
      - &gateway
        apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata: { name: edge }
          spec:
            gatewayClassName: workbook
            listeners: [{ name: http, port: 80, protocol: HTTP }]
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: site }
          spec:
            parentRefs: [{ name: edge }]
            rules: [{ backendRefs: [{ name: old, port: 80, weight: 3 }, { name: new, port: 80, weight: 1 }] }]
      - sleep 10
    given: [kubectl get deployments]
    steps: ["kubectl exec client -- curl -s '203.0.113.10/?[1-100]' | sort | uniq -c"]
    marks: [' (1[7-9]|2\d|3[0-3]) new']
    picture:
      view: requests
      apps: [{ name: old }, { name: new }]
      requests:
        [
          {
            command: "curl -si -m 2 -H 'Host: shop.example' http://203.0.113.10/",
            label: GET /,
            to: { old: 75, new: 25 },
          },
        ]

certificate:
  claims: [002-04]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  options: [pods, client, proxy]
  right: proxy
  misconceptions: { pods: one-connection }
  section: https

wrong-port:
  options: [path, port, type]
  right: port
  misconceptions: { type: always-node-port }
  section: gateway-api
  run:
    cluster: *proxy
    setup:
      - &wiki kubectl run wiki --image=hashicorp/http-echo:1.0 -- -text=wiki
      - kubectl expose pod wiki --port=80 --target-port=5678
      - kubectl create ingress wiki --class=workbook --rule='/*=wiki:5678'
      - sleep 10
    steps:
      - curl -sI 203.0.113.10/help | head -1
      - "kubectl get ingress wiki -o yaml | sed 's/number: 5678/number: 80/' | kubectl replace -f -"
      - sleep 2
      - curl -sI 203.0.113.10/help | head -1
    marks: ["503", 200 OK]

header-without-sni:
  options: [sni, key, pod]
  right: sni
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/#tls
  section: https
  run:
    cluster: *proxy
    setup:
      - &certificate >-
        openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=docs.example
        -addext subjectAltName=DNS:docs.example && kubectl create secret tls docs --cert=tls.crt --key=tls.key
      - &https-gateway
        apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata: { name: edge }
          spec:
            gatewayClassName: workbook
            listeners:
              - { name: http, port: 80, protocol: HTTP }
              - { name: https, port: 443, protocol: HTTPS, tls: { certificateRefs: [{ name: docs }] } }
      - kubectl run docs --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=Welcome
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: docs }
          spec:
            parentRefs: [{ name: edge }]
            hostnames: [docs.example]
            rules: [{ backendRefs: [{ name: docs, port: 5678 }] }]
      - sleep 10
    steps:
      - "curl -sS --cacert tls.crt -H 'Host: docs.example' https://203.0.113.10/ 2>&1 | head -1"
      - curl -sS --cacert tls.crt --resolve docs.example:443:203.0.113.10 https://docs.example/
    marks: ['curl: \(60\)', Welcome]

redirect-loop:
  options: [backend, allowed, section]
  right: section
  source: https://gateway-api.sigs.k8s.io/guides/http-redirect-rewrite/
  section: redirect-to-https
  run:
    cluster: *proxy
    setup:
      - *certificate
      - *https-gateway
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: redirect }
          spec:
            parentRefs: [{ name: edge }]
            rules: [{ filters: [{ type: RequestRedirect, requestRedirect: { scheme: https } }] }]
      - kubectl run docs --image=nginx:1.27 --port=80 --expose
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: site }
          spec:
            parentRefs: [{ name: edge, sectionName: https }]
            rules: [{ backendRefs: [{ name: docs, port: 80 }] }]
      - sleep 10
    steps:
      - kubectl get httproutes -o name
      - &over-https curl -skI --resolve docs.example:443:203.0.113.10 https://docs.example/ | grep -e HTTP -e Location
      - kubectl patch httproute redirect --type=merge -p '{"spec":{"parentRefs":[{"name":"edge","sectionName":"http"}]}}'
      - sleep 2
      - *over-https
      - curl -sI --resolve docs.example:80:203.0.113.10 http://docs.example/ | grep -e HTTP -e Location
    marks: ["Location: https://docs.example/", 200 OK]

listener-hostname:
  options: [service, host, namespace]
  right: host
  source: https://gateway-api.sigs.k8s.io/reference/spec/
  section: admit-a-second-team
  run:
    cluster: *proxy
    setup:
      - kubectl create namespace blog
      - kubectl run news -n blog --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=news
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata: { name: edge }
          spec:
            gatewayClassName: workbook
            listeners:
              - name: blog-http
                port: 80
                protocol: HTTP
                hostname: blog.example
                allowedRoutes:
                  namespaces: { from: Selector, selector: { matchLabels: { kubernetes.io/metadata.name: blog } } }
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: news, namespace: blog }
          spec:
            parentRefs: [{ name: edge, namespace: default }]
            hostnames: [news.example]
            rules: [{ backendRefs: [{ name: news, port: 5678 }] }]
      - sleep 10
    steps: [kubectl describe httproute news -n blog | grep -A2 Reason]
    marks: [NoMatchingListenerHostname]

backend-elsewhere:
  options: [listener, ready, namespace]
  right: namespace
  source: https://gateway-api.sigs.k8s.io/reference/spec/
  section: admit-a-second-team

bad-gateway:
  options: [selector, target, rule]
  right: target
  section: proxy-errors
  run:
    cluster: *proxy
    setup:
      - *wiki
      - kubectl expose pod wiki --port=80
      - kubectl create ingress wiki --class=workbook --rule='wiki.example/*=wiki:80'
      - sleep 10
    steps:
      - kubectl describe service wiki | grep TargetPort
      - kubectl patch service wiki -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
      - sleep 2
      - "curl -sI -H 'Host: wiki.example' 203.0.113.10 | head -1"
    marks: [200 OK]

before-dns:
  kind: command
  section: gateway-api
  vary: { site: [maps, jobs] }
  run:
    cluster: *proxy
    setup:
      - *gateway
      - kubectl run <<site>> --image=nginx:1.27 --port=80 --expose
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: <<site>> }
          spec:
            parentRefs: [{ name: edge }]
            hostnames: [<<site>>.example]
            rules: [{ backendRefs: [{ name: <<site>>, port: 80 }] }]
      - sleep 15
      - kubectl exec <<site>> -- sh -c 'echo Welcome to <<site>> > /usr/share/nginx/html/index.html'
    given: [kubectl get gateways, kubectl get httproutes]
  prints: [Welcome to <<site>>]
  sends: ['> (service/kube-system/ingress-controller:80|node/\S+:3\d{4})$']
  right:
    - "curl -H 'Host: <<site>>.example' 203.0.113.10"
    - curl -s --resolve <<site>>.example:80:203.0.113.10 http://<<site>>.example/
    - "wget -qO- --header 'Host: <<site>>.example' 203.0.113.10"
    - "kubectl run probe --rm -i --restart=Never --image=curlimages/curl:8.16.0 -- curl -s -H 'Host: <<site>>.example' 203.0.113.10"
  wrong:
    - curl 203.0.113.10
    - kubectl exec <<site>> -- curl -s localhost
    - "kubectl exec <<site>> -- curl -s -H 'X-Forwarded-For: 10.0.0.1' localhost"

why-500:
  kind: command
  section: proxy-errors
  vary: { route: [forum, photos] }
  run:
    cluster: *proxy
    setup:
      - *gateway
      - apply:
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: <<route>> }
          spec:
            parentRefs: [{ name: edge }]
            rules: [{ backendRefs: [{ name: <<route>>-v1, port: 80 }] }]
      - sleep 10
    given: [curl -sI 203.0.113.10 | head -1]
  prints: [BackendNotFound|a rule names a Service]
  right: [kubectl describe httproute <<route>> | grep Reason, kubectl get httproutes -o yaml]
  wrong: [kubectl get httproute <<route>>, kubectl describe gateway edge]

paths-below:
  kind: fix
  section: gateway-api
  vary: { path: [books, films] }
  run:
    cluster: *proxy
    files:
      route.yaml: |
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: { name: catalog }
        spec:
          parentRefs: [{ name: edge }]
          rules:
            - matches:
                - path:
                    type: Exact
                    value: /<<path>>
              backendRefs:
                - { name: catalog, port: 80 }
    setup:
      - *gateway
      - kubectl run catalog --image=hashicorp/http-echo:1.0 --port=80 --expose -- -listen=:80 -text=catalog
      - sleep 10
    steps: [sleep 2, curl -sSI 203.0.113.10/<<path>>/42 | head -1, curl -sSI 203.0.113.10/admin | head -1]
    marks: [200 OK]
    picture:
      view: requests
      apps: [{ name: catalog }]
      requests:
        [
          {
            command: "curl -si -m 2 -H 'Host: shop.example' http://203.0.113.10/<<path>>/42",
            label: GET /<<path>>/42,
            to: catalog,
          },
        ]
  conditions:
    - { each: [<<path>>, <<path>>/7/cover], command: curl -s 203.0.113.10/<<id>>, contains: catalog }
  limits:
    - object: httproutes.gateway.networking.k8s.io/catalog
      cel: object.spec.rules.all(rule, rule.matches.all(match, match.path.value.matches('^/<<path>>(/|$)')))
      message: other-paths
  mayCreate: []
  right:
    - { Exact: PathPrefix }
    - { Exact: PathPrefix, /<<path>>: /<<path>>/ }
    - { "type: Exact": "" }
  wrong:
    - { /<<path>>: /<<path>>/42 }
    - { Exact: PathPrefix, /<<path>>: / }
    - { Exact: PathPrefix, "      backendRefs:": "        - path: { value: /internal }\n      backendRefs:" }
