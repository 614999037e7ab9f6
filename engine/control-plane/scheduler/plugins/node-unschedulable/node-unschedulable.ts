// Follows kubernetes v1.36 pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go.
import type { Node } from "../../../../api/generated/stored.ts";
import { type Plugin, unresolvable } from "../../framework.ts";
import { isTolerated } from "../../../../api/selectors/tolerations.ts";

const UNSCHEDULABLE = { key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" } as const;

/** Keeps pods off cordoned nodes. */
export const nodeUnschedulable: Plugin = {
  name: "NodeUnschedulable",
  filter: (pod, { node }) => {
    if (node.spec.unschedulable !== true) return undefined;
    return isTolerated(pod.pod.spec.tolerations, UNSCHEDULABLE)
      ? undefined
      : unresolvable("node(s) were unschedulable");
  },
  hints: [
    {
      resource: "Node",
      helps: (_, { before, after }) => {
        const isCordoned = (node: unknown): boolean => (node as Node | undefined)?.spec.unschedulable === true;
        return after !== undefined && !isCordoned(after) && (before === undefined || isCordoned(before));
      },
    },
    { resource: "UnscheduledPod" },
  ],
};
