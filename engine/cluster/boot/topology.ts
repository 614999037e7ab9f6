import type { AutoscalerOptions } from "../../addons/cluster-autoscaler/options.ts";
import type { AddonName } from "../../addons/index.ts";
import { configurationAt, imageOf } from "../../api/kubeadm/cluster-configuration.ts";
import { withFormerProbes } from "../../api/kubeadm/former-probes.ts";
import { staticPods } from "../../api/kubeadm/static-pods.ts";
import type { Preparation } from "../../node/os/system/system.ts";
import { machineNames, type NodeGroup } from "../../addons/machines/kinds.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import type { KubeletConfiguration } from "../../node/kubelet/settings.ts";
import type { KubeProxyConfiguration } from "../../api/proxy-configuration.ts";
import type { RegistrySpec } from "../../node/container-runtime/registry/registries.ts";
import type { CertificateSpec } from "../../node/runtime-settings.ts";
import type { SchedulerSettings } from "../../control-plane/scheduler/profile.ts";
import type { ImageProfile } from "../../api/image-profile.ts";
import type { BackupSpec } from "./backups.ts";
import type { DatabaseSpec } from "./databases.ts";
import type { EtcdSpec } from "./etcd-topology.ts";
import type { TrafficSpec } from "../faults/fault.ts";
import type { NameSpec } from "./names.ts";
import type { LinkSpec, SiteSpec } from "./sites.ts";

