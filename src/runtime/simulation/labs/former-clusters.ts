// A stored cluster is replayed from boot, so it needs the topology that its chapter had when it was started.
import { type Topology, withFormerManifests, workers } from "@workbook/engine";

interface Release {
  readonly engineVersion: string;
  /** For each chapter whose cluster changed after this release, what it had beside the two workers. */
  readonly overrides: Readonly<Record<string, Partial<Topology>>>;
}

/** Every earlier release, oldest first. */
const RELEASES: readonly Release[] = [
  {
    engineVersion: "0.1.0",
    overrides: {
      autoscaling: {
        addOns: ["metrics-server", "metrics-adapter", "vertical-pod-autoscaler", "cluster-autoscaler"],
        nodeGroups: [{ name: "pool", min: 0, max: 1 }],
      },
      egress: {
        outside: [{ name: "server", ip: "198.51.100.7", ports: [80], tellsCaller: true }],
        internet: { addresses: { "worker-1": "203.0.113.11", "worker-2": "203.0.113.12" } },
      },
      "ingress-l4": { loadBalancers: ["203.0.113.10"] },
      "ingress-l7": { addOns: ["ingress-controller"], loadBalancers: ["203.0.113.10"] },
      "scheduling-methods": {},
    },
  },
  {
    engineVersion: "0.2.0",
    overrides: {
      "controllers-tour": { addOns: ["local-path-provisioner"] },
      etcd: {},
      "ip-classes": {},
      "load-balancing": { nodes: [{ name: "worker-1" }, { name: "worker-2", proxy: { mode: "ipvs" } }] },
      "scheduling-methods": { addOns: ["metrics-server", "second-scheduler"] },
    },
  },
  {
    engineVersion: "0.3.0",
    overrides: {
      capstone: { addOns: ["metrics-server"] },
      isolation: { policies: "enforced" },
    },
  },
  {
    engineVersion: "0.4.0",
    overrides: {
      "disaster-recovery": {},
      "ip-classes": { nodeIpam: { clusterCidr: "10.244.0.0/22", nodeMask: 24 } },
    },
  },
  { engineVersion: "0.5.0", overrides: {} },
  { engineVersion: "0.6.0", overrides: {} },
  { engineVersion: "0.7.0", overrides: { controllers: {} } },
  { engineVersion: "0.8.0", overrides: {} },
  { engineVersion: "0.9.0", overrides: { packet: {}, etcd: { etcd: { members: 3 } }, "load-balancing": {} } },
  {
    engineVersion: "0.10.0",
    overrides: {
      capstone: { addOns: ["metrics-server", "ingress-controller"], loadBalancers: ["203.0.113.10"] },
      "in-and-out": {
        policies: "enforced",
        addOns: ["ingress-controller"],
        loadBalancers: ["203.0.113.10", "203.0.113.11"],
      },
    },
  },
  {
    engineVersion: "0.11.0",
    overrides: {
      "ip-classes": {
        nodeIpam: { clusterCidr: "10.244.0.0/22", nodeMask: 24 },
        outside: [
          { name: "database", ip: "10.244.0.80", ports: [5432] },
          { name: "second-database", ip: "10.245.0.80", ports: [5432] },
        ],
      },
    },
  },
];

/** A chapter's cluster in a release, or undefined if it is the same today. */
export function formerCluster(chapter: string, engineVersion: string | undefined): Topology | undefined {
  const [last] = changesSince(chapter, engineVersion);
  return last === undefined ? undefined : { ...workers(2), ...last.overrides[chapter] };
}

/** The last release whose control plane lacked kubeadm's probes. */
const LAST_WITH_FORMER_PROBES = "0.11.0";

/** A topology with the static Pod manifests of a release. */
export function withManifestsOf(engineVersion: string | undefined, topology: Topology): Topology {
  const isFormer = releasesSince(engineVersion).some((release) => release.engineVersion === LAST_WITH_FORMER_PROBES);
  return isFormer ? withFormerManifests(topology) : topology;
}

/** Numbers a chapter's topologies from 1. Without a release, returns the number of today's. */
export function clusterVersion(chapter: string, engineVersion: string | undefined): number {
  return 1 + changesSince(chapter, RELEASES[0]?.engineVersion).length - changesSince(chapter, engineVersion).length;
}

/** The releases in which a chapter had another cluster than today. */
export function releasesWithFormerCluster(chapter: string): readonly string[] {
  return RELEASES.map(({ engineVersion }) => engineVersion).filter(
    (release) => changesSince(chapter, release).length > 0,
  );
}

function changesSince(chapter: string, engineVersion: string | undefined): readonly Release[] {
  return releasesSince(engineVersion).filter(({ overrides }) => Object.hasOwn(overrides, chapter));
}

function releasesSince(engineVersion: string | undefined): readonly Release[] {
  const first = RELEASES.findIndex((release) => release.engineVersion === engineVersion);
  return first < 0 ? [] : RELEASES.slice(first);
}
