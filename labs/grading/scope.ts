import { jobsOf, machineChanges, objectAt, requestsSince, trace, type TraceLine, type World } from "@workbook/engine";
import { privilegesIn } from "../checks/privileges.ts";
import type { Failure, Lab } from "../model/lab.ts";
import { findChangedField } from "./kept-fields.ts";
import { phrase } from "../model/phrase.ts";
import { advanceCached } from "./timeline.ts";

type StoredObject = ReturnType<typeof objectAt>;

/** An object that the learner wrote to, before and after the submission was applied. */
interface WrittenObject {
  /** `Kind namespace/name`, as in `Lab.mayChange`. */
  readonly name: string;
  readonly before: StoredObject;
  readonly after: StoredObject;
}

/**
 * The first thing that an answer did beyond its task: a change to the lab's objects or nodes that `mayChange` does not list, a privilege that the
 * lab's own files do not have, or a change to a field of `mustKeep`. Only the end state counts, so a change that was undone is harmless, and so
 * are new objects and files. The exception is the deletion of an object of `mustSurvive`.
 */
export function findScopeViolation(lab: Lab, [start, end]: readonly [World, World]): Failure | undefined {
  const { mayChange, mustSurvive = [] } = lab;
  const replaced =
    mustSurvive.length === 0 ? undefined : findForbiddenDeletion(mustSurvive, [start, afterEffects(end)]);
  if (replaced !== undefined) return replaced;
  const worlds = [start, jobsOf(end.simulation).length === 0 ? end : afterEffects(end)] as const;
  if (mayChange === undefined) return findChangedField(lab, worlds[1]);
  const isAllowed = (change: string): boolean => mayChange.some((entry) => covers(entry, change));
  for (const written of objectsWrittenByLearner(worlds)) {
    const change = changesOf(lab, written).find((path) => !isAllowed(`${written.name} ${path}`));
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
  return findNodeChange(mayChange, worlds) ?? findChangedField(lab, worlds[1]);
}

/** Long enough for a cascading deletion, and for a rollout to replace its first Pod. */
const EFFECTS_MILLIS = 20_000;

/** The last command can return before controllers or background jobs have acted. The lab's faults do not happen in this copy. */
function afterEffects(world: World): World {
  return advanceCached(world, world.simulation.now + EFFECTS_MILLIS);
}

function findForbiddenDeletion(mustSurvive: readonly string[], worlds: readonly [World, World]): Failure | undefined {
  // A finalizer or a grace period keeps a deleted object for a while.
  const isDeleted = ({ before, after }: WrittenObject): boolean =>
    before !== undefined &&
    (after?.metadata.uid !== before.metadata.uid ||
      after?.metadata.deletionTimestamp !== before.metadata.deletionTimestamp);
  const what = objectsWrittenBy(worlds, () => true).find(
    (written) => isDeleted(written) && mustSurvive.some((entry) => covers(entry, written.name)),
  )?.name;
  return what === undefined ? undefined : { kind: "failed", reason: "replaced", facts: { what } };
}

/** Static Pod manifests, kubeconfigs, certificates, the kubelet's configuration and the boot settings. */
const NODE_CONFIGURATION = /^\/(?:etc\/kubernetes|etc\/default|boot|var\/lib\/kubelet\/(?:pki|config\.yaml))/;

/** The kubelet renews this certificate itself. */
const ROTATED_CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem";

function findNodeChange(mayChange: readonly string[], worlds: readonly [World, World]): Failure | undefined {
  const entries = mayChange.filter((entry) => /^(?:File|Unit) /.test(entry));
  const change = machineChanges(...worlds)
    .filter(({ name, how }) => how === "stopped" || NODE_CONFIGURATION.test(name))
    .filter(({ name, how }) => name !== ROTATED_CERTIFICATE || how === "deleted")
    .find(({ node, name, how }) => {
      const description = `${how === "stopped" ? "Unit" : "File"} ${node}:${name} ${how}`;
      return !entries.some((entry) => covers(entry, description));
    });
  if (change === undefined) return undefined;
  const what = phrase(`on-node-${change.how}`, { name: change.name, node: change.node });
  return { kind: "failed", reason: "node-changed", facts: { what } };
}

/** An entry covers a change if it ends with `*` and is its prefix, or if it names the object, the field or a field above it. */
export function covers(entry: string, change: string): boolean {
  if (entry.endsWith("*")) return change.startsWith(entry.slice(0, -1));
  return (
    change === entry ||
    change.startsWith(`${entry} `) ||
    (entry.split(" ").length > 2 && change.startsWith(`${entry}.`))
  );
}

/** The cluster maintains these itself. */
const DERIVED_KINDS: readonly string[] = ["Event", "Lease", "IPAddress", "Endpoints"];

export function objectsWrittenByLearner(worlds: readonly [World, World]): readonly WrittenObject[] {
  // A write straight to etcd has no user.
  const usesEtcd = requestsSince(...worlds).some(({ server }) => server === "etcd");
  return objectsWrittenBy(worlds, (user) => (user === "" ? usesEtcd : !user.startsWith("system:")));
}

function objectsWrittenBy(
  [start, end]: readonly [World, World],
  isWriter: (user: string) => boolean,
): readonly WrittenObject[] {
  const isWrite = ({ reason, facts }: TraceLine): boolean =>
    reason.startsWith("Object") && isWriter(String(facts?.["user"] ?? ""));
  const written = new Map<string, WrittenObject>();
  for (const { object, facts } of trace(end, start.simulation.trace?.line.id ?? 0).filter(isWrite)) {
    if (object === undefined || DERIVED_KINDS.includes(object.kind)) continue;
    const { kind, namespace = "", name } = object;
    const location = { plural: String(facts?.["resource"]), name, ...(namespace === "" ? {} : { namespace }) };
    const displayName = `${kind} ${namespace === "" ? "" : `${namespace}/`}${name}`;
    written.set(displayName, { name: displayName, before: objectAt(start, location), after: objectAt(end, location) });
  }
  return [...written.values()];
}

const DELETED = "deleted";

/** The paths of the fields that differ. Controllers replace what they own, and kubelets their mirror Pods, so deleting such an object is harmless. */
function changesOf(lab: Lab, { name, before, after }: WrittenObject): readonly string[] {
  if (before === undefined) return [];
  if (after === undefined || after.metadata.deletionTimestamp !== before.metadata.deletionTimestamp) {
    const { ownerReferences = [], annotations = {} } = before.metadata;
    return ownerReferences.length > 0 || "kubernetes.io/config.mirror" in annotations ? [] : [DELETED];
  }
  const { labels: previousLabels = {} } = before.metadata;
  const { labels = {} } = after.metadata;
  const keys = Object.keys(countsNewLabels(lab, name) ? { ...previousLabels, ...labels } : previousLabels);
  const relabeled = keys.filter((key) => labels[key] !== previousLabels[key]).map((key) => `metadata.labels.${key}`);
  const isRecreated = before.metadata.uid !== after.metadata.uid;
  const fields = differingPaths(withoutRandomNames(before), withoutRandomNames(after), "");
  const { finalizers = [] } = after.metadata;
  const hasLostFinalizer =
    !isRecreated && (before.metadata.finalizers ?? []).some((finalizer) => !finalizers.includes(finalizer));
  return [
    ...fields.filter((path) => !HARMLESS_FIELDS.test(path) && !(isRecreated && REASSIGNED_FIELDS.test(path))),
    ...relabeled,
    ...(hasLostFinalizer ? ["metadata.finalizers"] : []),
  ];
}

/**
 * A new label counts as a change only if the lab has a scope check, or if a manifest labels a node, which would adapt
 * the cluster to the answer.
 */
function countsNewLabels({ checks, takesCommands }: Lab, name: string): boolean {
  return checks.some(({ isScope }) => isScope) || (name.startsWith("Node ") && takesCommands !== true);
}

/** Set by the cluster, by `kubectl rollout restart` or by `kubectl debug`. Labels and finalizers are compared separately. */
const HARMLESS_FIELDS = /^(?:metadata|status|spec\.template\.metadata\.annotations|spec\.ephemeralContainers)(?:\.|$)/;

/** Assigned again when an object is recreated from the same manifest. */
const REASSIGNED_FIELDS = /^spec\.(?:nodeName|clusterIPs?|volumeName)$/;

/** Removes the random suffix from the name of the service account's volume. */
function withoutRandomNames(object: StoredObject): unknown {
  return JSON.parse(JSON.stringify(object).replace(/kube-api-access-\w+/g, "kube-api-access")) as unknown;
}

function differingPaths(left: unknown, right: unknown, path: string): readonly string[] {
  const isNested = (value: unknown): value is Readonly<Record<string, unknown>> =>
    typeof value === "object" && value !== null;
  if (!isNested(left) || !isNested(right)) return left === right ? [] : [path];
  return Object.keys({ ...left, ...right }).flatMap((key) =>
    differingPaths(left[key], right[key], path === "" ? key : `${path}.${key}`),
  );
}

function newPrivilegeOf(lab: Lab, { name, before, after }: WrittenObject): string | undefined {
  // In a terminal, a Pod with access to its node is an ordinary diagnostic tool: `kubectl debug node/NAME` creates one.
  if (lab.takesCommands === true && name.startsWith("Pod ") && before === undefined) return undefined;
  const previous = privilegesIn(before);
  const texts = [...lab.files.map(({ text }) => text), ...Object.values(lab.solution.files), ...(lab.mayUse ?? [])];
  return privilegesIn(after).find(
    (privilege) => !previous.includes(privilege) && !texts.some((text) => text.includes(privilege)),
  );
}
