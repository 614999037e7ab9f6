// Plays the beginning of a lab with the code of the page and its worker: see `Precomputed`.
import { type Finding, type Lab, labs, pointsOf, words } from "@workbook/labs";
import { benchCard } from "../../cards/lab-cards.ts";
import { bindPicture, pathOfLevel } from "../../features/lab/model/editing/bindings.ts";
import { guessFailureOrder } from "../../features/lab/model/evaluator/evaluator-requests.ts";
import { canShowTestRun } from "../../features/lab/model/evaluator/run-request.ts";
import { selectSubmission } from "../../features/lab/model/grade/submission.ts";
import type { Target } from "../../pictures/drawings/contract.ts";
import { listMoves } from "../../pictures/explorable/explorable-rules.ts";
import { createStore } from "../../runtime/client/store.ts";
import { type BenchCard, drawsRun, isAidedLevel } from "../../runtime/protocol/card.ts";
import type { Evaluated } from "../../runtime/protocol/evaluation.ts";
import type { LabDrawing } from "../../runtime/protocol/lab-picture.ts";
import type { Precomputed, PrecomputedCluster, PrecomputedEvaluation } from "../../runtime/protocol/precomputed.ts";
import type { SessionFrame } from "../../runtime/protocol/session.ts";
import { givenFilesOf } from "../../workbench/files/lab-files.ts";
import { evaluateNow } from "../../workbench/worker/evaluate.ts";
import { createHost } from "../../workbench/worker/host.ts";
import firstClicks from "./first-clicks.snapshot.json" with { type: "json" };

/**
 * By level, the parts of its untouched picture that can be clicked. Only the drawing's component knows them, so the
 * list is a snapshot of `precompute-lab.test.ts`, which `npm test -- PATH -u` rewrites. It has the first level of each
 * series, which most links lead to.
 */
const FIRST_CLICKS: Readonly<Record<string, readonly Target[]>> = firstClicks;

/** The worker's clock takes steps of this length. */
const STEP_MILLIS = 100;

/** A command that needs more steps than this is left to the worker. */
const STEPS_MAX = 100;

export function precomputeLab(lab: Lab): Precomputed {
  const card = benchCard(lab, words, pointsOf(lab), labs);
  const start = playCommand(card, undefined);
  if (start === undefined) throw new Error(`the cluster of ${lab.id} does not start`);
  // An ordinary lab's grade can take a thousand runs, and its page shows none at the start.
  if (lab.level === undefined) return { start, commands: {}, evaluations: [] };
  const opening = evaluateWork(card, start.frame, undefined);
  if (!isAidedLevel(lab)) return { start, commands: {}, evaluations: [opening] };
  const { lines, texts } = listFirstMoves(card, start.picture ?? drawingIn(opening.outcome));
  const commands = lines.flatMap((line) => {
    const played = playCommand(card, line);
    return played === undefined ? [] : [[line, played] as const];
  });
  const edited = texts.map((text) => ({ ...start.frame, files: { [pathOfLevel(card) ?? ""]: text } }));
  const moved = [...commands.map(([, { frame }]) => frame), ...edited];
  const evaluations = moved.map((frame) => evaluateWork(card, frame, opening.outcome.finding));
  return { start, commands: Object.fromEntries(commands), evaluations: [opening, ...evaluations] };
}

/** The picture that a lab opens with: its cluster, or else the test run of its starter. */
export function openingPictureOf({ start, evaluations: [opening] }: Precomputed): LabDrawing | undefined {
  return start.picture ?? (opening && drawingIn(opening.outcome));
}

function drawingIn({ drawing }: Evaluated): LabDrawing | undefined {
  return drawing?.kind === "failed" ? drawing.drawing : undefined;
}

/** The commands and the texts of the level's file that one click, or one setting of a handle, leads to. */
function listFirstMoves(card: BenchCard, picture: LabDrawing | undefined): Record<"lines" | "texts", string[]> {
  const [lines, texts] = [new Set<string>(), new Set<string>()];
  const { controls, onSet, onClick } = bindPicture(card, picture?.snapshot.values ?? {}, {
    text: givenFilesOf(card)[pathOfLevel(card) ?? ""] ?? "",
    write: (text) => texts.add(text),
    type: (line) => lines.add(line),
    offer: () => undefined,
    report: () => undefined,
  });
  for (const target of FIRST_CLICKS[card.id] ?? []) onClick?.(target);
  for (const [name, value] of listMoves(controls)) onSet?.(name, Number(value));
  return { lines: [...lines], texts: [...texts] };
}

/** Starts the lab's cluster, and runs the line in it, if there is one. Undefined if that does not end soon. */
function playCommand(card: BenchCard, line: string | undefined): PrecomputedCluster | undefined {
  const store = createStore();
  const host = createHost(store.dispatch);
  let output = "";
  store.listen((text) => (output += text));
  host.receive({ kind: "start", lab: card.id, files: {} });
  if (line !== undefined) {
    output = "";
    host.receive({ kind: "command", line });
    for (let step = 0; store.state().frame?.ended === 0; step += 1) {
      if (step === STEPS_MAX) return undefined;
      host.pass(STEP_MILLIS, () => true);
    }
  }
  const { frame, error } = store.state();
  if (error !== undefined) throw new Error(`${card.id}: ${error}`);
  const drawn = isAidedLevel(card) && drawsRun(card) ? undefined : host.queries.picture([]);
  const picture = drawn?.kind === "data" ? (JSON.parse(drawn.json) as LabDrawing | null) : null;
  return frame && { frame, output, picture };
}

/** Evaluates the files and the commands of a frame, with the request that the page would send. */
function evaluateWork(
  card: BenchCard,
  { files, typed, seen = [] }: SessionFrame,
  starterFailure: Finding | undefined,
): PrecomputedEvaluation {
  const submission = selectSubmission(card, {
    files: { ...givenFilesOf(card), ...files },
    answers: {},
    commands: typed,
  });
  const picture = canShowTestRun(card) ? { order: guessFailureOrder(card), starterFailure, seen } : undefined;
  const request = { submission, picture };
  return { request, outcome: evaluateNow(card.id, request) };
}
