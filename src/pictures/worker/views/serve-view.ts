import type { ClusterView, World } from "@workbook/engine";
import type { ViewResult } from "../../../runtime/protocol/session.ts";
import type { ViewRequest } from "../../../runtime/protocol/view-request.ts";
import { withIdleComponents } from "./demonstration.ts";
import type { LabState } from "../../../runtime/simulation/lab-state.ts";
import { historyOf } from "./history.ts";
import { viewDataOf } from "./view-data.ts";

/**
 * Computes a view's data at the moment shown. An exception becomes a `failed` result, so that the lab keeps running.
 */
export function serveView(state: LabState, now: World, request: ViewRequest): ViewResult {
  const { start, timeline } = state;
  const before = performance.now();
  const history = (): readonly World[] =>
    historyOf([...timeline.marks.filter(({ simulation }) => simulation.now <= now.simulation.now), now]);
  try {
    const data = viewDataOf({ start, now, history }, request);
    const json = JSON.stringify(request.name === "cluster" ? withIdleComponents(state, data as ClusterView) : data);
    return { kind: "data", json, millis: performance.now() - before };
  } catch (error) {
    return { kind: "failed", message: error instanceof Error ? error.message : String(error) };
  }
}
