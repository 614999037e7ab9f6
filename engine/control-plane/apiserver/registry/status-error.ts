// Follows kubernetes v1.36 apimachinery/pkg/api/errors/errors.go.
import { aggregate } from "../../../api/aggregate.ts";
import type { Status, StatusDetails } from "../../../api/status.ts";
import { errorBody, errorText, type FieldError } from "./validation/field-error.ts";

interface GroupKind {
  readonly group: string;
  readonly kind: string;
}

/** Builds the 422 status for an object that fails validation. */
export function invalidStatus(kind: GroupKind, name: string, errors: readonly FieldError[]): Status {
  const qualified = kind.group === "" ? kind.kind : `${kind.kind}.${kind.group}`;
  const causes = errors.map((error) => ({ reason: error.type, message: errorBody(error), field: error.field }));
  return failureStatus(422, "Invalid", {
    message: `${qualified} ${JSON.stringify(name)} is invalid: ${aggregate(errors.map(errorText))}`,
    details: {
      ...nameDetails(name),
      ...(kind.group === "" ? {} : { group: kind.group }),
      ...(kind.kind === "" ? {} : { kind: kind.kind }),
      causes,
    },
  });
}

/** 500 without a reason: an error that no layer expected. */
export function unexpectedStatus(message: string): Status {
  return { kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure", message, code: 500 };
}

function nameDetails(name: string): StatusDetails {
  return name === "" ? {} : { name };
}

function failureStatus(
  code: number,
  reason: string,
  rest: { readonly message: string; readonly details?: StatusDetails },
): Status {
  const { message, details } = rest;
  const description = details === undefined ? { message, reason } : { message, reason, details };
  return { kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure", ...description, code };
}
