// After kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/endpoints/handlers/delete.go and apimachinery/pkg/apis/meta/v1/validation ValidateDeleteOptions.
import type { Status } from "../../../api/status.ts";
import type { ApiRequest } from "../../../api/wire.ts";
import { mediaProblem, typeMetaProblem } from "./body-problem.ts";
import { badRequest } from "../failure.ts";
import { numberProblem } from "../reading/list-options.ts";
import { dryRunProblems, invalidOptions } from "./options.ts";
import { decode } from "../registry/decoding/decode.ts";
import { type FieldError, invalid, notSupported } from "../registry/validation/field-error.ts";
import { jsonProblem } from "../../../api/json-problem.ts";
import { isTrue } from "../request-path.ts";

/** meta/v1 DeleteOptions, from the body or, where there is none, from the query. */
export interface DeleteOptions {
  readonly gracePeriodSeconds?: number;
  readonly propagationPolicy?: string;
  readonly orphanDependents?: boolean;
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
  readonly dryRun?: readonly string[];
}

/** Reads the options of a request that has passed `deleteOptionsProblem`. */
export function deleteOptionsOf(request: ApiRequest): DeleteOptions {
  const { body, query = {} } = request;
  if (typeof body === "object" && body !== null) return body;
  const { gracePeriodSeconds: grace, propagationPolicy, orphanDependents: orphan, uid = "", dryRun } = query;
  return {
    ...(grace === undefined || grace === "" ? {} : { gracePeriodSeconds: Number(grace) }),
    ...(propagationPolicy === undefined ? {} : { propagationPolicy }),
    ...(orphan === undefined ? {} : { orphanDependents: isTrue(orphan) }),
    ...(uid === "" ? {} : { preconditions: { uid } }),
    ...(dryRun === undefined ? {} : { dryRun: dryRun.split("\0") }),
  };
}

/** Returns an error Status if the options cannot be decoded or are invalid. */
export function deleteOptionsProblem(request: ApiRequest): Status | undefined {
  const { body, text = "", query, headers } = request;
  const unsupported = body === undefined && text === "" ? undefined : mediaProblem(headers?.["content-type"], false);
  if (unsupported !== undefined) return unsupported;
  const syntaxError = body === undefined && text !== "" ? jsonProblem(text) : undefined;
  if (syntaxError !== undefined) return badRequest(`couldn't get version/kind; json parse error: ${syntaxError}`);
  const decodeError = body === undefined ? numberProblem(query, ["gracePeriodSeconds"]) : bodyProblem(body);
  if (decodeError !== undefined) return badRequest(decodeError);
  return invalidDeleteOptions(deleteOptionsOf(request));
}

export function invalidDeleteOptions(options: DeleteOptions): Status | undefined {
  return invalidOptions("DeleteOptions", [...policyProblems(options), ...dryRunProblems(options.dryRun ?? [])]);
}

function bodyProblem(body: unknown): string | undefined {
  if (typeof body !== "object" || Array.isArray(body)) return typeMetaProblem(body);
  const { kind = "DeleteOptions", apiVersion = "meta.k8s.io/v1" } = (body ?? {}) as Readonly<Record<string, unknown>>;
  if (kind !== "DeleteOptions" && kind !== "") {
    return `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/apis/meta/internalversion/scheme/register.go:27"`;
  }
  const decoded = decode(body, "DeleteOptions");
  return decoded.kind === "failed" ? decoded.message : undefined;
}

const POLICIES: readonly string[] = ["Foreground", "Background", "Orphan"];

function policyProblems({ propagationPolicy, orphanDependents }: DeleteOptions): readonly FieldError[] {
  if (propagationPolicy === undefined) return [];
  const exclusiveDetail = "orphanDependents and deletionPropagation cannot be both set";
  return [
    ...(orphanDependents === undefined ? [] : [invalid("propagationPolicy", propagationPolicy, exclusiveDetail)]),
    ...(POLICIES.includes(propagationPolicy)
      ? []
      : [notSupported("propagationPolicy", propagationPolicy, [...POLICIES, "nil"])]),
  ];
}
