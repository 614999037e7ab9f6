// Has the worker evaluate the learner's moves, and publishes each result together with its picture.
import type { Finding, Report, Submission } from "@workbook/labs";
import { type BenchCard, followsEdits, isAidedLevel } from "../../../runtime/protocol/card.ts";
import {
  type Evaluated,
  type Evaluation,
  type EvaluationOutcome,
  failsAlike,
  type OnProgress,
} from "../../../runtime/protocol/evaluation.ts";
import type { Sighting } from "../../../runtime/protocol/lab-picture.ts";
import type { Frame, Session } from "../../../runtime/protocol/session.ts";
import { refusalIn } from "../../../workbench/findings/findings.ts";
import { isSolvedBy } from "./is-solved.ts";
import type { Position } from "./position.ts";
import { drawsTestRuns, findOpening, keyOfRun, orderChecks, requestRun, toPicture } from "./run-request.ts";
import type { Action, LoopState, Picture, Result } from "./state.ts";
import { hasStarterFiles, isSame } from "./submission.ts";

export type Evaluations = Pick<LoopState, "result" | "picture" | "lastRun" | "grading" | "error">;

export interface EvaluatorOptions {
  readonly card: BenchCard;
  readonly session: Pick<Session, "evaluate" | "redraw" | "seen"> & {
    state(): { readonly frame: Pick<Frame, "commands" | "seen"> | undefined };
  };
  /** Where the learner would be with this result, which decides the failure that is told. */
  readonly positionOf: (result: Result) => Position;
  readonly onChange: () => void;
}

export interface Move extends Pick<Result, "submission" | "failedCommand"> {
  readonly kind: Action["kind"] | "look";
  readonly gesture: Action["gesture"];
}

/** How long a move waits for the evaluation before it, which may be stuck. The steps of a drag always wait. */
const WAIT_MILLIS_MAX = 1000;

const TRIED_MAX = 200;

export class Evaluator {
  readonly #options: EvaluatorOptions;
  #state: Evaluations;
  #action: Action = { number: 0, kind: "opening", since: 0, before: undefined };
  #running: Move | undefined;
  #waiting: Move | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The evaluations of a level's files, by their submissions. */
  readonly #tried = new Map<string, Evaluated>();
  #opening: Finding | undefined;
  #hints: readonly string[] = [];
  /** Counts the events that may have uncovered a part of the picture. */
  #looks = 0;

  constructor(options: EvaluatorOptions) {
    const { firstPicture: drawing } = options.card;
    const lastRun = drawing && { clip: { kind: "picture", drawing } as const };
    this.#options = options;
    this.#state = { result: undefined, picture: undefined, lastRun, grading: undefined, error: undefined };
  }

  get state(): Evaluations {
    return this.#state;
  }

