// Follows kubernetes v1.36 pkg/scheduler/framework/types.go PodInfo, AffinityTerm.
import { claimNameOf } from "../../api/claim-name.ts";
import type { Pod, PodAffinityTerm } from "../../api/generated/stored.ts";
import { keyOf } from "../../api/object.ts";
import {
  EVERYTHING,
  matchesLabels,
  type Requirement,
  type Selector,
  selectorOfObject,
} from "../../api/selectors/label-selector.ts";
import { podRequests, podRequestsForScore, type Resources } from "./resources.ts";

/** A Pod with the precomputed values that the scheduler uses repeatedly. */
export interface PodInfo {
  readonly pod: Pod;
  readonly key: string;
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly priority: number;
  readonly requests: Resources;
  readonly scoreRequests: Resources;
  /** `scoreRequests` for the Pod being scheduled, for which Pod-level resources do not count. Source: fit.go NewFit. */
  readonly waitingScoreRequests: Resources;
  readonly requiredAffinity: readonly AffinityTerm[];
  readonly requiredAntiAffinity: readonly AffinityTerm[];
  readonly preferredAffinity: readonly WeightedTerm[];
  readonly preferredAntiAffinity: readonly WeightedTerm[];
  readonly hostPorts: readonly HostPort[];
  /** The claims that it uses, by name. */
  readonly claims: readonly string[];
  /** A key of namespace, labels and deletion state. Selectors cannot distinguish Pods with the same key. */
  readonly group: string;
  /** A key of the Pod's affinity terms, or "" if it has none. */
  readonly affinityGroup: string;
}

/** A pod affinity term with its selectors compiled. */
export interface AffinityTerm {
  readonly topologyKey: string;
  readonly namespaces: readonly string[];
  readonly namespaceSelector: Selector;
  readonly selector: Selector;
}

export interface WeightedTerm {
  readonly weight: number;
  readonly term: AffinityTerm;
}

export interface HostPort {
  readonly ip: string;
  readonly protocol: string;
  readonly port: number;
}

const NO_LABELS: Readonly<Record<string, string>> = {};

export function podInfoOf(pod: Pod): PodInfo {
  const labels = pod.metadata.labels ?? NO_LABELS;
  const namespace = pod.metadata.namespace;
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {};
  const required = (terms: readonly PodAffinityTerm[] | undefined): readonly AffinityTerm[] =>
    (terms ?? []).map((term) => termOf(pod, term));
  const preferred = (affinity: typeof podAffinity): readonly WeightedTerm[] =>
    (affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ weight, podAffinityTerm }) => ({
      weight,
      term: termOf(pod, podAffinityTerm),
    }));
  const requests = podRequests(pod);
  const scoreRequests = podRequestsForScore(pod);
  const { resources, ...specWithoutResources } = pod.spec;
  return {
    pod,
    key: keyOf(pod),
    namespace,
    labels,
    priority: pod.spec.priority ?? 0,
    requests,
    scoreRequests,
    waitingScoreRequests:
      resources === undefined ? scoreRequests : podRequestsForScore({ ...pod, spec: specWithoutResources }),
    requiredAffinity: required(podAffinity?.requiredDuringSchedulingIgnoredDuringExecution),
    requiredAntiAffinity: required(podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution),
    preferredAffinity: preferred(podAffinity),
    preferredAntiAffinity: preferred(podAntiAffinity),
    hostPorts: hostPortsOf(pod),
    claims: claimsOf(pod),
    group: groupOf(pod, namespace, labels),
    affinityGroup:
      podAffinity === undefined && podAntiAffinity === undefined
        ? ""
        : `${namespace}\n${JSON.stringify([podAffinity, podAntiAffinity])}`,
  };
}

function groupOf(pod: Pod, namespace: string, labels: Readonly<Record<string, string>>): string {
  let group = `${namespace}${pod.metadata.deletionTimestamp === undefined ? "" : "!"}`;
  for (const key of Object.keys(labels).toSorted()) group += `\n${key}=${labels[key]}`;
  return group;
}

/** `matchLabelKeys` were merged into the selector when the pod was created; see the API server. */
function termOf(pod: Pod, term: PodAffinityTerm): AffinityTerm {
  const hasNamespaces = (term.namespaces?.length ?? 0) > 0 || term.namespaceSelector !== undefined;
  return {
    topologyKey: term.topologyKey,
    namespaces: hasNamespaces ? (term.namespaces ?? []) : [pod.metadata.namespace],
    namespaceSelector: selectorOfObject(term.namespaceSelector),
    selector: selectorOfObject(term.labelSelector),
  };
}

/** Whether the term selects a Pod with these labels in that namespace. */
export function termMatches(
  term: AffinityTerm,
  pod: Pick<PodInfo, "namespace" | "labels">,
  namespaceLabels: Readonly<Record<string, string>> | undefined,
): boolean {
  const matchesNamespace =
    term.namespaces.includes(pod.namespace) || matchesLabels(term.namespaceSelector, namespaceLabels ?? NO_LABELS);
  return matchesNamespace && matchesLabels(term.selector, pod.labels);
}

function hostPortsOf(pod: Pod): readonly HostPort[] {
  const sidecars = (pod.spec.initContainers ?? []).filter((container) => container.restartPolicy === "Always");
  return [...pod.spec.containers, ...sidecars].flatMap((container) =>
    (container.ports ?? []).flatMap(({ hostPort, hostIP, protocol }) =>
      hostPort === undefined || hostPort === 0
        ? []
        : [
            {
              ip: hostIP === undefined || hostIP === "" ? "0.0.0.0" : hostIP,
              protocol: protocol ?? "TCP",
              port: hostPort,
            },
          ],
    ),
  );
}

function claimsOf({ metadata, spec }: Pod): readonly string[] {
  return (spec.volumes ?? []).flatMap((volume) => claimNameOf(metadata.name, volume) ?? []);
}

/** A selector that requires the given ones as well. */
export function withRequirements(selector: Selector, requirements: readonly Requirement[]): Selector {
  if (selector.isNothing === true || requirements.length === 0) return selector;
  return selector === EVERYTHING ? { requirements } : { requirements: [...selector.requirements, ...requirements] };
}
