/** In the order in which a change reaches them. */
export const COMPONENTS = [
  "kube-apiserver",
  "etcd",
  "kube-controller-manager",
  "kube-scheduler",
  "kubelet",
  "kube-proxy",
] as const;

export type Component = (typeof COMPONENTS)[number];
