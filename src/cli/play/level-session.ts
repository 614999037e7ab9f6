// One level while it is played in a terminal: its latest grade, its hints, and the child process that simulates it.
//
// The terminal reuses the web page's evaluator, so that an answer gets the same reply in both places. The evaluator is
// a state machine: it is sent each move (a save or a command), has it graded, and keeps the result in `shown`.
// `Work` is the learner's answer. A simulation is "stopped" if it exceeds a limit, such as that on time or memory.
import { isSolvedBy, type Lab, pointsOf } from "@workbook/labs";
import { benchCard } from "../../cards/lab-cards.ts";
import { EvaluatorRunner } from "../../features/lab/model/evaluator/evaluator-runner.ts";
import type { LearnerMove } from "../../features/lab/model/evaluator/evaluator-types.ts";
import { findPosition, type TaskPosition } from "../../features/lab/model/steps/position.ts";
import { requestDrawing } from "../../features/lab/model/evaluator/run-request.ts";
import type { Result } from "../../features/lab/model/grade/state.ts";
import { createUndoTarget } from "../../features/lab/model/loop/undo-target.ts";
import type { ReplyContext } from "../../features/lab/reply/reply.ts";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { type CommandSummary, isLook as isReadOnly } from "../../runtime/protocol/command-summary.ts";
import type { EvaluationOutcome, EvaluationRequest } from "../../runtime/protocol/evaluation.ts";
import type { LabDrawing } from "../../runtime/protocol/lab-picture.ts";
import { allWords, refuseBrokenSetUp } from "../custom-labs/loaded-labs.ts";
import { hasUnreadableAnswer } from "../collect/work.ts";
import { InvalidInput } from "../invalid.ts";
import { hasTextPicture } from "../text-picture/text-picture.ts";
import type { Observation } from "../threads/level/level-cluster.ts";
import { SimulationCancelled, SimulationStopped, Simulator } from "../threads/simulator.ts";
import { ChildWorker } from "./child-worker.ts";
import { type Course, type CourseLevel, isInSeries, type Work } from "./course.ts";
import { cachedVerdict, cacheVerdict, type LevelVerdict } from "./progress.ts";

const NOTHING_OBSERVED: Observation = { commands: [], sightings: [], found: undefined, prompt: undefined };

/** The page's state for dragging, ungraded edits and its Undo button. A terminal has none of these. */
const PAGE_ONLY_STATE = {
  gesture: undefined,
  isOutdated: false,
  isEdited: false,
  isClusterChangedByHand: false,
  commandToUndo: undefined,
} as const;

/** Resolves to a verdict, or to undefined if it has given up because it is no longer wanted. */
type GradingTask = (isWanted: () => boolean) => Promise<LevelVerdict | undefined>;

/**
 * A screen or shell creates one `LevelSession` for a level. It calls `grade` after each save, or `gradeAfterCommand`
 * after each command, and then prints the result with the functions in `screen/`. `close` ends the child process.
 */
export class LevelSession {
  readonly course: Course;
  readonly level: CourseLevel;
  /** The lab's texts and settings, in the form that the page's code takes. */
  readonly card: BenchCard;
  readonly simulator: Simulator;
  private readonly worker: ChildWorker;
  private readonly evaluator: EvaluatorRunner;
  /** Only the latest grading counts. An earlier one that is still running is discarded. */
  private latestTask: GradingTask | undefined;
  /** Callbacks to run once the evaluator has nothing left to grade. */
  private readonly onIdle: (() => void)[] = [];
  private previousResult: Result | undefined;
  private lastHintNumber = 0;
  /** The simulator's `processCount` when the learner's cluster was built. It rises if the child process is replaced. */
  private processCountAtBuild: number | undefined;
  /** What the learner's commands have done in their cluster, and what they have revealed (`sightings`, `found`). */
  observation: Observation = NOTHING_OBSERVED;
  /** The limit that stopped the latest simulation. */
  stoppedByLimit: string | undefined;

