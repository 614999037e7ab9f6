// Follows fluxcd/kustomize-controller 1.8: when a Kustomization may run, and what happens when it is deleted. Not modeled:
// the jitter of intervals, and `status.history`.
import { getRequest } from "../../api-client/requests.ts";
import { failureOf, messageOf } from "../../clients/library/failure.ts";
import { type Controller, NO_REACTION, watch } from "../../control-plane/controllers/controller.ts";
import { DONE, readClock, requeueAfter, retry, send, type Sync } from "../../control-plane/controllers/library/sync.ts";
import { printDuration } from "../../foundations/formats/time.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { watchedResourceOf } from "../custom-resource.ts";
import { gapOf } from "./build.ts";
import { deliver, prune } from "./deliver.ts";
import {
  conditionOf,
  GIT_REPOSITORY,
  type GitRepository,
  hasSpec,
  keyOfReference,
  KUSTOMIZATION,
  type Kustomization,
  millisOf,
} from "./kinds.ts";
import { objectOfEntry, subjectOf } from "./objects.ts";
import { delayOf, fluxController, keyOf, report, type Run, setCondition } from "./reconciler.ts";

const sources = watchedResourceOf<GitRepository>(GIT_REPOSITORY);
const kustomizations = watchedResourceOf<Kustomization>(KUSTOMIZATION);

/** `--requeue-dependency` */
const DEPENDENCY_MILLIS: Millis = 30_000;

const sourceKeyOf = (object: Kustomization): string =>
  hasSpec(object) ? keyOfReference(object, object.spec.sourceRef) : "";

export const kustomizeController: Controller<null> = fluxController<Kustomization>({
  name: "kustomize-controller",
  kind: KUSTOMIZATION,
  watches: [
    watch(sources, ({ key, before, after }, { lister }) => {
      const revision = after?.status?.artifact?.revision;
      if (revision === undefined || revision === before?.status?.artifact?.revision) return NO_REACTION;
      const isDone = ({ status }: Kustomization): boolean =>
        status?.lastAttemptedRevision === revision && conditionOf(status, "Ready")?.status === "True";
      return {
        keys: lister
          .list(kustomizations)
          .filter((one) => sourceKeyOf(one) === key && !isDone(one))
          .map(keyOf),
      };
    }),
  ],
  reconcile,
  finalize,
});

function* reconcile(run: Run<Kustomization>): Sync {
  yield* requeueAfter(run.key, yield* attempt(run));
  return DONE;
}

/** Returns the time until the next run. */
function* attempt(run: Run<Kustomization>): Sync<Millis> {
  const { object, lister } = run;
  const { interval, retryInterval = interval, sourceRef } = object.spec;
  const notReady = (reason: string, message: string): Sync<void> =>
    setCondition(run, { type: "Ready", status: "False", reason, message });
  const gap = gapOf(object);
  const source = lister.get(sources, sourceKeyOf(object));
  if (gap !== undefined || source === undefined) {
    const missing = `GitRepository.${GIT_REPOSITORY.group} "${sourceRef.name}" not found`;
    yield* gap === undefined
      ? notReady("ArtifactFailed", missing)
      : notReady("ReconciliationFailed", `not simulated: ${gap}`);
    return delayOf(retryInterval);
  }
  const revision = source.status?.artifact?.revision;
  if (revision === undefined) {
    yield* notReady("ArtifactFailed", "Source artifact not found, retrying in 30s");
    return DEPENDENCY_MILLIS;
  }
  const blocked = dependencyProblem(run, revision);
  if (blocked !== undefined) {
    yield* notReady("DependencyNotReady", blocked);
    yield* report(run, { message: "Dependencies do not meet ready condition, retrying in 30s" });
    return DEPENDENCY_MILLIS;
  }
  const problem = yield* deliver({ run, source, revision });
  if (problem !== undefined) {
    yield* notReady(problem.reason, problem.message);
    yield* report(run, { type: "Warning", message: problem.message });
    return delayOf(retryInterval);
  }
  run.status = { ...run.status, lastAppliedRevision: revision };
  yield* setCondition(run, {
    type: "Ready",
    status: "True",
    reason: "ReconciliationSucceeded",
    message: `Applied revision: ${revision}`,
  });
  const took = printDuration((yield* readClock()) - run.began);
  yield* report(run, {
    message: `Reconciliation finished in ${took}, next run in ${printDuration(millisOf(interval))}`,
  });
  return delayOf(interval);
}

function dependencyProblem({ object, lister }: Run<Kustomization>, revision: string): string | undefined {
  for (const reference of object.spec.dependsOn ?? []) {
    const key = keyOfReference(object, reference);
    const other = lister.get(kustomizations, key);
    if (other === undefined)
      return `dependency '${key}' not found: kustomizations.${KUSTOMIZATION.group} "${reference.name}" not found`;
    const { status, metadata } = other;
    if (status?.observedGeneration !== metadata.generation || conditionOf(status, "Ready")?.status !== "True")
      return `dependency '${key}' is not ready`;
    if (sourceKeyOf(other) === sourceKeyOf(object) && status?.lastAppliedRevision !== revision)
      return `dependency '${key}' revision is not up to date`;
  }
  return undefined;
}

/** A suspended Kustomization leaves its objects behind, and so does one whose ServiceAccount is gone. */
function* finalize(run: Run<Kustomization>): Sync {
  const { suspend, prune: prunes, deletionPolicy = "MirrorPrune" } = run.object.spec;
  if (suspend === true || deletionPolicy === "Orphan" || (deletionPolicy === "MirrorPrune" && !prunes)) return DONE;
  const entries = run.status.inventory?.entries ?? [];
  if (entries.length > 0 && (yield* lacksAccount(run.object))) {
    const subjects = entries.map(objectOfEntry).map(subjectOf);
    yield* report(run, { type: "Warning", message: `unable to prune objects: \n${subjects.join("\n")}` });
    return DONE;
  }
  try {
    yield* prune(run, entries);
    return DONE;
  } catch (caught) {
    const message = messageOf(failureOf(caught));
    yield* report(run, { type: "Warning", message: "pruning for deleted resource failed" });
    return retry(message);
  }
}

function* lacksAccount({
  spec: { serviceAccountName: name = "" },
  metadata: { namespace },
}: Kustomization): Sync<boolean> {
  const resource = { group: "", version: "v1", plural: "serviceaccounts" };
  return name !== "" && (yield* send(getRequest({ resource, namespace, name }))).code === 404;
}
