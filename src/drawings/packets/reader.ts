// A lane for each packet, with its two ends and what became of it.
import { exec, nodeNetwork, type World } from "@workbook/engine";
import { commandAt, type PictureOptions } from "@workbook/labs";
import type { Reader } from "../contract.ts";
import { worldAfter } from "../reading/commands.ts";
import { countOf, type Film, filmReader, type Look } from "../reading/film.ts";
import { nodeObjectsIn, podsIn } from "../reading/objects.ts";
import { type Call, follow } from "./follow.ts";
import type { End, Fault, Lane, Mouth, Packets } from "./model.ts";

type Options = PictureOptions["packets"];

export const packetsReader: Reader<"packets", Film<Packets>> = filmReader<"packets", Packets>({
  stateOf: (look, options) => {
    const lanesOf = (isSpare: boolean): readonly Lane[] =>
      options.calls.filter(({ spare = false }) => spare === isSpare).map((call) => laneOf(look, call, options));
    const usual = lanesOf(false);
    const spares = look.isChecked && usual.every(({ isGood }) => isGood) ? lanesOf(true) : [];
    const lanes = [...usual, ...spares.filter(({ isGood }) => !isGood).slice(0, 1)];
    return { lanes, isGood: lanes.every(({ isGood }) => isGood) };
  },
  isCostly: true,
  measures: ({ lanes }) => [countOf("connections", lanes)],
});

function laneOf({ world: given, isChecked }: Look, call: Call, { tunnel, calls }: Options): Lane {
  const world = worldAfter(given, call.after);
  const { label = call.command === undefined ? "ping" : "", fails = false, via } = call;
  const from = endOf(world, call.from, tunnel);
  const to = endOf(world, call.to, tunnel);
  const { hasReply, fault, outer, exit, portion } = follow(world, { call, from, to }, calls);
  const subnets = new Set([from, to].flatMap(({ node }) => subnetOf(world, node) ?? []));
  const hasRouter = via !== undefined || subnets.size > 1;
  const found = { from, to, label, mustPass: !fails, hasReply, hasRouter, via, outer, portion };
  const enis = from.node === to.node ? undefined : enisOf(world, from, exit);
  const lane = { ...found, enis, fault, isGood: isAsWanted(found, fault, tunnel) };
  // Which server responds is a symptom. A tunnel is built, not diagnosed, so its picture hides nothing.
  if (fault === undefined || fault.kind === "elsewhere" || tunnel !== undefined) return lane;
  if (isChecked) return { ...lane, via: via && (fault.place ?? via) };
  return { ...lane, fault: "hidden", enis: enis?.map(({ name }) => ({ name })) };
}

function enisOf(world: World, { node, address }: End, exit: string | undefined): Lane["enis"] {
  if (node === undefined || world.topology.underlay !== "vpc") return undefined;
  return Object.entries(nodeNetwork(world, node).spaces[node]?.devices ?? {}).flatMap(([name, { assigned }]) =>
    assigned === undefined ? [] : { name, hasSource: assigned.includes(address), isUsed: name === exit },
  );
}

function isAsWanted(
  lane: Omit<Lane, "fault" | "isGood">,
  fault: Fault | undefined,
  tunnel: Options["tunnel"],
): boolean {
  const { from, to, mustPass, hasReply, outer, portion } = lane;
  // A Pod that sends nothing may be missing, which proves nothing about the network.
  if (!mustPass) return !hasReply && (fault?.kind !== "unsent" || from.isHost === true);
  const isTunneled = tunnel === undefined || (outer !== undefined && [from, to].every(({ mouth }) => mouth?.isGood));
  return hasReply && fault === undefined && isTunneled && portion?.count === portion?.wanted;
}

function hostOf(world: World, endpoint: string): End | undefined {
  const [node, name = endpoint] = endpoint.split(":");
  if (!world.topology.nodes.some((one) => one.name === node)) return undefined;
  const addresses = exec(world, commandAt(endpoint, "ip -br addr")).stdout;
  const [, address = ""] = /^(?!lo\b).*? ([\d.]+)\//m.exec(addresses) ?? [];
  return { name, address, node: undefined, isHost: true };
}

function endOf(world: World, name: string, tunnel: Options["tunnel"]): End {
  const host = hostOf(world, name);
  if (host !== undefined) return host;
  const { pod, object } = podsIn(world, "default").find((found) => found.pod.name === name) ?? {};
  const node = pod?.node;
  const mouth = tunnel === undefined || node === undefined ? undefined : mouthOf(world, node, tunnel);
  return { name, address: object?.status?.podIP ?? "", node, mouth };
}

function mouthOf(world: World, node: string, wanted: NonNullable<Options["tunnel"]>): Mouth {
  const devices = Object.entries(nodeNetwork(world, node).spaces[node]?.devices ?? {});
  const [name, device] = devices.find(([, { kind }]) => kind === "vxlan") ?? [];
  const { network, port } = device?.tunnel ?? {};
  const settings = device === undefined ? "" : `id ${network} · UDP ${port}${device.isUp ? "" : " · DOWN"}`;
  return { name, settings, isGood: network === wanted.id && port === wanted.port && device?.isUp === true };
}

/** The nodes' networks are /24. */
function subnetOf(world: World, node: string | undefined): string | undefined {
  const { status } = nodeObjectsIn(world).find(({ metadata }) => metadata.name === node) ?? {};
  return status?.addresses?.find(({ type }) => type === "InternalIP")?.address.replace(/\.\d+$/, "");
}
