// After kubernetes v1.36 pkg/registry/core/pod/storage/storage.go BindingREST.
import { aggregate } from "../../../api/aggregate.ts";
import type { Binding, PodCondition } from "../../../api/generated/types.ts";
import type { KubernetesObject } from "../../../api/object.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import { withTopologyLabels } from "../admission/pod-topology-labels/pod-topology-labels.ts";
import { statusResponse, badRequest, conflict } from "../failure.ts";
import { findObject, collectionKey } from "../reading/objects.ts";
import { isDryRun } from "../writing/dry-run.ts";
import { notFoundResponse } from "../reading/read.ts";
import { errorText, notSupported, required } from "../registry/validation/field-error.ts";
import { unexpectedStatus } from "../registry/status-error.ts";
import { builtInAt, storageKey } from "../served.ts";
import { type ServerCall, respond, timeOf, type ServerTurn } from "../state.ts";
import { commitWrite, preconditionFailedMessage } from "../writing/update.ts";
import { replaceTransaction } from "../writing/write.ts";
import { readPostBody, successResponse } from "./post-body.ts";

const BINDING = { apiVersion: "v1", kind: "Binding", schema: "Binding" } as const;

/**
 * Handles the legacy POST to `bindings`, where the Binding's name is the Pod's name. Source: storage.go
 * LegacyBindingREST.
 */
export function bindNamedPod(turn: ServerTurn, call: ServerCall): void {
  const body = readPostBody(call, BINDING);
  if (body.kind === "refused") return respond(turn, call.exchange, statusResponse(body.status));
  const { name = "" } = body.object.metadata;
  if (name === "") return respond(turn, call.exchange, statusResponse(badRequest("Name parameter required.")));
  const info = { ...call.info, resource: "pods", name, subresource: "binding" };
  bindPod(turn, { ...call, info, served: builtInAt("/v1/pods") ?? call.served });
}

/** Handles a POST to `pods/x/binding`, which assigns an unscheduled Pod to a node. */
export function bindPod(turn: ServerTurn, call: ServerCall): void {
  const { exchange, info, served } = call;
  const body = readPostBody(call, BINDING);
  if (body.kind === "refused") return respond(turn, exchange, statusResponse(body.status));
  const binding = body.object as unknown as Binding;
  if (binding.metadata.name !== info.name)
    return respond(turn, exchange, statusResponse(badRequest("name in URL does not match name in Binding object")));
  const problem = targetError(binding);
  if (problem !== undefined) return respond(turn, exchange, statusResponse(problem));
  const old = findObject(turn.state, call);
  if (old === undefined) return respond(turn, exchange, notFoundResponse(call));
  const name = collectionKey(served, info.namespace, info.name);
  const mismatch = preconditionError(binding, old, storageKey(served.prefix, name));
  if (mismatch !== undefined) {
    const pods = { group: "", resource: "pods" };
    return respond(turn, exchange, statusResponse(conflict(pods, info.name, { message: mismatch })));
  }
  const refusal = unbindableReason(old);
  if (refusal !== undefined) {
    return respond(
      turn,
      exchange,
      statusResponse(conflict({ group: "", resource: "pods/binding" }, info.name, { message: refusal })),
    );
  }
  if (isDryRun(exchange.request)) return respond(turn, exchange, successResponse(call));
  // A binding leaves no trace in the managed fields: it is not an update of the pod by its sender.
  const bound = withTopologyLabels(
    turn,
    boundPod(old, binding, rfc3339(timeOf(turn.moment))),
    binding.target.name ?? "",
  );
  commitWrite(turn, call, {
    ...replaceTransaction(served.prefix, name, { old, object: bound }),
    answer: { kind: "response", response: successResponse(call) },
  });
}

function targetError(binding: Binding): ReturnType<typeof unexpectedStatus> | undefined {
  const { kind = "", name = "" } = binding.target;
  const errors = [
    ...(kind === "" || kind === "Node" ? [] : [notSupported("target.kind", kind, ["Node", "<empty>"])]),
    ...(name === "" ? [required("target.name")] : []),
  ];
  return errors.length === 0 ? undefined : unexpectedStatus(aggregate(errors.map(errorText)));
}

interface PodSpecView {
  readonly nodeName?: string;
  readonly schedulingGates?: readonly unknown[];
}

/** A Binding's UID and resourceVersion, if set, must match the Pod's. */
function preconditionError(
  { metadata: expected }: Binding,
  { metadata }: KubernetesObject,
  key: string,
): string | undefined {
  const { uid = "", resourceVersion = "" } = expected;
  if (uid !== "" && uid !== metadata.uid)
    return preconditionFailedMessage(key, { wanted: uid, found: metadata.uid ?? "" });
  if (resourceVersion === "" || resourceVersion === metadata.resourceVersion) return undefined;
  const found = metadata.resourceVersion ?? "";
  return preconditionFailedMessage(key, { name: "ResourceVersion", wanted: resourceVersion, found });
}

function unbindableReason(pod: KubernetesObject): string | undefined {
  const { name = "", deletionTimestamp } = pod.metadata;
  const { nodeName = "", schedulingGates = [] } = (pod.spec ?? {}) as PodSpecView;
  if (deletionTimestamp !== undefined) return `pod ${name} is being deleted, cannot be assigned to a host`;
  if (nodeName !== "") return `pod ${name} is already assigned to node ${JSON.stringify(nodeName)}`;
  return schedulingGates.length > 0 ? `pod ${name} has non-empty .spec.schedulingGates` : undefined;
}

interface PodStatusView {
  readonly conditions?: readonly PodCondition[];
  readonly nominatedNodeName?: string;
}

function boundPod(pod: KubernetesObject, binding: Binding, time: string): KubernetesObject {
  const { nominatedNodeName: _, ...status } = (pod.status ?? {}) as PodStatusView;
  const scheduled: PodCondition = {
    type: "PodScheduled",
    status: "True",
    lastProbeTime: null,
    lastTransitionTime: time,
  } as unknown as PodCondition;
  const others = (status.conditions ?? []).filter((condition) => condition.type !== "PodScheduled");
  const { annotations, labels } = binding.metadata;
  const metadata = {
    ...pod.metadata,
    ...(labels === undefined ? {} : { labels: { ...pod.metadata.labels, ...labels } }),
    ...(annotations === undefined ? {} : { annotations: { ...pod.metadata.annotations, ...annotations } }),
  };
  return {
    ...pod,
    metadata,
    spec: { ...(pod.spec as object), nodeName: binding.target.name },
    status: { ...status, conditions: [...others, scheduled] },
  };
}
