// Which run answers the current question in the lab's picture.
import { areRelated, type Finding } from "@workbook/labs";
import {
  isOnlyAbout,
  listObserved,
  type ReplayRequest,
  replayRequestFor,
} from "../../../workbench/watch/replay-request.ts";
import { isQuestion } from "../loop/steps.ts";
import type { Scene } from "../result/reaction.ts";
import { answerIn, rowsOf } from "./parts.ts";
import { judgeStep } from "./verdict.ts";

type Shown = Pick<Scene, "card" | "state" | "position">;

/**
 * The labs whose questions are answered by their own picture of the starter's test run. That run ends at its first
 * failure, unless a step names a later check here.
 */
const STARTER_RUNS = new Map<string, Readonly<Record<string, string>>>([
  ["autoscaling/write-the-hpa", {}],
  ["probes/database-down", { recovery: "errors-end", "no-restarts": "errors-end" }],
  ["probes/slow-starter", {}],
]);

/** The experiment to play. Undefined before the answer, and where the lab's own picture shows it. */
export function findExperiment(scene: Shown): ReplayRequest | undefined {
  const { card, position } = scene;
  const { result } = scene.state;
  const step = position.current;
  if (!isQuestion(step) || result === undefined || !position.isChosen) return undefined;
  const { question } = step;
  const verdict = judgeStep(card, step, result);
  if (verdict.kind === "open" || card.observations?.includes(question.id) === true) return undefined;
  // The run would do the calculation for the learner.
  if (verdict.kind !== "right" && card.kind === "calculation") return undefined;
  if (!result.isTouched && STARTER_RUNS.has(card.id)) return undefined;
  const request = replayRequestFor(card, step.id, verdict.kind === "wrong" ? verdict.findings : []);
  if (request === undefined || doesLaterCalculation(scene, request)) return undefined;
  const isComplete = rowsOf(question).every((row) => answerIn(result.submission.answers, { question, row }));
  return isComplete || isOnlyAbout(card, request) ? request : undefined;
}

function doesLaterCalculation({ card, position: { steps, current } }: Shown, request: ReplayRequest): boolean {
  const later = steps.slice(steps.findIndex(({ id }) => id === current?.id) + 1);
  const open = later.filter((step) => isQuestion(step) && !step.isAnswered);
  return (
    card.kind === "calculation" &&
    listObserved(card, request).some((path) => open.some(({ id }) => areRelated(path, id)))
  );
}

/** The failure whose test run the lab's own picture plays. */
export function findDrawnFailure({ card, state: { result }, position }: Shown): Finding | undefined {
  const { current, failure } = position;
  const check = current && STARTER_RUNS.get(card.id)?.[current.id];
  const findings = result?.isTouched === false ? result.report.findings : [];
  const later = findings.find(({ id, passed }) => id === check && !passed);
  if (later === undefined) return failure;
  // A goal's run goes on until the later check, but its ring stays on the failure that is told.
  return isQuestion(current) ? later : failure && { ...failure, id: later.id };
}
