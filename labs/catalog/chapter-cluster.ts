import { advance, bareMachines, boot, kubeadmCluster, type Topology, workers, type World } from "@workbook/engine";

/** Chapters that need a visible control plane node. The others have only two workers. */
const WITH_CONTROL_PLANE: readonly string[] = [
  "components",
  "controllers",
  "service-discovery",
  "certificates",
  "audit",
  "kube-proxy",
  "secrets",
  "dns",
  "disaster-recovery",
];

/**
 * What a chapter needs beside the two workers. When a released cluster changes, add the old one to
 * src/runtime/simulation/labs/former-clusters.ts.
 */
const TOPOLOGY_OVERRIDES: Readonly<Record<string, Partial<Topology>>> = {
  containers: { nodes: [{ name: "worker-1", runtimeHandlers: ["kata"] }, { name: "worker-2" }] },
  "compromised-pod": {
    ...workers(1),
    policies: "enforced",
    outside: [{ name: "server", ip: "198.51.100.7", ports: [80] }],
  },
  egress: {
    policies: "enforced",
    outside: [
      { name: "server", ip: "198.51.100.7", ports: [80], tellsCaller: true },
      { name: "private", ip: "192.168.200.7", ports: [80], tellsCaller: true },
    ],
    internet: { addresses: { "worker-1": "203.0.113.11", "worker-2": "203.0.113.12" } },
  },
  etcd: { etcd: { members: 3, machines: true } },
  glossary: { nodes: [{ name: "worker-1" }, { name: "worker-2", proxy: { mode: "ipvs" } }] },
  "ip-classes": {
    nodeIpam: { clusterCidr: "10.244.0.0/22", nodeMask: 24 },
    outside: [
      { name: "database", ip: "10.244.0.80", ports: [5432] },
      { name: "second-database", ip: "10.245.0.80", ports: [5432] },
      { name: "third-database", ip: "10.96.4.7", ports: [5432] },
    ],
  },
  packet: { addOns: ["ingress-controller"], loadBalancers: ["203.0.113.10"] },
  isolation: { policies: "enforced", addOns: ["ingress-controller"], loadBalancers: ["203.0.113.10"] },
  "load-balancing": { addOns: ["ingress-controller"], loadBalancers: ["203.0.113.10", "203.0.113.11"] },
  kustomize: { addOns: ["ingress-controller"], loadBalancers: ["203.0.113.10"] },
  "aws-load-balancers": { addOns: ["aws-load-balancer-controller"], loadBalancers: [] },
  "ingress-l4": { ...workers(3), addOns: ["aws-load-balancer-controller"], loadBalancers: ["203.0.113.10"] },
  lvs: { nodes: [{ name: "worker-1" }, { name: "worker-2", proxy: { mode: "ipvs" } }] },
  "ingress-l7": { addOns: ["ingress-controller", "aws-load-balancer-controller"], loadBalancers: ["203.0.113.10"] },
  "in-and-out": {
    loadBalancers: ["203.0.113.10"],
    outside: [{ name: "provider", ip: "198.51.100.7", ports: [80], tellsCaller: true }],
    internet: { addresses: { "worker-1": "203.0.113.11", "worker-2": "203.0.113.12" } },
  },
  "scheduling-methods": { addOns: ["metrics-server"] },
  programming: { addOns: ["second-scheduler"] },
  services: { loadBalancers: ["203.0.113.10"] },
  install: bareMachines(3),
  capstone: {
    addOns: ["metrics-server", "ingress-controller"],
    loadBalancers: ["203.0.113.10"],
    imageAnnotations: "honored",
  },
  delivery: { addOns: ["flux", "metrics-server", "local-path-provisioner"] },
  "first-week": { addOns: ["flux", "keda"] },
  releases: { addOns: ["ingress-controller"], loadBalancers: ["203.0.113.10"] },
  configuration: { addOns: ["local-path-provisioner"] },
  resources: {
    nodes: [
      {
        name: "worker-1",
        cpuMilli: 2000,
        memoryBytes: 3100 * 2 ** 20,
        memoryReservedBytes: 600 * 2 ** 20,
        kubelet: { evictionHard: { memoryBytes: 500 * 2 ** 20 } },
      },
    ],
    addOns: ["metrics-server"],
  },
  storage: { addOns: ["local-path-provisioner", "csi-driver"] },
  "outage-shop": {
    addOns: ["kubeadm"],
    outside: [{ name: "resolver", ip: "172.18.0.1", ports: [53], records: { "catalog.example.com": "203.0.113.80" } }],
  },
  "outage-sign-in": { addOns: ["network-disk"] },
  debugging: { addOns: ["metrics-server"] },
  monitoring: { addOns: ["prometheus"], flows: [shopCustomers("pages", "/", 19), shopCustomers("links", "/old", 1)] },
  stateful: { addOns: ["local-path-provisioner"] },
  autoscaling: {
    addOns: ["metrics-server", "metrics-adapter", "vertical-pod-autoscaler", "cluster-autoscaler", "keda"],
    nodeGroups: [{ name: "pool", min: 0, max: 1 }],
  },
};

/** Requests to the address that the chapter on monitoring gives its Service. */
function shopCustomers(name: string, path: string, ratePerSecond: number): NonNullable<Topology["flows"]>[number] {
  return { name, to: { serviceIp: "10.96.0.80" }, exchange: { kind: "http", port: 80, path }, ratePerSecond };
}

/** The cluster in which a chapter's commands run, by the chapter's id. */
export function clusterOfChapter(chapter: string): Topology {
  return WITH_CONTROL_PLANE.includes(chapter) ? kubeadmCluster(3) : { ...workers(2), ...TOPOLOGY_OVERRIDES[chapter] };
}

export const CHAPTER_SEED = 24;

/**
 * The time until the control plane's Pods are Ready. Source: kubeadm's startup probes start after 10 s and repeat every
 * 10 s.
 */
export const SETTLING_SECONDS = 25;

/** Boots a chapter's cluster and lets it settle. */
export function openCluster(chapter: string): World {
  const booted = boot(clusterOfChapter(chapter), { seed: CHAPTER_SEED });
  return WITH_CONTROL_PLANE.includes(chapter) ? advance(booted, { for: SETTLING_SECONDS * 1000 }) : booted;
}
