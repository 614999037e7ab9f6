// Compares what a source renders with what the drill tested.
import { leavesOf } from "../leaves.ts";
import { fieldAt, idOf, isFields, type Manifest, type ManifestObject, namespaceOf, without } from "../manifest.ts";
import { covers } from "../selectors.ts";

/** The objects of one source, without and with the patch. */
export interface Goal {
  readonly before: readonly Manifest[];
  readonly after: readonly Manifest[];
}

export function isNewIn({ before }: Pick<Goal, "before">, object: ManifestObject): boolean {
  return object.kind === "PodDisruptionBudget" && !before.some((manifest) => idOf(manifest.object) === idOf(object));
}

/** The facts that only one of the two has. It is empty if the objects are those of the goal. */
export function differenceFrom(goal: Goal, manifests: readonly Manifest[]): ReadonlySet<string> {
  const wanted = new Set(goal.after.flatMap(({ object }) => factsOf(goal, object)));
  const found = new Set(manifests.flatMap(({ object }) => factsOf(goal, object)));
  return new Set([...wanted, ...found].filter((fact) => wanted.has(fact) !== found.has(fact)));
}

/** A chart or an overlay may name and label a new budget in its own way. */
export function factsOf(goal: Goal, object: ManifestObject): readonly string[] {
  if (isNewIn(goal, object)) return [`budget ${namespaceOf(object)} ${leavesOf(object.spec).toSorted().join()}`];
  return leavesOf(without(object, ["apiVersion"]), idOf(object));
}

/** The object that a change is for. A new budget belongs with a workload that it covers. */
export function ownerOf(change: ManifestObject, manifests: readonly Manifest[]): Manifest | undefined {
  const [workload] = workloadsUnder(change, manifests);
  return (
    manifests.find(({ object }) => idOf(object) === idOf(change)) ?? manifests.find(({ object }) => object === workload)
  );
}

export function workloadsUnder(budget: ManifestObject, manifests: readonly Manifest[]): readonly ManifestObject[] {
  const isCovered = (manifest: Manifest): boolean =>
    isFields(fieldAt(manifest.object, "spec", "template")) && covers({ ...manifest, object: budget }, manifest);
  return manifests.filter(isCovered).map(({ object }) => object);
}
