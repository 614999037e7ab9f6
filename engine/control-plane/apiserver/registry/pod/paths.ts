// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateLocalDescendingPath and its neighbours.
import { invalid } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";

export function validatePathNoBacksteps(path: string, field: string, errors: Errors): void {
  if (path.split("/").includes("..")) errors.push(invalid(field, path, "must not contain '..'"));
}

/** Requires a relative path that cannot escape its directory. */
export function validateLocalDescendingPath(path: string, field: string, errors: Errors): void {
  if (path.startsWith("/")) errors.push(invalid(field, path, "must be a relative path"));
  validatePathNoBacksteps(path, field, errors);
}

/** Also rejects names that start with `..`, which the kubelet reserves. */
export function validateLocalNonReservedPath(path: string, field: string, errors: Errors): void {
  validateLocalDescendingPath(path, field, errors);
  if (path.startsWith("..") && !path.startsWith("../")) errors.push(invalid(field, path, "must not start with '..'"));
}
