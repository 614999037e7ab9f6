// Follows kubernetes v1.36 staging/src/k8s.io/apimachinery/pkg/apis/meta/internalversion/validation/validation.go and apiserver/pkg/storage/util.go.
import type { Status } from "../../../api/status.ts";
import type { ApiRequest } from "../../../api/wire.ts";
import { badRequest } from "../failure.ts";
import { type FieldError, forbidden, notSupported } from "../registry/validation/field-error.ts";
import { invalidStatus } from "../registry/status-error.ts";
import { selectorProblem } from "./selection.ts";

type Query = NonNullable<ApiRequest["query"]>;

const NUMERIC_PARAMETERS: readonly string[] = ["timeoutSeconds", "limit"];

/**
 * Returns the parse error of the first named parameter that is not an integer. Source:
 * apimachinery/pkg/apis/meta/v1/conversion.go, strconv.ParseInt.
 */
export function numberProblem(query: Query | undefined, names: readonly string[]): string | undefined {
  for (const name of names) {
    const text = query?.[name];
    if (text === undefined || /^[-+]?\d{1,18}$/.test(text)) continue;
    const why = /^[-+]?\d+$/.test(text) ? "value out of range" : "invalid syntax";
    return `strconv.ParseInt: parsing ${JSON.stringify(text)}: ${why}`;
  }
  return undefined;
}

/** Validates the query parameters of a list or watch. */
export function listOptionsProblem(query: Query | undefined, isWatch: boolean): Status | undefined {
  if (query === undefined) return undefined;
  const parseError = numberProblem(query, NUMERIC_PARAMETERS) ?? selectorProblem(query);
  if (parseError !== undefined) return badRequest(parseError);
  const errors = isWatch ? watchProblems(query) : listProblems(query);
  return errors.length === 0 ? undefined : invalidStatus({ group: "meta.k8s.io", kind: "ListOptions" }, "", errors);
}

const MATCH = "resourceVersionMatch";
const WITH_CONTINUE = forbidden(MATCH, "resourceVersionMatch is forbidden when continue is provided");

function listProblems(query: Query): readonly FieldError[] {
  const { [MATCH]: match = "", resourceVersion = "", continue: token = "", sendInitialEvents } = query;
  const errors: FieldError[] = [];
  if (match !== "") {
    if (resourceVersion === "") {
      errors.push(forbidden(MATCH, "resourceVersionMatch is forbidden unless resourceVersion is provided"));
    }
    if (token !== "") errors.push(WITH_CONTINUE);
    if (match !== "Exact" && match !== "NotOlderThan") {
      errors.push(notSupported(MATCH, match, ["Exact", "NotOlderThan", ""]));
    }
    if (match === "Exact" && resourceVersion === "0") {
      errors.push(forbidden(MATCH, 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'));
    }
  }
  if (sendInitialEvents !== undefined) {
    errors.push(forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list"));
  }
  return errors;
}

function watchProblems(query: Query): readonly FieldError[] {
  const { [MATCH]: match = "", continue: token = "", sendInitialEvents, resourceVersion = "" } = query;
  const errors: FieldError[] = [];
  // A watch without a specific version defaults to sending initial events. Source: internalversion/defaults.go.
  const isAnyVersion = resourceVersion === "" || resourceVersion === "0";
  if (isAnyVersion && match === "" && sendInitialEvents === undefined) return token === "" ? [] : [WITH_CONTINUE];
  if (sendInitialEvents !== undefined && match !== "NotOlderThan") {
    errors.push(forbidden(MATCH, "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"));
  }
  if (match === "") return errors;
  if (sendInitialEvents === undefined) {
    errors.push(forbidden(MATCH, "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"));
  }
  if (match !== "NotOlderThan") errors.push(notSupported(MATCH, match, ["NotOlderThan"]));
  if (token !== "") errors.push(WITH_CONTINUE);
  return errors;
}
