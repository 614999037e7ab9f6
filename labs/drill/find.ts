// Finds the workloads behind each Service.
import { type Api, matchesLabels, resourceKindOf, selectorOfLabels, selectorOfObject } from "@workbook/engine";
import { fieldAt, idOf, isFields, type Manifest, namespaceOf, noteOn, type WorkloadSpec } from "./manifest.ts";
import type { Assumptions, DrillNote } from "./report.ts";
import { type Budget, describedAs, runningContainers, type Subject, type Target } from "./subject.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import { removalOf } from "./versions.ts";

export const REPLICAS_MAX = 12;

const WORKLOAD_KINDS: readonly string[] = ["Deployment", "StatefulSet", "DaemonSet"];

export interface Findings {
  readonly subjects: readonly Subject[];
  readonly untried: readonly DrillNote[];
  readonly skipped: readonly DrillNote[];
}

/** `refusalOf` validates an object. Nothing but labels is read from one that it has not accepted. */
export function findSubjects(
  all: readonly Manifest[],
  assumptions: Assumptions,
  refusalOf: (manifest: Manifest) => DrillSentence | undefined,
): Findings {
  const manifests = all.filter((manifest) => !isHook(manifest));
  const subjects: Subject[] = [];
  const untried: DrillNote[] = [];
  const explained = new Set<Manifest>();
  for (const workload of manifests.filter(hasPods)) {
    const services = manifests.filter((service) => selects(service, workload));
    if (services.length === 0) continue;
    const related = [workload, ...services, ...manifests.filter((other) => belongsTo(other, workload))];
    for (const manifest of related) explained.add(manifest);
    const found = WORKLOAD_KINDS.includes(workload.object.kind)
      ? (related.map(refusalOf).find(Boolean) ?? subjectOf(workload, related, manifests, assumptions))
      : sentence("unsupportedKind", { kind: workload.object.kind });
    if ("workload" in found) subjects.push(found);
    else untried.push(noteOn(workload, found));
  }
  const rest = all.filter((manifest) => !explained.has(manifest));
  const isOrphan = (manifest: Manifest): boolean => !isHook(manifest) && selectorOf(manifest) !== undefined;
  const isBroken = (manifest: Manifest): boolean => isWorkload(manifest) && labelsOf(manifest) === undefined;
  return {
    subjects,
    untried: [
      ...untried,
      ...rest.filter(isBroken).map((manifest) => noteOn(manifest, refusalOf(manifest) ?? sentence("skippedNoService"))),
      ...rest.filter(isOrphan).map((service) => noteOn(service, sentence("selectsNothing"))),
    ],
    skipped: rest
      .filter((other) => !isOrphan(other) && !isBroken(other))
      .map((other) => noteOn(other, whySkipped(other))),
  };
}

function whySkipped(manifest: Manifest): DrillSentence {
  const { apiVersion, kind } = manifest.object;
  if (isHook(manifest)) return sentence("skippedHook");
  const removal = removalOf(manifest);
  if (removal !== undefined) return removal;
  if (resourceKindOf(apiVersion, kind) === undefined && !isWorkload(manifest)) return sentence("skippedCustom");
  if (hasPods(manifest)) return sentence("skippedNoService");
  if (kind === "Service") return sentence("skippedNoSelector");
  const isRestriction = /Policy|Binding$|WebhookConfiguration|Quota|LimitRange/.test(kind) && !kind.includes("Role");
  return sentence(isRestriction ? "skippedRestriction" : "skippedObject");
}

function isHook({ object }: Manifest): boolean {
  return fieldAt(object.metadata, "annotations", "helm.sh/hook") !== undefined;
}

function isWorkload(manifest: Manifest): boolean {
  const { apiVersion, kind } = manifest.object;
  return WORKLOAD_KINDS.includes(kind) && !apiVersion.includes(".") && !isHook(manifest);
}

/** A Job's Pods often share the application's labels without serving. An export also has the workload's own ReplicaSets and Pods. */
function hasPods(manifest: Manifest): boolean {
  const { kind, metadata } = manifest.object;
  const isOwned = metadata.ownerReferences !== undefined && !WORKLOAD_KINDS.includes(kind);
  return labelsOf(manifest) !== undefined && kind !== "Job" && !isOwned;
}

function labelsOf({ object }: Manifest): Readonly<Record<string, string>> | undefined {
  const labels = fieldAt(object.kind === "Pod" ? object : fieldAt(object.spec, "template"), "metadata", "labels");
  return isFields(labels) ? (labels as Readonly<Record<string, string>>) : undefined;
}

function selectorOf({ object }: Manifest): Readonly<Record<string, string>> | undefined {
  const selector = fieldAt(object.spec, "selector");
  const isSelecting = object.kind === "Service" && fieldAt(object.spec, "type") !== "ExternalName";
  const hasLabels = isSelecting && isFields(selector) && Object.keys(selector).length > 0;
  return hasLabels ? (selector as Readonly<Record<string, string>>) : undefined;
}

function isBeside({ object: one }: Manifest, { object: other }: Manifest): boolean {
  return namespaceOf(one) === namespaceOf(other);
}

function selects(service: Manifest, workload: Manifest): boolean {
  const selector = selectorOf(service);
  if (selector === undefined || !isBeside(service, workload)) return false;
  return matchesLabels(selectorOfLabels(selector), labelsOf(workload));
}