  /** `onPartialResult` is called if a grade that takes several runs has a result before its last run. */
  constructor(course: Course, level: CourseLevel, onPartialResult: () => void = () => {}) {
    const { lab, exercise } = level;
    refuseBrokenSetUp(lab.id);
    this.course = course;
    this.level = level;
    this.card = benchCard(lab, allWords(lab.id), pointsOf(lab));
    // An assignment may have handed out an earlier version of the lab, which is then the one to simulate.
    const handout = "lab" in exercise ? exercise.handout : undefined;
    this.simulator = new Simulator({ lab, handout }, { scheduleSeed: course.learner?.scheduleSeed, pool: course.pool });
    this.worker = new ChildWorker(this.simulator, { wantsPicture: isDrawnInTerminal(lab) });
    this.evaluator = new EvaluatorRunner({
      card: this.card,
      worker: this.worker,
      commands: () => this.observation.commands,
      sightings: () => this.observation.sightings,
      positionOf: (result) => this.positionOf(result),
      onChange: () => this.onEvaluatorChange(onPartialResult),
    });
  }

  private onEvaluatorChange(onPartialResult: () => void): void {
    const { grading, result } = this.evaluator.shown;
    const isIdle = grading === undefined;
    if (isIdle) for (const callback of this.onIdle.splice(0)) callback();
    else if (result !== this.previousResult) onPartialResult();
    this.previousResult = result;
  }

  /**
   * Grades the answer as it is on disk, and stores the verdict. An answer that is known to exceed a limit is not
   * simulated again.
   */
  async grade(work: Work): Promise<void> {
    const { course, level, card } = this;
    const known = cachedVerdict(course, level, work);
    if (known?.kind === "stopped") {
      this.restart();
      this.stoppedByLimit = known.limit;
      return;
    }
    const verdict = await this.runAsLatest(async (isWanted) => {
      if (card.takesCommands) await this.buildCluster(work, isWanted);
      return isWanted() ? await this.evaluate(work, "change") : undefined;
    });
    if (verdict !== undefined) cacheVerdict(course, level, work, verdict);
  }

  /** Grades the answer with a command that has just ended in the shell. Undefined if that was cancelled. */
  gradeAfterCommand(work: Work, observation: Observation): Promise<LevelVerdict | undefined> {
    this.observation = observation;
    return this.runAsLatest(() => this.evaluate(work, this.wasCommandReadOnly ? "look" : "change"));
  }

  /** Builds the learner's cluster in the child process, from the commands of this work. */
  private async buildCluster({ submission }: Work, isWanted: () => boolean): Promise<void> {
    const { simulator, worker } = this;
    worker.cancel();
    // If earlier work has left the child's memory full, this is tried again in a fresh process.
    const replay = () => simulator.call("replay", submission, simulator.budgetFor(submission), isWanted);
    this.processCountAtBuild = undefined;
    this.observation = await simulator.withFreshRetry(replay);
    this.processCountAtBuild = simulator.processCount;
  }

  /**
   * Runs a task, which supersedes any earlier one. Exceeding a limit gives the verdict `stopped`. Undefined if it was
   * cancelled, or if a later one has begun.
   */
  private async runAsLatest(task: GradingTask): Promise<LevelVerdict | undefined> {
    this.latestTask = task;
    const isWanted = (): boolean => this.latestTask === task;
    const verdict = await task(isWanted).catch((error: unknown) => {
      if (error instanceof SimulationStopped) return { kind: "stopped", limit: error.limit } as const;
      if (error instanceof SimulationCancelled) return undefined;
      throw error;
    });
    if (!isWanted() || verdict === undefined) return undefined;
    this.stoppedByLimit = verdict.kind === "stopped" ? verdict.limit : undefined;
    return verdict;
  }

  /** Gives the answer to the evaluator, and resolves to its verdict. A `look` is a command that changed nothing. */
  private async evaluate({ submission }: Work, effect: "change" | "look"): Promise<LevelVerdict | undefined> {
    const { evaluator } = this;
    const isFirstGrade = evaluator.shown.result === undefined;
    const hasCommandFailed = this.observation.commands.at(-1)?.hasFailed === true;
    const move: LearnerMove = {
      submission,
      // `opening` stands for the answer as it was found, before the learner did anything.
      kind: isFirstGrade ? "opening" : effect,
      // This says whether the command that failed was meant to change something.
      failedCommand: hasCommandFailed ? effect : undefined,
      gesture: undefined,
    };
    await new Promise<void>((resolve) => {
      this.onIdle.push(resolve);
      evaluator.send({ kind: "moved", move });
    });
    const { result, error } = evaluator.shown;
    // `ChildWorker` reports an exceeded limit as an error that names it.
    if (error !== undefined) return { kind: "stopped", limit: error };
    const isForThisAnswer = result?.submission === submission;
    // `final` is the complete grade, which exists once all runs have ended.
    const completeGrade = isForThisAnswer ? result.final : undefined;
    if (completeGrade === undefined) return undefined;
    return { kind: isSolvedBy(this.card, completeGrade) ? "solved" : "tried" };
  }

