title: Resolve a company's internal names
task: |
  The DNS server `<<server>>` knows only the names in the zone `<<zone>>`, such as `git.<<zone>>`. You can test from the Pod `client` in the namespace `<<namespace>>`.

  1. Save the unchanged ConfigMap of CoreDNS as YAML in `/opt/answers/coredns.yaml`.
  2. Make CoreDNS forward that zone to that server. Services and public names, such as `www.example.com`, must still resolve.
checks:
  saved: coredns.yaml is the original ConfigMap
  forwarded: The zone, public names and Services all resolve
phrases:
  not-original: coredns.yaml does not contain the ConfigMap as it was before the change
explanation: |
  CoreDNS sends a query to the server block with the longest matching zone, so add a block instead of changing the existing `forward`. The `reload` plugin applies the change within about two minutes, and a restart does so at once.
