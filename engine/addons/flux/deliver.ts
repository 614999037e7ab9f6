// One delivery of a Kustomization: fetch, build, apply, prune, and check health. Nothing is rolled back after a failure.
import type { KubernetesObject } from "../../api/object.ts";
import { resourceKindOf } from "../../api/resource-kind.ts";
import { type Files, handleFileRequest, readFile } from "../../clients/library/command-files.ts";
import type { CommandAnswer } from "../../clients/library/command.ts";
import { commandError, failureOf, messageOf } from "../../clients/library/failure.ts";
import { at } from "../../clients/library/json.ts";
import { pause, readClock, recordNote, send, type Sync } from "../../control-plane/controllers/library/sync.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import { printDuration } from "../../foundations/formats/time.ts";
import { explanationOf, gapIn, NOT_SIMULATED } from "../../foundations/kernel/not-simulated.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { set } from "../../foundations/kernel/sorted-map.ts";
import { applyAll, hasChanged, type Plan, pruneAll } from "./apply.ts";
import { cloneOf, filesAt } from "./artifact.ts";
import { buildObjects, ownerLabels } from "./build.ts";
import { healthOf } from "./health.ts";
import { conditionOf, type GitRepository, type InventoryEntry, type Kustomization, millisOf } from "./kinds.ts";
import {
  type ApiSteps,
  type Discovery,
  entryOf,
  objectOfEntry,
  readLive,
  subjectOf,
  targetOf,
  withSender,
} from "./objects.ts";
import { removeCondition, report, type Run, setCondition, writeStatus } from "./reconciler.ts";

interface Delivery {
  readonly run: Run<Kustomization>;
  readonly source: GitRepository;
  readonly revision: string;
}

/** A real controller's directory has a random number. */
const ROOT = "/tmp/kustomization-1";
const POLL_MILLIS: Millis = 5000;
const POLLS_MAX = 4000;
const TIMEOUT_MILLIS_MIN: Millis = 30_000;

/** Returns the reason and the message of the Ready condition if a step fails. */
export function* deliver(delivery: Delivery): Sync<Readonly<Record<"reason" | "message", string>> | undefined> {
  const { run, revision } = delivery;
  const { spec } = run.object;
  let reason = "ArtifactFailed";
  try {
    yield* setCondition(run, {
      type: "Ready",
      status: "Unknown",
      reason: "Progressing",
      message: "Reconciliation in progress",
    });
    yield* progress(delivery, "Fetching manifests");
    yield* writeStatus(run);
    const files = yield* fetchFiles(delivery);
    const directory = ROOT + absolutePath("/", spec.path ?? "").replace(/\/$/, "");
    if (readFile(files, directory).kind !== "file")
      throw commandError(`kustomization path not found: stat ${directory}: no such file or directory`);
    run.status = { ...run.status, lastAttemptedRevision: revision };
    reason = "BuildFailed";
    yield* progress(delivery, "Building manifests");
    const objects = yield* build(run.object, files, directory);
    reason = "ReconciliationFailed";
    yield* progress(delivery, "Detecting drift");
    const plans = yield* applyInStages(run, objects);
    const entries = plans.map(({ object }) => entryOf(object));
    const stale = (run.status.inventory?.entries ?? []).filter(({ id }) => !entries.some((entry) => entry.id === id));
    run.status = { ...run.status, inventory: { entries } };
    reason = "PruneFailed";
    if (spec.prune) yield* prune(run, stale);
    reason = "HealthCheckFailed";
    yield* checkHealth(delivery, plans);
    return undefined;
  } catch (caught) {
    return { reason, message: messageOf(failureOf(caught)) };
  }
}

function timeoutOf({ spec }: Kustomization): Millis {
  return Math.max(
    TIMEOUT_MILLIS_MIN,
    spec.timeout === undefined ? millisOf(spec.interval) - TIMEOUT_MILLIS_MIN : millisOf(spec.timeout),
  );
}

function* progress({ run, revision }: Delivery, step: string): Sync<string> {
  const message = `${step} for revision ${revision} with a timeout of ${printDuration(timeoutOf(run.object))}`;
  yield* setCondition(run, { type: "Reconciling", status: "True", reason: "Progressing", message });
  return message;
}

function* fetchFiles({ source, revision }: Delivery): Sync<Files> {
  const clone = yield* cloneOf(source.spec.url);
  const id = revision.slice(revision.lastIndexOf(":") + 1);
  if (clone?.objects.has(id) !== true) throw commandError("Source is not ready, artifact not found, retrying in 30s");
  return filesAt(clone, id, source.spec.ignore).reduce(
    (files: Files, [path, text]) => set(files, `${ROOT}/${path}`, text),
    set(null, `${ROOT}/`, ""),
  );
}

function* build(owner: Kustomization, files: Files, directory: string): Sync<readonly KubernetesObject[]> {
  const steps = buildObjects(owner, directory);
  let next = steps.next();
  while (next.done !== true) {
    const ask = next.value;
    if (ask.kind === "not-simulated")
      yield* recordNote({ reason: NOT_SIMULATED, facts: { ...ask.gap, message: explanationOf(ask.gap) } });
    const answer: CommandAnswer = ask.kind === "read" ? handleFileRequest(files, ROOT, ask).answer : { kind: "done" };
    next = steps.next(answer);
  }
  return next.value;
}

/** Sends the requests as the Kustomization's ServiceAccount, if it names one. */
function asApplier<Result>({ object: { spec, metadata } }: Run<Kustomization>, steps: ApiSteps<Result>): Sync<Result> {
  const user = `system:serviceaccount:${metadata.namespace}:${spec.serviceAccountName ?? ""}`;
  const headers: Readonly<Record<string, string>> = spec.serviceAccountName ? { "impersonate-user": user } : {};
  return withSender(steps, (request) => send({ ...request, headers: { ...request.headers, ...headers } }));
}

