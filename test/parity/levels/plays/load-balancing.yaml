overload-a-pod:
  wrong: more-connections
  checks:
    overloads: [{ command: orders 12, matches: "(?m)^1[0-2] shop" }]

missing-endpoints:
  wrong: stops-at-the-slice
  checks:
    slice: [{ printed: 'shop-\w+ +IPv4 .*' }]
    cause: [{ printed: "Selector: .*version=v1" }, { printed: "app=shop,version=v2" }]
    reaches-all: [{ command: orders 24, matches: "shop-1[^]*shop-2[^]*shop-3" }]

split-the-connection:
  wrong: layer-4
  checks:
    served: &served [{ command: orders 12, cel: '!stdout.contains("failed")' }]
    fits: [{ command: orders 12, matches: '^(\d shop\S+\s*)+$' }]

take-turns:
  wrong: only-headless
  seconds: 2
  checks:
    served: *served
    takes-turns: [&six-each { command: orders 18, matches: '^(6 shop\S+\s*){3}$' }]

slow-pod:
  wrong: by-address
  isTimed: true
  during: [sleep 2]
  checks:
    served: *served
    fits: [{ command: overlapping_orders 14, matches: '^(\d shop\S+\s*){3}$' }]

one-public-address:
  wrong: any-node-port
  undo: [kubectl delete -f sites.yaml]
  seconds: 8
  checks:
    node-port:
      - { each: [192.168.64.3, 192.168.64.4], command: "curl -sS -m 2 <<id>>:30080", contains: "Hostname: cafe" }
    balancer: [{ command: curl -sS -m 2 203.0.113.10, contains: "Hostname: gifts" }]

host-and-path:
  wrong: only-prefix
  seconds: 4
  checks:
    by-path:
      - each: { /: gifts, /teapot: gifts, /tea: bar, /tea/1: bar }
        command: "kubectl exec checkout -- curl -sS -H 'Host: shop.test' ingress-controller.kube-system<<id>>"
        contains: "Hostname: <<value>>"
    by-host:
      - each: { cafe.test: "Hostname: cafe", blog.test: "404" }
        command: "kubectl exec checkout -- curl -sS -H 'Host: <<id>>' ingress-controller.kube-system/tea/1"
        contains: <<value>>

release-day:
  wrong: only-releases
  checks:
    released: [{ command: "show deployment/shop '.spec.template.spec.containers[0].image'", contains: "hello-app:2.0" }]
    served: [{ command: kubectl exec checkout -- curl -fsS -m 5 http://shop/, contains: "Version: 2.0" }]
    fits: [*six-each]