  /** A single run is finished and shown first, and only the newest move waits for it. A grade of many runs is abandoned. */
  evaluate(newest: Move): void {
    const { card } = this.#options;
    const waiting = this.#waiting;
    // A look continues the move that it takes the place of.
    const move = waiting !== undefined && newest.kind === "look" ? { ...newest, kind: waiting.kind } : newest;
    const isQuick = card.schedules === 1 || isAidedLevel(card);
    if (this.#running === undefined || !isQuick || this.#tried.has(JSON.stringify(move.submission)))
      return void this.#run(move);
    this.#waiting = move;
    if (move.gesture?.kind !== "dragging") this.#timer ??= setTimeout(this.#runWaiting, WAIT_MILLIS_MAX);
  }

  /** The last value of a drag no longer waits without a limit. */
  endGesture(): void {
    if (this.#waiting !== undefined) this.#timer ??= setTimeout(this.#runWaiting, WAIT_MILLIS_MAX);
  }

  /** Shows the grade of an earlier visit, or none. */
  restore(known?: Pick<Result, "submission" | "report">): void {
    this.#setRunning(undefined);
    this.#begin("opening");
    const result = known && this.#toResult(known, known.report, known.report);
    this.#update({ result, picture: undefined, grading: undefined, error: undefined });
    void this.redraw();
  }

  /** Follows a hint, or a command that is not evaluated. */
  uncover(hints: readonly string[] = this.#hints): void {
    this.#hints = hints;
    this.#looks += 1;
    void this.redraw();
  }

  /** Draws the result's run again if another failure is told, or more of it may be seen. */
  async redraw(): Promise<void> {
    const { card, positionOf } = this.#options;
    const { result, picture: known } = this.#state;
    const picture = result && (await this.#draw(result, known));
    if (picture === undefined || picture === known || result === undefined || result !== this.#state.result) return;
    if (picture.key === requestRun(card, result, positionOf(result))?.key) this.#update({ picture });
  }

  readonly #runWaiting = (): void => void (this.#waiting && this.#run(this.#waiting));

  #setRunning(move: Move | undefined): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#waiting = undefined;
    this.#running = move;
  }

  /** Of commands that are pasted together, the last one is told what all of them have gained. */
  async #run(move: Move, isChained = false): Promise<void> {
    this.#setRunning(move);
    if (move.kind !== "look") this.#begin(move.kind, move.gesture, isChained);
    const action = this.#action;
    const looks = this.#looks;
    // A look seldom changes the outcome, so a finished result stays until that is known.
    const standing = this.#state.result?.action === action ? this.#state.result.final : undefined;
    let shown = Promise.resolve();
    const requested = this.#request(move, ({ share, runs, interim }) => {
      if (this.#running !== move) return;
      this.#update({ grading: { action, share, runs } });
      if (interim !== undefined && standing === undefined) shown = shown.then(() => this.#show(move, interim, looks));
    });
    this.#update({ grading: { action, share: 0, runs: [] }, error: undefined });
    const outcome = await requested;
    await shown;
    if (this.#running !== move) return;
    if (outcome.kind !== "evaluated") return this.#finish(outcome.kind === "failed" ? { error: outcome.message } : {});
    if (standing !== undefined && !failsAlike(standing, outcome.final)) this.#begin("look");
    await this.#show(move, outcome, looks);
  }

  async #request(move: Move, onProgress: OnProgress): Promise<EvaluationOutcome> {
    const { card, session } = this.#options;
    const { submission } = move;
    const key = JSON.stringify(submission);
    const known = this.#tried.get(key);
    if (known !== undefined) return known;
    // Without an `await`, the worker gets a command's move before the page renders its frame.
    const seen = coversParts(card) ? this.#withHints(session.state().frame?.seen ?? (await session.seen())) : [];
    if (this.#running !== move) return { kind: "cancelled" };
    const picture = drawsTestRuns(card) ? { order: orderChecks(card), opening: this.#opening, seen } : undefined;
    const outcome = await session.evaluate({ submission, picture }, card.schedules > 1 ? onProgress : undefined);
    const isWhole = outcome.kind === "evaluated" && outcome.drawing?.kind !== "error";
    if (isWhole && followsEdits(card) && this.#tried.size < TRIED_MAX) this.#tried.set(key, outcome);
    return outcome;
  }

  async #show(move: Move, evaluation: Evaluation & Partial<Evaluated>, looks: number): Promise<void> {
    const { card, positionOf } = this.#options;
    const { report, final, observed, finding, drawing } = evaluation;
    const result = { ...this.#toResult(move, report, final), ...(observed && { observed }) };
    const given = toPicture(keyOfRun(result, { failure: finding }), drawing, looks);
    const { result: last, picture: lastPicture, lastRun } = this.#state;
    const isDrawn = last?.submission === move.submission && isSame(last.report, report);
    const picture = await this.#draw(result, isDrawn ? lastPicture : given);
    if (this.#running !== move) return;
    this.#opening = findOpening(card, result, positionOf(result)) ?? this.#opening;
    // A run that has not changed keeps its identity, so that it does not play again.
    const run = isSame(picture?.run, lastRun) ? lastRun : picture?.run;
    const shown = { result, picture: picture && { ...picture, run }, lastRun: run ?? lastRun };
    if (final === undefined) this.#update(shown);
    else this.#finish(shown);
    void this.redraw();
  }

  /** The worker gets the next move before the page draws this one. */
  #finish(change: Partial<Evaluations>): void {
    const waiting = this.#waiting;
    this.#state = { ...this.#state, ...change, grading: undefined };
    this.#setRunning(undefined);
    if (waiting === undefined) this.#options.onChange();
    else void this.#run(waiting, this.#options.card.takesCommands && areChanges(this.#action, waiting));
  }

  /** The picture of the failure that is told. That is nearly always the `known` one. */
  async #draw(result: Result, known: Picture | undefined): Promise<Picture | undefined> {
    const { card, session, positionOf } = this.#options;
    const request = requestRun(card, result, positionOf(result));
    if (request === undefined) return undefined;
    const looks = this.#looks;
    const isCovered = known?.run?.clip.kind === "picture" && known.run.clip.drawing.isCovered === true;
    if (known?.key === request.key && (known.looks === looks || !isCovered)) return known;
    const seen = coversParts(card) ? this.#withHints(await session.seen()) : [];
    const drawing = await session.redraw({ ...request, opening: this.#opening }, seen);
    return toPicture(request.key, drawing, looks);
  }

  #withHints(printed: readonly Sighting[]): readonly Sighting[] {
    return [...printed, ...this.#hints.map((output) => ({ command: "", output }))];
  }

  /** The steps of a gesture are all compared with what was shown before it. A look that alters the grade is a change. */
  #begin(move: Move["kind"], gesture?: Action["gesture"], isChained = false): void {
    const action = this.#action;
    const number = action.number + 1;
    const kind = move === "look" ? "change" : move;
    const latest = this.#options.session.state().frame?.commands.at(-1)?.index ?? -1;
    const since = move === "look" ? latest : latest + 1;
    // Files that could not be applied have shown nothing.
    const last = this.#state.result;
    const isPassedOver = refusalIn(last?.report) !== undefined || isChained;
    const before = isPassedOver ? last?.action.before : last?.report;
    this.#action =
      gesture !== undefined && gesture === action.gesture
        ? { ...action, number }
        : { number, kind, since, before, gesture, previous: kind === "opening" ? undefined : action };
  }

  #toResult({ submission, failedCommand }: Omit<Move, "kind" | "gesture">, report: Report, final?: Report): Result {
    const { card } = this.#options;
    const { isSolved = false, isTouched = false, observed = {} } = this.#state.result ?? {};
    const action = this.#action;
    const isAnswer = action.kind === "answer";
    return {
      action,
      submission,
      failedCommand,
      report,
      final,
      observed,
      isSolved: final === undefined ? isAnswer && isSolved : isSolvedBy(card, final),
      isTouched: action.kind === "change" || (isAnswer && isTouched) || this.#showsWork(submission),
    };
  }

  #showsWork(submission: Submission): boolean {
    const { card, session } = this.#options;
    const { commands = [] } = session.state().frame ?? {};
    const hasActed = commands.some(({ index, effect }) => index < submission.commands.length && effect !== "looked");
    return card.stage !== undefined || !hasStarterFiles(card, submission) || hasActed;
  }

  #update(change: Partial<Evaluations>): void {
    this.#state = { ...this.#state, ...change };
    this.#options.onChange();
  }
}

function areChanges(...moves: readonly Pick<Move, "kind">[]): boolean {
  return moves.every(({ kind }) => kind === "change");
}

/** Only then does a drawing wait for what the learner's cluster has printed. */
function coversParts(card: BenchCard): boolean {
  return drawsTestRuns(card) && (card.takesCommands || !isAidedLevel(card)) && card.stage === undefined;
}