/** Definitions come first, then classes, and then the objects that may need them. */
function stageOf({ kind = "" }: KubernetesObject): number {
  if (["CustomResourceDefinition", "Namespace", "ClusterRole"].includes(kind)) return 0;
  return kind.endsWith("Class") ? 1 : 2;
}

const changeLines = (plans: readonly Plan[]): readonly string[] =>
  plans.filter(hasChanged).map(({ object, action }) => `${subjectOf(object)} ${action}`);

function* applyInStages(run: Run<Kustomization>, objects: readonly KubernetesObject[]): Sync<readonly Plan[]> {
  const plans: Plan[] = [];
  try {
    for (const stage of [0, 1, 2]) {
      const applier = {
        discovery: new Map(),
        manager: "kustomize-controller",
        isForced: run.object.spec.force === true,
      };
      const applied = yield* asApplier(
        run,
        applyAll(
          applier,
          objects.filter((object) => stageOf(object) === stage),
        ),
      );
      plans.push(...applied);
      if (stage < 2)
        yield* waitFor(
          run,
          applied.filter(hasChanged).map(({ object }) => object),
          2000,
        );
    }
  } catch (caught) {
    const message = messageOf(failureOf(caught));
    const gap = gapIn(message, "kustomize-controller");
    if (gap !== undefined) yield* recordNote({ reason: NOT_SIMULATED, facts: { ...gap, message: explanationOf(gap) } });
    throw commandError([message, ...changeLines(plans), ""].join("\n"));
  }
  if (plans.some(hasChanged)) yield* report(run, { message: changeLines(plans).join("\n") });
  return plans;
}

export function* prune(run: Run<Kustomization>, entries: readonly InventoryEntry[]): Sync<void> {
  const lines = yield* asApplier(run, pruneAll(new Map(), entries.map(objectOfEntry), ownerLabels(run.object)));
  if (lines.length > 0) yield* report(run, { message: lines.join("\n") });
}

function* checkHealth(delivery: Delivery, plans: readonly Plan[]): Sync<void> {
  const { run, revision } = delivery;
  const { wait, healthChecks = [] } = run.object.spec;
  const named = healthChecks.map(({ kind = "", apiVersion = usualVersionOf(kind), ...metadata }) => ({
    apiVersion,
    kind,
    metadata,
  }));
  const all = wait === true ? plans.filter(({ action }) => action !== "skipped").map(({ object }) => object) : named;
  if (all.length === 0) return removeCondition(run, "Healthy");
  const isNews =
    conditionOf(run.status, "Healthy")?.status !== "True" ||
    (run.status.lastAppliedRevision !== revision && plans.some(hasChanged));
  const running = yield* progress(delivery, "Running health checks");
  yield* setCondition(run, { type: "Healthy", status: "Unknown", reason: "Progressing", message: running });
  yield* writeStatus(run);
  const began = yield* readClock();
  try {
    yield* waitFor(
      run,
      all.filter((object) => subjectOf(object) !== subjectOf(run.object)),
      POLL_MILLIS,
      plans.flatMap(({ object }) => (isJobWithTtl(object) ? [subjectOf(object)] : [])),
    );
  } catch (caught) {
    const message = `health check failed after ${printDuration((yield* readClock()) - began)}: ${messageOf(failureOf(caught))}`;
    yield* setCondition(run, { type: "Healthy", status: "False", reason: "HealthCheckFailed", message });
    throw commandError(message);
  }
  const message = `Health check passed in ${printDuration((yield* readClock()) - began)}`;
  if (isNews) yield* report(run, { message });
  yield* setCondition(run, { type: "Healthy", status: "True", reason: "Succeeded", message });
}

function isJobWithTtl(object: KubernetesObject): boolean {
  return object.kind === "Job" && typeof at(object, "spec", "ttlSecondsAfterFinished") === "number";
}

/** A health check may leave out the API version of a workload. */
function usualVersionOf(kind: string): string {
  return resourceKindOf("apps/v1", kind) === undefined ? "v1" : "apps/v1";
}

/** Keeps the controller's worker until the objects are healthy, one has failed, or the time is up. Those that are `expiring` may be gone. */
function* waitFor(
  run: Run<Kustomization>,
  objects: readonly KubernetesObject[],
  pollMillis: Millis,
  expiring: readonly string[] = [],
): Sync<void> {
  const deadline = (yield* readClock()) + timeoutOf(run.object);
  const discovery: Discovery = new Map();
  let pending = objects.map((object) => ({ object, health: "Unknown" }));
  for (;;) {
    for (const entry of pending)
      entry.health = healthOf(
        yield* asApplier(run, readLive(yield* asApplier(run, targetOf(discovery, entry.object)))),
      );
    pending = pending.filter(
      ({ object, health }) => health !== "Current" && !(health === "NotFound" && expiring.includes(subjectOf(object))),
    );
    const failed = pending.filter(({ health }) => health === "Failed");
    const listOf = (entries: typeof pending): string =>
      entries.map(({ object, health }) => `${subjectOf(object)} status: '${health}'`).join(", ");
    if (pending.length === 0) return;
    if (failed.length > 0) throw commandError(`failed early due to stalled resources: [${listOf(failed)}]`);
    const left = deadline - (yield* readClock());
    if (left <= 0) throw commandError(`timeout waiting for: [${listOf(pending)}]`);
    // A sync may take only so many steps, so a long wait for many objects polls less often.
    yield* pause(
      Math.min(left, Math.max(pollMillis, Math.ceil((timeoutOf(run.object) * (pending.length + 2)) / POLLS_MAX))),
    );
  }
}
