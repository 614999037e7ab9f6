terms:
  - { term: DNS zone, chinese: 区域 }
  - { term: headless Service, chinese: 无头服务 }
  - { term: SRV record, chinese: SRV 记录 }
predictions:
  addresses:
    ask: Which addresses (A records) does each name resolve to? Select all that apply.
    options:
      web: web
      mail: mail
      db: db
      db-1: db-1.db
      db-2: db-2.db
      lazy: lazy
      cluster-ip: ClusterIP
      first: 10.244.9.1
      second: 10.244.9.2
      third: 10.244.9.3
      nothing: no address
  ports:
    ask: How many SRV records does each name have, and with which port?
    options:
      web: _http._tcp.web
      mail: _smtp._tcp.mail
      db: _sql._tcp.db
      records: records
      port: port
  alias:
    ask: Which name does the CNAME record of docs contain?
  reverse:
    ask: Which full name does a reverse (PTR) lookup of 10.96.20.1 return?
  ipv6:
    ask: web has no IPv6 address. What is the response to an AAAA query for it?
    options:
      no-name: "NXDOMAIN: the name does not exist"
      no-record: Success, but with no records
      same: The IPv4 address
checks:
  addresses:
    title: A records
    proves: An ordinary Service resolves to its cluster IP, and a headless Service to its ready Pods.
  ports:
    title: SRV records
    proves: Only a named port has SRV records.
  alias:
    title: CNAME record
    proves: An ExternalName Service is only a DNS alias, with no cluster IP or rules.
  reverse:
    title: PTR record
    proves: DNS can also map an address back to a name.
  ipv6:
    title: AAAA query
    proves: A name can exist without having a record of the requested type.
messages:
  addresses:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: A Service with a cluster IP resolves to that address. For a headless Service, check which endpoints are ready.
  addresses/virtual:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: A headless Service has no cluster IP, so DNS returns the addresses of its ready endpoints.
  addresses/pods:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: "`web` has a cluster IP, so its name resolves to that. The node's rules select a Pod later."
  addresses/empty:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: "`mail` has a cluster IP, and DNS returns it whether or not there are endpoints."
  addresses/unready:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: DNS omits endpoints that are not ready. Check this one's condition in `endpoints.yaml`.
  ports:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: A named port has one record if the Service has a cluster IP, or one per ready Pod if it is headless.
  ports/unnamed:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: An SRV record's name starts with the port's name. Check whether the port of `mail` has one.
  ports/target:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The record points to the Service, so it holds the port that clients use, not the target port.
  alias:
    expected: "{expected}"
    observed: "{answered}"
    next: The record contains the Service's `externalName`. Copy it from `services.yaml`.
  reverse:
    expected: "{expected}"
    observed: "{answered}"
    next: A full name has the form SERVICE.NAMESPACE.svc.cluster.local.
  ipv6/no-name:
    expected: success, but with no records
    observed: NXDOMAIN
    next: NXDOMAIN would mean that the name has no records of any type. Try `kubectl exec client -- dig web.shop.svc.cluster.local AAAA`.
  ipv6/same:
    expected: success, but with no records
    observed: the IPv4 address
    next: An AAAA record holds an IPv6 address, and this Service has none. Try `kubectl exec client -- dig web.shop.svc.cluster.local AAAA`.
hints:
  - For each Service, check whether it has a cluster IP and which endpoints are ready.
  - A ready endpoint of a headless Service has its own name if it has a hostname. SRV records need a named port.
  - web and mail resolve to their cluster IPs, db to .1 and .2, and db-1.db to .2. db-2.db and lazy have no address. The SRV counts are 1 (port 80), 0 and 2 (port 5432).
simplified:
  - The EndpointSlices are handwritten so that their addresses are fixed. There are no Pods behind them.
