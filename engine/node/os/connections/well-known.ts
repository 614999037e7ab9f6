// Addresses and ports that every cluster has.

/** Source: kube-apiserver --secure-port. */
export const API_PORT = 6443;
export const CONTROLLER_MANAGER_PORT = 10_257;
export const SCHEDULER_PORT = 10_259;

/** Source: kubelet --port. */
export const KUBELET_PORT = 10_250;

/** Source: kubelet --healthz-port; it is bound to 127.0.0.1. */
export const KUBELET_HEALTH_PORT = 10_248;

/** Source: etcd.io, Configuration options. */
export const ETCD_PORTS = { client: 2379, peer: 2380 } as const;

/** The cluster IP of the Service kube-dns. Source: kubeadm, the tenth address of the Service CIDR. */
export const CLUSTER_DNS = "10.96.0.10";

/** The machine that hosts the nodes, and their gateway. Source: test/parity/data/kubectl/002, the first address of the node network. */
export const HOST_MACHINE = "192.168.64.1";

/** These components sign a certificate for localhost when they start. */
export const SELF_SIGNED_PORTS: readonly number[] = [CONTROLLER_MANAGER_PORT, SCHEDULER_PORT];

/** The components whose TLS is modeled in a handshake of its own. */
export const HANDSHAKE_PORTS: readonly number[] = [API_PORT, ETCD_PORTS.client, KUBELET_PORT, ...SELF_SIGNED_PORTS];
