// Lists what the drill supplies or simplifies for a workload.
import { type Api, milliValue } from "@workbook/engine";
import { shutdownDelayOf } from "./annotations.ts";
import { hookOf } from "./hooks.ts";
import { idIn, idOf, isFields, type Manifest, namespaceOf, noteOn } from "./manifest.ts";
import { assumedNodeLabels, customTopologyKeys, needsOtherPods } from "./placement.ts";
import {
  backendsOf,
  dataReferencesOf,
  isFilledLater,
  lacksKey,
  podReferencesOf,
  scaleTargetOf,
  storageClassesOf,
} from "./references.ts";
import type { DrillNote } from "./report.ts";
import { PROBES, runningContainers, servicesOf, type Subject } from "./subject.ts";
import type { Surroundings } from "./surroundings.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import { removalOf } from "./input/versions.ts";

export function standInsFor(subject: Subject): readonly DrillNote[] {
  const { pod, workload, desired, replicas } = subject;
  const autoscaler = subject.scaler ?? subject.autoscaler;
  const { byId } = subject.surroundings;
  const data = dataReferencesOf(workload);
  const classes = [...subject.related, workload].flatMap(storageClassesOf);
  const missing = [...data.map(({ id }) => id), ...podReferencesOf(workload), ...classes]
    .filter((id) => !byId.has(id))
    .map(assumed);
  const laterKeys = data.flatMap((reference): readonly DrillNote[] => {
    const source = byId.get(reference.id);
    if (source === undefined || !lacksKey(source, reference) || !isFilledLater(source)) return [];
    return [{ subject: reference.id, message: sentence("standInKey", { key: reference.key ?? "" }) }];
  });
  const labels = [...assumedNodeLabels(pod), ...customTopologyKeys(pod)];
  const services = servicesOf(subject);
  return [
    ...subject.related
      .filter(({ writtenVersion }) => writtenVersion !== undefined)
      .map((manifest) => noteOn(manifest, sentence("standInVersion", removalOf(manifest)?.facts))),
    ...missing,
    ...laterKeys,
    ...labels.map((label) => ({ subject: label, message: sentence("standInLabel") })),
    ...claimsOf(subject).map((id) => ({ subject: id, message: sentence("standInVolume") })),
    ...services.flatMap((service) => serviceNotes(service.object.spec).map((message) => noteOn(service, message))),
    ...(autoscaler === undefined ? [] : [noteOn(autoscaler, sentence("standInAutoscaler", { replicas: desired }))]),
    ...(desired > replicas ? [noteOn(workload, sentence("standInReplicas", { replicas, desired }))] : []),
    ...podNotes(subject).map((message) => noteOn(workload, message)),
  ];
}

function assumed(id: string): DrillNote {
  return { subject: id, message: sentence("standInMissing") };
}

/** The Services that Ingresses and routes name, and the workloads that autoscalers name, if the input lacks them. */
export function missingTargets(manifests: readonly Manifest[], { byId }: Surroundings): readonly DrillNote[] {
  return manifests
    .flatMap((manifest) =>
      backendsOf(manifest)
        .map(({ id }) => id)
        .concat(scaleTargetOf(manifest) ?? []),
    )
    .filter((id) => !byId.has(id))
    .map(assumed);
}

/** The classes that skipped Ingresses and Gateways name. */
export function missingClasses(manifests: readonly Manifest[]): readonly DrillNote[] {
  const given = new Set(manifests.map(({ object }) => idOf(object)));
  return manifests.flatMap(({ object }) => {
    const name = object.kind === "Ingress" && isFields(object.spec) ? object.spec["ingressClassName"] : undefined;
    const subject = typeof name === "string" ? idIn("default", "IngressClass", name) : undefined;
    return subject === undefined || given.has(subject) ? [] : [{ subject, message: sentence("standInIngress") }];
  });
}

