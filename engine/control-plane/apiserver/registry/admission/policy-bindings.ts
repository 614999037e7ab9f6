// After kubernetes v1.36 pkg/registry/admissionregistration/*/strategy.go, pkg/apis/admissionregistration/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems, pathSegmentProblems } from "../../../../api/names.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import { sortMapByKey } from "../decoding/go-struct.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { validateLabelSelector } from "../validation/label-selector.ts";
import { type Errors, isSet, requireOneOf, addInvalidErrors } from "../validation/rules.ts";
import { withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { defaultMatch, validateMatch, validateMutatingOperations } from "./match-resources.ts";

const GROUP = "admissionregistration.k8s.io";

type MutatingBinding = DecodedObject<api.MutatingAdmissionPolicyBinding>;
type ValidatingBinding = DecodedObject<api.ValidatingAdmissionPolicyBinding>;

export const validatingPolicyBindings: Strategy<ValidatingBinding> = bindingStrategy<ValidatingBinding>(
  "validatingadmissionpolicybindings",
  ({ spec }, errors) => validateActions(spec?.validationActions ?? [], errors),
);

export const mutatingPolicyBindings: Strategy<MutatingBinding> = bindingStrategy<MutatingBinding>(
  "mutatingadmissionpolicybindings",
  ({ spec }, errors) => validateMutatingOperations(spec?.matchResources ?? {}, "spec.matchResources", errors),
);

/** Builds the strategy of a validating or mutating binding. `validateSpecific` adds the rules of that kind. */
function bindingStrategy<Kind extends MutatingBinding>(
  plural: string,
  validateSpecific: (binding: Kind, errors: Errors) => void,
): Strategy<Kind> {
  return kindStrategy<Kind>({
    place: [GROUP, "v1", plural],
    unconditionalUpdate: false,
    takesAnyFinalizer: true,
    generationOf: ["spec"],
    defaults: (binding) =>
      withParts<MutatingBinding>(binding, {
        spec: (spec) => withParts(spec, { matchResources: defaultMatch }),
      }) as Kind,
    validate: (binding) => {
      const errors: Errors = [];
      validateSpec(binding.spec ?? {}, errors);
      validateSpecific(binding, errors);
      return errors;
    },
    cells: (binding, now) => [
      nameOf(binding),
      binding.spec?.policyName ?? "",
      refCell(binding.spec?.paramRef),
      age(binding, now),
    ],
  });
}

function validateSpec(
  { policyName, paramRef, matchResources }: Decoded<api.MutatingAdmissionPolicyBindingSpec>,
  errors: Errors,
): void {
  if (!isSet(policyName)) errors.push(required("spec.policyName"));
  else addInvalidErrors(dnsSubdomainProblems(policyName), policyName, "spec.policyName", errors);
  if (paramRef !== undefined) validateParamRef(paramRef, errors);
  if (matchResources !== undefined) validateMatch(matchResources, "spec.matchResources", errors);
}

/** Source: validateParamRef. */
function validateParamRef({ name, selector, parameterNotFoundAction }: Decoded<api.ParamRef>, errors: Errors): void {
  const path = "spec.paramRef";
  const exclusiveDetail = "name and selector are mutually exclusive";
  if (isSet(name)) {
    addInvalidErrors(pathSegmentProblems(name), name, `${path}.name`, errors);
    if (selector !== undefined) errors.push(forbidden(`${path}.name`, exclusiveDetail));
  }
  if (selector !== undefined) {
    validateLabelSelector(selector, `${path}.selector`, errors);
    if (isSet(name)) errors.push(forbidden(`${path}.selector`, exclusiveDetail));
  }
  if (!isSet(name) && selector === undefined) errors.push(required(path, "one of name or selector must be specified"));
  requireOneOf(parameterNotFoundAction, ["Deny", "Allow"], `${path}.parameterNotFoundAction`, errors);
}

function validateActions(actions: readonly string[], errors: Errors): void {
  const path = "spec.validationActions";
  const known = ["Audit", "Deny", "Warn"];
  for (const [index, action] of actions.entries()) {
    if (!known.includes(action)) errors.push(notSupported(`${path}[${index}]`, action, known));
    if (actions.indexOf(action) < index) errors.push(duplicate(`${path}[${index}]`, action));
  }
  if (actions.includes("Deny") && actions.includes("Warn")) {
    errors.push(
      invalid(
        path,
        actions,
        "must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)",
      ),
    );
  }
  if (actions.length === 0) errors.push(required(path, "at least one validation action is required"));
}

function refCell(ref: Decoded<api.ParamRef> | undefined): string {
  if (ref === undefined) return "<unset>";
  if (isSet(ref.name)) return isSet(ref.namespace) ? `${ref.namespace}/${ref.name}` : `*/${ref.name}`;
  return ref.selector === undefined ? "<unset>" : formatAsProtobuf(ref.selector);
}

/** Formats a selector like its protobuf type. Source: apimachinery meta/v1 generated.pb.go LabelSelector.String. */
function formatAsProtobuf({ matchLabels = {}, matchExpressions = [] }: Decoded<api.LabelSelector>): string {
  const labels = Object.entries(sortMapByKey(matchLabels)).map(([key, value]) => `${key}: ${String(value)},`);
  const rules = matchExpressions.map(
    ({ key = "", operator = "", values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(" ")}],},`,
  );
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join("")}},MatchExpressions:[]LabelSelectorRequirement{${rules.join("")}},}`;
}
