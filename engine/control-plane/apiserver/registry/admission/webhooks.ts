// After kubernetes v1.36 pkg/registry/admissionregistration/*webhookconfiguration/strategy.go, pkg/apis/admissionregistration/{v1/defaults,validation/validation}.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, invalid, notSupported, required } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { validateLabelSelector } from "../validation/label-selector.ts";
import { type Errors, validateOptionalEnum } from "../validation/rules.ts";
import { mapShared, withDefaults, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { validateReviewVersions, validateWebhookClient } from "../webhook-client.ts";
import { admissionVariables, validateMatchConditions } from "./expressions.ts";

type Validating = DecodedObject<api.ValidatingWebhookConfiguration>;
type Mutating = DecodedObject<api.MutatingWebhookConfiguration>;
type Webhook = Decoded<api.MutatingWebhook>;
type Rule = Decoded<api.RuleWithOperations>;

export const validatingWebhooks: Strategy<Validating> = kindStrategy<Validating>({
  place: ["admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations"],
  unconditionalUpdate: false,
  takesAnyFinalizer: true,
  generationOf: ["webhooks"],
  defaults: (configuration) =>
    withParts(configuration, { webhooks: (list) => mapShared(list, (hook) => defaultWebhook(hook)) }),
  validate: (configuration) => validateWebhooks(configuration.webhooks ?? []),
  cells: (configuration, now) => [
    nameOf(configuration),
    (configuration.webhooks ?? []).length,
    age(configuration, now),
  ],
});

export const mutatingWebhooks: Strategy<Mutating> = kindStrategy<Mutating>({
  place: ["admissionregistration.k8s.io", "v1", "mutatingwebhookconfigurations"],
  unconditionalUpdate: false,
  takesAnyFinalizer: true,
  generationOf: ["webhooks"],
  defaults: (configuration) =>
    withParts(configuration, {
      webhooks: (list) =>
        mapShared(list, (hook) => withDefaults(defaultWebhook(hook), { reinvocationPolicy: "Never" })),
    }),
  validate: (configuration) => validateWebhooks(configuration.webhooks ?? []),
  cells: (configuration, now) => [
    nameOf(configuration),
    (configuration.webhooks ?? []).length,
    age(configuration, now),
  ],
});

function defaultWebhook(hook: Webhook): Webhook {
  const filled = withDefaults(hook, {
    failurePolicy: "Fail",
    matchPolicy: "Equivalent",
    namespaceSelector: {},
    objectSelector: {},
    timeoutSeconds: 10,
  });
  return withParts(filled, {
    rules: (list) => mapShared(list, (rule) => withDefaults(rule, { scope: "*" })),
    clientConfig: (config) => withParts(config, { service: (service) => withDefaults(service, { port: 443 }) }),
  });
}

function validateWebhooks(hooks: readonly Webhook[]): readonly FieldError[] {
  const errors: Errors = [];
  const names = new Set<string>();
  for (const [index, hook] of hooks.entries()) {
    const path = `webhooks[${index}]`;
    validateWebhook(hook, path, errors);
    const versions = hook.admissionReviewVersions ?? [];
    const versionsPath = `${path}.admissionReviewVersions`;
    if (versions.length === 0) errors.push(required(versionsPath, "must specify one of v1, v1beta1"));
    else validateReviewVersions(versions, versionsPath, errors);
    const { name = "" } = hook;
    if (name !== "" && names.has(name)) errors.push(duplicate(`${path}.name`, name));
    names.add(name);
  }
  return errors;
}

/** Source: IsFullyQualifiedName: three segments at least. */
function validateFullName(name: string, path: string, errors: Errors): void {
  if (name === "") return void errors.push(required(path));
  const problems = dnsSubdomainProblems(name);
  if (problems.length > 0) return void errors.push(invalid(path, name, problems.join(",")));
  if (name.split(".").length < 3)
    errors.push(invalid(path, name, "should be a domain with at least three segments separated by dots"));
}

const TIMEOUT_SECONDS_MAX = 30;

function validateWebhook(hook: Webhook, path: string, errors: Errors): void {
  validateFullName(hook.name ?? "", `${path}.name`, errors);
  const matchPolicies = ["Equivalent", "Exact"];
  for (const [index, rule] of (hook.rules ?? []).entries()) validateRule(rule, `${path}.rules[${index}]`, errors);
  validateOptionalEnum(hook.failurePolicy, ["Fail", "Ignore"], `${path}.failurePolicy`, errors);
  validateOptionalEnum(hook.matchPolicy, matchPolicies, `${path}.matchPolicy`, errors);
  const effects = ["None", "NoneOnDryRun"];
  if (hook.sideEffects === undefined)
    errors.push(required(`${path}.sideEffects`, "must specify one of None, NoneOnDryRun"));
  else validateOptionalEnum(hook.sideEffects, effects, `${path}.sideEffects`, errors);
  const timeout = hook.timeoutSeconds;
  if (timeout !== undefined && (timeout > TIMEOUT_SECONDS_MAX || timeout < 1)) {
    errors.push(invalid(`${path}.timeoutSeconds`, timeout, "the timeout value must be between 1 and 30 seconds"));
  }
  validateLabelSelector(hook.namespaceSelector, `${path}.namespaceSelector`, errors);
  validateLabelSelector(hook.objectSelector, `${path}.objectSelector`, errors);
  validateOptionalEnum(hook.reinvocationPolicy, ["IfNeeded", "Never"], `${path}.reinvocationPolicy`, errors);
  validateWebhookClient(hook.clientConfig ?? {}, `${path}.clientConfig`, errors);
  const at = { path: `${path}.matchConditions`, errors };
  validateMatchConditions(hook.matchConditions, admissionVariables({ params: false }), at);
}

export function validateRule(rule: Rule, path: string, errors: Errors): void {
  const operations = ["*", "CONNECT", "CREATE", "DELETE", "UPDATE"];
  const list = rule.operations ?? [];
  if (list.length === 0) errors.push(required(`${path}.operations`));
  if (list.length > 1 && list.includes("*")) {
    errors.push(invalid(`${path}.operations`, list, "if '*' is present, must not specify other operations"));
  }
  for (const [index, operation] of list.entries()) {
    if (!operations.includes(operation))
      errors.push(notSupported(`${path}.operations[${index}]`, operation, operations));
  }
  validateList(rule.apiGroups, `${path}.apiGroups`, errors);
  validateList(rule.apiVersions, `${path}.apiVersions`, errors);
  validateResources(rule.resources ?? [], `${path}.resources`, errors);
  validateOptionalEnum(rule.scope, ["*", "Cluster", "Namespaced"], `${path}.scope`, errors);
}

/** Rejects entries that a wildcard in the same list already covers. Source: validateResources. */
function validateResources(resources: readonly string[], path: string, errors: Errors): void {
  if (resources.length === 0) errors.push(required(path));
  const resourcesWithWildcard = new Set<string>();
  const subresourcesWithWildcard = new Set<string>();
  // Upstream remembers only the last entry without a subresource.
  let hasNamedResource = false;
  for (const [index, entry] of resources.entries()) {
    if (entry === "") {
      errors.push(required(`${path}[${index}]`));
      continue;
    }
    const slash = entry.indexOf("/");
    if (slash < 0) {
      hasNamedResource = entry !== "*";
      continue;
    }
    const resource = entry.slice(0, slash);
    const subresource = entry.slice(slash + 1);
    if (resourcesWithWildcard.has(resource))
      errors.push(redundantEntryError(entry, `${resource}/*`, `${path}[${index}]`));
    if (subresourcesWithWildcard.has(subresource))
      errors.push(redundantEntryError(entry, `*/${subresource}`, `${path}[${index}]`));
    if (subresource === "*") resourcesWithWildcard.add(resource);
    if (resource === "*") subresourcesWithWildcard.add(subresource);
  }
  if (resources.length > 1 && resources.includes("*/*")) {
    errors.push(invalid(path, resources, "if '*/*' is present, must not specify other resources"));
  }
  if (hasNamedResource && resources.includes("*")) {
    errors.push(invalid(path, resources, "if '*' is present, must not specify other resources without subresources"));
  }
}

function redundantEntryError(entry: string, wildcard: string, path: string): FieldError {
  return invalid(path, entry, `if '${wildcard}' is present, must not specify ${entry}`);
}

function validateList(list: readonly string[] | undefined, path: string, errors: Errors): void {
  const values = list ?? [];
  if (values.length === 0) errors.push(required(path));
  if (values.length > 1 && values.includes("*")) {
    errors.push(
      invalid(
        path,
        values,
        `if '*' is present, must not specify other ${path.endsWith("apiGroups") ? "API groups" : "API versions"}`,
      ),
    );
  }
  for (const [index, value] of values.entries()) {
    if (value === "" && path.endsWith("apiVersions")) errors.push(required(`${path}[${index}]`));
  }
}
