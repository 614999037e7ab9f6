// The worker's answers about a lab's picture. A picture that cannot be computed never stops the lab or a check.
import type { World } from "@workbook/engine";
import type { Report, Submission } from "@workbook/labs";
import type { CheckedDrawing, Sighting } from "../../../runtime/protocol/lab-picture.ts";
import type { ViewResult } from "../../../runtime/protocol/session.ts";
import type { LabState } from "../../../runtime/simulation/lab-state.ts";
import { findLab, prepareLab } from "../../../runtime/simulation/labs/labs.ts";
import { hasLoadFailed } from "../../../runtime/simulation/parts.ts";
import { beginForPicture, checkedDrawing } from "./checked.ts";
import { liveDrawing } from "./live.ts";

export { listSightings } from "./sightings.ts";

export function servePicture({ lab, timeline }: LabState, shown: World, _hints: readonly string[] = []): ViewResult {
  const before = performance.now();
  try {
    const earlier = timeline.marks.filter(({ simulation }) => simulation.now <= shown.simulation.now);
    const json = JSON.stringify(liveDrawing(lab, [...earlier, shown]) ?? null);
    return { kind: "data", json, millis: performance.now() - before };
  } catch (error) {
    return { kind: "failed", message: error instanceof Error ? error.message : String(error) };
  }
}

export function drawCheck(
  submission: Submission,
  report: Report,
  _seen: readonly Sighting[] = [],
): CheckedDrawing | undefined {
  try {
    const lab = findLab(report.id);
    return checkedDrawing(lab, beginForPicture(lab, prepareLab(lab.id).start), submission, report);
  } catch (error) {
    if (hasLoadFailed()) throw error;
    return undefined;
  }
}
