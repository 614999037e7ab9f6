// After kubernetes v1.36 pkg/apis/apps/validation/validation.go volumesToAddForTemplates, validateVolumeClaimTemplates.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { defaultClaimSpec } from "../persistent-volume/claim-defaults.ts";
import { validateClaimSpec } from "../persistent-volume/claim-spec.ts";
import { claimSpecWarnings } from "../persistent-volume/claim-warnings.ts";
import type { Template } from "../pod/scope.ts";
import type { Errors } from "../validation/rules.ts";
import { withDefaults, withField, withParts } from "../copy-on-write.ts";

type Spec = Decoded<api.StatefulSetSpec>;
type ClaimTemplate = NonNullable<Spec["volumeClaimTemplates"]>[number];

export function defaultClaim(claim: ClaimTemplate): ClaimTemplate {
  // Overwrite any apiVersion and kind that the user gave. Source: pkg/apis/apps/v1/conversion.go.
  const withTypeMeta = withField(withField(claim, "apiVersion", "v1"), "kind", "PersistentVolumeClaim");
  const withSpec = withParts(withTypeMeta, { spec: defaultClaimSpec });
  return withField(withSpec, "status", withDefaults(withSpec.status ?? {}, { phase: "Pending" }));
}

export function validateClaims({ volumeClaimTemplates = [] }: Spec, errors: Errors): void {
  for (const [index, { spec = {} }] of volumeClaimTemplates.entries())
    validateClaimSpec(spec, `spec.volumeClaimTemplates[${index}].spec`, errors);
}

/** `part` is what upstream adds to the path on an update. */
export function claimWarnings({ volumeClaimTemplates = [] }: Spec, part: "" | ".Spec"): readonly string[] {
  return volumeClaimTemplates.flatMap(({ spec = {} }, index) =>
    claimSpecWarnings(spec, `spec.volumeClaimTemplates[${index}]${part}`),
  );
}

/**
 * Returns the Pod template as the StatefulSet controller will use it. The claims become volumes, so that mounts can
 * refer to them. `hostname` and `subdomain` are dropped, because the controller sets them.
 */
export function templateWithClaims({ template = {}, volumeClaimTemplates = [] }: Spec): Template {
  const { hostname: _, subdomain: _s, ...spec } = template.spec ?? {};
  if (volumeClaimTemplates.length === 0) return { ...template, spec };
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ""));
  const claims = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = (spec.volumes ?? []).filter(({ name = "" }) => !names.has(name));
  return { ...template, spec: { ...spec, volumes: [...claims, ...others] } };
}
