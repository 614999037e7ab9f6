// What the drawings of address blocks read from a cluster.
import { countPlan, parseCidr, sizeOf, viewFacts, type World } from "@workbook/engine";
import type { PictureResult, RecordedRun } from "../../contract.ts";
import { listObjects } from "../../reading/lookup.ts";

export interface CidrBlock {
  readonly cidr: string;
  readonly first: number;
  readonly prefixLength: number;
  readonly size: number;
}

export function blockOf(cidr: string): CidrBlock {
  const parsed = parseCidr(cidr);
  if (parsed === undefined) throw new Error(`"${cidr}" is not an address block`);
  return { cidr, ...parsed, size: sizeOf(parsed) };
}

export function routesOf(world: World, node: string): readonly string[] {
  const routes = viewFacts.network(world, undefined).hosts.find(({ name }) => name === node)?.namespaces[0]?.routes;
  if (routes === undefined) throw new Error(`there is no node "${node}"`);
  return routes;
}

export interface BlocksPicture {
  readonly cluster: CidrBlock;
  readonly nodeMask: number;
  readonly podsPerNode: number;
  readonly nodes: readonly { readonly name: string; readonly block: CidrBlock | undefined }[];
}

const REVEAL = 0.92;

/** The Pod CIDR of each node. */
export function blocksOf({ execution: { world } }: RecordedRun): PictureResult<BlocksPicture> {
  const { clusterCidr = "10.244.0.0/16", nodeMask = 24 } = world.topology.nodeIpam ?? {};
  const nodes = listObjects(world, "nodes").map(({ metadata, spec }) => ({
    name: metadata.name,
    block: spec?.podCIDR === undefined ? undefined : blockOf(spec.podCIDR),
  }));
  // Only the plan's counts for Pods are used, so its other ranges do not matter.
  const plan = countPlan({ nodes: clusterCidr, services: clusterCidr, pods: clusterCidr, nodeMask });
  const podsPerNode = plan?.podsPerNode ?? 0;
  const unassigned = nodes.filter(({ block }) => block === undefined).length;
  return {
    data: { cluster: blockOf(clusterCidr), nodeMask, podsPerNode, nodes },
    facts: { blocks: plan?.nodeBlocks ?? 0, podsPerNode, unassigned },
    reveal: REVEAL,
  };
}
