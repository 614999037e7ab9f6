// The network of two nodes, and what becomes of a ping from the second to each Pod of the first.
import { type HostView, parseCidr, sizeOf, viewFacts, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../../contract.ts";
import { hasCondition } from "../../reading/groups.ts";
import { findObject } from "../../reading/lookup.ts";
import { countWhere } from "../../reading/measures.ts";
import { type FoundPod, podsIn } from "../../reading/objects.ts";
import { untilChanged } from "../../reading/sampling.ts";
import { readInstallation } from "./installation.ts";
import { type BoardNode, type BoardPod, isGoalReached, type Plugboard, PODS_MAX, replies } from "./model.ts";
import { sendPing } from "./ping.ts";

export const plugboardReader: Reader<"plugboard", Plugboard> = {
  read: (run, options) => ({ data: untilChanged(run, options, () => boardOf(run, options)) }),
  showsTrouble: ({ isReached }) => !isReached,
  measures: ({ goal, pods }) => (goal === "replies" ? [countWhere("connections", pods, replies)] : []),
};

function boardOf(run: PictureRun, { client, show = [], goal = "replies" }: PictureOptions["plugboard"]): Plugboard {
  const { world } = run;
  const [home, away] = viewFacts.network(world, world.simulation.trace?.line.id).hosts;
  if (home === undefined || away === undefined) throw new Error("the plugboard picture needs two nodes");
  const all = podsIn(world, "default");
  const sender = all.find(({ pod }) => pod.name === client);
  const pods = all
    .filter(({ pod: { name, node = home.name } }) => name !== client && node === home.name)
    .slice(-PODS_MAX)
    .map((pod) => podOf(pod, home, all));
  const showsFiles = show.includes("plugins") || show.includes("files");
  const board = {
    show,
    goal,
    nodes: { home: nodeOf(world, home, away.name), away: nodeOf(world, away, home.name) },
    client: sender && podOf(sender, away, all),
    pods: pods.map((pod) => ({ ...pod, ping: sendPing(world, client, pod) })),
    installation: showsFiles ? readInstallation(run, home.name) : { chain: [], directory: "", reservations: [] },
  };
  return { ...board, isReached: run.isSolved ?? isGoalReached(board) };
}

function podOf({ pod: { name, status }, object }: FoundPod, host: HostView, all: readonly FoundPod[]): BoardPod {
  const address = object.status.podIP;
  const { interfaces = [], routes = [] } = host.namespaces.find((namespace) => namespace.name === name) ?? {};
  const device = interfaces.find(({ kind }) => kind === "veth");
  const peer = device && host.namespaces[0]?.interfaces.find(({ link }) => link === device.link);
  return {
    name,
    status,
    address,
    isDuplicate: address !== undefined && all.filter((other) => other.object.status.podIP === address).length > 1,
    veth: peer?.name ?? "",
    has: {
      veth: peer?.master !== undefined,
      address: interfaces.flatMap(({ addresses }) => addresses).some((cidr) => cidr.startsWith(`${address}/`)),
      gateway: routes.some((route) => route.startsWith("default")),
    },
    ping: undefined,
  };
}

function nodeOf(world: World, { name, namespaces: [root] }: HostView, other: string): BoardNode {
  const node = findObject(world, "nodes", name);
  const { interfaces = [], routes = [] } = root ?? {};
  const podCidr = node?.spec?.podCIDR ?? "";
  const addressOn = (wanted: string): string =>
    interfaces.find(({ kind }) => kind === wanted)?.addresses[0]?.split("/")[0] ?? "";
  return {
    name,
    isReady: node !== undefined && hasCondition(node, "Ready"),
    address: addressOn("ethernet"),
    podCidr,
    hasBridge: interfaces.some(({ kind }) => kind === "bridge"),
    gateway: addressOn("bridge"),
    strayRoute: findRoute(
      routes.filter((route) => route.startsWith(`${podCidr} via `)),
      podCidr,
    ),
    route: findRoute(routes, findObject(world, "nodes", other)?.spec?.podCIDR ?? ""),
  };
}

function findRoute(routes: readonly string[], podCidr: string): BoardNode["route"] {
  const pods = parseCidr(podCidr);
  const overlapping = routes.flatMap((route) => {
    const [to = "", , via = ""] = route.split(" ");
    const range = parseCidr(to.includes("/") ? to : `${to}/32`);
    if (pods === undefined || range === undefined) return [];
    const overlaps = range.first < pods.first + sizeOf(pods) && pods.first < range.first + sizeOf(range);
    return overlaps ? [{ route: { to, via }, size: sizeOf(range) }] : [];
  });
  return overlapping.toSorted((one, other) => one.size - other.size)[0]?.route;
}
