import type { Manuals } from "@workbook/engine";
import type { ExplorableRequest, Snapshot } from "../../../runtime/protocol/explorable.ts";
import { applyAction, advanceRun, beginRun, type ExplorableRun } from "./run.ts";
import { snapshotOf } from "./snapshot.ts";

/** Handles the requests of one figure. A request that throws changes nothing, so it can be retried. */
export function createRequestHandler(): (request: ExplorableRequest, manuals?: Manuals) => Snapshot {
  let current: ExplorableRun | undefined;
  return (request, manuals) => {
    const run =
      request.kind === "begin" ? beginRun(request.spec, request.settings) : applyRequest(current, request, manuals);
    const snapshot = snapshotOf(run, "share" in request ? request.share : 1);
    current = run;
    return snapshot;
  };
}

function applyRequest(
  run: ExplorableRun | undefined,
  request: Exclude<ExplorableRequest, { readonly kind: "begin" }>,
  manuals?: Manuals,
): ExplorableRun {
  if (run === undefined) throw new Error("the explorable has not begun");
  if (request.kind === "act") return applyAction(run, request.action, snapshotOf(run).values, manuals);
  return request.kind === "look" ? run : advanceRun(run, request.millis);
}