/** The description from which a world boots. It is plain data, so that a lab or recording can store it. */
export interface Topology {
  readonly nodes: readonly NodeSpec[];
  /** An older version of Kubernetes, which differs only in its number. `kubeadmCluster` sets it, with the manifests that it needs. */
  readonly version?: string;
  /** The name of the learner's machine, if that is a server reached with ssh and not the laptop. The prompt shows it, and `exit` ends its shell. */
  readonly hostname?: string;
  /** How etcd runs; one member beside the API server when absent. */
  readonly etcd?: EtcdSpec;
  /** Data centers, each with its hosts. */
  readonly sites?: readonly SiteSpec[];
  /** The latencies between sites. */
  readonly links?: readonly LinkSpec[];
  /**
   * Models the network between the nodes, without routes to other nodes' Pods. By default, every node has those routes.
   * `plain`: a switch for each /24 of nodes, and a router between them.
   * `vpc`: an AWS VPC for up to six nodes, whose label `node.kubernetes.io/instance-type` limits their ENIs.
   */
  readonly underlay?: "plain" | "vpc";
  /** Machines outside the cluster that programs depend on. */
  readonly outside?: readonly OutsideSpec[];
  /** NAT between the nodes and the internet. By default, outside hosts see the nodes' own addresses. */
  readonly internet?: InternetSpec;
  /** Replicated databases outside the cluster. */
  readonly databases?: readonly DatabaseSpec[];
  /** More clusters beside this one. */
  readonly clusters?: readonly ClusterSpec[];
  /** Machines that save snapshots of the first cluster's etcd; the learner finds the files below `/backups`. */
  readonly backups?: readonly BackupSpec[];
  /** Public DNS names, which the `point-name` fault points at a Service. */
  readonly names?: readonly NameSpec[];
  /** The state of kubeadm's certificates, which are new by default. Requires the `kubeadm` add-on. */
  readonly certificates?: CertificateSpec;
  /** Which controllers run, by name; all when absent. */
  readonly controllers?: readonly string[];
  /**
   * The hosts that run a controller manager. Only the holder of the Lease `kube-system/kube-controller-manager` is
   * active. By default there is one, without leader election.
   */
  readonly managers?: readonly string[];
  /** How the node IPAM controller divides addresses among Nodes that have no Pod CIDR. The machines in `nodes` bring their own. */
  readonly nodeIpam?: { readonly clusterCidr: string; readonly nodeMask: number };
  /** The add-ons to install, by default none. */
  readonly addOns?: readonly AddOn[];
  /** With the add-on `metrics-server`, metrics come from a Deployment that can be inspected and broken. */
  readonly hasMetricsPod?: boolean;
  /** Addresses that the cloud gives to Services of type LoadBalancer; without a cloud they stay pending. The add-on `aws-load-balancer-controller` needs a cloud, but the list may be empty. */
  readonly loadBalancers?: readonly string[];
  /** A client of a load balancer's `ip` that runs from boot. Its requests count from the first one that succeeds. */
  readonly customers?: TrafficSpec;
  /** Flows to a `serviceIp` that run from boot. Their requests fail until a Service has that address. */
  readonly flows?: readonly TrafficSpec[];
  /** Node groups that the `cluster-autoscaler` add-on can scale. */
  readonly nodeGroups?: readonly NodeGroupSpec[];
  /** Overrides the cluster autoscaler's defaults. */
  readonly autoscaler?: AutoscalerOptions;
  /** The date of boot in milliseconds since 1970; `DEFAULT_EPOCH_MILLIS` when absent. */
  readonly epochMillis?: number;
  /** Whether the bulky objects of a fresh cluster (RBAC roles, flow schemas) are there: `full` costs more at boot. */
  readonly bootstrap?: "minimal" | "full";
  /** Profiles and limits of the scheduler, where they are not the defaults. */
  readonly scheduler?: Omit<SchedulerSettings, "server">;
  /** Whether the network plugin enforces NetworkPolicies, as Calico and Cilium do; when absent it ignores them, as flannel does. */
  readonly policies?: "enforced" | "ignored";
  /** Overrides kube-proxy's defaults, which are iptables mode and kubeadm's CIDRs. */
  readonly proxy?: KubeProxyConfiguration;
  /**
   * Whether kubelets renew their Leases every 10 s, or only as often as the node lifecycle controller requires (every
   * fourth time).
   * Use the latter only if no node fails, because a failure would be detected earlier than in a real cluster.
   */
  readonly heartbeats?: "every" | "when-noticed" | "once";
  /** Keeps probes out of access logs. */
  readonly omitsProbeLogs?: true;
  /** Lowers the limit on the Pods of one workload, so that a run stays short. */
  readonly workloadPodsMax?: number;
  /**
   * Whether kubelets write their Events to the API, or only to the trace, which is cheaper for schedules that do not
   * read them.
   */
  readonly events?: "written" | "traced";
  /** `named`: pods get a name in place of the token of their service account, which costs no request. When absent, a real token that their kubelet renews. */
  readonly tokens?: "named";
  /** `placeholder`: a public image that is not in the catalogue runs as a generic server. When absent, pulling it fails. */
  readonly unknownImages?: "placeholder";
  /** Images that run as placeholders with the given behavior, from any registry and whatever their command is. */
  readonly imageProfiles?: readonly ImageProfile[];
  /** `honored`: a Pod can describe its images in annotations. No lab can set this, because it would replace the task. */
  readonly imageAnnotations?: "honored";
  /** The texts of the annotations from which a lab has taken its `imageProfiles`. The API server does not warn of these. */
  readonly fixedImageAnnotations?: readonly string[];
  /** The registries that take `docker push`. When absent, there is `registry.workbook.example`, with the user `learner` and the password `secret`. */
  readonly registries?: readonly RegistrySpec[];
  /** Maps an image name to the image that runs instead: `{ nginx: "workbook.example/recorded-httpd" }`. */
  readonly aliases?: Readonly<Record<string, string>>;
}

/**
 * An extra cluster, such as a standby in another city. It has a control plane with one etcd member, nodes, and no
 * add-ons.
 */
export interface ClusterSpec {
  /** Its control plane host is `NAME-control-plane`, and its kubeconfig context is `kubernetes-admin@NAME`. */
  readonly name: string;
  /** Node names are host names, so they must be unique across clusters. */
  readonly nodes: readonly NodeSpec[];
  /** Which controllers run there; the same as in the first cluster when absent. */
  readonly controllers?: readonly string[];
  /** Whether NetworkPolicies are enforced. Defaults to the first cluster's setting. */
  readonly policies?: "enforced" | "ignored";
}

/** The name of an add-on in `engine/addons/index.ts`. */
export type AddOn = AddonName;

