// What has happened by the displayed time.
import type { RelayLayout, RelayStation } from "./layout.ts";
import type { Deed, RelayPhase, RelayPicture, RelayVisit } from "./model.ts";

export interface RelayMoment {
  readonly data: RelayPicture;
  readonly layout: RelayLayout;
  /** In beats. */
  readonly now: number;
}

interface Status {
  readonly isStopped: boolean;
  readonly isBack: boolean;
  /** The steps that it has done. */
  readonly done: readonly RelayVisit[];
}

/** A step's result shows this long before the change moves on. */
export const RESULT_BEATS = 0.25;

export function statusOf(moment: RelayMoment, station: RelayStation): Status {
  const { data, now } = moment;
  const { from = Infinity, until = Infinity } = (wasStopped(data, station) && data.outage) || {};
  return {
    isStopped: from <= now && now < until,
    isBack: now >= until,
    done: data.visits.filter((visit) => reaches(data, visit, station) && isDone(moment, visit.deed)),
  };
}

function wasStopped({ outage }: RelayPicture, { component, node }: RelayStation): boolean {
  return component === outage?.component && (node === undefined || outage.nodes.includes(node));
}

/** Every kube-proxy gets the change, but only the kubelet of the Pod's node. One that stays down misses what the others do. */
export function reaches(data: RelayPicture, visit: RelayVisit, station: RelayStation): boolean {
  if (visit.component !== station.component) return false;
  if (visit.component === "kubelet" && station.node !== nodeOfNewPod(data)) return false;
  const staysDown = wasStopped(data, station) && data.outage?.until === undefined;
  return !staysDown || visit.outcome !== "done";
}

/** Until when the change stays in the API server, because the component of this visit does not fetch it. */
export function parkedUntil({ outage }: RelayPicture, { component, outcome }: RelayVisit): number | undefined {
  const wasAway = component === outage?.component;
  // A scheduler that runs does fetch a Pod, even if it then finds no node.
  if (outcome === "waiting") return wasAway || component !== "kube-scheduler" ? Infinity : undefined;
  return outcome === "done" && wasAway ? outage.until : undefined;
}

/** Whether the change is in the API server's bar, or on its way there, to wait for a component. */
export function isParking({ data, now }: RelayMoment): boolean {
  return data.visits.some(
    (visit) => visit.isPlayed && visit.start <= now && now < (parkedUntil(data, visit) ?? -Infinity),
  );
}

export function nodeOfNewPod({ pods }: RelayPicture): string {
  return pods.find(({ isNew }) => isNew)?.node ?? "";
}

export function visitFor({ data }: RelayMoment, deed: Deed): RelayVisit | undefined {
  return data.visits.find((visit) => visit.deed === deed);
}

export function isDone(moment: RelayMoment, deed: Deed): boolean {
  const visit = visitFor(moment, deed);
  return visit?.outcome === "done" && moment.now >= visit.end - (visit.isPlayed ? RESULT_BEATS : 0);
}

export function phaseAt({ phases }: RelayPicture, beat: number): RelayPhase | undefined {
  return phases.findLast(({ start }) => start <= beat);
}
