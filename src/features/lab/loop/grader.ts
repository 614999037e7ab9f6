import type { Report, Submission } from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { Frame, Session } from "../../../runtime/protocol/session.ts";
import { refusalIn } from "../../../workbench/findings/findings.ts";
import { isSolvedBy } from "./is-solved.ts";
import type { Action, LoopState, Result } from "./state.ts";
import { hasStarterFiles, isSame } from "./submission.ts";

export type Grades = Pick<LoopState, "result" | "grading" | "error">;

/** Grades one submission after another. Only the newest one is ever heard of again. */
export interface Grader {
  readonly state: () => Grades;
  readonly grade: (submission: Submission, kind: Action["kind"] | "look") => void;
  /** Shows the grade of an earlier visit, or none. */
  readonly restore: (known?: Pick<Result, "submission" | "report">) => void;
}

const OPENING: Action = { number: 0, kind: "opening", before: undefined };

export function createGrader(card: BenchCard, session: Pick<Session, "check" | "state">, onChange: () => void): Grader {
  let state: Grades = { result: undefined, grading: undefined, error: undefined };
  let action = OPENING;
  let newest: symbol | undefined;
  const update = (change: Partial<Grades>): void => {
    state = { ...state, ...change };
    onChange();
  };
  const begin = (kind: Action["kind"]): void => {
    // Files that could not be applied have shown nothing.
    const last = state.result;
    const before = refusalIn(last?.report) === undefined ? last?.report : last?.action.before;
    action = { number: action.number + 1, kind, before, previous: kind === "opening" ? undefined : action };
  };
  const toResult = (submission: Submission, report: Report, final?: Report): Result => {
    const { isSolved = false, isTouched = false, observed = {} } = state.result ?? {};
    const isAnswer = action.kind === "answer";
    return {
      action,
      submission,
      report,
      final,
      observed,
      isSolved: final === undefined ? isAnswer && isSolved : isSolvedBy(card, final),
      isTouched:
        action.kind === "change" || (isAnswer && isTouched) || showsWork(card, submission, session.state().frame),
    };
  };
  const grade = async (submission: Submission, kind: Action["kind"] | "look"): Promise<void> => {
    const request = Symbol();
    newest = request;
    if (kind !== "look") begin(kind);
    // A look seldom changes the outcome, so a finished result stays until that is known.
    const standing = state.result?.action === action ? state.result.final : undefined;
    let shown: Report | undefined;
    update({ grading: { action, share: 0, runs: [] }, error: undefined });
    const checked = await session.check(submission, (share, runs, interim) => {
      if (newest !== request) return;
      shown = interim ?? shown;
      const result = interim === undefined || standing !== undefined ? state.result : toResult(submission, interim);
      update({ result, grading: { action, share, runs } });
    });
    if (newest !== request) return;
    if (checked.kind !== "report")
      return update({ grading: undefined, error: checked.kind === "failed" ? checked.message : undefined });
    const { report: final, observed } = checked;
    if (standing !== undefined && !failsAlike(standing, final)) begin("change");
    const report = shown !== undefined && failsAlike(shown, final) ? shown : final;
    update({ grading: undefined, result: { ...toResult(submission, report, final), observed } });
  };
  return {
    state: () => state,
    grade: (submission, kind) => void grade(submission, kind),
    restore: (known) => {
      newest = undefined;
      begin("opening");
      const result = known && toResult(known.submission, known.report, known.report);
      update({ result, grading: undefined, error: undefined });
    },
  };
}

function showsWork(card: BenchCard, submission: Submission, frame: Frame | undefined): boolean {
  const hasActed = frame?.commands.some(
    ({ index, effect }) => index < submission.commands.length && effect !== "looked",
  );
  return card.stage !== undefined || !hasStarterFiles(card, submission) || hasActed === true;
}

function failsAlike(one: Report, other: Report): boolean {
  const outline = ({ findings }: Report): unknown => findings.map(({ passed, reason }) => [passed, reason]);
  return isSame(outline(one), outline(other));
}
