// After kubernetes v1.36 pkg/kubelet/configmap, secret: fetched when a pod needs them. Not modelled: the watch per object, the cache's life.
import type { KubernetesObject } from "../../../api/object.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import { getRequest } from "../../../api-client/requests.ts";
import type { JobResponse } from "../pod-worker/job.ts";
import { send } from "../send.ts";
import type { KubeletTurn } from "../state.ts";

/**
 * Requests an object for a job, which resumes on the response. `key` is `configmaps/namespace/name` or
 * `runtimeclasses//name`.
 */
export function fetchConfig(turn: KubeletTurn, uid: string, key: string): JobResponse | undefined {
  const [plural, namespace = "", name = ""] = key.split("/");
  const group = plural === "runtimeclasses" ? "node.k8s.io" : "";
  const request = getRequest({ resource: { group, version: "v1", plural }, namespace, name });
  send(turn, { kind: "config", key, uid }, request);
  return undefined;
}

/** Converts the API server's response for the waiting job. Any failure becomes `null`. */
export function toObjectResponse(response: ApiResponse): JobResponse {
  if (response.code === 429) return { kind: "object", object: null, isUnsynced: true };
  return {
    kind: "object",
    object: response.code === 200 || response.code === 201 ? (response.body as KubernetesObject) : null,
  };
}