export interface NodeSpec {
  readonly name: string;
  readonly cpuMilli?: number;
  readonly memoryBytes?: number;
  readonly podsMax?: number;
  /**
   * Resources reserved for the kubelet and the system, in addition to 100 MiB of memory for the hard eviction
   * threshold.
   */
  readonly cpuReservedMilli?: number;
  readonly memoryReservedBytes?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly Taint[];
  /** Images that are there before anything is pulled; `all` is a node that has pulled the whole catalogue, under every tag that it has. */
  readonly images?: readonly string[] | "all";
  /** No registry can be reached: the node's name server knows no names outside the cluster. */
  readonly isOffline?: boolean;
  /** Selects cgroup v1 instead of v2. Only its effect on Pod statuses is modeled. */
  readonly cgroupVersion?: 1;
  /** Its address, for a node in another subnet of a `plain` underlay: `192.168.65.3`. */
  readonly ip?: string;
  /** Overrides the node's /24 Pod CIDR. For example, `10.244.1.0/29` runs out of addresses quickly. */
  readonly podCidr?: string;
  /** Handlers that containerd has beside runc, for RuntimeClasses: `kata`, `gvisor`. */
  readonly runtimeHandlers?: readonly string[];
  /** `later`: a machine beside the cluster, until `kubeadm join` runs on it. If it is the control plane, there is no cluster until `kubeadm init`. */
  readonly joins?: "later";
  /** What must still be done on a machine that joins later. */
  readonly needs?: readonly Preparation[];
  /** The version of its Kubernetes packages, such as `v1.35.6`; the cluster's when absent. */
  readonly version?: string;
  /** `none`: the node has no CNI configuration, so it is not Ready and gives pods no network. */
  readonly cni?: "none";
  /** Overrides the kubelet's defaults, such as eviction thresholds and shutdown grace periods. */
  readonly kubelet?: KubeletConfiguration;
  /** Overrides the kube-proxy configuration for this node. */
  readonly proxy?: KubeProxyConfiguration;
  /** The static Pod manifests in `/etc/kubernetes/manifests`, by file name. */
  readonly manifests?: Readonly<Record<string, string>>;
}

/** Identical machines named `NAME-1`, `NAME-2`, …, which are off until they are provisioned. */
export interface NodeGroupSpec extends Omit<NodeGroup, "machine"> {
  readonly machine?: Omit<NodeSpec, "name" | "podCidr">;
}

/** The setting that makes nodes and flows count for Prometheus. */
export function monitoringOf({ addOns }: Topology): { readonly isMonitored?: true } {
  return addOns?.includes("prometheus") === true ? { isMonitored: true } : {};
}

/** Returns a cluster's nodes, followed by the machines of its node groups. */
export function machinesOf({ nodes, nodeGroups = [] }: Topology): readonly NodeSpec[] {
  const groupMachines = nodeGroups.flatMap((group) => machineNames(group).map((name) => ({ ...group.machine, name })));
  return [...nodes, ...groupMachines];
}

export interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: "NoSchedule" | "PreferNoSchedule" | "NoExecute";
}

export interface OutsideSpec {
  readonly name: string;
  /** Without an IP, only applications that declare a dependency on this host's name can reach it. */
  readonly ip?: string;
  readonly ports: readonly number[];
  readonly latencyMillis?: Millis;
  /** The host responds with the client's source address, like a "what is my IP" service. */
  readonly tellsCaller?: true;
  /** A name server: the addresses of the names that it knows, `{ "git.corp.local": "10.9.1.20" }`. */
  readonly records?: Readonly<Record<string, string>>;
}

/** The gateways of a cloud. Every connection of a program is then followed packet by packet. */
export interface InternetSpec {
  /** Public IPs by node name. The internet gateway translates each node's address to its public one. */
  readonly addresses: Readonly<Record<string, string>>;
  /** The public IP that all other nodes share. Without it, they cannot reach the internet. */
  readonly natGateway?: string;
  /** The address of the learner's machine, where that is somewhere in the Internet and not beside the nodes. */
  readonly visitor?: string;
}

/** 2026-04-22T12:00:00Z: the day on which Kubernetes 1.36 was released, at noon. */
export const DEFAULT_EPOCH_MILLIS = 1_776_859_200_000;

/** Source: test/parity/data/README.md: the recorded workers have 4 CPU, 8 GiB and 110 pods each. */
export const DEFAULT_NODE = {
  cpuMilli: 4000,
  memoryBytes: 8_589_934_592,
  podsMax: 110,
} as const;

/** A topology of `count` workers, named as in the recordings. */
export function workers(count: number): Topology {
  const nodes = Array.from({ length: count }, (_, index) => ({ name: `worker-${index + 1}` }));
  return { nodes };
}

/** The pod range of the n-th node. Source: kubeadm's cluster range 10.244.0.0/16 with a /24 for each node. */
export function podCidrOf(index: number): string {
  return `10.${244 + (index >> 8)}.${index & 255}.0/24`;
}

