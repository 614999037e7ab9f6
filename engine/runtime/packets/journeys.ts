// Runs packets through the tables of every machine on their path, and distributes the results: what those machines learn, what captures see, and lines of the trace.
import { stream } from "../../kernel/prng.ts";
import type { Millis } from "../../kernel/process.ts";
import { changesBetween } from "../../network/changes.ts";
import type { Fabric } from "../../network/fabric.ts";
import { isMulticast } from "../../network/groups.ts";
import { type Travel, travelIn } from "../../network/travel.ts";
import type { Elsewhere, Networks } from "../traffic/wiring.ts";
import { dropNotes, notesOf } from "./hop-notes.ts";
import { fabricOf, keepLearned, pruned } from "./tables.ts";

export interface Plan {
  readonly now: Millis;
  readonly seed: string;
  /** The time that seeds random choices, if it is not the start of the step. */
  readonly seededAt?: Millis;
  /** Machines that keep no state of their own. */
  readonly along?: Fabric | undefined;
  /** An address whose machine is needed from the start. */
  readonly meets?: string | undefined;
  /** How long to wait for a node that does not respond. */
  readonly patienceMillis?: Millis | undefined;
}

/** A journey, and the other machines that were on its path. */
export interface Explored {
  readonly travel: Travel;
  readonly others: readonly Elsewhere[];
}

type Start = (travel: Travel, others: readonly Elsewhere[]) => void;

/** Runs a journey without keeping anything. It starts over whenever another machine turns out to be on the path. */
export function explore(networks: Networks, plan: Plan, start: Start): Explored {
  const { now, seed, seededAt, along, meets, patienceMillis } = plan;
  const own = fabricOf(networks);
  const { key: chance } = stream(seededAt ?? networks.startedAt(), seed);
  const asked = new Set<string>();
  const others: Elsewhere[] = [];
  const find = (ip: string): boolean => {
    const found = asked.has(ip) ? undefined : networks.elsewhere(ip, patienceMillis);
    asked.add(ip);
    if (found === undefined || others.some(({ name }) => name === found.name)) return false;
    others.push({ ...found, fabric: networks.others.get(found.name) ?? found.fabric });
    return true;
  };
  if (meets !== undefined) find(meets);
  for (;;) {
    const known = [...others.map(({ fabric }) => fabric), ...(along === undefined ? [] : [along]), own];
    const spaces = Object.assign({}, ...known.map((one) => one.spaces)) as Fabric["spaces"];
    const travel = travelIn({ spaces }, { now, chance });
    start(travel, others);
    const isForAll = travel.sought.some((ip) => isMulticast(ip) || ip.endsWith(".255"));
    const sought = isForAll ? [...travel.sought, ...networks.nodeAddresses()] : travel.sought;
    if (!sought.map(find).includes(true)) return { travel, others };
  }
}

/** Runs a journey, keeps its results and puts its hops into the trace. */
export function journey(networks: Networks, plan: Plan, start: Start): Travel {
  const explored = explore(networks, { ...plan, seededAt: plan.now }, start);
  commit(networks, explored, true);
  return explored.travel;
}

export function commit(networks: Networks, { travel, others }: Explored, isTraced: boolean): void {
  const own = fabricOf(networks);
  keepLearned(networks, pruned(partOf(travel.fabric, own), networks.now));
  const { isCapturing, machine, orders } = networks;
  for (const one of [...others, { address: `${machine}/containerd`, fabric: own, isCapturing }]) {
    if (one.address === undefined || one.isCapturing !== true) continue;
    const hops = travel.hops.filter(({ space }) => one.fabric.spaces[space] !== undefined);
    orders.push({ kind: "send", to: one.address, message: { kind: "network-seen", hops, at: travel.now } });
  }
  for (const { name, address, fabric } of others) {
    if (address === undefined) continue;
    const after = partOf(travel.fabric, fabric);
    networks.others.set(name, after);
    const changes = changesBetween(fabric, after);
    if (changes.tables.length > 0)
      orders.push({ kind: "send", to: address, message: { kind: "network-learned", changes } });
  }
  for (const note of [...(isTraced ? notesOf(travel) : []), ...dropNotes(travel)]) orders.push({ kind: "note", note });
  for (const capture of networks.captures) capture.see(travel.hops, travel.now);
}

function partOf({ spaces }: Fabric, whole: Fabric): Fabric {
  return { spaces: Object.fromEntries(Object.entries(spaces).filter(([id]) => whole.spaces[id] !== undefined)) };
}
