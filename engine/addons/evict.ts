import type { Pod } from "../api/generated/stored.ts";
import { createRequest } from "../api-client/requests.ts";
import { isSuccess, send, type Sync, errorMessageOf } from "../control-plane/controllers/library/sync.ts";

/**
 * Evicts a Pod through the Eviction API. Returns the error, such as a disruption budget's refusal, or undefined on
 * success.
 */
export function* evict({ metadata }: Pod, graceSeconds?: number): Sync<string | undefined> {
  const { namespace, name } = metadata;
  const resource = { group: "", version: "v1", plural: "pods" };
  const deleteOptions = graceSeconds === undefined ? {} : { deleteOptions: { gracePeriodSeconds: graceSeconds } };
  const body = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace }, ...deleteOptions };
  const response = yield* send(createRequest({ resource, namespace, name, subresource: "eviction" }, body));
  return isSuccess(response) || response.code === 404 ? undefined : errorMessageOf(response);
}
