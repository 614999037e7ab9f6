/** A control plane of etcd and API server for the parity comparisons that send requests: each starts from the same fresh cluster. */
import type { KubernetesObject } from "../../engine/api/object.ts";
import { resourceKindOf } from "../../engine/api/resource-kind.ts";
import type { ApiRequest, ApiResponse, FromServer } from "../../engine/api/wire.ts";
import { kubeApiServer } from "../../engine/control-plane/apiserver/kube-apiserver.ts";
import { etcd } from "../../engine/control-plane/etcd/etcd.ts";
import type { Process } from "../../engine/foundations/kernel/process.ts";
import { get } from "../../engine/foundations/kernel/sorted-map.ts";
import { advanceUntil, post, spawn } from "../../engine/foundations/kernel/advance.ts";
import { emptyWorld, type Programs, type World } from "../../engine/foundations/kernel/world.ts";

const recordingClient: Process<readonly FromServer[], FromServer> = {
  name: "ear",
  start: () => ({ state: [], effects: [] }),
  step: (received, message) => ({ state: [...received, message], effects: [] }),
};
export const programs: Programs = new Map<string, Process<unknown, unknown>>([
  ["etcd", etcd],
  ["kube-apiserver", kubeApiServer],
  ["ear", recordingClient],
]);
const SERVER = "control-plane/kube-apiserver";
const CLIENT = "laptop/client";
const identity = { user: "kubernetes-admin", groups: ["system:masters"] };

/** The recorded server, 1.34, has no such plugin, and these clusters have no nodes for it to ask. */
const access = { plugins: { enabled: ["NodeRestriction"], disabled: ["PodResizeValidator"] } };

/** The time at which every comparison takes place. */
export const START: number = Date.UTC(2026, 10, 20, 12);

/** A cluster with its bootstrap objects and the service account that controllers would have made. */
export function freshCluster(): World {
  let world = emptyWorld(1, START);
  world = spawn(world, { address: "control-plane/etcd", program: "etcd", settings: {} }, programs);
  world = spawn(world, { address: SERVER, program: "kube-apiserver", settings: { access } }, programs);
  world = spawn(world, { address: CLIENT, program: "ear", settings: {} }, programs);
  world = advanceUntil(world, 100, programs);
  const account = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "default" } };
  return sendRequest(world, { method: "POST", path: "/api/v1/namespaces/default/serviceaccounts", body: account })
    .world;
}

export interface ApiCallResult {
  readonly world: World;
  readonly response: ApiResponse;
}

export function sendRequest(world: World, request: ApiRequest): ApiCallResult {
  const id = receivedMessages(world).length + 1;
  const message = { kind: "request", id, request: asClient(request), identity };
  const after = advanceUntil(post(world, { from: CLIENT, to: SERVER, message }), world.now + 20, programs);
  const reply = receivedMessages(after).find((entry) => entry.kind === "response" && entry.id === id);
  if (reply?.kind !== "response") throw new Error(`no answer to ${request.method} ${request.path}`);
  return { world: after, response: reply.response };
}

/** Adds the JSON content type, because the server treats a request without one as coming from a cluster component. */
function asClient(request: ApiRequest): ApiRequest {
  const hasBody = request.method === "POST" || request.method === "PUT";
  return hasBody ? { ...request, headers: { "content-type": "application/json", ...request.headers } } : request;
}

export function receivedMessages(world: World): readonly FromServer[] {
  return get(world.residents, CLIENT)?.state as readonly FromServer[];
}

/** Where objects of that kind are created: `/apis/apps/v1/namespaces/default/deployments`. */
export function collectionOf(object: KubernetesObject, namespace = "default"): string {
  const { apiVersion = "", kind = "" } = object;
  const resource = resourceKindOf(apiVersion, kind);
  if (resource === undefined) throw new Error(`no kind ${apiVersion} ${kind}`);
  const root = resource.group === "" ? "/api/v1" : `/apis/${apiVersion}`;
  return resource.namespaced
    ? `${root}/namespaces/${object.metadata.namespace ?? namespace}/${resource.plural}`
    : `${root}/${resource.plural}`;
}
