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
import type { Incident } from "../../labs/kinds/incidents/incident.ts";

const RECENT_COUNT = 5;
const YOUNG_MILLIS = 15 * 60_000;
/** The first change comes at least two days after the installation. */
const INSTALLATION_MILLIS = 24 * 3_600_000;
/** An object that is up to this many times older than another is about as young. */
const AGE_RATIO = 10;

const SURVEYED_KINDS = new Set(["Pod", "Service", "Ingress"]);
const LISTED_KINDS = new Set([
  ...SURVEYED_KINDS,
  ..."NetworkPolicy ResourceQuota LimitRange HorizontalPodAutoscaler Job".split(" "),
]);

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
  /** In a list of one kind, a cause's object is newer than the installation, and no harmless one is about as young. */
  readonly standsOut: boolean;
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

/** Whatever no harmless change created counts as a cause's, except the runs of a CronJob, which are always young. */
function agesOf(
  incident: Incident,
  start: World,
): Pick<Recency, "hasYoungCause" | "isOnlyYoung" | "isYoungest" | "standsOut"> {
  const { namespaces, cronJobs } = incident.application;
  const { now, epochMillis } = start.simulation;
  const harmlessUids = linesOf(incident, start, ["routine", "distraction"])
    .filter(({ reason }) => reason === "ObjectCreated")
    .map(({ object }) => object?.uid);
  const listed = builtInKinds
    .filter(({ kind }) => LISTED_KINDS.has(kind))
    .flatMap(({ kind, group, plural }) =>
      namespaces
        .flatMap((namespace) => objectsIn(start, { group, plural, namespace }))
        .map(({ metadata }) => ({ kind, metadata })),
    )
    .filter(({ metadata }) => !cronJobs.some(({ name }) => metadata.labels?.["app"] === name))
    .map(({ kind, metadata: { uid, creationTimestamp } }) => ({
      kind,
      isHarmless: harmlessUids.includes(uid),
      age: epochMillis + now - Date.parse(creationTimestamp),
    }))
    .filter(({ age }) => age < now - INSTALLATION_MILLIS)
    .toSorted((a, b) => a.age - b.age);
  const young = listed.filter(({ kind, age }) => SURVEYED_KINDS.has(kind) && age < YOUNG_MILLIS);
  const hasTwin = ({ kind, age }: (typeof listed)[number]): boolean =>
    listed.some(
      (other) => other.isHarmless && other.kind === kind && other.age < AGE_RATIO * age && age < AGE_RATIO * other.age,
    );
  const hasYoungCause = young.some(({ isHarmless }) => !isHarmless);
  return {
    hasYoungCause,
    isOnlyYoung: hasYoungCause && young.every(({ isHarmless }) => !isHarmless),
    isYoungest: young[0]?.isHarmless === false,
    standsOut: listed.some((object) => !object.isHarmless && !hasTwin(object)),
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
