// Reduces a subject to the fields that decide a drill. Its environment, commands and volumes never reach the cluster, so
// nothing can be missing there, and no replay can show a Secret.
import type { Api, ImageProfile } from "@workbook/engine";
import { type ManifestObject, without } from "./manifest.ts";
import { affinityFor, LOAD_IMAGE } from "./placement.ts";
import {
  type Budget,
  describedAs,
  graceSecondsOf,
  pauseSecondsOf,
  probedPort,
  PROBES,
  runningContainers,
  sleepSecondsOf,
  type Subject,
  type Target,
} from "./subject.ts";

export const SLOWDOWN = 3;

/** Each container has an image of its own, and its tag says how it behaves. */
export function imageOf({ name }: Api.Container, tag: "old" | "new" | "broken" | "slow"): string {
  return `drill.example/${name}:${tag}`;
}

export function imageProfilesFor(subject: Subject): readonly ImageProfile[] {
  const profiles = runningContainers(subject.pod).flatMap((container): readonly ImageProfile[] => {
    const target = subject.targets.find((candidate) => candidate.container === container);
    const { startSeconds = 0, onSigterm = "exit", requestMillis = 1 } = target ?? {};
    const ports = portsOf(container, target);
    const old = { ports, startSeconds, onSigterm, requestMillis, ...describedAs(container.image, subject.assumptions) };
    return [
      { ...old, image: imageOf(container, "old") },
      { ...old, image: imageOf(container, "new") },
      { ...old, image: imageOf(container, "broken"), listens: false },
      { ...old, image: imageOf(container, "slow"), startSeconds: old.startSeconds * SLOWDOWN },
    ];
  });
  return [...profiles, { image: LOAD_IMAGE }, { image: "*" }];
}

function portsOf(container: Api.Container, target: Target | undefined): readonly number[] {
  const declared = (container.ports ?? []).map(({ containerPort }) => containerPort);
  // A container without ports may probe another container's.
  const probed = target === undefined ? [] : PROBES.flatMap((probe) => probedPort(container, container[probe]) ?? []);
  return [...new Set([...declared, ...probed, ...(target === undefined ? [] : [target.containerPort])])];
}

export function reducedObjects(subject: Subject): readonly ManifestObject[] {
  const services = [...new Set(subject.targets.map(({ service }) => service))];
  return [
    ...services.map((service) => reducedService(service, subject.targets)),
    reducedWorkload(subject),
    ...subject.budgets.map(reducedBudget),
  ];
}

function named<Spec>({ apiVersion, kind, metadata }: ManifestObject, spec: Spec): ManifestObject<Spec> {
  return { apiVersion, kind, metadata: { name: metadata.name ?? "" }, spec };
}

function reducedService(service: Target["service"], targets: readonly Target[]): ManifestObject {
  const { selector, publishNotReadyAddresses, clusterIP } = service.object.spec;
  const ports = targets
    .filter((target) => target.service === service)
    .map(({ port, containerPort }) => ({ name: `port-${port}`, port, targetPort: containerPort }));
  return named(service.object, { selector, ports, ...(clusterIP !== "None" && { publishNotReadyAddresses }) });
}

/** The Pods that do not run count as available. */
function reducedBudget({ object, absent }: Budget): ManifestObject {
  const { minAvailable } = object.spec;
  const reduced = typeof minAvailable === "number" ? { minAvailable: Math.max(0, minAvailable - absent) } : {};
  return named(object, { ...object.spec, ...reduced });
}

function reducedWorkload(subject: Subject): ManifestObject {
  const { object } = subject.workload;
  const kept = without(object.spec, ["paused", "volumeClaimTemplates", "persistentVolumeClaimRetentionPolicy"]);
  const template = { metadata: { labels: kept.template.metadata?.labels }, spec: reducedPod(subject) };
  return named(object, { ...kept, ...(object.kind !== "DaemonSet" && { replicas: subject.replicas }), template });
}

function reducedPod(subject: Subject): object {
  const { pod, targets } = subject;
  // The drawings look at a Pod's first container.
  const isMain = (container: Api.Container): number => Number(container === targets[0].container);
  const reduce = (container: Api.Container): object => reducedContainer(container, subject);
  return {
    containers: pod.containers.toSorted((a, b) => isMain(b) - isMain(a)).map(reduce),
    initContainers: pod.initContainers?.map(reduce),
    terminationGracePeriodSeconds: pod.terminationGracePeriodSeconds,
    tolerations: pod.tolerations,
    topologySpreadConstraints: pod.topologySpreadConstraints,
    affinity: affinityFor(subject),
    automountServiceAccountToken: false,
  };
}

function reducedContainer(container: Api.Container, subject: Subject): object {
  const { name, restartPolicy, resources = {} } = container;
  const target = subject.targets.find((candidate) => candidate.container === container);
  const seconds = Math.min(pauseSecondsOf(container), graceSecondsOf(subject));
  const postStart = sleepSecondsOf(container.lifecycle?.postStart);
  const lifecycle = {
    ...(postStart > 0 && { postStart: { exec: { command: ["sleep", String(postStart)] } } }),
    ...(seconds > 0 && { preStop: { sleep: { seconds } } }),
  };
  const amounts = (list: Readonly<Record<string, unknown>> = {}): object => ({
    cpu: list["cpu"],
    memory: list["memory"],
  });
  const ports = container.ports?.map((port) => ({
    ...without(port, ["hostIP"]),
    ...(subject.pod.hostNetwork === true && { hostPort: port.containerPort }),
  }));
  return {
    name,
    image: imageOf(container, "old"),
    restartPolicy,
    ports,
    resources: { requests: amounts(resources.requests), limits: amounts(resources.limits) },
    ...Object.fromEntries(PROBES.map((probe) => [probe, reducedProbe(container, container[probe], target, subject)])),
    ...(seconds + postStart > 0 && { lifecycle }),
  };
}

/** A probe succeeds once its port is open. A command is assumed to test the container's port. */
function reducedProbe(
  container: Api.Container,
  probe: Api.Probe | undefined,
  target: Target | undefined,
  subject: Subject,
): object | undefined {
  if (probe === undefined) return undefined;
  const timing = without(probe, ["exec", "httpGet", "grpc", "tcpSocket"]);
  const port = probe.exec === undefined ? probedPort(container, probe) : target?.containerPort;
  const isOpen = (other: Api.Container): boolean =>
    portsOf(
      other,
      subject.targets.find((candidate) => candidate.container === other),
    ).includes(port ?? 0);
  const written = (probe.httpGet ?? probe.tcpSocket)?.port;
  if (written !== undefined && port === undefined) return { ...timing, tcpSocket: { port: written } };
  const isTested = !alwaysSucceeds(probe) && runningContainers(subject.pod).some(isOpen);
  return { ...timing, ...(isTested ? { tcpSocket: { port } } : { exec: { command: ["true"] } }) };
}

/** A command such as `true` says nothing about the application. */
export function alwaysSucceeds({ exec }: Api.Probe): boolean {
  return /^(?:\S*sh -c )?(?:\S*\/)?(?:true|exit 0|echo[\w ]*|ls[\w /]*)\s*$/.test((exec?.command ?? []).join(" "));
}
