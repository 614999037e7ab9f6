import type { KubernetesObject } from "../../../api/object.ts";
import type { Status } from "../../../api/status.ts";
import { statusResponse } from "../failure.ts";
import { type ClientExchange, respond, type ServerTurn } from "../state.ts";
import { certificateApproval } from "./certificate-approval/certificate-approval.ts";
import { certificateSigning } from "./certificate-signing/certificate-signing.ts";
import { certificateSubjectRestriction } from "./certificate-subject-restriction/certificate-subject-restriction.ts";
import { configuredPlugins } from "./optional-plugins/optional-plugins.ts";
import { defaultIngressClass } from "./default-ingress-class/default-ingress-class.ts";
import { defaultStorageClass } from "./default-storage-class/default-storage-class.ts";
import { defaultTolerationSeconds } from "./default-toleration-seconds/default-toleration-seconds.ts";
import { limitRanger } from "./limit-ranger/limit-ranger.ts";
import { namespaceLifecycle } from "./namespace-lifecycle/namespace-lifecycle.ts";
import { nodeRestriction } from "./node-restriction/node-restriction.ts";
import { mutatingAdmissionPolicy } from "./mutating-admission-policy/mutating-admission-policy.ts";
import { mutatingWebhook } from "./mutating-webhook/mutating-webhook.ts";
import { persistentVolumeClaimResize } from "./persistent-volume-claim-resize/persistent-volume-claim-resize.ts";
import type { Admission, AdmissionPlugin, WaitingForWebhook } from "./plugin.ts";
import { podResizeValidator } from "./pod-resize-validator/pod-resize-validator.ts";
import { podSecurity } from "./pod-security/pod-security.ts";
import { podTopologyLabels } from "./pod-topology-labels/pod-topology-labels.ts";
import { priority } from "./priority/priority.ts";
import { resourceQuota } from "./resource-quota/resource-quota.ts";
import { runtimeClass } from "./runtime-class/runtime-class.ts";
import { serviceAccount } from "./service-account/service-account.ts";
import { unservedClasses } from "./unserved-classes/unserved-classes.ts";
import { placeholderImages } from "./placeholder-images/placeholder-images.ts";
import { simulationLimits } from "./simulation-limits/simulation-limits.ts";
import { storageObjectInUseProtection } from "./storage-object-in-use-protection/storage-object-in-use-protection.ts";
import { taintNodesByCondition } from "./taint-nodes-by-condition/taint-nodes-by-condition.ts";
import { unsimulatedFields } from "./unsimulated-fields/unsimulated-fields.ts";
import { validatingWebhook } from "./validating-webhook/validating-webhook.ts";
import { validatingAdmissionPolicy } from "./validating-admission-policy/validating-admission-policy.ts";

/** The plugins in execution order. Source: kubernetes pkg/kubeapiserver/options/plugins.go AllOrderedPlugins. */
const admissionPlugins: readonly AdmissionPlugin[] = [
  namespaceLifecycle,
  limitRanger,
  serviceAccount,
  nodeRestriction,
  taintNodesByCondition,
  podSecurity,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  storageObjectInUseProtection,
  persistentVolumeClaimResize,
  runtimeClass,
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
  defaultIngressClass,
  podTopologyLabels,
  podResizeValidator,
  mutatingAdmissionPolicy,
  mutatingWebhook,
  validatingAdmissionPolicy,
  validatingWebhook,
  simulationLimits,
  placeholderImages,
  unservedClasses,
  unsimulatedFields,
  resourceQuota,
];

function pluginsOf({ state }: ServerTurn): readonly AdmissionPlugin[] {
  const plugins = state.settings.access?.plugins;
  return plugins === undefined ? admissionPlugins : configuredPlugins(admissionPlugins, plugins);
}

export type AdmissionResult =
  | { readonly kind: "admitted"; readonly object: KubernetesObject }
  | { readonly kind: "refused"; readonly status: Status | WaitingForWebhook };

/** Runs the mutating plugins, and runs them again if a webhook or policy changed the object. */
export function admitMutating(turn: ServerTurn, admission: Admission): AdmissionResult {
  const first = mutateOnce(turn, admission);
  const { rounds } = admission.call;
  if (first.kind === "refused" || !rounds.needsReinvocation) return first;
  rounds.isReinvocation = true;
  return mutateOnce(turn, { ...admission, object: first.object });
}

function mutateOnce(turn: ServerTurn, admission: Admission): AdmissionResult {
  let { object } = admission;
  for (const plugin of pluginsOf(turn)) {
    if (plugin.mutate === undefined) continue;
    const result = plugin.mutate(turn, object === admission.object ? admission : { ...admission, object });
    if (result === "waiting" || (result.kind === "Status" && isRefusal(result)))
      return { kind: "refused", status: result };
    object = result as KubernetesObject;
  }
  return { kind: "admitted", object };
}

function isRefusal(result: KubernetesObject | Status): result is Status {
  return "status" in result && result.status === "Failure" && "code" in result;
}

/** Runs the validating plugins until one rejects the request or has to wait. */
export function admitValidating(turn: ServerTurn, admission: Admission): Status | WaitingForWebhook | undefined {
  for (const plugin of pluginsOf(turn)) {
    const refusal = plugin.validate?.(turn, admission);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

/** Sends a rejection to the client. Does nothing while the request waits for a webhook. */
export function rejectUnlessWaiting(
  turn: ServerTurn,
  exchange: ClientExchange,
  status: Status | WaitingForWebhook,
): void {
  if (status !== "waiting") respond(turn, exchange, statusResponse(status));
}
