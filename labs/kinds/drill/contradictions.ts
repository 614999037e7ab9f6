// Finds where the supplied objects contradict each other, which no assumption can excuse. It reads every object, also those
// that no drill tries, so it accepts objects that have not been validated.
import type { Api } from "@workbook/engine";
import { fieldAt, type Fields, idOf, listAt, type Manifest, noteOn } from "./manifest.ts";
import { backendsOf, dataReferencesOf, isFilledLater, lacksKey, scaleTargetOf } from "./references.ts";
import type { DrillContradiction, DrillNote } from "./report.ts";
import { isBeside, selects } from "./selectors.ts";
import { isSidePortName } from "./services.ts";
import { PROBES } from "./subject.ts";
import { containersOf, isHook, isOwned, mentionsPort, podSpecOf, type Surroundings } from "./surroundings.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";

export function contradictionsIn(all: readonly Manifest[], surroundings: Surroundings): readonly DrillContradiction[] {
  const manifests = all.filter((manifest) => !isHook(manifest));
  const owners = surroundings.podOwners.filter((owner) => !isHook(owner));
  const behind = (service: Manifest): readonly Manifest[] =>
    owners.filter((owner) => !owner.object.kind.endsWith("Job") && selects(service, owner));
  const found = (manifest: Manifest, workloads: readonly Manifest[], messages: readonly DrillSentence[]) =>
    messages.map((message) => ({
      ...noteOn(manifest, message),
      workloads: workloads.map(({ object }) => idOf(object)),
    }));
  const limitRanges = manifests.filter(({ object }) => object.kind === "LimitRange");
  return manifests.flatMap((manifest) => {
    const target = surroundings.byId.get(scaleTargetOf(manifest) ?? "");
    if (target !== undefined) return found(manifest, [target], missingRequests(manifest, target, limitRanges));
    if (manifest.object.kind === "Service")
      return found(manifest, behind(manifest), missingTargetPorts(manifest, behind(manifest), surroundings));
    if (containersOf(manifest).length > 0 && !isOwned(manifest))
      return found(manifest, [manifest], [...missingKeys(manifest, surroundings), ...missingProbePorts(manifest)]);
    return backendsOf(manifest).flatMap(({ id, port }) => {
      const service = surroundings.byId.get(id);
      return service === undefined ? [] : found(manifest, behind(service), missingServicePort(service, port));
    });
  });
}

function missingKeys(owner: Manifest, { byId }: Surroundings): readonly DrillSentence[] {
  return dataReferencesOf(owner).flatMap((reference) => {
    const source = byId.get(reference.id);
    if (source === undefined || !lacksKey(source, reference) || isFilledLater(source)) return [];
    return sentence("missingKey", { key: reference.key ?? "", source: reference.id });
  });
}

/** A probe finds a named port only in its own container. */
function missingProbePorts(owner: Manifest): readonly DrillSentence[] {
  return containersOf(owner).flatMap((container) =>
    probedPortsOf(container)
      .filter((port) => typeof port === "string" && !listAt(container, "ports").some(({ name }) => name === port))
      .map((port) => sentence("missingProbePort", { container: container.name, port: String(port) })),
  );
}

function probedPortsOf(container: Api.Container): readonly unknown[] {
  const ports = PROBES.flatMap((probe) =>
    ["httpGet", "tcpSocket", "grpc"].map((way) => fieldAt(container, probe, way, "port")),
  );
  return ports.filter((port) => port !== undefined);
}

/**
 * A name must be that of a container's port. A number need not be declared, so it contradicts the Pods only if they declare other
 * ports, no port of the Service leads to one of those, and neither a probe nor a setting mentions it.
 */
function missingTargetPorts(
  service: Manifest,
  workloads: readonly Manifest[],
  { byId }: Surroundings,
): readonly DrillSentence[] {
  if (workloads.length === 0) return [];
  const containers = workloads.flatMap(containersOf);
  const declared = containers.flatMap((container) => listAt(container, "ports"));
  const ports = listAt(service.object.spec, "ports");
  const targetOf = ({ port, targetPort }: Fields): unknown => targetPort || port;
  const isDeclared = (port: Fields): boolean =>
    declared.some(({ name, containerPort }) => [name, containerPort].includes(targetOf(port)));
  const isMentioned = (port: unknown): boolean =>
    containers.some((container) => probedPortsOf(container).includes(port)) ||
    workloads.some((workload) => mentionsPort(workload, port, byId));
  const declaresAll = containers.every(
    (container) => listAt(container, "ports").length > 0 || !isRunning(container, workloads),
  );
  // Clients of a headless Service connect to the Pod itself, so its numbers lead nowhere.
  const isHeadless = fieldAt(service.object.spec, "clusterIP") === "None";
  const checksNumbers = declaresAll && !isHeadless && !ports.some(isDeclared);
  const numbers = [...new Set(declared.map(({ containerPort }) => String(containerPort)))].join(", ");
  return ports
    .filter((port) => !isDeclared(port) && !isSidePortName(`${String(port["name"])} ${String(targetOf(port))}`))
    .map(targetOf)
    .flatMap((port) => {
      if (typeof port === "string") return sentence("missingPortName", { port });
      const isWrong = typeof port === "number" && checksNumbers && !isMentioned(port);
      return isWrong ? sentence("missingPortNumber", { port, ports: numbers }) : [];
    });
}

