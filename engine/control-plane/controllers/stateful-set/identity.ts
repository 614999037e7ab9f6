// After kubernetes v1.36 pkg/controller/statefulset/stateful_pod_control.go UpdateStatefulPod, stateful_set_utils.go identityMatches;
// not modelled: volumes that differ from the templates, because a pod's volumes are immutable.
import type { Named } from "../../../api/object.ts";
import type { Pod, StatefulSet } from "../../../api/generated/stored.ts";
import { updateRequest } from "../../../api-client/requests.ts";
import { editMeta } from "../library/edit.ts";
import { isSuccess, relist, send, type Sync, errorMessageOf } from "../library/sync.ts";
import { pods } from "../library/watched.ts";
import { claimsMatchRetentionPolicy, applyRetentionPolicy, recordPodEvent } from "./claims.ts";
import { ordinalOf, POD_INDEX_LABEL, POD_NAME_LABEL } from "./pods.ts";

/** Whether the pod's name label matches its name. */
export function hasIdentity({ metadata }: Named<Pod>): boolean {
  return metadata.labels?.[POD_NAME_LABEL] === metadata.name;
}

/** Source: client-go util/retry DefaultBackoff Steps. */
const TRIES_MAX = 4;

/** Restores a pod's identity labels and the owners of its claims. Writes the pod in either case. */
export function* updateStatefulPod(set: StatefulSet, pod: Named<Pod>): Sync<string | undefined> {
  const { name, namespace } = pod.metadata;
  const ownerError = claimsMatchRetentionPolicy(set, pod, yield* relist())
    ? undefined
    : yield* applyRetentionPolicy(set, pod);
  if (ownerError !== undefined) {
    yield* recordPodEvent(set, "Update", { name, failure: ownerError });
    return ownerError;
  }
  let failure: string | undefined;
  let latest = pod;
  for (let attempt = 0; attempt < TRIES_MAX; attempt++) {
    const body = { kind: "Pod", apiVersion: "v1", ...withIdentity(latest) };
    const response = yield* send(updateRequest({ resource: pods.resource, namespace, name }, body));
    failure = isSuccess(response) ? undefined : errorMessageOf(response);
    if (response.code !== 409) break;
    latest = (yield* relist()).get(pods, `${namespace}/${name}`) ?? latest;
  }
  yield* recordPodEvent(set, "Update", { name, failure });
  return failure;
}

function withIdentity(pod: Named<Pod>): Named<Pod> {
  const { name, labels } = pod.metadata;
  if (hasIdentity(pod)) return pod;
  return editMeta(pod, {
    labels: { ...labels, [POD_NAME_LABEL]: name, [POD_INDEX_LABEL]: String(ordinalOf(pod)) },
  });
}
