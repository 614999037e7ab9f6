// What several parts of the drawing ask about the Pods.
import type { Resource } from "../../reading/objects.ts";
import type { Capacity, FittedPod, SizedNode } from "./reader.ts";

export function podsOn({ name }: SizedNode, { pods }: Capacity): readonly FittedPod[] {
  return pods.filter(({ node }) => node === name);
}

export function totalOf(pods: readonly FittedPod[], resource: Resource): number {
  return pods.reduce((total, { requests }) => total + requests[resource], 0);
}

export function isInTrouble(app: string, { pods }: Capacity): boolean {
  return pods.some((pod) => pod.app === app && !pod.isGood);
}
