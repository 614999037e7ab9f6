// Groups the Pods of the cluster picture by their owner, and gives each owner a color and a symbol.
import type { ClusterView, PodSummary, WorkloadView } from "@workbook/engine";

/** The number of colors, and of the symbols that go with them. */
const LOOKS = 6;

/**
 * The direct owner of some Pods. Each ReplicaSet of a Deployment is one, so that a rollout shows as a change of color.
 */
export interface Owner {
  readonly key: string;
  /** The workload that the reader created, and the one below it that owns the Pods. They can be the same. */
  readonly top: WorkloadView;
  readonly direct: WorkloadView;
  /** The index of its color and symbol. Pods without a controller have none. */
  readonly look: number | undefined;
  /** Whether another ReplicaSet of the same Deployment is shown too. */
  readonly hasSibling: boolean;
}

export interface OwnedPod {
  readonly pod: PodSummary;
  readonly owner: Owner;
}

export function keyOf({ namespace = "", name }: { readonly namespace?: string; readonly name: string }): string {
  return `${namespace}/${name}`;
}

function byAge(a: Pick<PodSummary, "created" | "name">, b: Pick<PodSummary, "created" | "name">): number {
  return `${a.created} ${a.name}` < `${b.created} ${b.name}` ? -1 : 1;
}

/**
 * Returns the owners, oldest first, then the Pods without a controller. Idle ReplicaSets are omitted but keep their
 * color, so that the other colors do not shift.
 */
export function ownersOf({ workloads }: Pick<ClusterView, "workloads">): readonly Owner[] {
  const all = workloads
    .flatMap((top) => directOwners(top).map((direct) => ({ top, direct })))
    .toSorted((a, b) => Number(a.top.kind === "") - Number(b.top.kind === "") || byAge(a.direct, b.direct));
  const isActive = ({ pods, desired = 0 }: WorkloadView): boolean => pods.length > 0 || desired > 0;
  const controllers = all.filter(({ top }) => top.kind !== "");
  const taken = new Set<number>();
  return all.flatMap((owner) => {
    const { top, direct } = owner;
    const siblings = all.filter((other) => other.top === top);
    const active = siblings.filter((other) => isActive(other.direct));
    if (!isActive(direct) && (active.length > 0 || siblings.at(-1) !== owner)) return [];
    let look = controllers.indexOf(owner) % LOOKS;
    while (taken.has(look) && taken.size < LOOKS && look >= 0) look = (look + 1) % LOOKS;
    if (look >= 0) taken.add(look);
    const key = `${direct.kind} ${keyOf(direct)}`;
    return [{ key, top, direct, look: look < 0 ? undefined : look, hasSibling: active.length > 1 }];
  });
}

/** The Jobs of a CronJob count as one. */
function directOwners(top: WorkloadView): readonly WorkloadView[] {
  if (top.kind === "Deployment" && top.children.length > 0) return top.children;
  return [{ ...top, pods: [top, ...top.children].flatMap(({ pods }) => pods) }];
}

/** In the order in which they are drawn on a node. */
export function podsOf(owners: readonly Owner[]): readonly OwnedPod[] {
  return owners
    .flatMap((owner) => owner.direct.pods.map((pod) => ({ pod, owner })))
    .toSorted((a, b) => byAge(a.pod, b.pod));
}
