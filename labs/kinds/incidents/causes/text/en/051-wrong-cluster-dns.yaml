title: Kubelets that name the wrong DNS server
change: Both workers got the kubelet configuration of another cluster, whose `clusterDNS` is `<<server>>`.
explanation: >-
  The kubelet writes that address into the `/etc/resolv.conf` of each new Pod. Running Pods kept the old file, but new ones sent their
  queries to an address where nothing responds, so nginx could not resolve its upstream and exited. Set `clusterDNS` to the address of the
  Service `kube-dns` on both nodes, and restart the kubelets.
diagnosis:
  - A new Pod gets this name server.
  - The cluster's DNS has another address.
  - The kubelet's configuration has the wrong one.
wrong:
  restart-dns: CoreDNS is healthy, and the running Pods use it without trouble. Compare them with a new Pod.
revised:
  exposedBy: The Job `preflight` was created to try a new Pod before the maintenance.
  diagnosis:
    - The application's Pods are ready, but a Job has failed.
    - Its Pod reached no name server.
    - A new Pod gets this name server.
    - The cluster's DNS has another address.
    - The kubelet's configuration has the wrong one.