  /**
   * Finds the command that the page's Undo would take back: the one that broke a rule of the task, or else the last
   * change. Finding the former can take several grades, each of only the answer's first commands.
   */
  async findUndoTarget(): Promise<CommandSummary | undefined> {
    const pendingGrades: Promise<EvaluationOutcome>[] = [];
    const startGrade = (request: EvaluationRequest): Promise<EvaluationOutcome> => {
      const grade = this.worker.evaluate(request);
      pendingGrades.push(grade);
      return grade;
    };
    const ignoreProgress = (): void => {};
    const find = createUndoTarget(this.card, startGrade, ignoreProgress);
    // `find` returns its best guess, and starts one more grade if it is not sure. So it is repeated until it starts
    // none.
    for (;;) {
      const target = find(this.evaluator.shown, this.observation.commands);
      const outcome = await pendingGrades.pop();
      if (outcome === undefined) return target;
      if (outcome.kind === "cancelled") throw new SimulationCancelled();
    }
  }

  /** Advances to the next of `count` hints, and returns its number. After the last one it returns to the first. */
  nextHint(count: number): number {
    this.lastHintNumber = (this.lastHintNumber % Math.max(count, 1)) + 1;
    return this.lastHintNumber;
  }

  /** Forgets the earlier results, so that the next one is not compared with them. */
  restart(): void {
    this.latestTask = undefined;
    this.stoppedByLimit = undefined;
    this.worker.cancel();
    // The page sends this event when a lab is closed or started over.
    this.evaluator.send({ kind: "restored" });
  }

  close(): void {
    this.restart();
    this.simulator.close();
  }

  /** Whether the child process still has the cluster that `grade` has built. */
  get hasCluster(): boolean {
    return this.processCountAtBuild === this.simulator.processCount;
  }

  /** Whether the last command changed nothing in the cluster. */
  get wasCommandReadOnly(): boolean {
    const command = this.observation.commands.at(-1);
    return command !== undefined && isReadOnly(command);
  }

  /** Whether the latest work solves the level. */
  get isSolved(): boolean {
    const { result, error } = this.evaluator.shown;
    if (result?.final === undefined || error !== undefined || this.stoppedByLimit !== undefined) return false;
    const work = this.level.read();
    return isSolvedBy(this.card, result.final) && !(work instanceof InvalidInput) && !hasUnreadableAnswer(work);
  }

  /** This state in the form from which the page chooses its reply. */
  replyContext(): ReplyContext {
    const { card, evaluator } = this;
    const { commands, found } = this.observation;
    const { result } = evaluator.shown;
    const position = this.positionOf(result);
    const state = { ...evaluator.shown, ...PAGE_ONLY_STATE, commands, scored: result, isWon: this.isSolved };
    // The reply agrees with the page's picture, which may show the graded run, or a "?" for something yet to be found.
    const showsRun = result !== undefined && requestDrawing(card, result, position) !== undefined;
    return { card, state, position, found, showsRun, hasQuestionMark: false };
  }

  /** The drawing of the graded run that the reply is about, if a terminal can print it. */
  get drawing(): LabDrawing | undefined {
    if (this.stoppedByLimit !== undefined) return undefined;
    const recording = this.evaluator.shown.picture?.run?.clip;
    return recording?.kind === "picture" ? recording.drawing : undefined;
  }

  /** Which step of the task the learner has reached. In a terminal, steps cannot be chosen or skipped. */
  private positionOf(result: Result | undefined): TaskPosition {
    return findPosition(this.card, result, { chosen: undefined, skipped: [] });
  }
}

/** Only a series' level is drawn. In any other lab, a picture could answer the lab's questions. */
function isDrawnInTerminal(lab: Lab): boolean {
  return isInSeries(lab) && typeof lab.picture === "object" && hasTextPicture(lab.picture.view);
}
