// Finds and names objects of any kind, for the controller and for the flux command.
import type { KubernetesObject } from "../../api/object.ts";
import type { ApiRequest, ApiResponse } from "../../api/wire.ts";
import { getRequest, type Target } from "../../api-client/requests.ts";
import { commandError } from "../../clients/library/failure.ts";
import { rowsAt, textAt } from "../../clients/library/json.ts";
import type { InventoryEntry } from "./kinds.ts";

/** Sends requests one at a time. A failure is thrown as a command error. */
export type ApiSteps<Result> = Generator<ApiRequest, Result, ApiResponse>;

/** Runs the steps with a sender of the caller's own kind. */
export function* withSender<Result, Ask, Answer>(
  steps: ApiSteps<Result>,
  send: (request: ApiRequest) => Generator<Ask, ApiResponse, Answer>,
): Generator<Ask, Result, Answer> {
  let next = steps.next();
  while (next.done !== true) next = steps.next(yield* send(next.value));
  return next.value;
}

/** The discovery documents that a run has read, by API version. */
export type Discovery = Map<string, unknown>;

const groupOf = (apiVersion = ""): string => apiVersion.slice(0, Math.max(0, apiVersion.indexOf("/")));
const versionOf = (apiVersion = ""): string => apiVersion.slice(apiVersion.indexOf("/") + 1);

/** Undefined if the server does not have the object's kind. */
export function* targetOf(
  discovery: Discovery,
  { apiVersion = "", kind, metadata }: KubernetesObject,
): ApiSteps<Target | undefined> {
  const group = groupOf(apiVersion);
  if (!discovery.has(apiVersion)) {
    const response = yield { method: "GET", path: `${group === "" ? "/api" : "/apis"}/${apiVersion}` };
    if (response.code !== 200 && response.code !== 404) throw commandError(problemOf(response));
    discovery.set(apiVersion, response.body);
  }
  const found = rowsAt(discovery.get(apiVersion), "resources").find(
    (one) => one["kind"] === kind && !textAt(one, "name").includes("/"),
  );
  if (found === undefined) return undefined;
  const resource = { group, version: versionOf(apiVersion), plural: textAt(found, "name") };
  return {
    resource,
    name: metadata.name ?? "",
    ...(found["namespaced"] === true ? { namespace: metadata.namespace ?? "" } : {}),
  };
}

/** The object as the server has it; undefined if it has none. */
export function* readLive(target: Target | undefined): ApiSteps<KubernetesObject | undefined> {
  if (target === undefined || target.namespace === "") return undefined;
  const response = yield getRequest(target);
  if (response.code !== 200 && response.code !== 404) throw commandError(problemOf(response));
  return response.code === 200 ? (response.body as KubernetesObject) : undefined;
}

export function problemOf({ body }: ApiResponse): string {
  return textAt(body, "message") || "dial tcp: connect: connection refused";
}

/** `Deployment/default/web` */
export function subjectOf({ kind = "", metadata }: KubernetesObject): string {
  return [kind, metadata.namespace, metadata.name].filter(Boolean).join("/");
}

/** Whether the object has the label or the annotation. */
export function isMarked(object: KubernetesObject | undefined, key: string, value: string): boolean {
  const { labels, annotations } = object?.metadata ?? {};
  return [labels?.[key], annotations?.[key]].some(
    (found) => typeof found === "string" && found.toLowerCase() === value,
  );
}

export function entryOf({ apiVersion, kind = "", metadata }: KubernetesObject): InventoryEntry {
  const name = (metadata.name ?? "").replaceAll(":", "__");
  return { id: [metadata.namespace ?? "", name, groupOf(apiVersion), kind].join("_"), v: versionOf(apiVersion) };
}

/** An object with only the kind and the name of an inventory's entry. */
export function objectOfEntry({ id, v }: InventoryEntry): KubernetesObject {
  const [namespace, ...parts] = id.split("_");
  const [group = "", kind = ""] = parts.slice(-2);
  const name = parts.slice(0, -2).join("_").replaceAll("__", ":");
  return {
    apiVersion: group === "" ? v : `${group}/${v}`,
    kind,
    metadata: { name, ...(namespace === "" ? {} : { namespace }) },
  };
}

/** Source: ReconcileOrder in fluxcd/pkg ssa. Other kinds come between these. */
const FIRST_KINDS =
  "CustomResourceDefinition Namespace ClusterRole ClusterClass RuntimeClass PriorityClass StorageClass VolumeSnapshotClass IngressClass GatewayClass ClusterRoleBinding ResourceQuota ServiceAccount Role RoleBinding ConfigMap Secret Service LimitRange Deployment StatefulSet CronJob PodDisruptionBudget".split(
    " ",
  );
const LAST_KINDS = ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"];

export function inApplyOrder(objects: readonly KubernetesObject[]): readonly KubernetesObject[] {
  const rank = ({ kind = "" }: KubernetesObject): number =>
    FIRST_KINDS.includes(kind) ? FIRST_KINDS.indexOf(kind) - FIRST_KINDS.length : LAST_KINDS.indexOf(kind) + 1;
  const key = ({ apiVersion, kind, metadata }: KubernetesObject): string =>
    [groupOf(apiVersion), kind, metadata.namespace, metadata.name].join(" ");
  return objects.toSorted((one, other) => rank(one) - rank(other) || (key(one) < key(other) ? -1 : 1));
}
