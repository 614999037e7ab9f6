terms:
  - { term: search list, chinese: 搜索域 }
  - { term: name server, chinese: 域名服务器 }
steps:
  queries/outside: The Pod `client` in the namespace `shop` calls `api.example.com` all day. It has the usual search list and `ndots:5`.
  once: Those wasted queries delay every call. Change the DNS settings in `client.yaml` and press **Apply**, so that `api.example.com` takes one query, and `db.ops` is no slower.
  queries/db, queries/db-ops, queries/full, queries/dotted: Other Pods in `shop` still have `ndots:5`. The namespaces `shop` and `ops` each have a Service named `db`.
  order: Think back to `client` with `ndots:5`.
predictions:
  queries:
    ask: How many queries does each name take with ndots:5? Count only A queries.
    options:
      db: db
      db-ops: db.ops
      full: db.ops.svc.cluster.local
      outside: api.example.com
      dotted: api.example.com. (with a trailing dot)
      count: queries
  order:
    ask: In which order does the resolver try these names for api.example.com?
    options:
      itself: api.example.com
      in-cluster: api.example.com.cluster.local
      in-svc: api.example.com.svc.cluster.local
      in-shop: api.example.com.shop.svc.cluster.local
checks:
  queries:
    title: Number of queries
    proves: A name with fewer than five dots goes through the search list first.
  order:
    title: Order of the queries
    proves: The resolver starts with the Pod's namespace and tries the name as written last.
  once:
    title: api.example.com takes one query
    proves: With a lower ndots, the resolver tries this name as written first.
  inside:
    title: db.ops still takes at most two queries, and none of them leaves the cluster
    proves: Short names still go through the search list first.
messages:
  queries:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Count the dots. With fewer than ndots, the resolver tries each suffix in order until a name exists.
  queries/once:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: This name has two dots and ndots is 5, so the three suffixes are tried first. Count those queries too.
  queries/full:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: This name has four dots, which is still fewer than 5, so the search list is tried first.
  queries/dotted:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: A trailing dot makes a name absolute, so the resolver skips the search list.
  order:
    expected: "{first} before {second}"
    observed: the opposite order
    next: The resolver uses the suffixes in the `search` line from left to right.
  order/itself:
    expected: "{first} before {second}"
    observed: the opposite order
    next: The name has fewer than five dots, so it is tried as written only after every suffix has failed.
  once:
    expected: one query for api.example.com
    observed: "{asked}, beginning with {first}"
    happened: "Queries to CoreDNS for `api.example.com`: {asked}, beginning with {first}."
    next: Run `kubectl exec client -n shop -- cat /etc/resolv.conf`, and compare `ndots` with the number of dots in the name.
  inside:
    expected: at most two queries for db.ops, all inside the cluster
    observed: "{asked}, beginning with {first}"
    happened: "Queries to CoreDNS for `db.ops`: {asked}, beginning with {first}."
    next: Read `/etc/resolv.conf` in the Pod. With those settings, is `db.ops` tried with the suffixes first, or as written?
hints:
  - Count the dots in both names. A name with at least ndots dots is tried as written first.
  - "`spec.dnsConfig.options` is a list of names and values. The value must be a quoted string."
  - 'Under `spec`, add `dnsConfig: { options: [{ name: ndots, value: "2" }] }`.'
simplified:
  - CoreDNS has the log plugin enabled. Its lines appear under Events here, and in `kubectl logs` on a real cluster.
  - The simulated resolver sends only A queries, not AAAA queries.
