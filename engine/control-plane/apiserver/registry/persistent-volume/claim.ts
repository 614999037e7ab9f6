// After kubernetes v1.36 pkg/registry/core/persistentvolumeclaim/strategy.go, pkg/apis/core/validation ValidatePersistentVolumeClaim.
import type * as api from "../../../../api/generated/types.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { roundAmounts } from "../validation/resource-amounts.ts";
import { type Errors, isSet } from "../validation/rules.ts";
import { withField, withParts } from "../copy-on-write.ts";
import type { Cell, Strategy } from "../strategy.ts";
import { accessModesCell } from "./access-modes.ts";
import { claimSpecWarnings, classAnnotationWarnings } from "./claim-warnings.ts";
import { defaultClaimSpec } from "./claim-defaults.ts";
import { type ClaimSpec, validateClaimSpec } from "./claim-spec.ts";
import { validateClaimStatus } from "./claim-status.ts";
import { validateClaimUpdate } from "./claim-update.ts";

export type Claim = DecodedObject<api.PersistentVolumeClaim>;

export const persistentVolumeClaims: Strategy<Claim> = kindStrategy<Claim>({
  place: ["", "v1", "persistentvolumeclaims"],
  defaults: (claim) =>
    withParts(withField(claim, "spec", defaultClaimSpec(claim.spec ?? {})), {
      status: (status) => withParts(status, { capacity: roundAmounts, allocatedResources: roundAmounts }),
    }),
  prepareForCreate: (claim) =>
    withField(withField(claim, "spec", normalizeSources(dropUnknownSource(claim.spec ?? {}))), "status", {
      phase: "Pending",
    }),
  prepareForUpdate: (claim, old) => {
    const { spec = {} } = claim;
    const cleanedSpec = old.spec?.dataSource === undefined ? dropUnknownSource(spec) : spec;
    return withField(claim, "spec", normalizeSources(cleanedSpec));
  },
  validate: (claim) => {
    const errors: Errors = [];
    validateClaimSpec(claim.spec ?? {}, "spec", errors);
    return errors;
  },
  validateUpdate: validateClaimUpdate,
  validateStatus: validateClaimStatus,
  warnings: (claim) => [...classAnnotationWarnings(claim.metadata), ...claimSpecWarnings(claim.spec ?? {}, "spec")],
  cells,
});

/**
 * Drops a `dataSource` that is neither a claim nor a snapshot, as Kubernetes did before it allowed arbitrary sources.
 */
function dropUnknownSource(spec: ClaimSpec): ClaimSpec {
  const { dataSource, dataSourceRef } = spec;
  // CrossNamespaceVolumeDataSource is off.
  if (isSet(dataSourceRef?.namespace)) return dropUnknownSource(withField(spec, "dataSourceRef", undefined));
  if (dataSource === undefined || dataSourceRef !== undefined) return spec;
  const { kind } = dataSource;
  const apiGroup = dataSource.apiGroup ?? "";
  const isKnown =
    (kind === "PersistentVolumeClaim" && apiGroup === "") ||
    (kind === "VolumeSnapshot" && apiGroup === "snapshot.storage.k8s.io");
  return isKnown ? spec : withField(spec, "dataSource", undefined);
}

/** Fills in whichever of `dataSource` and `dataSourceRef` is missing from the other. */
function normalizeSources(spec: ClaimSpec): ClaimSpec {
  const { dataSource, dataSourceRef } = spec;
  if (dataSource !== undefined && dataSourceRef === undefined) return { ...spec, dataSourceRef: dataSource };
  if (dataSource !== undefined || dataSourceRef === undefined || dataSourceRef.namespace !== undefined) return spec;
  const { namespace: _, ...source } = dataSourceRef;
  return { ...spec, dataSource: source };
}

function cells(claim: Claim, now: number): readonly Cell[] {
  const { spec = {}, status = {} } = claim;
  const isBound = (spec.volumeName ?? "") !== "";
  const phase = claim.metadata.deletionTimestamp === undefined ? (status.phase ?? "") : "Terminating";
  return [
    nameOf(claim),
    phase,
    spec.volumeName ?? "",
    isBound ? (status.capacity?.["storage"] ?? "0") : "",
    isBound ? accessModesCell(status.accessModes) : "",
    claim.metadata.annotations?.["volume.beta.kubernetes.io/storage-class"] ?? spec.storageClassName ?? "",
    spec.volumeAttributesClassName ?? "<unset>",
    age(claim, now),
    spec.volumeMode ?? "<unset>",
  ];
}
