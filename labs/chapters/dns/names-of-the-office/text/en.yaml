terms:
  - { term: Corefile, chinese: CoreDNS 配置文件 }
  - { term: name server, chinese: 域名服务器 }
steps:
  office: "Pods need `git.corp.local`, but only the office's name server, 10.9.9.9, knows the names under `corp.local`. Forward that zone to it: edit the Corefile in `coredns.yaml` and press **Apply**."
  source: The Corefile lists no Service, and yet CoreDNS resolves them all.
  parts: Older articles describe kube-dns, which CoreDNS has replaced.
predictions:
  parts:
    ask: The old kube-dns Pod had three containers. Which CoreDNS plugin replaces each one?
    options:
      kubedns: "kubedns: watched Services"
      dnsmasq: "dnsmasq: stored recent responses"
      sidecar: "sidecar: served the liveness probe"
      kubernetes: kubernetes
      cache: cache
      health: health
      forward: forward
  source:
    ask: How does CoreDNS learn about Services?
    options:
      etcd: It reads etcd
      api-server: It watches the API server
      file: It reads a zone file
checks:
  parts:
    title: Containers and plugins
    proves: One process with plugins does the work of the three containers.
  source:
    title: Source of the records
    proves: CoreDNS watches the API server, like any controller.
  office:
    title: git.corp.local resolves
    proves: A separate server block sends one zone to a different upstream.
  cluster:
    title: Cluster names still resolve
    proves: The kubernetes plugin still serves cluster.local.
  internet:
    title: Internet names still resolve, and no name outside corp.local goes to 10.9.9.9
    proves: All other names still go to the original upstream.
messages:
  internet/office:
    expected: only names under corp.local to go to 10.9.9.9
    happened: The office's server now gets queries outside `corp.local` too.
    next: Name that server only for the zone `corp.local`.
  office/all:
    expected: every name under corp.local to go to 10.9.9.9
    happened: Some queries under `corp.local` do not go to 10.9.9.9.
    next: Forward the whole zone, and list only that server. CoreDNS chooses at random among the servers of a `forward` line.
  parts:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Read the plugins in the Corefile, whose names say what they do.
  parts/cache:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: kubedns kept Services in memory, but it got them by watching the API, not by caching DNS responses.
  source/etcd:
    expected: it watches the API server
    observed: it reads etcd
    next: CoreDNS has no access to the cluster's etcd. See its permissions with `kubectl describe clusterrole system:coredns`.
  source/file:
    expected: it watches the API server
    observed: it reads a zone file
    next: The Corefile names no file for cluster.local. Look at which plugin serves that zone.
  office:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: "`client` got no address for {name}."
    next: Find the server block that this name matches in your Corefile, and read its `forward` line. `kubectl logs -n kube-system -l k8s-app=kube-dns` reports syntax errors.
  cluster:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: "{name} no longer resolves."
    next: Look for errors in the log of CoreDNS, and compare the `.:53` block with the starting file.
  internet:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: "{name} no longer resolves."
    next: Look for errors in the log of CoreDNS, and compare the `.:53` block with the starting file.
phrases:
  goes-to: "{name} goes to {servers}"
hints:
  - A Corefile can have several server blocks, and the one with the longest matching zone handles a query.
  - Add a block headed `corp.local:53` after the `.:53` block. It needs only the forward plugin.
  - "Add three lines, indented like the first block: `corp.local:53 {`, then `forward . 10.9.9.9`, then `}`."
simplified:
  - The office's name server knows only a few names.
