// After kubernetes v1.36 pkg/apis/admissionregistration/{v1/defaults,validation/validation}.go: the requests that a policy is about.
import type * as api from "../../../../api/generated/types.ts";
import { pathSegmentProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, notSupported } from "../validation/field-error.ts";
import { validateLabelSelector } from "../validation/label-selector.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { mapShared, withDefaults, withParts } from "../copy-on-write.ts";
import { validateRule } from "./webhooks.ts";

export type Match = Decoded<api.MatchResources>;

export function defaultMatch(match: Match): Match {
  const filled = withDefaults(match, { matchPolicy: "Equivalent", namespaceSelector: {}, objectSelector: {} });
  return withParts(filled, {
    resourceRules: (list) => mapShared(list, (rule) => withDefaults(rule, { scope: "*" })),
    excludeResourceRules: (list) => mapShared(list, (rule) => withDefaults(rule, { scope: "*" })),
  });
}

export function validateMatch(match: Match, path: string, errors: Errors): void {
  const { matchPolicy } = match;
  if (matchPolicy !== undefined && matchPolicy !== "Equivalent" && matchPolicy !== "Exact") {
    errors.push(notSupported(`${path}.matchPolicy`, matchPolicy, ["Equivalent", "Exact"]));
  }
  validateLabelSelector(match.namespaceSelector, `${path}.namespaceSelector`, errors);
  validateLabelSelector(match.objectSelector, `${path}.objectSelector`, errors);
  for (const key of ["resourceRules", "excludeResourceRules"] as const)
    for (const [index, rule] of (match[key] ?? []).entries())
      validateNamedRule(rule, `${path}.${key}[${index}]`, errors);
}

function validateNamedRule(rule: Decoded<api.NamedRuleWithOperations>, path: string, errors: Errors): void {
  const names = rule.resourceNames ?? [];
  for (const [index, name] of names.entries()) {
    const at = `${path}.resourceNames[${index}]`;
    addInvalidErrors(pathSegmentProblems(name), name, at, errors);
    if (names.indexOf(name) < index) errors.push(duplicate(at, name));
  }
  validateRule(rule, path, errors);
}

/** Printed sorted. Source: supportedMutatingOperations. */
const MUTATING_OPERATIONS = ["*", "CONNECT", "CREATE", "UPDATE"];

/** Rejects operations that a mutating policy cannot match, such as DELETE. */
export function validateMutatingOperations({ resourceRules = [] }: Match, path: string, errors: Errors): void {
  for (const operation of resourceRules.flatMap(({ operations }) => operations ?? []))
    if (!MUTATING_OPERATIONS.includes(operation))
      errors.push(notSupported(`${path}.resourceRules.operations`, operation, MUTATING_OPERATIONS));
}
