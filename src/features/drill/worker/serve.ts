import {
  combinedPatch,
  DRILL_IDS,
  type DrillInput,
  exportPatch,
  planDrills,
  replayDrill,
  runDrill,
  settlePatches,
} from "@workbook/labs";
import {
  EXPORT_DIRECTORY,
  type Exported,
  isSameCell,
  type Replayed,
  type ReplayRequest,
  type RunOutcome,
  type RunProgress,
  type RunRequest,
} from "../../../kinds/drill/protocol.ts";
import { drawingOf } from "../../../pictures/worker/views/replayed-run.ts";
import { storyOf } from "./story.ts";

let replayed: { readonly inputKey: number; readonly plan: ReturnType<typeof planDrills> } | undefined;

export function replayOne({ input, inputKey, replay }: ReplayRequest): Replayed {
  if (replayed?.inputKey !== inputKey) replayed = { inputKey, plan: planDrills(input) };
  const { plan } = replayed;
  if (plan.kind === "refused") throw new Error("the input of a replay was refused");
  const run = replayDrill(plan, replay);
  const { passed, observed } = run;
  return { kind: "replayed", passed, observed, story: storyOf(run), closeUp: drawingOf(run.lab, run) };
}

/** The patches of the input, in the form that its source accepts. */
export function exportDrillPatch(input: DrillInput): Exported {
  return { kind: "exported", ...exportPatch(input, { directory: EXPORT_DIRECTORY, pathFrom: () => EXPORT_DIRECTORY }) };
}

/** The drills of one workload stay together, because they share work. */
export function runDrills(
  { input, patched, first }: RunRequest,
  onProgress: (progress: RunProgress) => void,
): RunOutcome {
  const plan = planDrills(input);
  if (plan.kind === "refused") return plan;
  // The page offers only images that it has found, so an entry without one is left from other values or another overlay.
  const untried = plan.overview.untried.filter(({ message }) => message.id !== "unmatchedImage");
  const overview = { ...plan.overview, untried };
  onProgress({ kind: "planned", overview, appliedPatch: combinedPatch(patched) });
  const cells = overview.workloads.flatMap((workload) => DRILL_IDS.map((id) => ({ workload: workload.id, id })));
  const urgency = (cell: (typeof cells)[number]): number =>
    Number(cell.workload === first?.workload) + Number(isSameCell(first, cell));
  const results = cells
    .toSorted((a, b) => urgency(b) - urgency(a))
    .map(({ workload, id }) => {
      const result = runDrill(plan, workload, id);
      onProgress({ kind: "result", result });
      return result;
    });
  const settled = settlePatches(plan, results);
  return { kind: "done", combinedPatch: combinedPatch(settled), results: settled };
}
