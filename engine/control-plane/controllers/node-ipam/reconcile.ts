// After kubernetes v1.36 pkg/controller/nodeipam/ipam/range_allocator.go, cidrset/cidr_set.go; not modelled: IPv6 and dual stack.
import { patchRequest } from "../../../api-client/requests.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import {
  DONE,
  isSuccess,
  readMemory,
  recordEvent,
  relist,
  updateMemory,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { nodes } from "../library/watched.ts";

/** Source: kubeadm --cluster-cidr; kube-controller-manager --node-cidr-mask-size-ipv4. */
const CLUSTER_CIDR = "10.244.0.0/16";
const NODE_MASK = 24;

/**
 * Assigns a Pod CIDR to every node. Its memory is the index of the next candidate, so a released CIDR is reused only
 * after all others.
 */
export const nodeIpam: Controller<number> = {
  name: "node-ipam",
  identity: "node-controller",
  component: "cidrAllocator",
  workers: 1,
  memory: 0,
  watches: [watch(nodes, ownKey)],
  sync: syncNode,
};

function* syncNode(name: string, { settings }: ControllerContext<number>): Sync {
  const lister = yield* relist();
  const node = lister.get(nodes, name);
  if (node === undefined || (node.spec?.podCIDR ?? "") !== "") return DONE;
  const { clusterCidr = CLUSTER_CIDR, nodeMask = NODE_MASK } = (settings ?? {}) as {
    readonly clusterCidr?: string;
    readonly nodeMask?: number;
  };
  const taken = new Set(lister.list(nodes).map(({ spec }) => spec?.podCIDR ?? ""));
  const free = nextFreeCidr({ clusterCidr, mask: nodeMask, taken, from: yield* readMemory<number>() });
  if (free === undefined) {
    const message = `Node ${name} status is now: CIDRNotAvailable`;
    yield* recordEvent({ object: node, type: "Normal", reason: "CIDRNotAvailable", message });
    return retry("CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range");
  }
  const { cidr, next } = free;
  yield* updateMemory<number>(() => next);
  const body = { spec: { podCIDR: cidr, podCIDRs: [cidr] } };
  const response = yield* send(patchRequest({ resource: nodes.resource, name }, { dialect: "strategic", body }));
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}

interface CidrSearch {
  readonly clusterCidr: string;
  readonly mask: number;
  readonly taken: ReadonlySet<string>;
  readonly from: number;
}

/** Finds the first free subnet of the cluster CIDR, starting at index `from`. `next` is the index after it. */
export function nextFreeCidr({
  clusterCidr,
  mask,
  taken,
  from,
}: CidrSearch): { cidr: string; next: number } | undefined {
  const [address, bits = "16"] = clusterCidr.split("/");
  const base = address.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
  let count = 1;
  for (let bit = Number(bits); bit < mask; bit++) count *= 2;
  let size = 1;
  for (let bit = mask; bit < 32; bit++) size *= 2;
  for (let index = 0; index < count; index++) {
    const candidate = (from + index) % count;
    const start = base + candidate * size;
    const octets = [16_777_216, 65_536, 256, 1].map((unit) => Math.floor(start / unit) % 256);
    const cidr = `${octets.join(".")}/${mask}`;
    if (!taken.has(cidr)) return { cidr, next: (candidate + 1) % count };
  }
  return undefined;
}
