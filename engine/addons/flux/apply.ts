// Server-side apply and pruning as Flux does them. Follows fluxcd/pkg ssa, and "Controlling the apply behavior of
// resources" in the specification of Kustomization.
import type { KubernetesObject } from "../../api/object.ts";
import type { ApiRequest, ApiResponse } from "../../api/wire.ts";
import { deleteRequest, patchRequest, type Target } from "../../api-client/requests.ts";
import { commandError } from "../../clients/library/failure.ts";
import { missingKindNotice } from "../../clients/library/not-simulated.ts";
import { type Fields, fields, rowsAt, sameJson, textAt } from "../../clients/library/json.ts";
import { KUSTOMIZE_GROUP } from "./kinds.ts";
import {
  type ApiSteps,
  type Discovery,
  inApplyOrder,
  isMarked,
  problemOf,
  readLive,
  subjectOf,
  targetOf,
} from "./objects.ts";

export interface Applier {
  readonly discovery: Discovery;
  /** The field manager. */
  readonly manager: string;
  /** Whether an object is recreated if an immutable field changes. */
  readonly isForced: boolean;
}

export interface Plan {
  readonly object: KubernetesObject;
  readonly target: Target;
  readonly action: "created" | "configured" | "unchanged" | "skipped";
  readonly live?: KubernetesObject | undefined;
  /** The result of the dry run. */
  readonly merged?: KubernetesObject;
  /** Set if the live object must be deleted first. */
  readonly isRecreated?: true;
}

const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

const marks = (object: KubernetesObject | undefined, name: string, value: string): boolean =>
  isMarked(object, `${KUSTOMIZE_GROUP}/${name}`, value);
const isExcluded = (object: KubernetesObject | undefined): boolean =>
  marks(object, "reconcile", "disabled") || marks(object, "ssa", "ignore");

const isApplied = ({ code }: ApiResponse): boolean => code === 200 || code === 201;

function applyRequest(
  { object, target }: Pick<Plan, "object" | "target">,
  query: Readonly<Record<string, string>>,
): ApiRequest {
  return { ...patchRequest(target, { dialect: "apply", body: object }), query: { force: "true", ...query } };
}

/** Finds out with a dry run what applying the object would do. */
export function* planFor({ discovery, manager, isForced }: Applier, object: KubernetesObject): ApiSteps<Plan> {
  const target = yield* targetOf(discovery, object);
  if (target === undefined) throw missingKindError(object);
  if (target.namespace === "")
    throw commandError(
      `${subjectOf(object)} namespace not specified: the server could not find the requested resource`,
    );
  const live = yield* readLive(target);
  if (isExcluded(object) || isExcluded(live) || (live !== undefined && marks(object, "ssa", "ifnotpresent")))
    return { object, target, live, action: "skipped" };
  const response = yield applyRequest({ object, target }, { fieldManager: manager, dryRun: "All" });
  if (!isApplied(response)) {
    const mayForce = isForced || [object, live].some((one) => marks(one, "force", "enabled"));
    if (live !== undefined && mayForce && [409, 422].includes(response.code))
      return { object, target, action: "created", isRecreated: true };
    throw dryRunError(object, response);
  }
  const merged = response.body as KubernetesObject;
  const changed = sameJson(comparedPartOf(live), comparedPartOf(merged)) ? "unchanged" : "configured";
  return { object, target, live, merged, action: live === undefined ? "created" : changed };
}

function dryRunError(object: KubernetesObject, response: ApiResponse): Error {
  const reason = textAt(response.body, "reason");
  const what = response.code === 404 ? "not found" : `dry-run failed${reason && ` (${reason})`}`;
  return commandError(`${subjectOf(object)} ${what}: ${problemOf(response)}`);
}

function comparedPartOf(object: KubernetesObject | undefined): Fields {
  const { labels = {}, annotations = {} } = object?.metadata ?? {};
  return { ...object, metadata: { labels, annotations }, status: null };
}

/**
 * Plans every object with a dry run, then applies the changed ones if all dry runs succeed. The first loop also writes:
 * it deletes objects that must be recreated and patches field ownership (`reclaim`). A later failure undoes neither.
 */
