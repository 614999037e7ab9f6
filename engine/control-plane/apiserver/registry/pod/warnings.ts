// After kubernetes v1.36 pkg/api/pod/warnings.go; not modelled: warnings of the node's own version skew.
import type { ObjectMeta } from "../../../../api/object.ts";
import { labelValueProblems } from "../../../../api/names.ts";
import { ipWarnings } from "../validation/ip-warnings.ts";
import { nodeLabelDeprecation } from "../validation/node-labels.ts";
import { isFractionalText } from "../../../../api/quantity.ts";
import { containerWarnings } from "./container-warnings.ts";
import { portWarnings } from "./port-warnings.ts";
import { volumeWarnings } from "./volume-warnings.ts";
import type { Pod, PodSpec, Template } from "./scope.ts";

/** Returns the warnings for a new Pod. Updates get none, because people rarely write them by hand. */
export function podWarnings(pod: Pod, old?: Pod): readonly string[] {
  return old === undefined ? specWarnings({ spec: pod.spec ?? {}, metadata: pod.metadata, at: "" }) : [];
}

interface TemplateOwner {
  readonly metadata: { readonly generation?: number };
}

/** Returns the warnings for a Pod template. They repeat with each new generation of the object that holds it. */
export function templateWarnings(
  template: Template | undefined,
  path: string,
  { object, old }: { readonly object: TemplateOwner; readonly old: TemplateOwner | undefined },
): readonly string[] {
  const isSame = old !== undefined && old.metadata.generation === object.metadata.generation;
  if (template === undefined || isSame) return [];
  return specWarnings({ spec: template.spec ?? {}, metadata: template.metadata ?? {}, at: `${path}.` });
}

/** A Pod or a Pod template, with its position in the object. */
interface WarningTarget {
  readonly spec: PodSpec;
  readonly metadata: Pick<ObjectMeta, "annotations">;
  /** What comes before `spec`: empty, or `spec.template.`. */
  readonly at: string;
}

function specWarnings(target: WarningTarget): readonly string[] {
  const { spec, metadata, at: pathPrefix } = target;
  const annotations = metadata.annotations ?? {};
  return [
    ...nodeWarnings(target),
    ...spreadWarnings(target),
    ...annotationWarnings(target),
    ...volumeWarnings(spec, `${pathPrefix}spec.volumes`),
    ...hostAliasWarnings(target),
    ...pullSecretWarnings(target),
    ...overheadWarnings(target),
    ...profileWarnings(target),
    ...containerWarnings(spec, { pathPrefix, annotations, isTemplate: pathPrefix !== "" }),
    ...portWarnings(spec, `${pathPrefix}spec`),
    ...graceWarnings(target),
    ...nullSelectorWarnings(target),
  ];
}

function nodeWarnings({ spec, at }: WarningTarget): readonly string[] {
  const warnings: string[] = [];
  for (const key of Object.keys(spec.nodeSelector ?? {})) {
    const text = nodeLabelDeprecation(key);
    if (text !== undefined) warnings.push(`${at}spec.nodeSelector[${key}]: ${text}`);
  }
  const {
    requiredDuringSchedulingIgnoredDuringExecution: requiredSelector,
    preferredDuringSchedulingIgnoredDuringExecution,
  } = spec.affinity?.nodeAffinity ?? {};
  const root = `${at}spec.affinity.nodeAffinity`;
  for (const [index, term] of (requiredSelector?.nodeSelectorTerms ?? []).entries()) {
    const path = `${root}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[${index}]`;
    warnings.push(...nodeTermWarnings(term.matchExpressions, path));
  }
  for (const [index, { preference }] of (preferredDuringSchedulingIgnoredDuringExecution ?? []).entries()) {
    const path = `${root}.preferredDuringSchedulingIgnoredDuringExecution[${index}].preference`;
    warnings.push(...nodeTermWarnings(preference?.matchExpressions, path, true));
  }
  return warnings;
}

interface Expression {
  readonly key?: string | undefined;
  readonly values?: readonly string[] | undefined;
}

/**
 * Warns about deprecated labels in a node selector term. With `checksValues`, also about invalid values, which a
 * preferred term may have.
 */
export function nodeTermWarnings(
  expressions: readonly Expression[] | undefined,
  path: string,
  checksValues = false,
): readonly string[] {
  return (expressions ?? []).flatMap(({ key = "", values = [] }, index) => {
    const at = `${path}.matchExpressions[${index}]`;
    const text = nodeLabelDeprecation(key);
    const problems = checksValues
      ? values.flatMap((value, number) => valueWarnings(value, `${at}.values[${number}]`))
      : [];
    return [...(text === undefined ? [] : [`${at}.key: ${key} is ${text}`]), ...problems];
  });
}

