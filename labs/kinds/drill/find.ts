// Finds the workloads behind each Service.
import { type Api, resourceKindOf } from "@workbook/engine";
import { annotationProblemOf } from "./annotations.ts";
import { fieldAt, idOf, isFields, type Manifest, noteOn, type WorkloadSpec } from "./manifest.ts";
import { withPeers } from "./peers.ts";
import type { Assumptions, DrillNote } from "./report.ts";
import { covers, isBeside, labelsOf, selectorOf, selects } from "./selectors.ts";
import { servesOnlyMetrics, targetsOf, unusedPortsOf } from "./services.ts";
import type { Member, Subject } from "./subject.ts";
import { isHook, isOwned, type Surroundings } from "./surroundings.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import { removalOf } from "./input/versions.ts";

const REPLICAS_MAX = 12;

const WORKLOAD_KINDS: readonly string[] = ["Deployment", "StatefulSet", "DaemonSet"];

const ATTACHED_KINDS: readonly string[] = [
  "Service",
  "PodDisruptionBudget",
  "HorizontalPodAutoscaler",
  "ScaledObject",
  "PersistentVolumeClaim",
];

export interface Findings {
  readonly subjects: readonly Subject[];
  readonly untried: readonly DrillNote[];
  readonly skipped: readonly DrillNote[];
}

/** `refusalOf` validates an object. Nothing but labels is read from one that it has not accepted. */
export function findSubjects(
  all: readonly Manifest[],
  { assumptions, surroundings }: { readonly assumptions: Assumptions; readonly surroundings: Surroundings },
  refusalOf: (manifest: Manifest) => DrillSentence | undefined,
): Findings {
  const manifests = all.filter((manifest) => !isHook(manifest));
  const attachments = manifests.filter(({ object }) => ATTACHED_KINDS.includes(object.kind));
  const members: Member[] = [];
  const untried: DrillNote[] = [];
  const skipped: DrillNote[] = [];
  const explained = new Set<Manifest>();
  for (const workload of manifests.filter(hasPods)) {
    const services = attachments.filter((service) => selects(service, workload));
    if (services.length === 0) continue;
    const related = [workload, ...services, ...attachments.filter((other) => belongsTo(other, workload))];
    for (const manifest of related) explained.add(manifest);
    const obstacle = WORKLOAD_KINDS.includes(workload.object.kind)
      ? (related.map(refusalOf).find(Boolean) ?? annotationProblemOf(workload))
      : sentence("unsupportedKind", { kind: workload.object.kind });
    const found =
      obstacle === undefined
        ? examine(workload as Member["workload"], related, assumptions)
        : notTried(workload, obstacle);
    if (found.member !== undefined) members.push(found.member);
    untried.push(...found.untried);
    skipped.push(...found.skipped);
  }
  const rest = all.filter((manifest) => !explained.has(manifest));
  const isOrphan = (manifest: Manifest): boolean =>
    !isHook(manifest) && selectorOf(manifest) !== undefined && !isMetricsService(manifest);
  const isBroken = (manifest: Manifest): boolean => isWorkload(manifest) && labelsOf(manifest) === undefined;
  const workloads = manifests.filter(isWorkload);
  return {
    subjects: members.map((member) => ({ ...withPeers(member, members, workloads), surroundings })),
    untried: [
      ...untried,
      ...rest.filter(isBroken).map((manifest) => noteOn(manifest, refusalOf(manifest) ?? sentence("skippedNoService"))),
      ...rest.filter(isOrphan).map((service) => noteOn(service, sentence("selectsNothing"))),
    ],
    skipped: [
      ...skipped,
      ...rest.filter((other) => !isOrphan(other) && !isBroken(other)).map((other) => noteOn(other, whySkipped(other))),
    ],
  };
}

/** For a Service that has not been validated. */
function isMetricsService(manifest: Manifest): boolean {
  const ports = fieldAt(manifest.object.spec, "ports");
  const isWellFormed = manifest.object.kind === "Service" && Array.isArray(ports) && ports.every(isFields);
  return isWellFormed && servesOnlyMetrics(manifest as Manifest<Api.ServiceSpec>);
}

