// Tells placeholders at which ports Services expect them, because a container need not declare its ports. This is not
// part of Kubernetes.
import type { Service } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { forEach, get, set, type SortedMap, valuesWithPrefix } from "../../../foundations/kernel/sorted-map.ts";
import type { KubeletState, KubeletTurn } from "../state.ts";

/** Runs at the end of a step. A Pod's first placeholder gets the ports, once the other containers have taken theirs. */
export function announceTargetPorts(turn: KubeletTurn, before: KubeletState): void {
  const { actual, pods, services, targetPorts, settings } = turn.state;
  if (actual === before.actual && services === before.services && pods === before.pods) return;
  let announced: SortedMap<string, string> = null;
  forEach(actual, ({ containers }, uid) => {
    const placeholder = containers.findLast((view) => view.takesTargetPorts === true && view.state === "running");
    const pod = placeholder && get(turn.state.workers, uid)?.pod;
    if (placeholder === undefined || pod === undefined) return;
    const hasStarted = pod.spec.containers.every(({ name }) =>
      containers.some((view) => view.name === name && view.state !== "created"),
    );
    const ports = hasStarted ? undeclaredTargetPorts(pod, services.items) : [];
    if (ports.length === 0) return;
    announced = set(announced, placeholder.id, ports.join());
    if (get(targetPorts ?? null, placeholder.id) === ports.join()) return;
    const message = { kind: "target-ports", container: placeholder.id, ports };
    turn.effects.push({ kind: "send", to: settings.runtime, message });
  });
  if (announced !== (targetPorts ?? null)) turn.state = { ...turn.state, targetPorts: announced };
}

function undeclaredTargetPorts({ metadata, spec }: Pod, services: SortedMap<string, Service>): readonly number[] {
  const declared = [...(spec.initContainers ?? []), ...spec.containers].flatMap(({ ports = [] }) => ports);
  const targets = valuesWithPrefix(services, `${metadata.namespace}/`).flatMap((service) => {
    const { selector = {}, ports = [] } = service.spec ?? {};
    const wanted = Object.entries(selector);
    const isSelected = wanted.length > 0 && wanted.every(([key, value]) => metadata.labels?.[key] === value);
    return isSelected
      ? ports.filter(({ protocol = "TCP" }) => protocol === "TCP").map(({ targetPort }) => targetPort)
      : [];
  });
  return [...new Set(targets)]
    .filter((port) => typeof port === "number")
    .filter((port) => !declared.some(({ containerPort }) => containerPort === port));
}
