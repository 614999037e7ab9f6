// Serves the objects that survey.ts describes, beside the stored ones.
import type { Lease } from "../../../api/generated/types.ts";
import type { KubernetesObject, StoredObject } from "../../../api/object.ts";
import type { Neighbour } from "../../../foundations/kernel/process.ts";
import { has, set } from "../../../foundations/kernel/sorted-map.ts";
import { failure, statusResponse } from "../failure.ts";
import { convertWatchEvent } from "../reading/convert.ts";
import { collectionKey } from "../reading/objects.ts";
import { findServed } from "../served-lookup.ts";
import { collectionAt, respond, type ServerCall, type ServerTurn, setCollection } from "../state.ts";
import { withResourceVersion } from "../watching/cache.ts";
import { sendWatchEvents } from "../watching/fan-out.ts";
import { selects } from "../watching/watcher.ts";
import { identityLease, leaderLease } from "./leases.ts";
import { componentStatuses } from "./statuses.ts";
import { isController } from "./survey.ts";

/** A read finds the derived objects in the cache while it is served. */
export function serveWithComponents(
  turn: ServerTurn,
  call: ServerCall,
  serve: (turn: ServerTurn, call: ServerCall) => void,
): void {
  const { served, info, exchange } = call;
  const { prefix } = served;
  const { processes = [], probed = {} } = exchange;
  const stored = collectionAt(turn.state, prefix).objects;
  const listens = (name: string): boolean =>
    turn.state.healthPorts?.[name] ?? processOf(name, processes)?.isRunning === true;
  const derived = prefix === "leases" ? leasesOf(turn, processes) : componentStatuses(probed, listens);
  if (!["get", "list", "watch"].includes(info.verb)) {
    if (prefix !== "leases" || !derived.some(({ metadata }) => metadata.name === info.name)) return serve(turn, call);
    const message = `not simulated: changing the Lease "${info.name}"; stop or restart its component instead`;
    return respond(turn, exchange, statusResponse(failure(400, "BadRequest", { message })));
  }
  const objects = derived.reduce((all, object: KubernetesObject, index) => {
    const key = collectionKey(served, "kube-system", object.metadata.name ?? "");
    // A list of statuses is not sorted by name.
    return set(all, prefix === "leases" || info.verb === "get" ? key : String(index), object as StoredObject);
  }, stored);
  setCollection(turn, prefix, { ...collectionAt(turn.state, prefix), objects });
  serve(turn, call);
  setCollection(turn, prefix, { ...collectionAt(turn.state, prefix), objects: stored });
  if (info.verb === "watch" && prefix === "leases") announceLeases(turn, processes);
}

const ANNOUNCE_MILLIS = 1000;

/** Sends the Leases that have changed to their watchers, and looks again for as long as there are any. */
export function announceLeases(turn: ServerTurn, processes: readonly Neighbour[]): void {
  const { announcedLeases: before, ...state } = turn.state;
  const served = findServed(turn.state, "coordination.k8s.io/v1/leases");
  const watchers = collectionAt(turn.state, "leases").watchers.filter(({ client }) => !isController(client));
  turn.state = state;
  if (served === undefined || watchers.length === 0) return;
  const leases = leasesOf(turn, processes);
  const specs = leases.map(({ spec }) => JSON.stringify(spec));
  const changed = leases.filter((_, index) => before?.includes(specs[index] ?? "") === false);
  for (const watcher of watchers) {
    const events = changed
      .filter((lease) => selects(watcher, lease, served))
      .map((object) => convertWatchEvent({ type: "MODIFIED", object }, { watcher, served, moment: turn.moment }));
    if (events.length > 0)
      sendWatchEvents(turn, watcher, { events, resourceVersion: state.revision, items: undefined });
  }
  turn.state = { ...state, announcedLeases: specs };
  turn.effects.push({ kind: "wake", key: "leases", at: turn.moment.now + ANNOUNCE_MILLIS });
}

/** A stored Lease of the same name takes precedence: a topology with `managers` has a real election. */
function leasesOf({ state, moment }: ServerTurn, processes: readonly Neighbour[]): readonly Lease[] {
  const leaders = ["kube-controller-manager", "kube-scheduler"].flatMap((name) => {
    const { history } = processOf(name, processes) ?? {};
    return (history && leaderLease(name, history, moment)) ?? [];
  });
  const stored = collectionAt(state, "leases").objects;
  return [identityLease(processOf("kube-apiserver", processes)?.history ?? [], moment), ...leaders]
    .filter(({ metadata }) => !has(stored, `kube-system/${metadata.name}`))
    .map((lease) => withResourceVersion(lease, state.revision));
}

/** Add-ons run controllers on the same host. */
const CORE_CONTROLLER = /^(?:deployment|garbage-collector|namespace|node-ipam|replica-set|service-account)-controller$/;

/** Each controller is a process of its own here, so the one that has been disturbed least stands for their manager. */
function processOf(component: string, processes: readonly Neighbour[]): Neighbour | undefined {
  const own = processes.find(({ name }) => name === component);
  if (own !== undefined || component !== "kube-controller-manager") return own;
  const controllers = processes.filter(({ name }) => CORE_CONTROLLER.test(name));
  const byChanges = controllers.toSorted((a, b) => a.history.length - b.history.length);
  return byChanges.find(({ isRunning }) => isRunning) ?? byChanges.at(-1);
}
