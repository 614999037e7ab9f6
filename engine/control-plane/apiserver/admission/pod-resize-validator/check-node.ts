// Follows kubernetes v1.36 plugin/pkg/admission/podresize/admission.go.
import type { Node } from "../../../../api/generated/stored.ts";
import type { KubernetesObject } from "../../../../api/object.ts";
import { podAmounts } from "../../../../api/pod-amounts.ts";
import { formatQuantity, milliValue, wholeValue } from "../../../../api/quantity.ts";
import type { Status } from "../../../../api/status.ts";
import { get } from "../../../../foundations/kernel/sorted-map.ts";
import { nodeOf } from "../../registry-fields.ts";
import { collectionAt, type ServerTurn } from "../../state.ts";
import type { Admission } from "../plugin.ts";
import { podSpecOf, refuse } from "../refuse.ts";

/** Rejects a resize that the Pod's node could not grant even if it were empty. */
export function checkNode(turn: ServerTurn, admission: Admission): Status | undefined {
  const name = nodeOf(admission.object);
  if (name === "") return undefined;
  const node = get(collectionAt(turn.state, "minions").objects, name) as Node | undefined;
  if (node === undefined) return refuse(admission, `node "${name}" not found`);
  const system = node.metadata.labels?.["kubernetes.io/os"] ?? "linux";
  if (system !== "linux") {
    const problem = `pod resize is only supported on linux nodes, node "${name}" is "${system}"`;
    return withCause(refuse(admission, problem), "UnsupportedPlatform");
  }
  return checkAllocatable(admission, node);
}

function checkAllocatable(admission: Admission, node: Node): Status | undefined {
  const shortages = shortagesOf(admission.object, node).join("; ");
  if (shortages === "") return undefined;
  return withCause(refuse(admission, `node didn't have enough allocatable resources: ${shortages}`), "NodeCapacity");
}

function shortagesOf(pod: KubernetesObject, { status }: Node): readonly string[] {
  const requests = podAmounts({ spec: podSpecOf(pod) }, "requests");
  return Object.entries({ cpu: milliValue, memory: wholeValue }).flatMap(([resource, valueOf]) => {
    const request = requests[resource];
    const requested = request === undefined ? 0 : valueOf(formatQuantity(request));
    const allocatable = valueOf(status?.allocatable?.[resource] ?? "0");
    return requested > allocatable ? [`${resource}, requested: ${requested}, allocatable: ${allocatable}`] : [];
  });
}

function withCause(status: Status, reason: string): Status {
  return { ...status, details: { ...status.details, causes: [{ reason }] } };
}