export function* applyAll(applier: Applier, objects: readonly KubernetesObject[]): ApiSteps<readonly Plan[]> {
  const plans: Plan[] = [];
  for (const object of inApplyOrder(objects)) {
    const plan = yield* planFor(applier, object);
    if (plan.isRecreated) yield deleteRequest(plan.target, { propagationPolicy: "Background" });
    const checked = plan.isRecreated ? yield* planFor(applier, object) : plan;
    const isReclaimed = checked.action !== "skipped" && (yield* reclaim(applier, checked));
    plans.push(isReclaimed ? { ...checked, action: "configured" } : checked);
  }
  for (const plan of plans.filter(hasChanged)) {
    const response = yield applyRequest(plan, { fieldManager: applier.manager });
    if (!isApplied(response)) throw commandError(`${subjectOf(plan.object)} apply failed: ${problemOf(response)}`);
  }
  return plans;
}

export const hasChanged = ({ action }: Plan): boolean => action === "created" || action === "configured";

/** Takes over the fields that kubectl has set, so that the next apply removes those that are not in Git. */
function* reclaim({ manager }: Applier, { object, target, live }: Plan): ApiSteps<boolean> {
  if (live === undefined || [object, live].some((one) => marks(one, "ssa", "merge"))) return false;
  const entries = rowsAt(live, "metadata", "managedFields");
  const kubectlEntries = entries.filter(
    (entry) => /^(?:kubectl|before-first-apply)/.test(textAt(entry, "manager")) && !entry["subresource"],
  );
  const hasLastApplied = live.metadata.annotations?.[LAST_APPLIED] !== undefined;
  if (kubectlEntries.length === 0 && !hasLastApplied) return false;
  const fluxEntries = entries.filter((entry) => entry["manager"] === manager && entry["operation"] === "Apply");
  // One entry in Flux's name replaces all of these, and owns all their fields.
  const replaced = [...fluxEntries, ...kubectlEntries];
  const fieldsV1 = replaced.map((entry) => entry["fieldsV1"]).reduce(unionOf, {});
  const replacement = replaced.slice(0, 1).map((entry) => ({ ...entry, manager, operation: "Apply", fieldsV1 }));
  const managedFields = [...entries.filter((entry) => !replaced.includes(entry)), ...replacement];
  const metadata = { managedFields, ...(hasLastApplied ? { annotations: { [LAST_APPLIED]: null } } : {}) };
  const response = yield {
    ...patchRequest(target, { dialect: "merge", body: { metadata } }),
    query: { fieldManager: manager },
  };
  if (response.code !== 200)
    throw commandError(`${subjectOf(object)} metadata.managedFields cleanup failed: ${problemOf(response)}`);
  return true;
}

function unionOf(one: unknown, other: unknown): Fields {
  const names = new Set([one, other].flatMap((set) => Object.keys(fields(set))));
  return Object.fromEntries([...names].map((name) => [name, unionOf(fields(one)[name], fields(other)[name])]));
}

/** Deletes the objects that still have the owner's labels and are not protected. Returns a line for each object. */
export function* pruneAll(
  discovery: Discovery,
  objects: readonly KubernetesObject[],
  labels: Readonly<Record<string, string>>,
): ApiSteps<readonly string[]> {
  const lines: string[] = [];
  for (const object of inApplyOrder(objects).toReversed()) {
    const target = yield* targetOf(discovery, object);
    const live = yield* readLive(target);
    const isOwn = Object.entries(labels).every(([key, value]) => live?.metadata.labels?.[key] === value);
    const isKept = live !== undefined && (!isOwn || isExcluded(live) || marks(live, "prune", "disabled"));
    lines.push(`${subjectOf(object)} ${isKept ? "skipped" : "deleted"}`);
    if (isKept || live === undefined || target === undefined) continue;
    const response = yield deleteRequest(target, { propagationPolicy: "Background" });
    if (![200, 202, 404].includes(response.code))
      throw commandError(`${subjectOf(object)} delete failed: ${problemOf(response)}`);
  }
  return lines;
}

function missingKindError(object: KubernetesObject): Error {
  const { kind = "", apiVersion = "" } = object;
  const cause = missingKindNotice({ apiVersion, kind }) ?? `no matches for kind "${kind}" in version "${apiVersion}"`;
  return commandError(`${subjectOf(object)} dry-run failed: ${cause}`);
}
