terms:
  - { term: load balancer, chinese: 负载均衡器 }
  - { term: cloud controller, chinese: 云控制器 }
steps:
  menu: |-
    Customers reach none of your three remaining applications, `menu`, `news` and `shop`. `menu` does have an external address, so find out why nothing responds there, and repair it.

    `kubectl get services`
  news: |-
    `news` is still waiting for an external address, so get it one. The controller retries slowly: `sleep 60` before you test.

    `kubectl describe service news`
  shop: |-
    `shop` is waiting too, without even a warning. Find out why the controller ignores it, and get it a load balancer.

    `kubectl get service shop -o yaml`
checks:
  menu:
    title: menu responds
    proves: A load balancer needs eligible nodes as well as an address.
  news:
    title: news responds
    proves: External addresses are limited, and a forgotten Service keeps holding one.
  shop:
    title: shop responds
    proves: A Service with a `loadBalancerClass` is handled only by a controller for that class.
messages:
  menu:
    expected: the application’s name, from its external address
    observed: "{text}, at the address {address}"
    happened: An outside client did not get the response of `{app}`.
    next: Read `Selector`, `TargetPort`, `Endpoints` and the events in `kubectl describe service {app}`.
  news:
    expected: the application’s name, from its external address
    observed: "{text}, at the address {address}"
    happened: "`news` has no working external address."
    next: Read its events, and compare them with `kubectl get services`.
  shop:
    expected: the application’s name, from its external address
    observed: "{text}, at the address {address}"
    happened: "`shop` has no working external address."
    next: Read its events. If it has none, compare `kubectl get service shop -o yaml` with the other Services.
  borrowed:
    expected: a load balancer of its own for each application
    observed: the address of the Service {found}
    happened: The application responds at an address that the Service {found} also has.
    next: Copying an address into the status creates no load balancer. Delete the old Service, and repair the application's own.
  restricted:
    expected: any client to be able to connect
    happened: The application responds to you, but some clients are blocked.
    next: Remove `loadBalancerSourceRanges` from the Service, and delete any NetworkPolicy that you added.
  by-hand:
    expected: the application’s name, from its external address
    observed: "{text}, at the address {address}"
    happened: You edited a status, but the application still lacks a working load balancer.
    next: The status is only the controller's report, so read the Service's events for the cause.
  made-again:
    expected: the application’s name, from its external address
    observed: "{text}, at the address {address}"
    happened: A Service was deleted, and this application still lacks a working load balancer.
    next: Read the events and the spec of the Service as it is now. They may show another cause than before.
phrases:
  other-service: a response through another Service
facts:
  excluded: A label excludes nodes from every load balancer.
  exhausted: The controller had no address left for `news`.
  class: "`shop` has a `loadBalancerClass`, so the default controller ignores it."
hints:
  - "The three Services show different symptoms: an address that does not respond, a warning, and no events at all."
  - A label excludes the nodes from load balancers, two old Services hold addresses, and `shop` has a `loadBalancerClass`.
  - Run `kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-`. Delete the Services `beta` and `summer-sale`. Clear the class with `kubectl patch service shop -p '{"spec":{"type":"NodePort"}}'`, and then patch the type back to `LoadBalancer`.
simplified:
  - A real cloud has more addresses and more reasons to refuse, such as missing permissions, quotas or subnet settings.