function valueWarnings(value: string, path: string): readonly string[] {
  return labelValueProblems(value).map((problem) => `${path}: ${value} is invalid, ${problem}`);
}

function spreadWarnings({ spec, at }: WarningTarget): readonly string[] {
  return (spec.topologySpreadConstraints ?? []).flatMap(({ topologyKey = "", labelSelector }, index) => {
    const path = `${at}spec.topologySpreadConstraints[${index}]`;
    const text = nodeLabelDeprecation(topologyKey);
    return [
      ...(text === undefined ? [] : [`${path}.topologyKey: ${topologyKey} is ${text}`]),
      ...(labelSelector === undefined ? [`${path}.labelSelector: ${MATCHES_NOTHING}`] : []),
    ];
  });
}

const MATCHES_NOTHING = "a null labelSelector results in matching no pod";

const OBSOLETE_ANNOTATIONS: readonly (readonly [key: string, text: string])[] = [
  ["scheduler.alpha.kubernetes.io/critical-pod", 'non-functional in v1.16+; use the "priorityClassName" field instead'],
  ["security.alpha.kubernetes.io/sysctls", 'non-functional in v1.11+; use the "sysctls" field instead'],
  ["security.alpha.kubernetes.io/unsafe-sysctls", 'non-functional in v1.11+; use the "sysctls" field instead'],
];

function annotationWarnings({ metadata, at }: WarningTarget): readonly string[] {
  return OBSOLETE_ANNOTATIONS.flatMap(([key, text]) =>
    metadata.annotations?.[key] === undefined ? [] : [`${at}metadata.annotations[${key}]: ${text}`],
  );
}

function hostAliasWarnings({ spec, at }: WarningTarget): readonly string[] {
  const seen = new Set<string>();
  return (spec.hostAliases ?? []).flatMap(({ ip = "" }, index) => {
    const path = `${at}spec.hostAliases[${index}].ip`;
    const isSeen = seen.has(ip);
    seen.add(ip);
    return [...(isSeen ? [`${path}: duplicate ip "${ip}"`] : []), ...ipWarnings(ip, path)];
  });
}

function pullSecretWarnings({ spec, at }: WarningTarget): readonly string[] {
  const seen = new Set<string>();
  const secrets = spec.imagePullSecrets ?? [];
  const path = (index: number): string => `${at}spec.imagePullSecrets[${index}].name`;
  const repeated = secrets.flatMap(({ name = "" }, index) => {
    if (seen.has(name)) return [`${path(index)}: duplicate name "${name}"`];
    seen.add(name);
    return [];
  });
  return [
    ...repeated,
    ...secrets.flatMap(({ name = "" }, index) => (name === "" ? [`${path(index)}: invalid empty name ""`] : [])),
  ];
}

function overheadWarnings({ spec, at }: WarningTarget): readonly string[] {
  return (["memory", "ephemeral-storage"] as const).flatMap((name) => {
    const amount = spec.overhead?.[name];
    if (amount === undefined || !isFractionalText(amount)) return [];
    return [`${at}spec.overhead[${name}]: fractional byte value "${amount}" is invalid, must be an integer`];
  });
}

const SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";

function profileWarnings({ spec, metadata, at }: WarningTarget): readonly string[] {
  const hasField = spec.securityContext?.seccompProfile !== undefined;
  if (hasField || metadata.annotations?.[SECCOMP] === undefined) return [];
  return [`${at}metadata.annotations[${SECCOMP}]: non-functional in v1.27+; use the "seccompProfile" field instead`];
}

function graceWarnings({ spec, at }: WarningTarget): readonly string[] {
  const { terminationGracePeriodSeconds: grace } = spec;
  if (grace === undefined || grace >= 0) return [];
  return [
    `${at}spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`,
  ];
}

function nullSelectorWarnings({ spec, at }: WarningTarget): readonly string[] {
  return (["podAffinity", "podAntiAffinity"] as const).flatMap((side) => {
    const { requiredDuringSchedulingIgnoredDuringExecution, preferredDuringSchedulingIgnoredDuringExecution } =
      spec.affinity?.[side] ?? {};
    const path = `${at}spec.affinity.${side}`;
    return [
      ...(requiredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(({ labelSelector }, index) =>
        labelSelector === undefined
          ? [`${path}.requiredDuringSchedulingIgnoredDuringExecution[${index}].labelSelector: ${MATCHES_NOTHING}`]
          : [],
      ),
      ...(preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(({ podAffinityTerm }, index) =>
        podAffinityTerm?.labelSelector === undefined
          ? [
              `${path}.preferredDuringSchedulingIgnoredDuringExecution[${index}].podAffinityTerm.labelSelector: ${MATCHES_NOTHING}`,
            ]
          : [],
      ),
    ];
  });
}