function whySkipped(manifest: Manifest): DrillSentence {
  const { apiVersion, kind } = manifest.object;
  if (isHook(manifest)) return sentence("skippedHook");
  const removal = removalOf(manifest);
  if (removal !== undefined) return removal;
  if (resourceKindOf(apiVersion, kind) === undefined && !isWorkload(manifest)) return sentence("skippedCustom");
  if (hasPods(manifest)) return sentence("skippedNoService");
  if (kind === "Service") return sentence(selectorOf(manifest) === undefined ? "skippedNoSelector" : "skippedMetrics");
  const isRestriction = /Policy|Binding$|WebhookConfiguration|Quota|LimitRange/.test(kind) && !kind.includes("Role");
  return sentence(isRestriction ? "skippedRestriction" : "skippedObject");
}

function isWorkload(manifest: Manifest): boolean {
  const { apiVersion, kind } = manifest.object;
  return WORKLOAD_KINDS.includes(kind) && !apiVersion.includes(".") && !isHook(manifest);
}

/** A Job's Pods often share the application's labels without serving. An export also has the workload's own ReplicaSets and Pods. */
function hasPods(manifest: Manifest): boolean {
  return labelsOf(manifest) !== undefined && !manifest.object.kind.endsWith("Job") && !isOwned(manifest);
}

/** Whether the object is a budget, an autoscaler or a claim of the workload. */
function belongsTo(other: Manifest, workload: Manifest): boolean {
  const { kind, spec, metadata } = other.object;
  if (!isBeside(other, workload)) return false;
  if (kind === "PodDisruptionBudget") return covers(other, workload);
  if (kind === "HorizontalPodAutoscaler" || kind === "ScaledObject") {
    const target = fieldAt(spec, "scaleTargetRef");
    const targetKind = fieldAt(target, "kind") ?? "Deployment";
    return targetKind === workload.object.kind && fieldAt(target, "name") === workload.object.metadata.name;
  }
  const volumes = [fieldAt(workload.object.spec, "template", "spec", "volumes")].flat();
  const isMounted = (volume: unknown): boolean =>
    fieldAt(volume, "persistentVolumeClaim", "claimName") === metadata.name;
  return kind === "PersistentVolumeClaim" && volumes.some(isMounted);
}

interface Examined extends Omit<Findings, "subjects"> {
  readonly member?: Member;
}

function notTried(workload: Manifest, reason: DrillSentence): Examined {
  return { untried: [noteOn(workload, reason)], skipped: [] };
}

function examine(workload: Member["workload"], related: readonly Manifest[], assumptions: Assumptions): Examined {
  const pod = workload.object.spec.template.spec;
  const ofKind = <Spec>(kind: string): readonly Manifest<Spec>[] =>
    related.filter(({ object }) => object.kind === kind) as Manifest<Spec>[];
  const name = workload.object.metadata.name ?? "";
  const metrics = ofKind<Api.ServiceSpec>("Service").filter((service) => servesOnlyMetrics(service, { name, pod }));
  const services = ofKind<Api.ServiceSpec>("Service").filter((service) => !metrics.includes(service));
  const skipped = metrics.map((service) => noteOn(service, sentence("skippedMetrics")));
  if (services.length === 0)
    return { untried: [], skipped: [...skipped, noteOn(workload, sentence("skippedOnlyMetrics"))] };
  const [autoscaler] = ofKind<Api.HorizontalPodAutoscalerSpec>("HorizontalPodAutoscaler");
  const [scaler] = ofKind("ScaledObject");
  const desired = desiredReplicas(workload.object.spec, autoscaler, scaler);
  if (desired === 0) return notTried(workload, sentence("noReplicas"));
  const [first, ...others] = targetsOf(pod, services, assumptions);
  if (first === undefined) return notTried(workload, sentence("noPort"));
  const id = idOf(workload.object);
  const unused = services.map((service) => unusedPortsOf(service, pod, id));
  const size = workload.object.kind === "DaemonSet" ? 3 : desired;
  const counts = { desired: size, replicas: Math.min(size, REPLICAS_MAX) };
  return {
    member: { id, workload, pod, ...counts, targets: [first, ...others], autoscaler, scaler, assumptions, related },
    untried: unused.flatMap((notes) => notes.untried),
    skipped: [...skipped, ...unused.flatMap((notes) => notes.skipped)],
  };
}

/** An autoscaler that scales to zero runs one Pod while there are requests. */
function desiredReplicas(spec: WorkloadSpec, autoscaler: Member["autoscaler"], scaler: Member["scaler"]): number {
  if (scaler === undefined && autoscaler === undefined) return spec.replicas ?? 1;
  const least =
    scaler === undefined ? autoscaler?.object.spec.minReplicas : fieldAt(scaler.object.spec, "minReplicaCount");
  return typeof least === "number" ? Math.max(1, Math.floor(least)) : 1;
}
