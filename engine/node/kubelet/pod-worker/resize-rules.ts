import type { Container, ResourceRequirements } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { isEqual } from "../../../api/semantic-equal.ts";

/** Resources of containers by name. */
export type Allocation = Readonly<Record<string, ResourceRequirements>>;

export function allocationOf(pod: Pod): Allocation {
  return Object.fromEntries(pod.spec.containers.map((container) => [container.name, container.resources ?? {}]));
}

/** Returns the Pod with its allocated resources in place of the desired ones. */
export function allocatedPod(pod: Pod, allocated: Allocation): Pod {
  const isUnchanged = pod.spec.containers.every((container) =>
    isEqual(container.resources ?? {}, allocated[container.name] ?? {}),
  );
  if (isUnchanged) return pod;
  const containers = pod.spec.containers.map((container) => ({
    ...container,
    resources: allocated[container.name] ?? {},
  }));
  return { ...pod, spec: { ...pod.spec, containers } };
}

/** A container with its resources, as Events print them. */
export function resizeSummary(container: Container): unknown {
  const { limits, requests } = container.resources ?? {};
  return {
    name: container.name,
    resources: {
      ...(limits === undefined ? {} : { limits: sortKeys(limits) }),
      ...(requests === undefined ? {} : { requests: sortKeys(requests) }),
    },
  };
}

function sortKeys(record: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(record).toSorted(([one], [other]) => (one < other ? -1 : 1)));
}

export function completedMessage(pod: Pod): string {
  const containers = pod.spec.containers.filter((it) => it.resources !== undefined).map(resizeSummary);
  return `Pod resize completed: ${JSON.stringify({ containers, generation: pod.metadata.generation })}`;
}

/** Whether the container's resize policy requires a restart to change from its `actual` resources. */
export function needsRestart(container: Container, actual: ResourceRequirements): boolean {
  const desired = container.resources ?? {};
  return (container.resizePolicy ?? []).some((policy) => {
    if (policy.restartPolicy !== "RestartContainer") return false;
    const name = policy.resourceName;
    return desired.limits?.[name] !== actual.limits?.[name] || desired.requests?.[name] !== actual.requests?.[name];
  });
}
