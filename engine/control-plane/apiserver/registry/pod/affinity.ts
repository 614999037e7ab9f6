// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateAffinity.
import type * as api from "../../../../api/generated/types.ts";
import { dnsLabelProblems, dnsSubdomainProblems, labelValueProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { forbidden, invalid, required } from "../validation/field-error.ts";
import { validateLabelSelector } from "../validation/label-selector.ts";
import { validateLabelName } from "../metadata.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { validateLabelKeys } from "./label-keys.ts";

type Requirement = Decoded<api.NodeSelectorRequirement>;
type AffinityTerm = Decoded<api.PodAffinityTerm>;

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

export function validateAffinity(affinity: Decoded<api.Affinity>, path: string, errors: Errors): void {
  const { nodeAffinity, podAffinity, podAntiAffinity } = affinity;
  if (nodeAffinity !== undefined) validateNodeAffinity(nodeAffinity, `${path}.nodeAffinity`, errors);
  if (podAffinity !== undefined) validatePodAffinity(podAffinity, `${path}.podAffinity`, errors);
  if (podAntiAffinity !== undefined) validatePodAffinity(podAntiAffinity, `${path}.podAntiAffinity`, errors);
}

function validateNodeAffinity(affinity: Decoded<api.NodeAffinity>, path: string, errors: Errors): void {
  const requiredSelector = affinity[REQUIRED];
  if (requiredSelector !== undefined) validateNodeSelector(requiredSelector, `${path}.${REQUIRED}`, errors);
  for (const [index, term] of (affinity[PREFERRED] ?? []).entries()) {
    const at = `${path}.${PREFERRED}[${index}]`;
    validateWeight(term.weight, at, errors);
    validateTerm(term.preference ?? {}, `${at}.preference`, { errors, checksValues: false });
  }
}

function validateWeight(weight = 0, path: string, errors: Errors): void {
  if (weight <= 0 || weight > 100) errors.push(invalid(`${path}.weight`, weight, "must be in the range 1-100"));
}

export function validateNodeSelector(selector: Decoded<api.NodeSelector>, path: string, errors: Errors): void {
  const terms = selector.nodeSelectorTerms ?? [];
  if (terms.length === 0) {
    return void errors.push(required(`${path}.nodeSelectorTerms`, "must have at least one node selector term"));
  }
  for (const [index, term] of terms.entries()) {
    validateTerm(term, `${path}.nodeSelectorTerms[${index}]`, { errors, checksValues: true });
  }
}

interface TermRules {
  readonly errors: Errors;
  readonly checksValues: boolean;
}

function validateTerm(term: Decoded<api.NodeSelectorTerm>, path: string, rules: TermRules): void {
  for (const [index, requirement] of (term.matchExpressions ?? []).entries()) {
    validateExpression(requirement, `${path}.matchExpressions[${index}]`, rules);
  }
  for (const [index, requirement] of (term.matchFields ?? []).entries()) {
    validateFieldRequirement(requirement, `${path}.matchFields[${index}]`, rules.errors);
  }
}

function validateExpression(requirement: Requirement, path: string, { errors, checksValues }: TermRules): void {
  const { operator = "", values = [], key = "" } = requirement;
  if (operator === "In" || operator === "NotIn") {
    if (values.length === 0)
      errors.push(required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
  } else if (operator === "Exists" || operator === "DoesNotExist") {
    if (values.length > 0)
      errors.push(forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"));
  } else if (operator === "Gt" || operator === "Lt") {
    if (values.length !== 1)
      errors.push(required(`${path}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'"));
  } else errors.push(invalid(`${path}.operator`, operator, "not a valid selector operator"));
  validateLabelName(key, `${path}.key`, errors);
  if (!checksValues) return;
  for (const [index, value] of values.entries())
    addInvalidErrors(labelValueProblems(value), value, `${path}.values[${index}]`, errors);
}

function validateFieldRequirement(
  { operator = "", values = [], key = "" }: Requirement,
  path: string,
  errors: Errors,
): void {
  if (operator !== "In" && operator !== "NotIn")
    errors.push(invalid(`${path}.operator`, operator, "not a valid selector operator"));
  else if (values.length !== 1) {
    errors.push(
      required(`${path}.values`, "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"),
    );
  }
  if (key !== "metadata.name") return void errors.push(invalid(`${path}.key`, key, "not a valid field selector key"));
  for (const [index, value] of values.entries())
    addInvalidErrors(dnsSubdomainProblems(value), value, `${path}.values[${index}]`, errors);
}

function validatePodAffinity(affinity: Decoded<api.PodAffinity>, path: string, errors: Errors): void {
  for (const [index, term] of (affinity[REQUIRED] ?? []).entries()) {
    validateAffinityTerm(term, `${path}.${REQUIRED}[${index}]`, errors);
  }
  for (const [index, { weight, podAffinityTerm = {} }] of (affinity[PREFERRED] ?? []).entries()) {
    const at = `${path}.${PREFERRED}[${index}]`;
    validateWeight(weight, at, errors);
    validateAffinityTerm(podAffinityTerm, `${at}.podAffinityTerm`, errors);
  }
}

function validateAffinityTerm(term: AffinityTerm, path: string, errors: Errors): void {
  validateLabelSelector(term.labelSelector, `${path}.labelSelector`, errors);
  validateLabelSelector(term.namespaceSelector, `${path}.namespaceSelector`, errors);
  for (const name of term.namespaces ?? []) addInvalidErrors(dnsLabelProblems(name), name, `${path}.namespace`, errors);
  validateLabelKeys(term, path, errors);
  const key = term.topologyKey ?? "";
  if (key === "") errors.push(required(`${path}.topologyKey`, "can not be empty"));
  validateLabelName(key, `${path}.topologyKey`, errors);
}
