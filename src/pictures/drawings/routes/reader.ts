import { contains, outcomeOf, parseIpv4 } from "@workbook/engine";
import type { Picture } from "../../../runtime/protocol/explorable.ts";
import { blockOf, routesOf } from "../blocks/blocks.ts";
import type { PictureResult, Reader, RecordedRun } from "../contract.ts";
import { listObjects } from "../reading/lookup.ts";

export interface RoutesPicture {
  readonly address: string;
  readonly podRoutes: readonly Readonly<Record<"cidr" | "node", string>>[];
  /** The index of the route that the node chose. The default route comes after the others. */
  readonly chosen: number;
}

/** The share of the run at which the result is drawn. */
const REVEAL = 0.85;

export const routesReader: Reader<"routes", RoutesPicture> = { read: routeChoiceOf };

/** Which route the run's last command, an `ip route get` on the node, reports. */
function routeChoiceOf({ execution }: RecordedRun, picture: Picture): PictureResult<RoutesPicture> {
  const { world, commands } = execution;
  const { terminal } = outcomeOf(world, commands.at(-1)?.number ?? 0);
  const [, address, nextHop] = /^(\S+) ((?:via \S+ )?dev \S+)/.exec(terminal) ?? [];
  if (address === undefined) throw new Error("the routes picture needs a run that ends with ip route get");
  const table = routesOf(world, String(picture["node"]));
  const podRoutes = listObjects(world, "nodes").map(({ metadata, spec }) => ({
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
    reveal: REVEAL,
  };
}
