// Bounds the memory of a cluster that runs for days. Labs are too short to need this, and keep their whole history.
import type { KubernetesObject } from "../api/object.ts";
import type { EtcdState } from "../control-plane/etcd/state.ts";
import { rfc3339 } from "../foundations/formats/time.ts";
import { post } from "../foundations/kernel/advance.ts";
import { isProcessLine } from "../foundations/kernel/host-processes.ts";
import type { Millis } from "../foundations/kernel/process.ts";
import { get } from "../foundations/kernel/sorted-map.ts";
import { linesSince, type Trace } from "../foundations/kernel/trace.ts";
import { LAPTOP } from "./addresses.ts";
import { etcdServers } from "./boot/etcd-topology.ts";
import { objectsIn } from "./queries/objects.ts";
import { send } from "./commands/request.ts";
import type { World } from "./world.ts";

/** Source: kube-apiserver --event-ttl. */
const EVENT_TTL_MILLIS: Millis = 3_600_000;

/** Revisions that stay readable however old they are, because simulated time can pass much faster than a client pages through a list. */
const REVISIONS_KEPT = 1000;

const PROCESS_LINES_MAX = 1000;

/**
 * One round of housekeeping: expired Events are deleted, etcd is compacted up to the revision that the previous round returned (as kube-apiserver
 * does), and the trace and the inputs are dropped. The result can no longer be recorded or replayed.
 */
export function forgetHistory(
  world: World,
  previousRevision: number,
): { readonly world: World; readonly revision: number } {
  const { residents, trace } = world.simulation;
  let simulation: World["simulation"] = { ...world.simulation, trace: truncateTrace(trace), accesses: { lists: null } };
  const member = etcdServers(world.topology.etcd).find((address) => get(residents, address)?.condition === "running");
  const store = (get(residents, member ?? "")?.state as EtcdState | undefined)?.machine.store;
  const revision = Math.min(previousRevision, (store?.revision ?? 0) - REVISIONS_KEPT);
  if (member !== undefined && revision > (store?.compactRevision ?? 0)) {
    const message = { kind: "compact", id: 0, revision };
    simulation = post(simulation, { from: `${LAPTOP}/compactor`, to: member, message });
  }
  return { world: { ...withoutExpiredEvents({ ...world, simulation }), inputs: null }, revision: store?.revision ?? 0 };
}

export function expiredEvents(world: World): readonly KubernetesObject[] {
  const oldest = rfc3339(world.simulation.epochMillis + world.simulation.now - EVENT_TTL_MILLIS);
  return objectsIn(world, { plural: "events" }).filter((event) => timestampsOf(event).every((time) => time < oldest));
}

function withoutExpiredEvents(world: World): World {
  let next = world;
  for (const event of expiredEvents(world)) {
    const { namespace = "", name = "" } = event.metadata;
    next = send(next, { method: "DELETE", path: `/api/v1/namespaces/${namespace}/events/${name}` }).world;
  }
  return next;
}

function timestampsOf(event: KubernetesObject): readonly string[] {
  const { lastTimestamp, series } = event as {
    readonly lastTimestamp?: string | null;
    readonly series?: { readonly lastObservedTime?: string };
  };
  return [event.metadata.creationTimestamp, lastTimestamp, series?.lastObservedTime].map((time) => time ?? "");
}

/** Keeps the last line, from which ids continue, and the starts and ends of processes, which `systemctl` reports. */
function truncateTrace(trace: Trace | null): Trace | null {
  const kept = linesSince(trace, 0).filter((line) => line === trace?.line || isProcessLine(line));
  return kept.slice(-PROCESS_LINES_MAX).reduce<Trace | null>((before, line) => ({ line, before }), null);
}
