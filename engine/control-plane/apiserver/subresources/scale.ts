// After kubernetes v1.36 pkg/registry/apps/deployment/storage/storage.go ScaleREST and its like.
import type { Scale } from "../../../api/generated/types.ts";
import type { KubernetesObject } from "../../../api/object.ts";
import { ageOf } from "../../../foundations/formats/time.ts";
import { negotiateShape } from "../accept.ts";
import { type DecodedBody, readBody } from "../writing/body.ts";
import { statusResponse, badRequest, conflict, internalError, OPTIMISTIC_LOCK_MESSAGE } from "../failure.ts";
import { findObject } from "../reading/objects.ts";
import { patchOptionsProblem } from "../writing/patch.ts";
import { patchTypeOf, readPatched } from "../writing/patch-result.ts";
import { notFoundResponse } from "../reading/read.ts";
import { invalid } from "../registry/validation/field-error.ts";
import { invalidStatus } from "../registry/status-error.ts";
import type { ScaleAccess } from "../registry/strategy.ts";
import { scaleOf } from "../scale-object.ts";
import { isStatus } from "../reading/selection.ts";
import { type ServerCall, respond, timeOf, type ServerTurn } from "../state.ts";
import { partialOf } from "../reading/table.ts";
import { nameMismatch, uidConflict, updateFrom } from "../writing/update.ts";

const EXPECTED = { apiVersion: "autoscaling/v1", kind: "Scale", schema: "Scale" } as const;

/** GET, PUT and PATCH of `…/scale`. */
export function handleScale(turn: ServerTurn, call: ServerCall, access: ScaleAccess): void {
  const { exchange, info } = call;
  const old = findObject(turn.state, call);
  if (old === undefined) return respond(turn, exchange, notFoundResponse(call));
  const scale = scaleOf(old, access);
  if (info.verb === "get") {
    const missingPath = access.missingPath?.(old);
    if (missingPath !== undefined) {
      const problem = `the spec replicas field ${JSON.stringify(missingPath)} does not exist`;
      return respond(turn, exchange, statusResponse(internalError(problem)));
    }
    return respond(turn, exchange, { code: 200, body: formatScale(call, scale, access.statusReplicas(old)) });
  }
  const desired = info.verb === "update" ? readBody(call, EXPECTED) : patchScale(call, scale);
  if (desired.kind === "refused") return respond(turn, exchange, statusResponse(desired.status));
  const mismatch = nameMismatch(call, desired.object);
  if (mismatch !== undefined) return respond(turn, exchange, statusResponse(badRequest(mismatch)));
  rescale(turn, call, { old, access, wanted: desired.object as unknown as Scale });
}

/** Source: kubernetes pkg/printers/internalversion/printers.go printScale. */
function formatScale(call: ServerCall, scale: KubernetesObject, available: number): object {
  const shape = negotiateShape(call.exchange.request.headers?.["accept"]);
  if (isStatus(shape) || shape.kind !== "table") return scale;
  const desired = (scale.spec as { readonly replicas?: number }).replicas ?? 0;
  const cells = [
    scale.metadata.name ?? "",
    desired,
    available,
    ageOf(scale.metadata.creationTimestamp, timeOf(call.moment)),
  ];
  const metadata = { resourceVersion: scale.metadata.resourceVersion ?? "" };
  const rows = [{ cells, object: partialOf(scale) }];
  return { kind: "Table", apiVersion: "meta.k8s.io/v1", metadata, columnDefinitions: SCALE_COLUMNS, rows };
}

const SCALE_COLUMNS = [
  { name: "Name", type: "string", format: "name", description: "", priority: 0 },
  { name: "Desired", type: "integer", format: "", description: "", priority: 0 },
  { name: "Available", type: "integer", format: "", description: "", priority: 0 },
  { name: "Age", type: "string", format: "", description: "", priority: 0 },
] as const;

function rescale(
  turn: ServerTurn,
  call: ServerCall,
  update: { readonly old: KubernetesObject; readonly access: ScaleAccess; readonly wanted: Scale },
): void {
  const { old, access, wanted: desired } = update;
  const { exchange, info, served } = call;
  const { resourceVersion = "", uid = "" } = desired.metadata;
  if (info.verb === "update" && uid !== "" && uid !== old.metadata.uid)
    return respond(turn, exchange, statusResponse(uidConflict(call, old, uid)));
  if (resourceVersion !== "" && resourceVersion !== old.metadata.resourceVersion) {
    const { group, plural } = served.strategy.resource;
    const status = conflict({ group, resource: plural }, info.name, { message: OPTIMISTIC_LOCK_MESSAGE });
    return respond(turn, exchange, statusResponse(status));
  }
  const replicas = (desired.spec as { readonly replicas?: number } | undefined)?.replicas ?? 0;
  // A custom resource is validated as a whole later, with the path of its own replicas field.
  if (replicas < 0 && !served.isCustom) {
    const problem = invalid("spec.replicas", replicas, "must be greater than or equal to 0");
    return respond(
      turn,
      exchange,
      statusResponse(invalidStatus({ group: "autoscaling", kind: "Scale" }, info.name, [problem])),
    );
  }
  const main: ServerCall = { ...call, info: { ...info, subresource: "" } };
  const object = access.withReplicas(old, replicas);
  updateFrom(turn, main, { old, object, operation: "update", as: "scale" });
}

function patchScale(call: ServerCall, shown: KubernetesObject): DecodedBody {
  const type = patchTypeOf(call);
  if (typeof type !== "string") return { kind: "refused", status: type };
  const problem = patchOptionsProblem(call, type);
  if (problem !== undefined) return { kind: "refused", status: problem };
  return readPatched(call, type, { shown, expected: EXPECTED });
}
