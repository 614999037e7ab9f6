// Runs the evaluator, the pure state machine in `evaluator.ts` that decides what the learner sees after each edit or
// command. This file holds its state and carries out its effects: requests to the worker, and a timer.
// A picture can hide a part until the learner has read about it. Each text that they have read is a sighting.
import { type BenchCard, isAidedLevel } from "../../../../runtime/protocol/card.ts";
import type { OnProgress } from "../../../../runtime/protocol/evaluation.ts";
import type { Sighting } from "../../../../runtime/protocol/lab-picture.ts";
import type { Session } from "../../../../runtime/protocol/session.ts";
import { start, step } from "./evaluator.ts";
import type {
  EvaluatorContext,
  EvaluatorEffect,
  EvaluatorEvent,
  EvaluatorState,
  LearnerEvent,
  ShownState,
} from "./evaluator-types.ts";
import { canShowTestRun } from "./run-request.ts";
import { toPicture } from "./to-picture.ts";

/** What the page or the terminal provides. */
export interface EvaluatorHost extends Pick<EvaluatorContext, "card" | "positionOf"> {
  /** A Web Worker in the page, and a child process in the terminal. */
  readonly worker: Pick<Session, "evaluate" | "redraw">;
  /** What each of the learner's commands has done, oldest first. */
  readonly commands: () => EvaluatorContext["commands"];
  /** What the learner's commands have printed. */
  readonly sightings: () => readonly Sighting[] | Promise<readonly Sighting[]>;
  /** Called whenever `shown` has changed. */
  readonly onChange: () => void;
}

type EffectOf<Kind> = Extract<EvaluatorEffect, { readonly kind: Kind }>;

/**
 * Its owner (`LabLoop` in the page, `LevelSession` in the terminal) calls `send` for each thing that the learner does. The
 * runner calls the host's `onChange` whenever there is something new to show, and the owner then reads `shown`.
 */
export class EvaluatorRunner {
  readonly #host: EvaluatorHost;
  #state: EvaluatorState;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(host: EvaluatorHost) {
    this.#host = host;
    this.#state = start(host.card);
  }

  get shown(): ShownState {
    return this.#state.shown;
  }

  send(event: LearnerEvent): void {
    this.#handle(event);
  }

  /**
   * Passes one event to the state machine. The effects come first, so that the worker is already grading while the page
   * renders.
   */
  #handle(event: EvaluatorEvent): void {
    const { card, commands, positionOf, onChange } = this.#host;
    const before = this.#state;
    const { state, effects } = step(before, event, { card, commands: commands(), positionOf });
    this.#state = state;
    for (const effect of effects) this.#perform(effect);
    if (state.shown !== before.shown) onChange();
  }

  #perform(effect: EvaluatorEffect): void {
    switch (effect.kind) {
      case "evaluate":
        return void this.#evaluate(effect);
      case "recall":
        // The known evaluation arrives like a worker's reply, after the present event has been handled.
        return queueMicrotask(() => this.#handle(effect.event));
      case "draw":
        return void this.#draw(effect);
      case "start-timer":
        this.#timer = setTimeout(() => this.#handle({ kind: "wait-expired" }), effect.millis);
        return;
      case "stop-timer":
        return clearTimeout(this.#timer);
    }
  }

  async #evaluate({ turn, submission, picture, hints }: EffectOf<"evaluate">): Promise<void> {
    const { card, worker } = this.#host;
    const sightings = this.#listSightings(hints);
    // An `await` lets the page render first, which delays the worker. So it is used only when it is needed.
    const seen = sightings instanceof Promise ? await sightings : sightings;
    // `turn` numbers the requests. This one would cancel the grade of a newer one that was sent during the `await`.
    const isOvertaken = this.#state.turnCount !== turn;
    const wasLabReset = this.#state.phase.kind === "idle";
    if (isOvertaken || wasLabReset) return;
    const hasManyTestRuns = card.schedules > 1;
    const onProgress: OnProgress = (progress) => this.#handle({ kind: "progressed", turn, progress });
    const request = { submission, picture: picture && { ...picture, seen } };
    const outcome = await worker.evaluate(request, hasManyTestRuns ? onProgress : undefined);
    this.#handle({ kind: "evaluated", turn, submission, outcome });
  }

  async #draw({ result, request, hints, clueCount }: EffectOf<"draw">): Promise<void> {
    const drawing = await this.#host.worker.redraw(request, await this.#listSightings(hints));
    this.#handle({ kind: "drawn", result, picture: toPicture(request.key, drawing, clueCount) });
  }

  /** The output of the learner's commands, and the open hints. */
  #listSightings(hints: readonly string[]): ReturnType<EvaluatorHost["sightings"]> {
    if (!canHideParts(this.#host.card)) return [];
    // A hint counts as output without a command.
    const fromHints = hints.map((hint) => ({ command: "", output: hint }));
    const addHints = (fromCommands: readonly Sighting[]): readonly Sighting[] => [...fromCommands, ...fromHints];
    const fromCommands = this.#host.sightings();
    return fromCommands instanceof Promise ? fromCommands.then(addHints) : addHints(fromCommands);
  }
}

/** Whether the picture of the lab's test runs can hide something until the learner has seen it in the terminal. */
function canHideParts(card: BenchCard): boolean {
  // These two kinds of lab always draw everything.
  const isShortLevelAboutFile = isAidedLevel(card) && !card.takesCommands;
  const isInProject = card.stage !== undefined;
  if (isShortLevelAboutFile || isInProject) return false;
  return canShowTestRun(card);
}
