// The data of the four pictures of address blocks.
import {
  contains,
  countPlan,
  exec,
  type KubernetesObject,
  objectsIn,
  outcomeOf,
  parseCidr,
  parseIpv4,
  sizeOf,
  viewFacts,
  type World,
} from "@workbook/engine";
import type { Picture } from "../../../session/explorable.ts";
import type { PictureResult, RecordedRun } from "../picture-source.ts";

export interface Block {
  readonly cidr: string;
  readonly first: number;
  readonly prefixLength: number;
  readonly size: number;
}

type Addressed = Pick<KubernetesObject, "metadata"> & {
  readonly spec?: Partial<Record<"podCIDR" | "clusterIP" | "nodeName", string>>;
  readonly status?: { readonly podIP?: string; readonly addresses?: readonly { readonly address: string }[] };
};

function blockOf(cidr: string): Block {
  const parsed = parseCidr(cidr);
  if (parsed === undefined) throw new Error(`"${cidr}" is not an address block`);
  return { cidr, ...parsed, size: sizeOf(parsed) };
}

function nodesIn(world: World): readonly Addressed[] {
  return objectsIn(world, { plural: "nodes" }) as readonly Addressed[];
}

function routesOf(world: World, node: string): readonly string[] {
  const routes = viewFacts.network(world, undefined).hosts.find(({ name }) => name === node)?.namespaces[0]?.routes;
  if (routes === undefined) throw new Error(`there is no node "${node}"`);
  return routes;
}

export interface BlocksPicture {
  readonly cluster: Block;
  readonly nodeMask: number;
  readonly podsPerNode: number;
  readonly nodes: readonly { readonly name: string; readonly block: Block | undefined }[];
}

/** The Pod CIDR of each node. */
export function blocksOf({ execution: { world } }: RecordedRun): PictureResult<BlocksPicture> {
  const { clusterCidr = "10.244.0.0/16", nodeMask = 24 } = world.topology.nodeIpam ?? {};
  const nodes = nodesIn(world).map(({ metadata, spec }) => ({
    name: metadata.name ?? "",
    block: spec?.podCIDR === undefined ? undefined : blockOf(spec.podCIDR),
  }));
  const plan = countPlan({ nodes: clusterCidr, services: clusterCidr, pods: clusterCidr, nodeMask });
  const podsPerNode = plan?.podsPerNode ?? 0;
  const unassigned = nodes.filter(({ block }) => block === undefined).length;
  return {
    data: { cluster: blockOf(clusterCidr), nodeMask, podsPerNode, nodes },
    facts: { blocks: plan?.nodeBlocks ?? 0, podsPerNode, unassigned, addresses: nodes[0]?.block?.size ?? 0 },
    reveal: 0.92,
  };
}

export interface RangesPicture {
  readonly ranges: Readonly<Record<"nodes" | "pods" | "services", string>>;
  readonly service: Readonly<Record<"name" | "address", string>>;
  readonly nodes: readonly Readonly<Record<"name" | "address" | "podCidr" | "podAddress", string>>[];
}

/** The addresses of a Service, the nodes and one Pod on each, with the ranges that they come from. */
export function rangesOf(run: RecordedRun, picture: Picture): PictureResult<RangesPicture> {
  const { world } = run.execution;
  const list = (plural: string): readonly Addressed[] =>
    objectsIn(world, { plural, namespace: "default" }) as readonly Addressed[];
  const name = String(picture["service"]);
  const address = list("services").find(({ metadata }) => metadata.name === name)?.spec?.clusterIP;
  if (address === undefined) throw new Error(`there is no Service "${name}"`);
  const nodes = nodesIn(world).map(({ metadata, spec, status }) => ({
    name: metadata.name ?? "",
    address: status?.addresses?.[0]?.address ?? "",
    podCidr: spec?.podCIDR ?? "",
    podAddress: list("pods").find((pod) => pod.spec?.nodeName === metadata.name)?.status?.podIP ?? "",
  }));
  const link = routesOf(world, nodes[0]?.name ?? "").find((route) => /^\S+ dev eth0/.test(route));
  const ranges = {
    nodes: link?.split(" ")[0] ?? "",
    pods: blocksOf(run).data.cluster.cidr,
    services: exec(world, "kubectl get servicecidr kubernetes -o 'jsonpath={.spec.cidrs[0]}'").stdout,
  };
  return { data: { ranges, service: { name, address }, nodes }, facts: {}, reveal: 0.9 };
}

export interface RoutesPicture {
  readonly address: string;
  readonly podRoutes: readonly Readonly<Record<"cidr" | "node", string>>[];
  /** The index of the route that the node chose. The default route comes after the others. */
  readonly chosen: number;
}

/** Which route the run's last command, an `ip route get` on the node, reports. */
export function routeChoiceOf({ execution }: RecordedRun, picture: Picture): PictureResult<RoutesPicture> {
  const { world, commands } = execution;
  const { terminal } = outcomeOf(world, commands.at(-1)?.number ?? 0);
  const [, address, nextHop] = /^(\S+) ((?:via \S+ )?dev \S+)/.exec(terminal) ?? [];
  if (address === undefined) throw new Error("the routes picture needs a run that ends with ip route get");
  const table = routesOf(world, String(picture["node"]));
  const podRoutes = nodesIn(world).map(({ metadata, spec }) => ({
    cidr: spec?.podCIDR ?? "",
    node: metadata.name ?? "",
  }));
  const index = podRoutes.findIndex(
    ({ cidr }) =>
      contains(blockOf(cidr), parseIpv4(address) ?? 0) && table.some((route) => route.startsWith(`${cidr} ${nextHop}`)),
  );
  return {
    data: { address, podRoutes, chosen: index < 0 ? podRoutes.length : index },
    facts: { route: podRoutes[index]?.cidr ?? "default" },
    reveal: 0.85,
  };
}
