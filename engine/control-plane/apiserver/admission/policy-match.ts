// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/matching/matching.go; not modeled: equivalent versions.
import type { LabelSelector } from "../../../api/generated/types.ts";
import { matchesLabels, selectorOfObject } from "../../../api/selectors/label-selector.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import { collectionAt, type ServerTurn } from "../state.ts";
import type { Admission } from "./plugin.ts";

export interface ResourceRule {
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly operations?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly scope?: string;
}

/** Which requests a policy is about. */
export interface MatchResources {
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly resourceRules?: readonly ResourceRule[];
  readonly excludeResourceRules?: readonly ResourceRule[];
}

/** Policies and their bindings bypass all policies, so that a broken one can be repaired. Source: policy/generic/plugin.go. */
export function isExemptFromPolicies({ call }: Admission): boolean {
  const { group, plural } = call.served.strategy.resource;
  return group === "admissionregistration.k8s.io" && /(?:policies|bindings)$/.test(plural);
}

export function matchesRequest(
  turn: ServerTurn,
  admission: Admission,
  constraints: MatchResources | undefined,
): boolean {
  if (constraints === undefined) return true;
  const { resourceRules, excludeResourceRules = [], namespaceSelector, objectSelector } = constraints;
  if (excludeResourceRules.some((rule) => matchesRule(admission, rule))) return false;
  if (
    resourceRules !== undefined &&
    resourceRules.length > 0 &&
    !resourceRules.some((rule) => matchesRule(admission, rule))
  )
    return false;
  return (
    matchesNamespaceSelector(turn, admission, namespaceSelector) && matchesObjectSelector(admission, objectSelector)
  );
}

function matchesRule(admission: Admission, rule: ResourceRule): boolean {
  const { served, info } = admission.call;
  const { group, version, plural, namespaced } = served.strategy.resource;
  const allows = (list: readonly string[] | undefined, value: string): boolean =>
    list === undefined || list.includes("*") || list.includes(value);
  const matchesScope = rule.scope === undefined || rule.scope === "*" || (rule.scope === "Namespaced") === namespaced;
  const matchesName =
    (rule.resourceNames?.length ?? 0) === 0 ||
    rule.resourceNames?.includes(admission.object.metadata.name ?? "") === true;
  return (
    allows(rule.apiGroups, group) &&
    allows(rule.apiVersions, version) &&
    allows(rule.operations, admission.operation) &&
    (rule.resources ?? []).some((pattern) => matchesResource(pattern, plural, info.subresource)) &&
    matchesScope &&
    matchesName
  );
}

/** `pods`, `pods/status`; a star stands for any resource or, after the slash, any subresource. Source: predicates/rules/rules.go resource. */
function matchesResource(rule: string, plural: string, subresource: string): boolean {
  const [resource, ruleSubresource = ""] = rule.split("/");
  return (resource === "*" || resource === plural) && (ruleSubresource === "*" || ruleSubresource === subresource);
}

function matchesNamespaceSelector(
  turn: ServerTurn,
  admission: Admission,
  selector: LabelSelector | undefined,
): boolean {
  if (selector === undefined) return true;
  const { namespace } = admission.call.info;
  const isNamespaceObject = admission.call.served.prefix === "namespaces";
  if (namespace === "" && !isNamespaceObject) return true;
  const object = isNamespaceObject ? admission.object : get(collectionAt(turn.state, "namespaces").objects, namespace);
  return matchesLabels(selectorOfObject(selector), object?.metadata.labels);
}

/** Matches if the new or the old object does. Source: apiserver, predicates/object/matcher.go matchObject. */
function matchesObjectSelector(admission: Admission, selector: LabelSelector | undefined): boolean {
  if (selector === undefined) return true;
  const compiled = selectorOfObject(selector);
  return [admission.object, admission.old].some(
    (object) => object !== undefined && matchesLabels(compiled, object.metadata.labels),
  );
}
