// A shell on a copy of an answer. Its cluster is in a child process, so a runaway answer or command can be stopped.
import type { FileTexts } from "@workbook/labs";
import type { ParsedSubmission } from "../submission/submission.ts";
import type { CommandProgress } from "../threads/level/hosted-cluster.ts";
import { type Budget, Simulator } from "../threads/simulator.ts";
import type { Pool } from "../threads/start-thread.ts";
import { runInChild } from "./child-command.ts";
import type { ClusterQuestions } from "../cluster-shell/cluster-questions.ts";
import type { SavedEdit, Shell, ShellOptions } from "../cluster-shell/real-time-shell.ts";

interface AppliedAnswer {
  readonly simulator: Simulator;
  /** The commands that have applied it, with what they printed. */
  readonly transcript: string;
  readonly prompt: string | undefined;
  readonly answerFiles: FileTexts;
}

export async function applyInChild(
  answer: ParsedSubmission,
  options: { readonly seed: number | undefined; readonly speed: number },
  pool: Pool,
): Promise<AppliedAnswer> {
  const { submission } = answer;
  const simulator = new Simulator(answer, { pool });
  const apply = () => simulator.call("apply", { submission, ...options }, simulator.budgetFor(submission));
  return { simulator, ...(await simulator.withFreshRetry(apply)) };
}

/** Nothing is recorded, so the cluster cannot be rebuilt. A limit therefore ends the shell, with `SimulationStopped`. */
export class ChildShell implements Shell {
  private readonly simulator: Simulator;
  private readonly options: ShellOptions;
  private isInterrupted = false;
  prompt: string | undefined;
  exitCode = 0;
  /** As they were after the latest command. */
  answerFiles: FileTexts;

  readonly questions: ClusterQuestions = {
    complete: (text, cursor) => this.simulator.call("complete", { text, cursor }, this.budget()),
    editRequest: (line) => this.simulator.call("editRequest", line, this.budget()),
  };

  constructor({ simulator, prompt, answerFiles }: AppliedAnswer, options: ShellOptions) {
    this.simulator = simulator;
    this.options = options;
    this.prompt = prompt;
    this.answerFiles = answerFiles;
  }

  get isOutermost(): boolean {
    return this.prompt === undefined;
  }

  interrupt(): void {
    this.isInterrupted = true;
    this.simulator.abandon();
  }

  async run(line: string, saved?: SavedEdit): Promise<void> {
    const takeInterrupt = (): boolean => {
      const { isInterrupted } = this;
      this.isInterrupted = false;
      return isInterrupted;
    };
    const onProgress = ({ printed, prompt }: CommandProgress): void => {
      for (const { to, text } of printed) this.options[to](text);
      this.prompt = prompt;
    };
    try {
      this.exitCode = await runInChild(this.simulator, {
        line,
        saved,
        budget: this.budget(),
        takeInterrupt,
        onProgress,
      });
      this.answerFiles = await this.simulator.call("answerFiles", undefined, this.budget());
    } finally {
      this.isInterrupted = false;
    }
  }

  release(): void {
    this.simulator.close();
  }

  /** A faster clock has that much more to simulate. */
  private budget(): Budget {
    const { cpuSeconds } = this.simulator.budgetFor({ commands: [] });
    return { cpuSeconds: cpuSeconds * Math.ceil(this.options.speed), usedSeconds: 0 };
  }
}
