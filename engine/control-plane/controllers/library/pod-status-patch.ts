// After kubernetes v1.36 pkg/util/pod/pod.go PatchPodStatus: a strategic merge patch of what differs in the status.
import type { Pod, PodCondition } from "../../../api/generated/stored.ts";
import type { ApiRequest } from "../../../api/wire.ts";
import { patchRequest } from "../../../api-client/requests.ts";
import { podCondition } from "./pods.ts";
import { plainPods } from "./watched.ts";

/** Builds the patch that sets a Pod's condition, phase or both. Returns undefined if nothing would change. */
export function conditionPatch(
  pod: Pod,
  change: { readonly condition?: PodCondition; readonly phase?: string },
): ApiRequest | undefined {
  const { condition, phase } = change;
  const previous = condition === undefined ? undefined : podCondition(pod, condition.type);
  const isNew = condition !== undefined && !isSameCondition(previous, condition);
  const hasPhase = phase !== undefined && phase !== pod.status?.phase;
  if (!isNew && !hasPhase) return undefined;
  const { namespace, name, uid } = pod.metadata;
  const types = (pod.status?.conditions ?? []).map(({ type }) => type);
  const order = condition === undefined || previous !== undefined ? types : [...types, condition.type];
  const conditions = isNew
    ? {
        "$setElementOrder/conditions": order.map((type) => ({ type })),
        conditions: [{ lastProbeTime: null, ...condition }],
      }
    : {};
  const status = { ...conditions, ...(hasPhase ? { phase } : {}) };
  const target = { resource: plainPods.resource, namespace, name, subresource: "status" };
  return patchRequest(target, { dialect: "strategic", body: { metadata: { uid }, status } });
}

function isSameCondition(previous: PodCondition | undefined, condition: PodCondition): boolean {
  return (
    previous !== undefined &&
    previous.status === condition.status &&
    previous.reason === condition.reason &&
    previous.message === condition.message
  );
}
