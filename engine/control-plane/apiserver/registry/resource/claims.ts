// After kubernetes v1.36 pkg/registry/resource/*/strategy.go, pkg/apis/resource/validation/validation.go and printers.go; not modelled: the label that a namespace needs for adminAccess.
import type * as api from "../../../../api/generated/types.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { invalid } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { kindStrategy, STATUS_RESET_METADATA } from "../kind-strategy.ts";
import { isExtended } from "../validation/resource-names.ts";
import type { Errors } from "../validation/rules.ts";
import { withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { validateTemplateMetadata } from "../template-metadata.ts";
import { validateClaimStatus } from "./claim-status.ts";
import { validateOpaque, validateSelectors } from "./configuration.ts";
import { CONFIG_MAX, defaultClaim, validateClaim } from "./device-claim.ts";
import { validateList } from "./lists.ts";

const IMMUTABLE = "field is immutable";

type Claim = DecodedObject<api.ResourceClaim>;
type ClaimTemplate = DecodedObject<api.ResourceClaimTemplate>;
type DeviceClass = DecodedObject<api.DeviceClass>;

export const resourceClaims: Strategy<Claim> = kindStrategy<Claim>({
  place: ["resource.k8s.io", "v1", "resourceclaims"],
  statusKeeps: STATUS_RESET_METADATA,
  defaults: (claim) => withParts(claim, { spec: (spec) => withParts(spec, { devices: defaultClaim }) }),
  validate: (claim) => {
    const errors: Errors = [];
    validateClaim(claim.spec?.devices ?? {}, "spec.devices", errors);
    return errors;
  },
  validateUpdate: (claim, old) =>
    isSemanticallyEqual(claim.spec, old.spec)
      ? []
      : [invalid("spec", goStruct("ResourceClaimSpec", claim.spec), IMMUTABLE)],
  validateStatus: validateClaimStatus,
  cells: (claim, now) => [nameOf(claim), stateOf(claim), age(claim, now)],
});

/** `allocated,reserved`. */
function stateOf({ metadata, status = {} }: Claim): string {
  const states = metadata.deletionTimestamp === undefined ? [] : ["deleted"];
  if (status.allocation === undefined) return states.length === 0 ? "pending" : states.join(",");
  states.push("allocated");
  if ((status.reservedFor ?? []).length > 0) states.push("reserved");
  return states.join(",");
}

export const resourceClaimTemplates: Strategy<ClaimTemplate> = kindStrategy<ClaimTemplate>({
  place: ["resource.k8s.io", "v1", "resourceclaimtemplates"],
  defaults: (template) =>
    withParts(template, {
      spec: (inner) => withParts(inner, { spec: (spec) => withParts(spec, { devices: defaultClaim }) }),
    }),
  validate: (template) => {
    const errors: Errors = [];
    const { metadata, spec } = template.spec ?? {};
    validateTemplateMetadata(metadata ?? {}, "spec.metadata", errors);
    validateClaim(spec?.devices ?? {}, "spec.spec.devices", errors);
    return errors;
  },
  validateUpdate: (template, old) =>
    isSemanticallyEqual(template.spec, old.spec)
      ? []
      : [invalid("spec", templateSpecText(template.spec ?? {}), IMMUTABLE)],
});

function templateSpecText({ metadata, spec }: Decoded<api.ResourceClaimTemplateSpec>): unknown {
  return goStruct("ResourceClaimTemplateSpec", {
    labels: metadata?.labels,
    annotations: metadata?.annotations,
    spec,
  });
}

export const deviceClasses: Strategy<DeviceClass> = kindStrategy<DeviceClass>({
  place: ["resource.k8s.io", "v1", "deviceclasses"],
  generationOf: ["spec"],
  validate: ({ spec = {} }) => {
    const errors: Errors = [];
    validateSelectors(spec.selectors, "spec.selectors", errors);
    validateList(spec.config, {
      path: "spec.config",
      errors,
      max: CONFIG_MAX,
      validate: ({ opaque }, at) => validateOpaque(opaque, at, errors),
    });
    const { extendedResourceName: name } = spec;
    if (name !== undefined && !isExtended(name))
      errors.push(invalid("spec.extendedResourceName", name, "must be a valid extended resource name"));
    return errors;
  },
});
