// After kubernetes v1.36 pkg/registry/core/pod/rest/log.go and pkg/apis/core/validation/validation.go ValidatePodLogOptions; not modelled: the choice of a stream.
import type { Status } from "../../../api/status.ts";
import type { ApiRequest } from "../../../api/wire.ts";
import { badRequest } from "../failure.ts";
import { numberProblem } from "../reading/list-options.ts";
import { type FieldError, forbidden, invalid } from "../registry/validation/field-error.ts";
import { invalidStatus } from "../registry/status-error.ts";

/** Validates the query of a Pod log request. Returns an error Status, or undefined if it is valid. */
export function logOptionsProblem(query: ApiRequest["query"], pod: string): Status | undefined {
  if (query === undefined) return undefined;
  const parseError = numberProblem(query, ["sinceSeconds", "tailLines", "limitBytes"]);
  if (parseError !== undefined) return badRequest(parseError);
  const errors: readonly FieldError[] = [
    ...minimumErrors(query, "tailLines", 0),
    ...minimumErrors(query, "limitBytes", 1),
    ...(query["sinceSeconds"] !== undefined && query["sinceTime"] !== undefined
      ? [forbidden("[]", "at most one of `sinceTime` or `sinceSeconds` may be specified")]
      : minimumErrors(query, "sinceSeconds", 1)),
  ];
  return errors.length === 0 ? undefined : invalidStatus({ group: "", kind: "PodLogOptions" }, pod, errors);
}

function minimumErrors(query: NonNullable<ApiRequest["query"]>, name: string, minimum: 0 | 1): readonly FieldError[] {
  const text = query[name];
  if (text === undefined || Number(text) >= minimum) return [];
  return [invalid(name, Number(text), minimum === 0 ? "must be greater than or equal to 0" : "must be greater than 0")];
}
