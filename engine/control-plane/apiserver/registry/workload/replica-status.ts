// After kubernetes v1.36 pkg/apis/apps/validation/validation.go Validate*StatusUpdate and core ValidateReplicationControllerStatusUpdate.
import { type FieldError, invalid } from "../validation/field-error.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";

type Status = Readonly<Record<string, unknown>>;

/** The counters in one kind's status, in the order in which they are validated. */
export interface StatusCounts {
  readonly counts: readonly string[];
  /** The counters that must not exceed `replicas`. */
  readonly parts: readonly string[];
  /** The name that this kind's error message uses for the ready count. */
  readonly ready: "readyReplicas" | "status.readyReplicas";
}

/** Validates a status that counts Pods, and its change from the old status. */
export function replicaStatusErrors(
  status: object | undefined,
  old: object | undefined,
  { counts, parts, ready }: StatusCounts,
): readonly FieldError[] {
  const errors: Errors = [];
  const count = (key: string): number => countIn(status, key);
  for (const key of counts) requireNonNegative(count(key), `status.${key}`, errors);
  for (const key of parts) {
    if (count(key) > count("replicas"))
      errors.push(invalid(`status.${key}`, count(key), "cannot be greater than status.replicas"));
  }
  const available = count("availableReplicas");
  if (available > count("readyReplicas"))
    errors.push(invalid("status.availableReplicas", available, `cannot be greater than ${ready}`));
  validateCollisions(status, old, errors);
  return errors;
}

/** A count of hash collisions only grows. */
export function validateCollisions(status: object | undefined, old: object | undefined, errors: Errors): void {
  const collisions = countIn(status, "collisionCount");
  if (collisions < countIn(old, "collisionCount"))
    errors.push(invalid("status.collisionCount", collisions, "cannot be decremented"));
}

function countIn(status: object | undefined, key: string): number {
  return ((status as Status | undefined)?.[key] as number | undefined) ?? 0;
}
