// A question's steps wait as long as its reference needs. Another right answer, such as an autoscaler, may need longer.
import { advance, type World } from "@workbook/engine";
import type { ExecutedCommand } from "../../model/lab.ts";
import { faultyFileOf, type QuestionRun, referenceAnswerOf } from "../../format/question-run.ts";
import { findOutOfScope } from "./answer-scope.ts";
import { type JudgedRun, judgeFollowUp } from "./follow-up.ts";

interface Attempt {
  readonly text: string;
  readonly world: World;
  readonly ran: readonly ExecutedCommand[];
}

/** Covers several rounds of an autoscaler, a Pod's grace period, and a kubelet's update of a mounted ConfigMap. */
const SETTLE_SECONDS = 90;

/** These make a Pod ready later. */
const DELAYS = ["initContainers", "postStart", "startupProbe", "readinessProbe", "minReadySeconds"];

/** Judges an answer that has fallen short once more, after a wait. Undefined unless it is right then. */
export function judgeOnceSettled(run: QuestionRun, start: World, attempt: Attempt): JudgedRun | undefined {
  if (!mayNeedTime(run, attempt)) return undefined;
  const settled = advance(attempt.world, { for: SETTLE_SECONDS * 1000 });
  const judged = judgeFollowUp(run, settled, attempt.ran);
  if (judged.verdict.kind !== "right" || findOutOfScope(run, [start, settled]) !== undefined) return undefined;
  const untouched = advance(start, { until: settled.simulation.now });
  if (judgeFollowUp(run, untouched, attempt.ran).verdict.kind === "right") return undefined;
  return { ...judged, transcript: [{ kind: "wait", seconds: SETTLE_SECONDS }, ...judged.transcript] };
}

/**
 * Any command could have ended with `sleep`, which would not help one that only looks. The steps of a `fix` may be its
 * deadline, so it gets time only for a delay that the question is not about.
 */
function mayNeedTime(run: QuestionRun, { text }: Attempt): boolean {
  const faulty = faultyFileOf(run)?.text;
  if (faulty === undefined) return !/^kubectl (?:get|describe|logs|events)\b[^;&|>\n]*$/.test(text);
  return DELAYS.some((field) => text.includes(field) && !(faulty + referenceAnswerOf(run)).includes(field));
}
