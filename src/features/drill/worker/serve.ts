import {
  combinedPatch,
  DRILL_IDS,
  type DrillPlan,
  exportPatch,
  planDrills,
  replayDrill,
  runDrill,
  settlePatches,
} from "@workbook/labs";
import {
  type DrillAnswer,
  type DrillRequest,
  EXPORT_DIRECTORY,
  isSameCell,
  type RunRequest,
} from "../../../runtime/protocol/drill.ts";
import { drawingOf } from "../../../pictures/worker/views/replayed-run.ts";
import { storyOf } from "./story.ts";

let replayed: { readonly inputKey: number; readonly plan: ReturnType<typeof planDrills> } | undefined;

export function serveDrill(ask: DrillRequest, answer: (answer: DrillAnswer) => void): void {
  if (ask.kind === "run") {
    const plan = planDrills(ask.input);
    return plan.kind === "refused" ? answer(plan) : runAll(plan, ask, answer);
  }
  if (ask.kind === "export") {
    const options = { directory: EXPORT_DIRECTORY, pathFrom: (): string => EXPORT_DIRECTORY };
    return answer({ kind: "exported", ...exportPatch(ask.input, options) });
  }
  if (replayed?.inputKey !== ask.inputKey) replayed = { inputKey: ask.inputKey, plan: planDrills(ask.input) };
  const { plan } = replayed;
  if (plan.kind === "refused") throw new Error("the input of a replay was refused");
  const run = replayDrill(plan, ask.replay);
  const { passed, observed } = run;
  answer({ kind: "replayed", passed, observed, story: storyOf(run), closeUp: drawingOf(run.lab, run) });
}

/** The drills of one workload stay together, because they share work. */
function runAll(plan: DrillPlan, { patched, first }: RunRequest, answer: (answer: DrillAnswer) => void): void {
  // The page offers only images that it has found, so an entry without one is left from other values or another overlay.
  const untried = plan.overview.untried.filter(({ message }) => message.id !== "unmatchedImage");
  const overview = { ...plan.overview, untried };
  answer({ kind: "planned", overview, appliedPatch: combinedPatch(patched) });
  const cells = overview.workloads.flatMap((workload) => DRILL_IDS.map((id) => ({ workload: workload.id, id })));
  const urgency = (cell: (typeof cells)[number]): number =>
    Number(cell.workload === first?.workload) + Number(isSameCell(first, cell));
  const results = cells
    .toSorted((a, b) => urgency(b) - urgency(a))
    .map(({ workload, id }) => {
      const result = runDrill(plan, workload, id);
      answer({ kind: "result", result });
      return result;
    });
  const settled = settlePatches(plan, results);
  answer({ kind: "done", combinedPatch: combinedPatch(settled), results: settled });
}
