// Grades a learner's answer in a child process, where a limit of time and memory can stop it. The terminal shares its
// evaluator, the code that asks for grades, with the web page. There it talks to a Web Worker, and here to this class.
import type { EvaluatorHost } from "../../features/lab/model/evaluator/evaluator-runner.ts";
import type { Evaluated, EvaluationOutcome, EvaluationRequest, OnProgress } from "../../runtime/protocol/evaluation.ts";
import type { CheckedDrawing, RunRequest, Sighting } from "../../runtime/protocol/lab-picture.ts";
import { SimulationCancelled, SimulationStopped, type Simulator } from "../threads/simulator.ts";

type Worker = EvaluatorHost["worker"];

/** The evaluator calls `evaluate` after each save or command. Only the latest request is answered. */
export class ChildWorker implements Worker {
  /** This process's end of the child process. */
  private readonly simulator: Simulator;
  private readonly wantsPicture: boolean;
  private wantedRequest: EvaluationRequest | undefined;

  /** `wantsPicture` is false for a lab whose picture the terminal does not print. */
  constructor(simulator: Simulator, { wantsPicture }: { readonly wantsPicture: boolean }) {
    this.simulator = simulator;
    this.wantsPicture = wantsPicture;
  }

  /** Grades a submission, and cancels the evaluation before it. If a limit stops it, the failure names that limit. */
  async evaluate(request: EvaluationRequest, onProgress?: OnProgress): Promise<EvaluationOutcome> {
    this.cancel();
    this.wantedRequest = request;
    try {
      // If earlier work has left the child's memory full, this is tried again in a fresh process.
      return await this.simulator.withFreshRetry(() => this.evaluateInSlices(request, onProgress));
    } catch (error) {
      if (error instanceof SimulationStopped) return { kind: "failed", message: error.limit };
      if (error instanceof SimulationCancelled) return { kind: "cancelled" };
      throw error;
    }
  }

  /** Draws the graded run again, to include what the learner's commands have revealed (`seen`) in the meantime. */
  async redraw(request: RunRequest, seen: readonly Sighting[]): Promise<CheckedDrawing | undefined> {
    const { simulator, wantsPicture } = this;
    if (!wantsPicture) return undefined;
    // A picture that cannot be drawn must not cost the grade.
    return await simulator
      .call("redraw", { request, seen }, simulator.budgetFor(request.submission))
      .catch(() => undefined);
  }

  cancel(): void {
    this.wantedRequest = undefined;
    this.simulator.abandon();
  }

  /**
   * Asks the child for one slice of the grade at a time, so that it can report progress and be cancelled in between.
   */
  private async evaluateInSlices(request: EvaluationRequest, onProgress: OnProgress | undefined): Promise<Evaluated> {
    const { simulator, wantsPicture } = this;
    const { submission } = request;
    const budget = simulator.budgetFor(submission);
    const isWanted = (): boolean => this.wantedRequest === request;
    // The request's other fields ask for the picture.
    const requestForChild = wantsPicture ? request : { submission };
    let slice = await simulator.call("beginEvaluation", requestForChild, budget, isWanted);
    for (;;) {
      for (const progress of slice.reported) onProgress?.(progress);
      if (slice.evaluated !== undefined) return slice.evaluated;
      slice = await simulator.call("continueEvaluation", undefined, budget, isWanted);
    }
  }
}