/** The name of the node that the control plane runs on, where it is a node at all. */
export const CONTROL_PLANE = "control-plane";

/**
 * A kubeadm-style topology of `count` nodes, as in the recordings: a tainted control plane node, and workers.
 * With a count of 1 the only node is a worker, and with 0 the control plane runs without nodes.
 */
export function cluster(count: number): Topology {
  if (count <= 1) return workers(count);
  const controlPlane: NodeSpec = {
    name: CONTROL_PLANE,
    labels: {
      "node-role.kubernetes.io/control-plane": "",
      "node.kubernetes.io/exclude-from-external-load-balancers": "",
    },
    taints: [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }],
  };
  return { nodes: [controlPlane, ...workers(count - 1).nodes] };
}

/**
 * Like `cluster`, but the components run as Pods in `kube-system`, as after `kubeadm init`. `version` selects an older
 * release.
 */
export function kubeadmCluster(count: number, version?: string): Topology {
  const topology = cluster(Math.max(2, count));
  const [first, ...others] = topology.nodes;
  const configuration = configurationAt(nodeIpOf(topology, 0), version);
  const manifests = staticPods(nodeIpOf(topology, 0), CONTROL_PLANE, configuration);
  const images = ["kube-proxy", "coredns"].map((name) => imageOf(name, configuration));
  const controlPlane: NodeSpec = { name: CONTROL_PLANE, ...first, manifests, images: "all" };
  return {
    nodes: [controlPlane, ...others.map((node) => ({ ...node, images }))],
    addOns: ["kubeadm", "kubeadm-access"],
    ...(version === undefined ? {} : { version }),
  };
}

/** The topology with the control plane's probes of the releases up to 0.11.0. */
export function withFormerManifests(topology: Topology): Topology {
  const nodes = topology.nodes.map((node, index) => {
    if (node.manifests === undefined) return node;
    const ip = nodeIpOf(topology, index);
    const files = Object.entries(node.manifests).map(([file, text]) => [file, withFormerProbes(text, ip)] as const);
    return { ...node, manifests: Object.fromEntries(files) };
  });
  return { ...topology, nodes };
}

/**
 * Machines with containerd, but without a cluster or a Pod network. `needs` lists what is still to be prepared on each; by default, everything.
 * Any of them can join as a control plane node.
 */
export function bareMachines(
  count: number,
  needs: readonly Preparation[] = ["swapoff", "modules", "sysctls", "repository", "packages"],
): Topology {
  const topology = cluster(Math.max(2, count));
  const nodes = topology.nodes.map(({ name }): NodeSpec => ({ name, joins: "later", cni: "none", needs }));
  const stacked = nodes.map(({ name }, index) => ({ name, ip: nodeIpOf(topology, index) })).slice(1);
  return { nodes, addOns: ["kubeadm", "kubeadm-access"], underlay: "plain", etcd: { members: 1, stacked } };
}

/**
 * The cluster for free practice: kubeadm's control plane and workers, with a network plugin that enforces NetworkPolicies, an Ingress controller, addresses for
 * Services of type LoadBalancer, dynamic volumes and metrics.
 */
export function freeCluster(count: number = 3): Topology {
  const topology = kubeadmCluster(count);
  return {
    ...topology,
    addOns: [...(topology.addOns ?? []), "local-path-provisioner", "metrics-server", "ingress-controller"],
    hasMetricsPod: true,
    policies: "enforced",
    unknownImages: "placeholder",
    imageAnnotations: "honored",
    // TEST-NET-3 (RFC 5737). The Ingress controller takes the first address.
    loadBalancers: Array.from({ length: 20 }, (_, index) => `203.0.113.${10 + index}`),
  };
}

/** The address of the n-th node. Source: test/parity/data/kubectl/002: the control plane is 192.168.64.2, workers follow. */
export function nodeIpOf(topology: Topology, index: number): string {
  const last = index + (topology.nodes[0]?.name === CONTROL_PLANE ? 2 : 3);
  return topology.nodes[index]?.ip ?? `192.168.${64 + (last >> 8)}.${last & 255}`;
}

/** The address of the control plane. Source: as above; it is the first address, whether it is a node or not. */
export function controlPlaneIpOf(topology: Topology): string {
  return topology.nodes[0]?.name === CONTROL_PLANE ? nodeIpOf(topology, 0) : "192.168.64.2";
}
