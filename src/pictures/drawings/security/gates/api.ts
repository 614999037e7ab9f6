// Requests to the API server. The status and message of a response show which stage refused it.
import { exec, requestsSince, type SentRequest } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";
import { findObject, listObjects } from "../../reading/lookup.ts";
import type { Attempt, GateOptions } from "./trip.ts";

function requestsOf({ start, execution }: RecordedRun): readonly SentRequest[] {
  return requestsSince(start, execution.world).filter(({ server, code }) => server === "api" && code > 0);
}

/** The last write or refusal. kubectl surrounds it with reads that are of no interest. */
function mainRequestOf(run: RecordedRun): SentRequest | undefined {
  const requests = requestsOf(run);
  return requests.findLast(({ verb, code }) => verb !== "GET" || code === 401 || code === 403) ?? requests.at(-1);
}

function stageOf({ code, message }: SentRequest): string | undefined {
  if (code < 400) return undefined;
  if (code === 401) return "authentication";
  if (code === 403 && /User ".*" cannot /.test(message)) return "authorization";
  if (code === 403 || /AdmissionPolicy '|webhook "/.test(message)) return "admission";
  return code === 400 || code === 422 ? "validation" : "storage";
}

const REASONS: Readonly<Record<number, string>> = {
  200: "OK",
  201: "Created",
  400: "BadRequest",
  401: "Unauthorized",
  403: "Forbidden",
  422: "Invalid",
};

function statusOf({ code }: SentRequest): string {
  return `${code} ${REASONS[code] ?? ""}`.trim();
}

function subjectOf({ verb, path }: SentRequest): string {
  return `${verb} ${path.replace(/^\/(api|apis\/[^/]+)\/[^/]+\/(namespaces\/[^/]+\/)?|\?.*/g, "")}`;
}

export function apiAttempts(run: RecordedRun, gates: readonly GateOptions[]): readonly Attempt[] {
  const request = mainRequestOf(run);
  if (request === undefined) return [];
  const refusedBy = stageOf(request);
  const stages = ["authentication", "authorization"];
  // Mutating admission precedes validation, so only these refusals prove that the object was valid.
  const mayPrecedeValidation =
    refusedBy === "admission" && !/ValidatingAdmissionPolicy|quota|PodSecurity/.test(request.message);
  if (request.verb !== "GET" && request.verb !== "DELETE" && !mayPrecedeValidation) stages.push("validation");
  if (request.verb !== "GET") stages.push("admission");
  if (refusedBy !== undefined && !stages.includes(refusedBy)) stages.push(refusedBy);
  const checks = stages.map((id) => ({ id, reads: gates.find(({ gate }) => gate === id)?.reads }));
  return [{ subject: subjectOf(request), checks, refusedBy, response: statusOf(request) }];
}

/** The validation of a custom resource: first unknown fields, and then values. */
export function schemaAttempts(run: RecordedRun, gates: readonly GateOptions[]): readonly Attempt[] {
  const request = mainRequestOf(run);
  if (request === undefined) return [];
  const path = "{.items[0].spec.versions[0].schema.openAPIV3Schema.properties.spec.properties}";
  const { stdout } = exec(run.start, `kubectl get crd -o jsonpath='${path}'`);
  if (stdout === "") throw new Error("the gates of a schema need a CRD that lists the fields of its spec");
  const known = Object.keys(JSON.parse(stdout) as object);
  const checks = ["fields", "values"].map((id) => {
    const reads = gates.find((option) => option.gate === id && option.reads !== undefined)?.reads;
    return {
      id,
      reads,
      rule: known,
      prunes: reads !== undefined && !known.some((field) => reads.startsWith(`${field}:`)),
    };
  });
  const stage = request.message.includes("unknown field") ? "fields" : "values";
  return [
    {
      subject: subjectOf(request),
      checks,
      refusedBy: request.code < 400 ? undefined : stage,
      response: statusOf(request),
    },
  ];
}

/** Deletions of workloads by the user in `--as`, with what that user may do in each namespace. */
export function deletionAttempts(run: RecordedRun): readonly Attempt[] {
  const { start, execution } = run;
  const user = /--as=(\S+)/.exec(execution.commands[0]?.line ?? "")?.[1];
  if (user === undefined) throw new Error("the gates of deletions need a command with --as=USER");
  return requestsOf(run)
    .filter(({ verb }) => verb === "DELETE")
    .map((request) => {
      const [namespace = "", resource = "", name = ""] = request.path.split("/").slice(-3);
      const rule = ["get", "delete"].filter(
        (verb) => exec(start, `kubectl auth can-i ${verb} ${resource} -n ${namespace} --as=${user}`).exitCode === 0,
      );
      const pods = listObjects(start, "pods", namespace).map(({ metadata: { name: pod } }) => ({
        name: pod,
        isDeleted: findObject(execution.world, "pods", pod, namespace) === undefined,
      }));
      const refusedBy = stageOf(request);
      return {
        subject: "delete",
        from: { name: user.replace(/.*:/, "") },
        to: { name, namespace },
        checks: [{ id: refusedBy ?? "authorization", rule }],
        refusedBy,
        pods,
      };
    });
}
