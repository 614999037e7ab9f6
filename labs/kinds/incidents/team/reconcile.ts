// A repair of a delivered application counts only as Flux leaves it, so the grade begins with a reconciliation.
import { advance, exec, type KubernetesObject, objectAt, sortedDeeply, type World } from "@workbook/engine";
import { valuesAt } from "../../../checks/goals.ts";
import { truncateMiddle } from "../../../checks/truncate.ts";
import { deliveredObjects, manifestsIn } from "./export-manifests.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import type { Application, Delivery } from "../application.ts";
import { areComplete } from "../workloads.ts";
import { takeover } from "./delivery.ts";

export interface Reconciled {
  /** A fork in which Flux has run once more, and then rests. It would otherwise undo the restarts of the grade. */
  readonly world: World;
  /** Why Flux no longer delivers the application. */
  readonly problem?: Fact | undefined;
  /** Adds the change that Flux has just undone, if there is one, to a problem that was found afterwards. */
  readonly explain: (problem: Fact | undefined) => Fact | undefined;
}

const FLUX_KINDS = [
  { kind: "GitRepository", group: "source.toolkit.fluxcd.io", plural: "gitrepositories" },
  { kind: "Kustomization", group: "kustomize.toolkit.fluxcd.io", plural: "kustomizations" },
] as const;

/** Flux removes the annotation of `kubectl rollout restart`, which would bring back the old Pods of an unfinished one. */
const ROLLOUT_MILLIS_MAX = 80_000;
const POLL_MILLIS = 4000;

export function reconciled(application: Application, [start, repaired]: readonly [World, World]): Reconciled {
  const { delivery } = application;
  if (delivery === undefined) return { world: repaired, explain: (problem) => problem };
  const { name, namespaces } = delivery;
  const hindrance = findHindrance(delivery, [start, repaired]);
  const suspend = (world: World): World => exec(world, `flux suspend kustomization ${name}`).world;
  if (hindrance !== undefined) return { world: suspend(repaired), problem: hindrance, explain: (problem) => problem };
  let before = suspend(repaired);
  while (!areComplete(before, application) && before.simulation.now < repaired.simulation.now + ROLLOUT_MILLIS_MAX)
    before = advance(before, { for: POLL_MILLIS });
  const run = exec(before, takeover(delivery));
  const error = truncateMiddle(run.stderr.trim().split("✗ ").at(-1), 240);
  const [original, changed, applied] = [start, repaired, run.world].map((world) => manifestsIn(world, namespaces));
  const undone = [...(original ?? [])].find(
    ([path, text]) => changed?.get(path) !== text && applied?.get(path) === text,
  );
  return {
    world: suspend(run.world),
    problem: run.exitCode === 0 ? findExclusion(delivery, run.world) : phrase("flux-failed", { error }),
    explain: (problem) =>
      problem && undone ? phrase("flux-undid", { problem, name: objectOfPath(undone[0]) }) : problem,
  };
}

function objectOfPath(path: string): string {
  return path.replace(/^.*\/([a-z]+)-(.*)\.yaml$/, "$1/$2");
}

function findHindrance({ name }: Delivery, worlds: readonly [World, World]): Fact | undefined {
  for (const { kind, ...resource } of FLUX_KINDS) {
    const [before, after] = worlds.map((world) => objectAt(world, { ...resource, namespace: "flux-system", name }));
    const facts = { name: `${kind} ${name}` };
    if (valuesAt(after, "spec.suspend")[0] === true) return phrase("flux-suspended", facts);
    if (settingsOf(before) !== settingsOf(after)) return phrase("flux-changed", facts);
  }
  return undefined;
}

function findExclusion({ namespaces }: Delivery, world: World): Fact | undefined {
  const excluded = namespaces.flatMap((namespace) => deliveredObjects(world, namespace)).find(isExcluded);
  return excluded && phrase("flux-excluded", { name: `${excluded.kind} ${excluded.metadata.name}` });
}

/** The settings that decide what is delivered. */
function settingsOf(object: KubernetesObject | undefined): string {
  const paths = ["url", "ref", "ignore", "path", "sourceRef.name", "patches", "images"];
  return JSON.stringify(sortedDeeply(paths.map((path) => valuesAt(object, `spec.${path}`))));
}

function isExcluded({ metadata: { annotations, labels } }: KubernetesObject): boolean {
  return Object.entries({ ...labels, ...annotations }).some(([key, value]) =>
    /^kustomize\.toolkit\.fluxcd\.io\/(?:reconcile=disabled|ssa=(?:ignore|IfNotPresent))$/i.test(`${key}=${value}`),
  );
}
