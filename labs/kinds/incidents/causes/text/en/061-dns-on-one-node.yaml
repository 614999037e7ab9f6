title: Local DNS without a local server
change: To make lookups faster, CoreDNS was moved next to the database, and its Service was set to use only endpoints on the client's node.
explanation: >-
  With `internalTrafficPolicy: Local`, a node that has no endpoint drops the packets instead of sending them elsewhere. The Pods on
  `<<node.other>>` could resolve no name, while those on `<<node.db>>` were fine. That policy suits a DaemonSet. For a Deployment,
  `trafficDistribution: PreferSameNode` prefers a local endpoint and falls back to the others.
diagnosis:
  - Only one Pod of the API cannot resolve names.
  - All Pods of CoreDNS run on the other Pod's node.
  - The Service sends queries only to endpoints on the client's own node.
wrong:
  more-servers: The servers are not overloaded. Check where the new replicas run, and which clients can reach them.
