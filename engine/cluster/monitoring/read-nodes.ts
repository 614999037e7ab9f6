// Reads what the kubelets and the servers in Pods would report to a scrape.
import { MONITORING_NAMESPACE } from "../../addons/prometheus/manifests.ts";
import type { ContainerReading, Linear, NodeReading, Target } from "../../addons/prometheus/history.ts";
import type { Container as ContainerSpec, Pod } from "../../api/generated/stored.ts";
import { isTerminal } from "../../api/pod.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";
import { cpuDemandMilli, serversIn } from "../../node/os/connections/servers-in.ts";
import { loadOf, memoryOf } from "../../node/os/processes/node-load.ts";
import { conditionAt, listensOn } from "../../node/os/processes/server.ts";
import type { ServerTask } from "../../node/os/processes/task.ts";
import { countedShareOf } from "../../node/os/processes/throttling.ts";
import { type Container, type RuntimeState, sandboxOf } from "../../node/state.ts";

/** Continues the counters of `before`, so that a change of rate does not rewrite the past. */
export function readContainers(
  runtime: RuntimeState,
  before: NodeReading | undefined,
  now: Millis,
): readonly ContainerReading[] {
  const loads = loadOf(runtime, now).containers;
  return runningIn(runtime).map((container, index) => {
    const { id, name, image, startedAt = now, cpuLimitMilli, memoryLimitBytes } = container.view;
    const { cpuMilli = 0, memoryBytes = 0 } = loads[index] ?? {};
    const known = before?.containers.find((reading) => reading.id === id);
    const demandMilli = cpuDemandMilli(container);
    const growth = (memoryOf(container, now + 1000) - memoryOf(container, now)) / 1000;
    const withRate = (counter: Linear | undefined, perMilli: number): Linear => {
      const base =
        counter === undefined ? 0 - perMilli * startedAt : counter.base + (counter.perMilli - perMilli) * now;
      return { base, perMilli };
    };
    return {
      id,
      ...podOf(runtime, container),
      name,
      image,
      startedAt,
      memoryBytes: { base: memoryBytes - growth * now, perMilli: growth },
      memoryLimitBytes,
      // Millicores are microseconds of CPU time in each millisecond.
      cpuMicros: withRate(known?.cpuMicros, Math.min(demandMilli, cpuMilli)),
      workMillis: container.meter?.workMillis ?? 0,
      hasCpuLimit: cpuLimitMilli !== undefined,
      countedMillis: withRate(known?.countedMillis, countedShareOf(demandMilli, cpuLimitMilli)),
      countedPeriods: container.work?.counted.periods ?? 0,
      throttledMillis: withRate(known?.throttledMillis, Number(demandMilli > (cpuLimitMilli ?? Infinity))),
      throttledPeriods: container.work?.throttled.periods ?? 0,
    };
  });
}

function podOf(runtime: RuntimeState, container: Container): Pick<ContainerReading, "namespace" | "pod"> {
  const { namespace = "", name = "" } = sandboxOf(runtime, container)?.view ?? {};
  return { namespace, pod: name };
}

function runningIn({ containers }: RuntimeState): readonly Container[] {
  return values(containers).filter(({ main }) => main !== undefined);
}

/** The labels that name a Pod's application, in order of preference. */
const JOB_LABELS = ["app.kubernetes.io/name", "app", "run"];

/**
 * A container is a target if it has a port named `http`. Outside kube-system, it is also one from the time when it
 * first serves HTTP. It stays one while it is down.
 */
export function readTargets(
  pods: readonly Pod[],
  runtimes: readonly RuntimeState[],
  before: readonly Target[],
  now: Millis,
): readonly Target[] {
  const running = new Map(runtimes.flatMap(runningIn).map((found) => [`${found.view.uid} ${found.view.name}`, found]));
  const known = new Map(before.map((target) => [target.key, target]));
  return pods.flatMap((pod) => {
    const ip = pod.status?.podIP;
    if (ip === undefined || isTerminal(pod)) return [];
    return pod.spec.containers.flatMap((spec) => {
      const key = `${pod.metadata.uid} ${spec.name}`;
      const container = running.get(key);
      const server = serversIn(container?.main).find(({ program }) => program.ports.some(isHttp));
      const port = server?.program.ports.find(isHttp)?.port;
      const labels = known.get(key)?.labels ?? labelsOf(pod, spec, port);
      if (labels === undefined) return [];
      const isUp = server !== undefined && listensOn(server, port ?? 0, now) && conditionAt(server, now) !== "hung";
      const responses = labels["namespace"] === MONITORING_NAMESPACE ? {} : (container?.meter?.responses ?? {});
      return [{ key, labels, ip, container: container?.view.id, isUp, responses, ...ownMetricsOf(server) }];
    });
  });
}

function ownMetricsOf(server: ServerTask | undefined): Pick<Target, "own"> {
  return server?.shop === undefined ? {} : { own: server.shop.metrics };
}

function isHttp({ protocol }: { readonly protocol: string }): boolean {
  return protocol === "http";
}

function labelsOf(pod: Pod, container: ContainerSpec, servedPort: number | undefined): Target["labels"] | undefined {
  const { namespace, name, labels = {} } = pod.metadata;
  const declaredPort = container.ports?.find((port) => port.name === "http")?.containerPort;
  const port = declaredPort ?? (namespace === "kube-system" ? undefined : servedPort);
  if (port === undefined) return undefined;
  const job = JOB_LABELS.map((label) => labels[label]).find((value) => value !== undefined) ?? container.name;
  return { job, instance: `${pod.status?.podIP}:${port}`, namespace, pod: name, container: container.name };
}
