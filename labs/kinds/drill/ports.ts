// Finds the ports on which the drill assumes a listener, although the Pod does not name them. That is legal, but often a mistake.
import type { Api } from "@workbook/engine";
import { idOf, type Manifest, noteOn } from "./manifest.ts";
import type { DrillContradiction, DrillNote } from "./report.ts";
import { selects } from "./selectors.ts";
import { ADDED_PROBE_PERIOD_SECONDS } from "./state.ts";
import { probedPort, PROBES, runningContainers, type Subject } from "./subject.ts";
import { mentionsPort } from "./surroundings.ts";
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

/** One for each port that is probably a mistake, unless that is already a contradiction. */
export function portWarningsOn(subject: Subject, contradictions: readonly DrillContradiction[]): readonly DrillNote[] {
  const failed = contradictions
    .filter(({ workloads, message }) => workloads.includes(subject.id) && message.id === "missingPortNumber")
    .map(({ message }) => message.facts?.["port"]);
  const { uses, ports } = unnamedPortsOf(subject);
  return doubtfulPortsOf(subject)
    .filter((port) => !failed.includes(port))
    .map((port) => {
      const names = uses
        .filter((use) => use.port === port)
        .map((use) => ("field" in use ? use.field : `service/${use.service}`));
      const users = [...new Set(names)].map((name) => `\`${name}\``).join(", ");
      return noteOn(subject.workload, sentence("undeclaredPort", { port, users, ports }));
    });
}

/** Many programs serve health checks on an undeclared port of their own, such as 10254. A mistake is usually a common, low port. */
const HEALTH_PORT_MIN = 10_000;

/** The ports that the Pod does not name, if the drill's requests go there, or if nothing explains why a probe does. */
export function doubtfulPortsOf(subject: Subject): readonly number[] {
  const { targets, workload, surroundings } = subject;
  const isDoubtful = ({ port, ...use }: PortUse): boolean =>
    "field" in use
      ? port < HEALTH_PORT_MIN && !mentionsPort(workload, port, surroundings.byId)
      : targets.some(({ containerPort }) => containerPort === port);
  const doubtful = unnamedPortsOf(subject).uses.filter(isDoubtful);
  return [...new Set(doubtful.map(({ port }) => port))];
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

function contradictedPorts(subject: Subject): readonly DrillSentence[] {
  const { uses, ports } = unnamedPortsOf(subject);
  return uses.map((use) => sentence("field" in use ? "assumedProbePort" : "assumedTargetPort", { ...use, ports }));
}

/** By a Service, or by the probe in a container's `field`. */
type PortUse = { readonly container: string; readonly port: number } & (
  | { readonly service: string }
  | { readonly field: string }
);

/** The ports of Services and probes in a Pod that names only other `ports`. */
function unnamedPortsOf({ pod, related, workload }: Subject): {
  readonly uses: readonly PortUse[];
  readonly ports: string;
} {
  const containers = runningContainers(pod);
  const declared = containers.flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort));
  const probes = containers.flatMap((container) =>
    PROBES.flatMap((field) => {
      const port = probedPort(container, container[field]);
      return port === undefined ? [] : [{ container: container.name, field, port }];
    }),
  );
  // In a Pod that declares no port, only the probes say where it listens.
  const named = new Set(declared.length > 0 ? declared : probes.map(({ port }) => port));
  if (named.size === 0) return { uses: [], ports: "" };
  const services = related.filter((service) => selects(service, workload)) as Manifest<Api.ServiceSpec>[];
  const targeted = services.flatMap(({ object: { metadata, spec } }) =>
    [...new Set(spec.ports?.map(({ port, targetPort }) => targetPort || port))]
      .filter((port) => typeof port === "number")
      .map((port) => ({ service: metadata.name ?? "", container: pod.containers[0]?.name ?? "", port })),
  );
  return { uses: [...targeted, ...probes].filter(({ port }) => !named.has(port)), ports: [...named].join(", ") };
}
