import { contains, outcomeOf, parseIpv4, type World } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import { blockOf, routesOf } from "../blocks/blocks.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { listObjects } from "../../reading/lookup.ts";

export interface Route {
  readonly cidr: string;
  /** Such as `via 192.168.64.4` or `dev cni0`. */
  readonly nextHop: string;
  /** The node whose Pod CIDR this is. */
  readonly node: string | undefined;
}

export interface RoutesPicture {
  readonly address: string;
  /** The routes to Pods, and the chosen one unless that is the default route. */
  readonly shelves: readonly Route[];
  /** The other blocks that contain the address, without the default route. */
  readonly wider: readonly string[];
  /** The index of the route that the node chose. The default route comes after the shelves. */
  readonly chosen: number;
}

/** The share of the run at which the result is drawn. */
const REVEAL = 0.85;

export const routesReader: Reader<"routes", RoutesPicture> = { read: routeChoiceOf };

/** Which route the run's last command, an `ip route get` on the node, reports. */
function routeChoiceOf({ execution }: RecordedRun, picture: Picture): PictureResult<RoutesPicture> {
  const { world, commands } = execution;
  const { terminal } = outcomeOf(world, commands.at(-1)?.number ?? 0);
  const [, address, nextHop] = /^([\d.]+) ((?:via|dev) \S+)/.exec(terminal) ?? [];
  if (address === undefined) throw new Error("the routes picture needs a run that ends with ip route get");
  const table = readTable(world, String(picture["node"]));
  const [longest, ...wider] = table
    .filter(({ cidr }) => contains(blockOf(cidr), parseIpv4(address) ?? 0))
    .toSorted((a, b) => blockOf(b.cidr).prefixLength - blockOf(a.cidr).prefixLength);
  if (longest !== undefined && longest.nextHop !== nextHop) throw new Error("the reported route is not this node's");
  const shelves = table.filter((route) => route.node !== undefined || route === longest);
  const chosen = longest === undefined ? shelves.length : shelves.indexOf(longest);
  return {
    data: { address, shelves, wider: wider.map(({ cidr }) => cidr), chosen },
    facts: { route: longest?.cidr ?? "default" },
    reveal: REVEAL,
  };
}

function readTable(world: World, node: string): readonly Route[] {
  const owners = new Map(listObjects(world, "nodes").map(({ metadata, spec }) => [spec?.podCIDR, metadata.name]));
  return routesOf(world, node)
    .flatMap((line) => {
      const [, cidr, nextHop] = /^([\d.]+\/\d+) ((?:via|dev) \S+)/.exec(line) ?? [];
      return cidr === undefined || nextHop === undefined ? [] : [{ cidr, nextHop, node: owners.get(cidr) }];
    })
    .toSorted((a, b) => blockOf(a.cidr).first - blockOf(b.cidr).first);
}
