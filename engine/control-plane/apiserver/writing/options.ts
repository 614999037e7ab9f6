// After kubernetes v1.36 staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go.
import { goQuote } from "../../../api/go/quote.ts";
import type { Status } from "../../../api/status.ts";
import type { ApiRequest } from "../../../api/wire.ts";
import {
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  required,
  tooLong,
} from "../registry/validation/field-error.ts";
import { invalidStatus } from "../registry/status-error.ts";

/** Validates the query options of a create, update or patch. `isApply` is true for server-side apply. */
export function optionsProblem(
  request: ApiRequest,
  kind: "CreateOptions" | "UpdateOptions" | "PatchOptions",
  isApply = false,
): Status | undefined {
  const { query = {} } = request;
  const patch = kind === "PatchOptions" ? patchProblems(query, isApply) : [];
  return invalidOptions(kind, [
    ...patch,
    ...managerProblems(query["fieldManager"] ?? ""),
    ...dryRunProblems(query["dryRun"]?.split("\0") ?? []),
    ...validationProblems(query["fieldValidation"] ?? ""),
  ]);
}

export function invalidOptions(kind: string, errors: readonly FieldError[]): Status | undefined {
  return errors.length === 0 ? undefined : invalidStatus({ group: "meta.k8s.io", kind }, "", errors);
}

function patchProblems(query: Readonly<Record<string, string>>, isApply: boolean): readonly FieldError[] {
  if (!isApply) {
    return query["force"] === undefined ? [] : [forbidden("force", "may not be specified for non-apply patch")];
  }
  return (query["fieldManager"] ?? "") === "" ? [required("fieldManager", "is required for apply patch")] : [];
}

const FIELD_MANAGER_BYTES_MAX = 128;

function managerProblems(manager: string): readonly FieldError[] {
  const unprintable = [...manager].flatMap((character, at) =>
    isPrintable(character)
      ? []
      : [invalid("fieldManager", manager, `invalid character ${codePoint(character)} (at position ${at})`)],
  );
  return manager.length > FIELD_MANAGER_BYTES_MAX
    ? [tooLong("fieldManager", FIELD_MANAGER_BYTES_MAX), ...unprintable]
    : unprintable;
}

function isPrintable(character: string): boolean {
  return character === '"' || character === "\\" || goQuote(character) === `"${character}"`;
}

/** As Go's `%#U` prints it. */
function codePoint(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}

export function dryRunProblems(dryRun: readonly string[]): readonly FieldError[] {
  return dryRun.every((value) => value === "All") ? [] : [notSupported("dryRun", dryRun, ["All"])];
}

/** In the order of sets.String.List. */
const VALIDATIONS: readonly string[] = ["", "Ignore", "Strict", "Warn"];

function validationProblems(mode: string): readonly FieldError[] {
  return VALIDATIONS.includes(mode) ? [] : [notSupported("fieldValidation", mode, VALIDATIONS)];
}

/**
 * Returns the `fieldManager` option, or else the User-Agent up to its first slash. Source: handlers/create.go
 * managerOrUserAgent.
 */
export function fieldManagerOf(request: ApiRequest): string {
  const option = request.query?.["fieldManager"] ?? "";
  if (option !== "") return option;
  const agent = request.headers?.["user-agent"] ?? "";
  const slash = agent.indexOf("/");
  const name = (slash < 0 ? agent : agent.slice(0, slash)).slice(0, FIELD_MANAGER_BYTES_MAX);
  // Source: managedfields/internal, buildManagerInfo.
  return name === "" ? "unknown" : name;
}
