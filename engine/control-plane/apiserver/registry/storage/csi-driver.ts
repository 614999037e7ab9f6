// After kubernetes v1.36 pkg/registry/storage/*/strategy.go, pkg/apis/storage/{v1/defaults,validation/validation}.go.
import type * as api from "../../../../api/generated/types.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, invalid, notSupported } from "../validation/field-error.ts";
import { kindStrategy, withGeneration } from "../kind-strategy.ts";
import { validateImmutable } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";
import { withDefaults, withField } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type CsiDriver = DecodedObject<api.CSIDriver>;
type Spec = Decoded<api.CSIDriverSpec>;

export const csiDrivers: Strategy<CsiDriver> = kindStrategy<CsiDriver>({
  place: ["storage.k8s.io", "v1", "csidrivers"],
  unconditionalUpdate: false,
  defaults: (driver) => {
    const spec = withDefaults(driver.spec ?? {}, {
      attachRequired: true,
      podInfoOnMount: false,
      storageCapacity: false,
      fsGroupPolicy: "ReadWriteOnceWithFSType",
      requiresRepublish: false,
      seLinuxMount: false,
    });
    const modes = spec.volumeLifecycleModes ?? [];
    return withField(driver, "spec", modes.length === 0 ? { ...spec, volumeLifecycleModes: ["Persistent"] } : spec);
  },
  // A CSIDriver has no generation until its spec first changes.
  prepareForUpdate: (driver, old) =>
    isSemanticallyEqual(driver.spec, old.spec) ? driver : withGeneration(driver, (old.metadata.generation ?? 0) + 1),
  validate: (driver) => validateSpec(driver.spec ?? {}),
  validateUpdate: (driver, old) => {
    const errors: Errors = [...validateSpec(driver.spec ?? {})];
    validateImmutable(driver.spec?.attachRequired, old.spec?.attachRequired, "spec.attachedRequired", errors);
    validateImmutable(
      driver.spec?.volumeLifecycleModes,
      old.spec?.volumeLifecycleModes,
      "spec.volumeLifecycleModes",
      errors,
    );
    return errors;
  },
  cells: (driver, now) => {
    const { spec = {} } = driver;
    const tokens = (spec.tokenRequests ?? []).map(({ audience = "" }) => audience).join(",");
    return [
      nameOf(driver),
      spec.attachRequired ?? true,
      spec.podInfoOnMount ?? false,
      spec.storageCapacity ?? false,
      spec.tokenRequests === undefined ? "<unset>" : tokens,
      spec.requiresRepublish ?? false,
      (spec.volumeLifecycleModes ?? []).join(",") || "<none>",
      age(driver, now),
    ];
  },
});

const policies = ["File", "None", "ReadWriteOnceWithFSType"];

/** Source: validateNodeAllocatableUpdatePeriodSeconds. */
const PERIOD_SECONDS_MIN = 10;

function validateSpec(spec: Spec): readonly FieldError[] {
  const errors: Errors = [];
  const { fsGroupPolicy: policy, tokenRequests = [], nodeAllocatableUpdatePeriodSeconds: period } = spec;
  if (policy !== undefined && !policies.includes(policy))
    errors.push(notSupported("spec.fsGroupPolicy", policy, policies));
  validateTokenRequests(tokenRequests, errors);
  for (const mode of spec.volumeLifecycleModes ?? []) {
    if (mode === "Persistent" || mode === "Ephemeral") continue;
    errors.push(notSupported("spec.volumeLifecycleModes", mode, ["Persistent", "Ephemeral"]));
  }
  if (period !== undefined && period < PERIOD_SECONDS_MIN) {
    const detail = `must be greater than or equal to ${PERIOD_SECONDS_MIN} seconds`;
    errors.push(invalid("spec.nodeAllocatableUpdatePeriodSeconds", period, detail));
  }
  const inSecrets = spec.serviceAccountTokenInSecrets;
  if (inSecrets !== undefined && tokenRequests.length === 0) {
    const detail = "serviceAccountTokenInSecrets is set but no tokenRequests are specified";
    errors.push(invalid("spec.serviceAccountTokenInSecrets", inSecrets, detail));
  }
  return errors;
}

/** Source: authenticationvalidation: no token lives for less than ten minutes or more than 2^32 seconds. */
const TOKEN_SECONDS_MIN = 600;
const TOKEN_SECONDS_MAX = 4_294_967_296;

function validateTokenRequests(requests: NonNullable<Spec["tokenRequests"]>, errors: Errors): void {
  const seen = new Set<string>();
  for (const [index, { audience = "", expirationSeconds: seconds }] of requests.entries()) {
    const path = `spec.tokenRequests[${index}]`;
    if (seen.has(audience)) {
      errors.push(duplicate(`${path}.audience`, audience));
      continue;
    }
    seen.add(audience);
    if (seconds === undefined) continue;
    if (seconds < TOKEN_SECONDS_MIN)
      errors.push(invalid(`${path}.expirationSeconds`, seconds, "may not specify a duration less than 10 minutes"));
    if (seconds > TOKEN_SECONDS_MAX)
      errors.push(invalid(`${path}.expirationSeconds`, seconds, "may not specify a duration larger than 2^32 seconds"));
  }
}
