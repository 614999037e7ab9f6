// Follows kubernetes v1.36 staging/src/k8s.io/pod-security-admission/admission/admission.go ValidateNamespace, EvaluatePodsInNamespace; not modeled: the limit of 3,000 pods and of one second.
import type { KubernetesObject } from "../../../../api/object.ts";
import type { Status } from "../../../../api/status.ts";
import { valuesWithPrefix } from "../../../../foundations/kernel/sorted-map.ts";
import { type FieldError, invalid } from "../../registry/validation/field-error.ts";
import { invalidStatus } from "../../registry/status-error.ts";
import { collectionAt, type ServerTurn } from "../../state.ts";
import type { Admission } from "../plugin.ts";
import { podSpecOf } from "../refuse.ts";
import { levels, type PodSecurityStandard, standardsOf, violatedReasons } from "./checks.ts";
import { exemptionWarnings, withDefaultLevels } from "./configuration.ts";

const PREFIX = "pod-security.kubernetes.io/";
const VERSION_PATTERN = /^(latest|v1\.(0|[1-9][0-9]{0,2}))$/;

type Labels = Readonly<Record<string, string>>;

/**
 * Rejects invalid Pod Security labels. If the enforced level becomes stricter, warns about existing Pods that violate
 * it.
 */
export function validateNamespaceLabels(turn: ServerTurn, admission: Admission): Status | undefined {
  const { object, old, call } = admission;
  const labels = object.metadata.labels ?? {};
  const errors = labelErrors(labels);
  const before = old?.metadata.labels ?? {};
  const areErrorsUnchanged = old !== undefined && areSameErrors(errors, labelErrors(before));
  if (errors.length > 0 && !areErrorsUnchanged) {
    return invalidStatus({ group: "", kind: "Namespace" }, object.metadata.name ?? "", errors);
  }
  call.warnings.push(...levelWarnings(turn, admission));
  return undefined;
}

function levelWarnings(turn: ServerTurn, { object, old }: Admission): readonly string[] {
  const { name = "", labels = {} } = object.metadata;
  const configuration = turn.state.settings.access?.podSecurity;
  const effective = (own: Labels = {}): Labels =>
    configuration === undefined ? own : withDefaultLevels(own, configuration);
  if (old !== undefined && !isStricter(effective(labels), effective(old.metadata.labels))) return [];
  if (configuration?.exemptions?.namespaces?.includes(name) === true) return exemptionWarnings(name, labels);
  return old === undefined ? [] : podWarnings(turn, object, effective(labels));
}

function areSameErrors(one: readonly FieldError[], other: readonly FieldError[]): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function labelErrors(labels: Labels): readonly FieldError[] {
  return ["enforce", "audit", "warn"].flatMap((mode) => {
    const level = labels[`${PREFIX}${mode}`];
    const version = labels[`${PREFIX}${mode}-version`];
    const path = (key: string): string => `metadata.labels[${PREFIX}${key}]`;
    return [
      ...(level === undefined || levels.includes(level)
        ? []
        : [invalid(path(mode), level, `must be one of ${levels.join(", ")}`)]),
      ...(version === undefined || VERSION_PATTERN.test(version)
        ? []
        : [invalid(path(`${mode}-version`), version, 'must be "latest" or "v1.x"')]),
    ];
  });
}

function enforcedOf(labels: Labels): PodSecurityStandard {
  return standardsOf(labels).enforce;
}

function isStricter(labels: Labels, before: Labels): boolean {
  const current = enforcedOf(labels);
  const previous = enforcedOf(before);
  if (current.level === "privileged") return false;
  return current.version === previous.version ? levels.indexOf(current.level) > levels.indexOf(previous.level) : true;
}

/** One warning for each set of reasons, with the first pod's name and how many more there are. */
function podWarnings(turn: ServerTurn, namespace: KubernetesObject, labels: Labels): readonly string[] {
  const name = namespace.metadata.name ?? "";
  const standard = enforcedOf(labels);
  const podsByReasons = new Map<string, string[]>();
  for (const pod of valuesWithPrefix(collectionAt(turn.state, "pods").objects, `${name}/`)) {
    const reasons = violatedReasons(standard, podSpecOf(pod), pod.metadata);
    if (reasons !== undefined) podsByReasons.set(reasons, [...(podsByReasons.get(reasons) ?? []), pod.metadata.name]);
  }
  if (podsByReasons.size === 0) return [];
  const head = `existing pods in namespace "${name}" violate the new PodSecurity enforce level "${standard.level}:${standard.version}"`;
  const warnings = [...podsByReasons].map(([reasons, pods]) => `${podsText(pods.toSorted())}: ${reasons}`);
  return [head, ...warnings.toSorted()];
}

function podsText([first = "", ...others]: readonly string[]): string {
  if (others.length === 0) return first;
  return `${first} (and ${others.length} other ${others.length === 1 ? "pod" : "pods"})`;
}
