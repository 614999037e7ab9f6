// After kubernetes v1.36 pkg/registry/admissionregistration/*admissionpolicy/strategy.go, pkg/apis/admissionregistration/{v1/defaults,validation/validation}.go; not modelled: cost limits.
import type * as api from "../../../../api/generated/types.ts";
import {
  byteLength,
  dns1035LabelProblems,
  dnsSubdomainProblems,
  kindNameProblems,
  labelKeyProblems,
} from "../../../../api/names.ts";
import type { KubernetesObject } from "../../../../api/object.ts";
import { age, nameOf } from "../cells.ts";
import { validateConditions } from "../validation/conditions.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, invalid, notSupported, required } from "../validation/field-error.ts";
import { type KindRules, kindStrategy, STATUS_RESET_METADATA } from "../kind-strategy.ts";
import { type Errors, requireNonEmpty, requireOneOf, addInvalidErrors } from "../validation/rules.ts";
import { withDefaults, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import {
  admissionVariables,
  type CelValidationContext,
  validateCompiles,
  validateExpression,
  validateMatchConditions,
  validateVariables,
} from "./expressions.ts";
import { defaultMatch, type Match, validateMatch, validateMutatingOperations } from "./match-resources.ts";

const GROUP = "admissionregistration.k8s.io";

type Policy = DecodedObject<api.ValidatingAdmissionPolicy>;
type MutatingPolicy = DecodedObject<api.MutatingAdmissionPolicy>;

export const validatingPolicies: Strategy<Policy> = policyStrategy<Policy>("validatingadmissionpolicies", {
  validate: validatePolicy,
  validateStatus: ({ status }) => {
    const errors: Errors = [];
    for (const [index, warning] of (status?.typeChecking?.expressionWarnings ?? []).entries())
      for (const key of ["fieldRef", "warning"] as const)
        requireNonEmpty(warning[key], `status.typeChecking.expressionWarnings[${index}].${key}`, errors);
    validateConditions(status?.conditions, "status.conditions", errors);
    return errors;
  },
  count: ({ spec }) => (spec?.validations ?? []).length,
});

export const mutatingPolicies: Strategy<MutatingPolicy> = policyStrategy<MutatingPolicy>("mutatingadmissionpolicies", {
  validate: validateMutatingPolicy,
  count: ({ spec }) => (spec?.mutations ?? []).length,
});

interface AnyPolicy extends KubernetesObject {
  readonly spec?: Pick<MutatingSpec, "failurePolicy" | "matchConstraints" | "paramKind">;
}

/** Builds the strategy of a validating or mutating policy. `count` fills the table's second column. */
function policyStrategy<Kind extends AnyPolicy>(
  plural: string,
  rules: Required<Pick<KindRules<Kind>, "validate">> &
    Pick<KindRules<Kind>, "validateStatus"> & { readonly count: (policy: Kind) => number },
): Strategy<Kind> {
  return kindStrategy<Kind>({
    place: [GROUP, "v1", plural],
    unconditionalUpdate: false,
    statusKeeps: STATUS_RESET_METADATA,
    takesAnyFinalizer: true,
    generationOf: ["spec"],
    defaults: (policy) =>
      withParts<AnyPolicy>(policy, {
        spec: (spec) => withParts(withDefaults(spec, { failurePolicy: "Fail" }), { matchConstraints: defaultMatch }),
      }) as Kind,
    ...rules,
    cells: (policy, now) => [nameOf(policy), rules.count(policy), kindCell(policy.spec?.paramKind), age(policy, now)],
  });
}

type Validations = NonNullable<NonNullable<Policy["spec"]>["validations"]>;

function validatePolicy(policy: Policy): readonly FieldError[] {
  const { spec = {} } = policy;
  const errors: Errors = [];
  const { failurePolicy, matchConstraints, validations = [], auditAnnotations = [] } = spec;
  if (failurePolicy === undefined) errors.push(required("spec.failurePolicy"));
  else if (failurePolicy !== "Fail" && failurePolicy !== "Ignore") {
    errors.push(notSupported("spec.failurePolicy", failurePolicy, ["Fail", "Ignore"]));
  }
  const hasParams = spec.paramKind !== undefined;
  if (spec.paramKind !== undefined) validateParamKind(spec.paramKind, errors);
  if (matchConstraints === undefined) errors.push(required("spec.matchConstraints"));
  else validateConstraints(matchConstraints, errors);
  const at = { path: "spec.matchConditions", errors };
  validateMatchConditions(spec.matchConditions, admissionVariables({ params: hasParams }), at);
  const names = validateVariables(spec.variables ?? [], { hasParams, errors });
  const known = admissionVariables({
    params: hasParams,
    ...(spec.variables === undefined ? {} : { variables: names }),
  });
  validateExpressions(validations, { auditAnnotations: auditAnnotations.length, known, errors });
  validateAnnotations(auditAnnotations, { policy: nameOf(policy), known, errors });
  return errors;
}

type MutatingSpec = NonNullable<MutatingPolicy["spec"]>;

/** Source: validateMutatingAdmissionPolicySpec. */
function validateMutatingPolicy({ spec = {} }: MutatingPolicy): readonly FieldError[] {
  const errors: Errors = [];
  const { failurePolicy, matchConstraints, mutations, reinvocationPolicy, paramKind } = spec;
  requireOneOf(failurePolicy, ["Fail", "Ignore"], "spec.failurePolicy", errors);
  const hasParams = paramKind !== undefined;
  if (paramKind !== undefined) validateParamKind(paramKind, errors);
  if (matchConstraints === undefined) errors.push(required("spec.matchConstraints"));
  else {
    validateConstraints(matchConstraints, errors);
    validateMutatingOperations(matchConstraints, "spec.matchConstraints", errors);
  }
  const at = { path: "spec.matchConditions", errors };
  validateMatchConditions(spec.matchConditions, admissionVariables({ params: hasParams }), at);
  const names = validateVariables(spec.variables ?? [], { hasParams, errors });
  const known = admissionVariables({ params: hasParams, variables: names });
  if ((mutations ?? []).length === 0)
    errors.push(required("spec.mutations", "mutations must contain at least one item"));
  for (const [index, mutation] of (mutations ?? []).entries())
    validateMutation(mutation, `spec.mutations[${index}]`, { known, errors });
  requireOneOf(reinvocationPolicy, ["IfNeeded", "Never"], "spec.reinvocationPolicy", errors);
  return errors;
}

type Mutation = NonNullable<MutatingSpec["mutations"]>[number];

const PATCH_FIELDS = [
  ["ApplyConfiguration", "applyConfiguration"],
  ["JSONPatch", "jsonPatch"],
] as const;

function validateMutation(mutation: Mutation, path: string, { known, errors }: CelValidationContext): void {
  const { patchType } = mutation;
  requireOneOf(patchType, ["ApplyConfiguration", "JSONPatch"], `${path}.patchType`, errors);
  const patchField = PATCH_FIELDS.find(([type]) => type === patchType);
  if (patchField === undefined) return;
  const [type, key] = patchField;
  const { expression = "" } = mutation[key] ?? {};
  if (mutation[key] === undefined)
    errors.push(required(`${path}.${key}`, `must be specified when patchType is ${type}`));
  else if (expression.trim() === "") errors.push(required(`${path}.${key}.expression`));
  else validateCompiles(expression, `${path}.${key}.expression`, { known, errors });
  for (const [, other] of PATCH_FIELDS)
    if (other !== key && mutation[other] !== undefined)
      errors.push(invalid(`${path}.${other}`, `{${other}}`, `must not be specified when patchType is ${type}`));
}

/** Source: validateParamKind. */
function validateParamKind({ apiVersion = "", kind = "" }: Decoded<api.ParamKind>, errors: Errors): void {
  const path = "spec.paramKind.apiVersion";
  const parts = apiVersion.split("/");
  const version = parts.at(-1) ?? "";
  const group = parts.length === 2 ? (parts[0] ?? "") : "";
  if (apiVersion === "") errors.push(required(path));
  else if (parts.length > 2) errors.push(invalid(path, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  else {
    const problems = group === "" ? [] : dnsSubdomainProblems(group);
    if (problems.length > 0) errors.push(invalid(path, group, problems.join(",")));
    const versionProblems = dns1035LabelProblems(version);
    if (version === "") errors.push(invalid(path, apiVersion, "version must be specified"));
    else if (versionProblems.length > 0) errors.push(invalid(path, version, versionProblems.join(",")));
  }
  if (kind === "") errors.push(required("spec.paramKind.kind"));
  else addInvalidErrors(kindNameProblems(kind), kind, "spec.paramKind.kind", errors);
}

/** Source: maxAuditAnnotations, maxAuditAnnotationValueExpressionLength. */
const ANNOTATIONS_MAX = 20;
const ANNOTATION_BYTES_MAX = 5120;

type Annotations = readonly Decoded<api.AuditAnnotation>[];

function validateAnnotations(
  annotations: Annotations,
  { policy, known, errors }: CelValidationContext & { readonly policy: string },
): void {
  if (annotations.length > ANNOTATIONS_MAX) {
    const detail = `must not have more than ${ANNOTATIONS_MAX} auditAnnotations`;
    errors.push(invalid("spec.auditAnnotations", annotations, detail));
  }
  const seen = new Set<string>();
  for (const [index, { key = "", valueExpression = "" }] of annotations.entries()) {
    const path = `spec.auditAnnotations[${index}]`;
    if (policy === "") errors.push(invalid(`${path}.key`, key, "requires metadata.name be non-empty"));
    else addInvalidErrors(labelKeyProblems(`${policy}/${key}`), `${policy}/${key}`, `${path}.key`, errors);
    const expression = valueExpression.trim();
    if (expression === "") errors.push(required(`${path}.valueExpression`, "valueExpression is not specified"));
    else if (byteLength(expression) > ANNOTATION_BYTES_MAX)
      errors.push(required(`${path}.valueExpression`, `must not exceed ${ANNOTATION_BYTES_MAX} bytes in length`));
    else
      validateExpression(
        { expression, path: `${path}.valueExpression`, returns: ["string", "null_type"] },
        known,
        errors,
      );
    if (seen.has(key)) errors.push(duplicate(`${path}.key`, key));
    seen.add(key);
  }
}

function validateExpressions(
  validations: Validations,
  { auditAnnotations, known, errors }: CelValidationContext & { readonly auditAnnotations: number },
): void {
  if (validations.length === 0 && auditAnnotations === 0) {
    errors.push(required("spec.validations", "validations or auditAnnotations must contain at least one item"));
    errors.push(required("spec.auditAnnotations", "validations or auditAnnotations must contain at least one item"));
  }
  for (const [index, { expression = "", reason, message, messageExpression }] of validations.entries()) {
    const path = `spec.validations[${index}]`;
    if (expression.trim() === "") errors.push(required(`${path}.expression`, "expression is not specified"));
    else validateExpression({ expression, path: `${path}.expression`, returns: ["bool"] }, known, errors);
    // A message expression may not use the authorizer.
    const { authorizer: _, ...messageVariables } = known;
    validateMessages({ message, messageExpression, path }, { known: messageVariables, errors });
    if (reason !== undefined && !reasons.includes(reason)) errors.push(notSupported(`${path}.reason`, reason, reasons));
  }
}

interface Messages {
  readonly message: string | undefined;
  readonly messageExpression: string | undefined;
  readonly path: string;
}

function validateMessages(
  { message = "", messageExpression = "", path }: Messages,
  { known, errors }: CelValidationContext,
): void {
  const at = `${path}.messageExpression`;
  if (messageExpression !== "" && messageExpression.trim() === "")
    errors.push(invalid(at, messageExpression, "must be non-empty if specified"));
  else if (messageExpression !== "")
    validateExpression({ expression: messageExpression, path: at, returns: ["string"] }, known, errors);
  if (message !== "" && message.trim() === "")
    errors.push(invalid(`${path}.message`, message, "must be non-empty if specified"));
  else if (/[\n\r]/.test(message.trim()))
    errors.push(invalid(`${path}.message`, message, "must not contain line breaks"));
}

/** Printed sorted. Source: supportedValidationPolicyReason. */
const reasons = ["Forbidden", "Invalid", "RequestEntityTooLarge"];

function validateConstraints(match: Match, errors: Errors): void {
  validateMatch(match, "spec.matchConstraints", errors);
  if ((match.resourceRules ?? []).length === 0) errors.push(required("spec.matchConstraints.resourceRules"));
}

function kindCell(kind: Decoded<api.ParamKind> | undefined): string {
  return kind === undefined ? "<unset>" : `${kind.apiVersion ?? ""}/${kind.kind ?? ""}`;
}