function isRunning(container: Api.Container, workloads: readonly Manifest[]): boolean {
  return workloads.some((workload) => runningContainersOf(workload).includes(container));
}

/** The containers and the sidecars. */
function runningContainersOf(workload: Manifest): readonly Api.Container[] {
  const initial: readonly unknown[] = listAt(podSpecOf(workload), "initContainers");
  return containersOf(workload).filter(
    (container) => !initial.includes(container) || container.restartPolicy === "Always",
  );
}

function missingServicePort({ object }: Manifest, wanted: unknown): readonly DrillSentence[] {
  const ports = listAt(object.spec, "ports");
  if (wanted === undefined || fieldAt(object.spec, "type") === "ExternalName") return [];
  if (ports.some(({ name, port }) => name === wanted || port === wanted)) return [];
  return [sentence("missingServicePort", { service: idOf(object), port: String(wanted) })];
}

/**
 * Utilization is a share of the request. Source: Kubernetes 1.36, pkg/controller/podautoscaler/replica_calculator.go,
 * calculateRequests, which needs a request of the Pod itself, or else one of every container and sidecar that counts.
 */
function missingRequests(
  autoscaler: Manifest,
  target: Manifest,
  limitRanges: readonly Manifest[],
): readonly DrillSentence[] {
  const defaults = limitRanges
    .filter((range) => isBeside(range, target))
    .flatMap(({ object }) => listAt(object.spec, "limits"))
    .filter(({ type }) => type === "Container");
  const workload = idOf(target.object);
  const containers = runningContainersOf(target);
  return utilizationsOf(autoscaler).flatMap(({ resource, container: only }) => {
    const hasAny = (holder: unknown, ...fields: readonly string[]): boolean =>
      fields.some((field) => fieldAt(holder, field, resource) !== undefined);
    // The API server takes a missing request from the limit, and a LimitRange's missing defaults from its bounds.
    const hasRequest = (holder: unknown): boolean => hasAny(fieldAt(holder, "resources"), "requests", "limits");
    const counted = containers.filter(({ name }) => only === undefined || name === only);
    if (containers.length > 0 && counted.length === 0)
      return sentence("missingContainer", { container: String(only), workload });
    if (only === undefined && hasRequest(podSpecOf(target))) return [];
    if (defaults.some((limit) => hasAny(limit, "defaultRequest", "default", "max", "min"))) return [];
    return counted
      .filter((container) => !hasRequest(container))
      .map(({ name }) => sentence("missingRequest", { resource, container: name, workload }));
  });
}

/** An autoscaler without metrics, as any of `autoscaling/v1`, follows the utilization of the CPU. */
function utilizationsOf({ object }: Manifest): readonly { readonly resource: string; readonly container?: unknown }[] {
  const metrics = listAt(object.spec, "metrics");
  if (metrics.length === 0) return [{ resource: "cpu" }];
  return metrics
    .map(({ resource, containerResource }) => resource ?? containerResource)
    .filter(
      (metric) =>
        (fieldAt(metric, "target", "averageUtilization") ?? fieldAt(metric, "targetAverageUtilization")) !== undefined,
    )
    .map((metric) => ({ resource: String(fieldAt(metric, "name")), container: fieldAt(metric, "container") }));
}

/** What works, but probably not as intended. */
export function warningsOn(manifests: readonly Manifest[], { byId }: Surroundings): readonly DrillNote[] {
  return manifests.flatMap((autoscaler) => {
    const target = byId.get(scaleTargetOf(autoscaler) ?? "");
    const replicas = fieldAt(target?.object.spec, "replicas");
    if (target === undefined || typeof replicas !== "number") return [];
    return noteOn(target, sentence("replicasBesideAutoscaler", { replicas, autoscaler: idOf(autoscaler.object) }));
  });
}
