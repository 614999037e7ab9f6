// Checks the past of an incident, and measures how much the times of changes give away.
import {
  builtInKinds,
  type KubernetesObject,
  objectsIn,
  record,
  trace,
  type TraceLine,
  type World,
} from "@workbook/engine";
import { valuesAt } from "../../labs/checks/goals.ts";
import type { Incident } from "../../labs/incidents/incident.ts";

const RECENT_COUNT = 5;
const YOUNG_MILLIS = 15 * 60_000;

/** Controllers create these. All other kinds count as objects that people change. */
const DERIVED_KINDS = new Set(
  "Pod ReplicaSet ControllerRevision Event Lease Endpoints EndpointSlice IPAddress PersistentVolume".split(" "),
);

export interface Recency {
  /** The causes wrote an object that still exists. Others deleted one, or changed a node's files. */
  readonly hasObject: boolean;
  /** Such an object is among the five most recently changed. A tie counts as among them. */
  readonly isRecent: boolean;
  /** The same, also counting the objects of whatever exposed a cause. */
  readonly isRecentOrExposed: boolean;
  /** `kubectl get pods,services,ingresses` shows something young in the application's namespaces that a cause brought about. */
  readonly hasYoungCause: boolean;
  /** Nothing harmless is young there too. */
  readonly isOnlyYoung: boolean;
  /** Nothing harmless is younger. */
  readonly isYoungest: boolean;
}

export function recencyOf(incident: Incident, start: World): Recency {
  const managers = new Set(incident.changes.map(({ by }) => by));
  const changedAt = ({ metadata }: KubernetesObject): number => {
    const ofPeople = (metadata.managedFields ?? []).filter(
      ({ manager = "" }) => managers.has(manager) || manager.startsWith("kubectl"),
    );
    return Math.max(
      ...[metadata.creationTimestamp, ...ofPeople.map(({ time }) => time)].map((t) => Date.parse(t ?? "")),
    );
  };
  const objects = builtInKinds
    .filter(({ kind }) => !DERIVED_KINDS.has(kind))
    .flatMap(({ kind, group, plural }) =>
      objectsIn(start, { group, plural }).map((object) => ({ key: keyOf({ kind, ...object.metadata }), object })),
    )
    // A new namespace gets these two from controllers.
    .filter(({ key }) => !/^ConfigMap,.*,kube-root-ca\.crt$|^ServiceAccount,.*,default$/.test(key))
    .map(({ key, object }) => ({ key, at: changedAt(object) }));
  const fifth = objects.map(({ at }) => at).toSorted((a, b) => b - a)[RECENT_COUNT - 1] ?? 0;
  const writtenBy = (roles: readonly string[]): typeof objects => {
    const keys = linesOf(incident, start, roles)
      .filter(({ facts }) => facts?.["user"] === "kubernetes-admin")
      .map(({ object }) => keyOf(object ?? {}));
    return objects.filter(({ key }) => keys.includes(key));
  };
  const ofCauses = writtenBy(["cause"]);
  return {
    ...agesOf(incident, start),
    hasObject: ofCauses.length > 0,
    isRecent: ofCauses.some(({ at }) => at >= fifth),
    isRecentOrExposed: writtenBy(["cause", "exposure"]).some(({ at }) => at >= fifth),
  };
}

/** The writes to objects while the commands of the changes with these roles ran, and in the second after them. */
function linesOf({ changes }: Incident, start: World, roles: readonly string[]): readonly TraceLine[] {
  const times = record(start).inputs.flatMap(({ kind, at }) => (kind === "command" ? [at] : []));
  const periods = changes
    .filter(({ role }) => roles.includes(role))
    .map(({ index, commands }) => [times[index] ?? 0, (times[index + commands.length] ?? 0) + 1000] as const);
  return trace(start).filter(
    ({ reason, at }) => reason.startsWith("Object") && periods.some(([from, to]) => from <= at && at <= to),
  );
}

/** Whatever no harmless change created counts as a cause's, except the Pods of a CronJob, which are always young. */
function agesOf(incident: Incident, start: World): Pick<Recency, "hasYoungCause" | "isOnlyYoung" | "isYoungest"> {
  const { namespaces, cronJobs } = incident.application;
  const { now, epochMillis } = start.simulation;
  const harmlessUids = linesOf(incident, start, ["routine", "distraction"])
    .filter(({ reason }) => reason === "ObjectCreated")
    .map(({ object }) => object?.uid);
  const young = ["pods", "services", "ingresses"]
    .flatMap((plural) => namespaces.flatMap((namespace) => objectsIn(start, { plural, namespace })))
    .filter(({ metadata }) => !cronJobs.some(({ name }) => metadata.labels?.["app"] === name))
    .map(({ metadata: { uid, creationTimestamp = "" } }) => ({
      isHarmless: harmlessUids.includes(uid),
      age: epochMillis + now - Date.parse(creationTimestamp),
    }))
    .filter(({ age }) => age < YOUNG_MILLIS)
    .toSorted((a, b) => a.age - b.age);
  const hasYoungCause = young.some(({ isHarmless }) => !isHarmless);
  return {
    hasYoungCause,
    isOnlyYoung: hasYoungCause && young.every(({ isHarmless }) => !isHarmless),
    isYoungest: young[0]?.isHarmless === false,
  };
}

function keyOf({ kind, namespace, name }: Partial<Record<"kind" | "namespace" | "name", string | undefined>>): string {
  return [kind, namespace ?? "", name].join();
}

/** Time may be skipped only while nothing counts its repetitions. */
export function unquietPods(world: World): readonly string[] {
  const isQuiet = (pod: KubernetesObject): boolean =>
    valuesAt(pod, "status.phase")[0] === "Running" &&
    valuesAt(pod, "status.containerStatuses.*.ready").every((isReady) => isReady === true);
  return objectsIn(world, { plural: "pods" }).flatMap((pod) => (isQuiet(pod) ? [] : [pod.metadata.name ?? ""]));
}