function claimsOf({ pod, workload: { object } }: Subject): readonly string[] {
  const names = [
    ...(pod.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []),
    ...(object.spec.volumeClaimTemplates ?? []).map(({ metadata }) => `${metadata.name}-${object.metadata.name}-*`),
  ];
  return names.map((name) => idIn(namespaceOf(object), "PersistentVolumeClaim", name));
}

function serviceNotes(spec: Api.ServiceSpec): readonly DrillSentence[] {
  const isLocal = [spec.internalTrafficPolicy, spec.externalTrafficPolicy].includes("Local");
  const isSelective = isLocal || spec.sessionAffinity === "ClientIP" || spec.trafficDistribution !== undefined;
  return [
    ...(spec.clusterIP === "None" ? [sentence("standInHeadless")] : []),
    ...(isSelective ? [sentence("standInRouting")] : []),
  ];
}

function podNotes(subject: Subject): readonly DrillSentence[] {
  const { pod, workload } = subject;
  const containers = runningContainers(pod);
  const names = (isMeant: (container: Api.Container) => boolean): string =>
    containers.flatMap((container) => (isMeant(container) ? [container.name] : [])).join(", ");
  const probing = names((container) => PROBES.some((probe) => container[probe]?.exec !== undefined));
  const hooked = names(
    (container) => container.lifecycle?.postStart !== undefined || hookOf(container, "preStop").kind === "other",
  );
  const sleeping = names(
    (container) => container.lifecycle?.preStop?.exec !== undefined && hookOf(container, "preStop").seconds > 0,
  );
  const delay = shutdownDelayOf(workload);
  const extended = containers.flatMap(({ resources }) => Object.keys({ ...resources?.requests, ...resources?.limits }));
  const fields = [
    ...(["readinessGates", "schedulingGates", "resourceClaims"] as const).filter((field) => pod[field]?.length),
    ...((pod.schedulerName ?? "default-scheduler") === "default-scheduler" ? [] : ["schedulerName"]),
    ...(needsOtherPods(subject) ? ["podAffinity"] : []),
    ...(workload.object.spec.paused === true ? ["paused"] : []),
    ...new Set(extended.filter((name) => /\/|^hugepages/.test(name))),
  ];
  const hasInit = (pod.initContainers ?? []).some((container) => !containers.includes(container));
  return [
    ...(probing === "" ? [] : [sentence("standInProbe", { containers: probing })]),
    ...(hooked === "" ? [] : [sentence("standInHook", { containers: hooked })]),
    ...(sleeping === "" ? [] : [sentence("standInSleep", { containers: sleeping })]),
    ...(delay === 0 ? [] : [sentence("standInDelay", { seconds: delay })]),
    ...(hasInit ? [sentence("standInInit")] : []),
    ...(fields.length === 0 ? [] : [sentence("standInFields", { fields: fields.join(", ") })]),
    ...roomNotes(pod),
  ];
}

/** The drill's nodes fit any Pod. A Pod beyond this size does not fit many real ones. */
const ORDINARY_POD = { cpus: 8, gibibytes: 32 };

function roomNotes(pod: Api.PodSpec): readonly DrillSentence[] {
  const total = (resource: string, unit: number): number => {
    const amountOf = ({ resources }: Pick<Api.Container, "resources">): number =>
      milliValue(resources?.requests?.[resource] ?? resources?.limits?.[resource] ?? 0);
    const running = runningContainers(pod).reduce((sum, container) => sum + amountOf(container), 0);
    const milli = Math.max(running, ...[pod, ...(pod.initContainers ?? [])].map(amountOf));
    return Math.ceil(milli / unit / 100) / 10;
  };
  const facts = { cpus: total("cpu", 1), gibibytes: total("memory", 1024 ** 3) };
  const isLarge = facts.cpus > ORDINARY_POD.cpus || facts.gibibytes > ORDINARY_POD.gibibytes;
  return isLarge ? [sentence("standInRoom", facts)] : [];
}