/** Whether the object is a budget, an autoscaler or a claim of the workload. */
function belongsTo(other: Manifest, workload: Manifest): boolean {
  const { kind, spec, metadata } = other.object;
  if (!isBeside(other, workload)) return false;
  if (kind === "PodDisruptionBudget") return covers(other, workload);
  if (kind === "HorizontalPodAutoscaler") {
    const target = fieldAt(spec, "scaleTargetRef");
    return (
      fieldAt(target, "kind") === workload.object.kind && fieldAt(target, "name") === workload.object.metadata.name
    );
  }
  const volumes = [fieldAt(workload.object.spec, "template", "spec", "volumes")].flat();
  const isMounted = (volume: unknown): boolean =>
    fieldAt(volume, "persistentVolumeClaim", "claimName") === metadata.name;
  return kind === "PersistentVolumeClaim" && volumes.some(isMounted);
}

function covers(budget: Manifest, workload: Manifest): boolean {
  const selector = fieldAt(budget.object.spec, "selector");
  if (!isFields(selector) || !isBeside(budget, workload)) return false;
  // A malformed selector covers everything, so that the budget is validated and reported.
  const expressions = selector["matchExpressions"] ?? [];
  const isWellFormed = Array.isArray(expressions) && expressions.every((item) => Array.isArray(item.values ?? []));
  return !isWellFormed || matchesLabels(selectorOfObject(selector), labelsOf(workload));
}

function subjectOf(
  manifest: Manifest,
  related: readonly Manifest[],
  manifests: readonly Manifest[],
  assumptions: Assumptions,
): Subject | DrillSentence {
  const workload = manifest as Manifest<WorkloadSpec>;
  const pod = workload.object.spec.template.spec;
  const ofKind = <Spec>(kind: string): readonly Manifest<Spec>[] =>
    related.filter(({ object }) => object.kind === kind) as Manifest<Spec>[];
  const [autoscaler] = ofKind<Api.HorizontalPodAutoscalerSpec>("HorizontalPodAutoscaler");
  const desired = desiredReplicas(workload, autoscaler);
  if (desired === 0) return sentence("noReplicas");
  const [first, ...others] = targetsOf(pod, ofKind("Service"), assumptions);
  if (first === undefined) return sentence("noPort");
  const replicas = Math.min(desired, REPLICAS_MAX);
  const peers = new Set<Manifest>();
  const budgets = ofKind<Api.PodDisruptionBudgetSpec>("PodDisruptionBudget").map((budget): Budget => {
    const covered = manifests.filter((other) => other !== workload && isWorkload(other) && covers(budget, other));
    for (const other of covered) peers.add(other);
    const counts = covered.map(({ object }) => Number(fieldAt(object.spec, "replicas") ?? 1));
    return { ...budget, absent: counts.reduce((sum, count) => sum + count, desired - replicas) };
  });
  const id = idOf(workload.object);
  const targets = [first, ...others] as const;
  return { id, workload, pod, replicas, targets, budgets, autoscaler, assumptions, related: [...related, ...peers] };
}

export function desiredReplicas({ object }: Subject["workload"], autoscaler: Subject["autoscaler"]): number {
  if (object.kind === "DaemonSet") return 3;
  return autoscaler === undefined ? (object.spec.replicas ?? 1) : Math.max(1, autoscaler.object.spec.minReplicas ?? 1);
}

const SIDE_PORT = /metric|prom|exporter|telemetry|debug|pprof|health|admin|status/i;

/** One port for each container that serves. Ports for metrics and the like count only if there are no others. */
function targetsOf(
  pod: Api.PodSpec,
  services: readonly Manifest<Api.ServiceSpec>[],
  assumptions: Assumptions,
): readonly Target[] {
  const isHeadless = ({ object }: Manifest<Api.ServiceSpec>): number => Number(object.spec.clusterIP === "None");
  const candidates = services
    .toSorted((a, b) => isHeadless(a) - isHeadless(b))
    .flatMap((service) => (service.object.spec.ports ?? []).map((port) => ({ service, port })))
    .filter(({ port }) => (port.protocol ?? "TCP") === "TCP")
    .flatMap(({ service, port }) => {
      const { container, containerPort } = backendOf(pod, port.targetPort || port.port) ?? {};
      if (container === undefined || containerPort === undefined) return [];
      const { image = "" } = container;
      const { startSeconds, onSigterm, requestMillis } = { ...assumptions, ...describedAs(image, assumptions) };
      const target = {
        service,
        port: port.port,
        container,
        containerPort,
        image,
        startSeconds,
        onSigterm,
        requestMillis,
      };
      const isExporter = /exporter|metrics/.test(container.name) && pod.containers.length > 1;
      return [{ target, isSide: isExporter || SIDE_PORT.test(`${port.name ?? ""} ${port.targetPort ?? ""}`) }];
    });
  const main = candidates.filter(({ isSide }) => !isSide);
  const targets = (main.length === 0 ? candidates.slice(0, 1) : main).map(({ target }) => target);
  return targets.filter((target) => target === targets.find(({ container }) => container === target.container));
}

/** A port need not be declared. An undeclared one is taken to be that of the first container. */
function backendOf(
  pod: Api.PodSpec,
  wanted: number | string,
): { readonly container: Api.Container | undefined; readonly containerPort: number } | undefined {
  for (const container of runningContainers(pod)) {
    const port = container.ports?.find(({ name, containerPort }) => name === wanted || containerPort === wanted);
    if (port !== undefined) return { container, containerPort: port.containerPort };
  }
  return typeof wanted === "number" ? { container: pod.containers[0], containerPort: wanted } : undefined;
}
