// After kubernetes v1.36 pkg/registry/core/configmap/strategy.go, pkg/apis/core/validation ValidateConfigMap.
import type * as api from "../../../../api/generated/types.ts";
import { byteLength, configKeyProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { base64Length } from "../../../../foundations/formats/encoding/base64.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, forbidden, invalid, tooLong } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import type { Strategy } from "../strategy.ts";

type ConfigMap = DecodedObject<api.ConfigMap>;

/** Source: MaxSecretSize: 1 MiB. */
export const DATA_BYTES_MAX = 1_048_576;

export const configMaps: Strategy<ConfigMap> = kindStrategy<ConfigMap>({
  place: ["", "v1", "configmaps"],
  validate,
  validateUpdate: (map, old) => {
    const errors: Errors = [];
    validateImmutable(map, old, ["data", "binaryData"], errors);
    return errors;
  },
  cells: (map, now) => [
    nameOf(map),
    Object.keys(map.data ?? {}).length + Object.keys(map.binaryData ?? {}).length,
    age(map, now),
  ],
});

function validate(map: ConfigMap): readonly FieldError[] {
  const errors: Errors = [];
  const { data = {}, binaryData = {} } = map;
  let bytes = 0;
  for (const key in data) {
    addInvalidErrors(configKeyProblems(key), key, `data[${key}]`, errors);
    if (binaryData[key] !== undefined)
      errors.push(invalid(`data[${key}]`, key, "duplicate of key present in binaryData"));
    bytes += byteLength(data[key] ?? "");
  }
  for (const key in binaryData) {
    addInvalidErrors(configKeyProblems(key), key, `binaryData[${key}]`, errors);
    bytes += base64Length(binaryData[key] ?? "");
  }
  // Upstream prints the path of the whole object as "[]".
  if (bytes > DATA_BYTES_MAX) errors.push(tooLong("[]", DATA_BYTES_MAX));
  return errors;
}

interface Freezable {
  readonly immutable?: boolean;
}

/** Once `immutable` is set, rejects changes to `keys` and to `immutable` itself. */
export function validateImmutable<Fields extends Freezable>(
  updated: Fields,
  old: Fields,
  keys: readonly (keyof Fields & string)[],
  errors: Errors,
): void {
  if (old.immutable !== true) return;
  const detail = "field is immutable when `immutable` is set";
  if (updated.immutable !== true) errors.push(forbidden("immutable", detail));
  for (const key of keys) if (!isSemanticallyEqual(updated[key], old[key])) errors.push(forbidden(key, detail));
}
