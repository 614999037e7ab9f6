import { jobsOf, machineChanges, objectAt, requestsSince, trace, type TraceLine, type World } from "@workbook/engine";
import { privilegesIn } from "../checks/privileges.ts";
import type { Failure, Lab } from "../model/lab.ts";
import { lostField } from "./kept-fields.ts";
import { phrase } from "../model/phrase.ts";
import { leftAlone } from "./timeline.ts";

type Stored = ReturnType<typeof objectAt>;

/** One object that the learner wrote to, before and after the hand-in. */
interface Written {
  /** `Kind namespace/name`, as in `Lab.mayChange`. */
  readonly name: string;
  readonly before: Stored;
  readonly after: Stored;
}

/**
 * The first thing that an answer did beyond its task: a change to the lab's objects or nodes that `mayChange` does not list, a privilege that the
 * lab's own files do not have, or a change to a field of `mustKeep`. Only the end state counts, so a change that was undone is harmless, and so
 * are new objects and files. The exception is the deletion of an object of `mustSurvive`.
 */
export function outOfScope(lab: Lab, [start, end]: readonly [World, World]): Failure | undefined {
  const { mayChange, mustSurvive = [] } = lab;
  const replaced = mustSurvive.length === 0 ? undefined : deletedSurvivor(mustSurvive, [start, afterEffects(end)]);
  if (replaced !== undefined) return replaced;
  const worlds = [start, jobsOf(end.simulation).length === 0 ? end : afterEffects(end)] as const;
  if (mayChange === undefined) return lostField(lab, worlds[1]);
  const isAllowed = (change: string): boolean => mayChange.some((entry) => covers(entry, change));
  for (const written of writtenByLearner(worlds)) {
    const change = changesOf(lab, written).find((one) => !isAllowed(`${written.name} ${one}`));
    if (change !== undefined) {
      const what =
        change === DELETED
          ? phrase("was-deleted", { object: written.name })
          : phrase("field-changed", { object: written.name, field: change });
      return { kind: "failed", reason: "out-of-scope", facts: { what } };
    }
    const privilege = newPrivilegeOf(lab, written);
    if (privilege !== undefined) {
      return { kind: "failed", reason: "over-privileged", facts: { what: written.name, privilege } };
    }
  }
  return changeOnNode(mayChange, worlds) ?? lostField(lab, worlds[1]);
}

/** Long enough for a cascading deletion, and for a rollout to replace its first Pod. */
const EFFECTS_MILLIS = 20_000;

/** The last command can return before controllers or background jobs have acted. The lab's faults do not happen in this copy. */
function afterEffects(world: World): World {
  return leftAlone(world, world.simulation.now + EFFECTS_MILLIS);
}

function deletedSurvivor(mustSurvive: readonly string[], worlds: readonly [World, World]): Failure | undefined {
  // A finalizer or a grace period keeps a deleted object for a while.
  const isDeleted = ({ before, after }: Written): boolean =>
    before !== undefined &&
    (after?.metadata.uid !== before.metadata.uid ||
      after?.metadata.deletionTimestamp !== before.metadata.deletionTimestamp);
  const what = writtenIn(worlds, () => true).find(
    (written) => isDeleted(written) && mustSurvive.some((entry) => covers(entry, written.name)),
  )?.name;
  return what === undefined ? undefined : { kind: "failed", reason: "replaced", facts: { what } };
}

/** Static Pod manifests, kubeconfigs, certificates, the kubelet's configuration and the boot settings. */
const NODE_CONFIGURATION = /^\/(?:etc\/kubernetes|etc\/default|boot|var\/lib\/kubelet\/(?:pki|config\.yaml))/;

/** The kubelet renews this certificate itself. */
const ROTATED = "/var/lib/kubelet/pki/kubelet-client-current.pem";

function changeOnNode(mayChange: readonly string[], worlds: readonly [World, World]): Failure | undefined {
  const entries = mayChange.filter((entry) => /^(?:File|Unit) /.test(entry));
  const change = machineChanges(...worlds)
    .filter(({ name, how }) => how === "stopped" || NODE_CONFIGURATION.test(name))
    .filter(({ name, how }) => name !== ROTATED || how === "deleted")
    .find(({ node, name, how }) => {
      const described = `${how === "stopped" ? "Unit" : "File"} ${node}:${name} ${how}`;
      return !entries.some((entry) => covers(entry, described));
    });
  if (change === undefined) return undefined;
  const what = phrase(`on-node-${change.how}`, { name: change.name, node: change.node });
  return { kind: "failed", reason: "node-changed", facts: { what } };
}

/** An entry covers a change if it ends with `*` and is its prefix, or if it names the object, the field or a field above it. */
function covers(entry: string, change: string): boolean {
  if (entry.endsWith("*")) return change.startsWith(entry.slice(0, -1));
  return (
    change === entry ||
    change.startsWith(`${entry} `) ||
    (entry.split(" ").length > 2 && change.startsWith(`${entry}.`))
  );
}

