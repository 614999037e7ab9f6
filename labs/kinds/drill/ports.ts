// Finds the ports on which the drill assumes a listener, although the Pod does not name them. That is legal, but often a mistake.
import type { Api } from "@workbook/engine";
import { idOf, type Manifest } from "./manifest.ts";
import { selects } from "./selectors.ts";
import { ADDED_PROBE_PERIOD_SECONDS } from "./state.ts";
import { probedPort, PROBES, runningContainers, type Subject } from "./subject.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";

export function portAssumptionsOf(subject: Subject): readonly DrillSentence[] {
  const contradicted = contradictedPorts(subject);
  const unnamed = subject.targets
    .filter(({ containerPort }) => !namesPort(subject.pod, containerPort))
    .filter(({ containerPort }) => !contradicted.some(({ facts }) => facts?.["port"] === containerPort))
    .map(({ service, container, containerPort: port }) =>
      sentence("assumedListener", { service: idOf(service.object), container: container.name, port }),
    );
  return [...contradicted, ...unnamed];
}

/** Whether the Pod declares or probes this port. A probe that an earlier patch may have added is no evidence. */
export function namesPort(pod: Api.PodSpec, port: number): boolean {
  const isProbedIn = (container: Api.Container): boolean =>
    PROBES.flatMap((field) => container[field] ?? [])
      .filter(({ tcpSocket, periodSeconds }) => tcpSocket === undefined || periodSeconds !== ADDED_PROBE_PERIOD_SECONDS)
      .some((probe) => probedPort(container, probe) === port);
  return declaredTcpPorts(pod).includes(port) || runningContainers(pod).some(isProbedIn);
}

export function declaredTcpPorts(pod: Api.PodSpec): readonly number[] {
  return runningContainers(pod)
    .flatMap(({ ports = [] }) => ports)
    .filter(({ protocol }) => protocol !== "UDP" && protocol !== "SCTP")
    .map(({ containerPort }) => containerPort);
}

/** The ports of Services and probes in a Pod that names only others. */
function contradictedPorts({ pod, related, workload }: Subject): readonly DrillSentence[] {
  const containers = runningContainers(pod);
  const declared = containers.flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort));
  const probes = containers.flatMap((container) =>
    PROBES.flatMap((field) => {
      const port = probedPort(container, container[field]);
      return port === undefined ? [] : [{ container, field, port }];
    }),
  );
  // In a Pod that declares no port, only the probes say where it listens.
  const named = new Set(declared.length > 0 ? declared : probes.map(({ port }) => port));
  if (named.size === 0) return [];
  const ports = [...named].join(", ");
  const services = related.filter((service) => selects(service, workload)) as Manifest<Api.ServiceSpec>[];
  const targeted = services.flatMap(({ object: { metadata, spec } }) =>
    [...new Set(spec.ports?.map(({ port, targetPort }) => targetPort || port))]
      .filter((port) => typeof port === "number" && !named.has(port))
      .map((port) => ({ service: metadata.name ?? "", container: pod.containers[0]?.name ?? "", port, ports })),
  );
  return [
    ...targeted.map((facts) => sentence("assumedTargetPort", facts)),
    ...probes
      .filter(({ port }) => !named.has(port))
      .map(({ container, field, port }) =>
        sentence("assumedProbePort", { container: container.name, field, port, ports }),
      ),
  ];
}
