import { labClusterText } from "../../../text/lab-cluster.ts";
import { podTexts } from "../../kit/cluster/parts.tsx";
import { sentence } from "../../kit/canvas/stage.tsx";
import type { Resource } from "../../reading/objects.ts";
import { podsOn, totalOf } from "./pods.ts";
import type { Capacity, PriorityStep, SizedNode } from "./reader.ts";

export function describe(state: Capacity): readonly string[] {
  const { nodes, pods, classes } = state;
  const resources = state.shelfCover === undefined ? state.resources : [];
  return [
    ...nodes.flatMap((node) =>
      resources.map((resource) =>
        sentence(node.name, labClusterText[`resource.${resource}`](), requestedText(state, node, resource)),
      ),
    ),
    ...pods.map((pod) =>
      sentence(
        pod.app,
        podTexts(pod)[0],
        ...resources.map((resource) =>
          labClusterText.request({ amount: amountText(resource, pod.requests[resource]) }),
        ),
        classes.length > 0 && labClusterText.priority({ value: pod.priority }),
      ),
    ),
    ...classes.map((step) => sentence(classText(step), labClusterText.priority({ value: step.value }))),
  ];
}

export function amountText(resource: Resource, amount: number): string {
  return `${amount}${resource === "cpu" ? "m" : "Mi"}`;
}

export function requestedText(state: Capacity, node: SizedNode, resource: Resource): string {
  const amount = amountText(resource, totalOf(podsOn(node, state), resource));
  return labClusterText.requested({ amount, total: amountText(resource, node.allocatable[resource]) });
}

export function classText({ name, isDefault }: PriorityStep): string {
  if (name === "") return labClusterText.noClass();
  return isDefault ? labClusterText.defaultClass({ name }) : name;
}