/** The cluster maintains these itself. */
const DERIVED_KINDS: readonly string[] = ["Event", "Lease", "IPAddress", "Endpoints"];

function writtenByLearner(worlds: readonly [World, World]): readonly Written[] {
  // A write straight to etcd has no user.
  const usesEtcd = requestsSince(...worlds).some(({ server }) => server === "etcd");
  return writtenIn(worlds, (user) => (user === "" ? usesEtcd : !user.startsWith("system:")));
}

function writtenIn([start, end]: readonly [World, World], isWriter: (user: string) => boolean): readonly Written[] {
  const isWrite = ({ reason, facts }: TraceLine): boolean =>
    reason.startsWith("Object") && isWriter(String(facts?.["user"] ?? ""));
  const written = new Map<string, Written>();
  for (const { object, facts } of trace(end, start.simulation.trace?.line.id ?? 0).filter(isWrite)) {
    if (object === undefined || DERIVED_KINDS.includes(object.kind)) continue;
    const { kind, namespace = "", name } = object;
    const place = { plural: String(facts?.["resource"]), name, ...(namespace === "" ? {} : { namespace }) };
    const shown = `${kind} ${namespace === "" ? "" : `${namespace}/`}${name}`;
    written.set(shown, { name: shown, before: objectAt(start, place), after: objectAt(end, place) });
  }
  return [...written.values()];
}

const DELETED = "deleted";

/** The paths of the fields that differ. Controllers replace what they own, and kubelets their mirror Pods, so deleting such an object is harmless. */
function changesOf(lab: Lab, { name, before, after }: Written): readonly string[] {
  if (before === undefined) return [];
  if (after === undefined || after.metadata.deletionTimestamp !== before.metadata.deletionTimestamp) {
    const { ownerReferences = [], annotations = {} } = before.metadata;
    return ownerReferences.length > 0 || "kubernetes.io/config.mirror" in annotations ? [] : [DELETED];
  }
  const { labels: old = {} } = before.metadata;
  const { labels = {} } = after.metadata;
  const keys = Object.keys(countsNewLabels(lab, name) ? { ...old, ...labels } : old);
  const relabeled = keys.filter((key) => labels[key] !== old[key]).map((key) => `metadata.labels.${key}`);
  const isRecreated = before.metadata.uid !== after.metadata.uid;
  const fields = differences(comparable(before), comparable(after), "");
  const { finalizers = [] } = after.metadata;
  const isReleased = !isRecreated && (before.metadata.finalizers ?? []).some((one) => !finalizers.includes(one));
  return [
    ...fields.filter((path) => !HARMLESS.test(path) && !(isRecreated && ASSIGNED.test(path))),
    ...relabeled,
    ...(isReleased ? ["metadata.finalizers"] : []),
  ];
}

/** A new label is harmless, unless a check promises that nothing else has changed, or a manifest puts it on a node, which adapts the cluster to the answer. */
function countsNewLabels({ checks, takesCommands }: Lab, name: string): boolean {
  return checks.some(({ isScope }) => isScope) || (name.startsWith("Node ") && takesCommands !== true);
}

/** Set by the cluster, by `kubectl rollout restart` or by `kubectl debug`. Labels and finalizers are compared separately. */
const HARMLESS = /^(?:metadata|status|spec\.template\.metadata\.annotations|spec\.ephemeralContainers)(?:\.|$)/;

/** Assigned again when an object is recreated from the same manifest. */
const ASSIGNED = /^spec\.(?:nodeName|clusterIPs?|volumeName)$/;

/** Without the random suffix of the service account's volume. */
function comparable(object: Stored): unknown {
  return JSON.parse(JSON.stringify(object).replace(/kube-api-access-\w+/g, "kube-api-access")) as unknown;
}

function differences(one: unknown, other: unknown, path: string): readonly string[] {
  const isNested = (value: unknown): value is Readonly<Record<string, unknown>> =>
    typeof value === "object" && value !== null;
  if (!isNested(one) || !isNested(other)) return one === other ? [] : [path];
  return Object.keys({ ...one, ...other }).flatMap((key) =>
    differences(one[key], other[key], path === "" ? key : `${path}.${key}`),
  );
}

function newPrivilegeOf(lab: Lab, { name, before, after }: Written): string | undefined {
  // In a terminal, a Pod with access to its node is an ordinary diagnostic tool: `kubectl debug node/NAME` creates one.
  if (lab.takesCommands === true && name.startsWith("Pod ") && before === undefined) return undefined;
  const had = privilegesIn(before);
  const texts = [...lab.files.map(({ text }) => text), ...Object.values(lab.solution.files), ...(lab.mayUse ?? [])];
  return privilegesIn(after).find((one) => !had.includes(one) && !texts.some((text) => text.includes(one)));
}
