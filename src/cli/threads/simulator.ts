// The parent's end of the child process in which one lab is played. Whatever an answer does there, this process
// stays free to read keys. `level/calls.ts` is the other end.
import type { Lab, Submission } from "@workbook/labs";
import { customLabOf } from "../custom-labs/loaded-labs.ts";
import { MEMORY_BYTES_MAX, silenceMillisFor } from "../limits.ts";
import { cpuSecondsForAnswer } from "./answer-limit.ts";
import type { ArgsOf, LevelCalls, ReturnedBy } from "./level/protocol.ts";
import { type Pool, type PooledThread, processPool } from "./start-thread.ts";
import type { LabReference, LevelTask } from "./task.ts";

/** How long a call that is no longer wanted may go on. Most end sooner, and ending the process means loading the engine again. */
const ABANDONED_MILLIS_MAX = 1000;

/** A call exceeded a limit, or the engine failed. */
export class SimulationStopped extends Error {
  override readonly name = "SimulationStopped";
  readonly lab: string;
  /** As in a report, such as `CpuSecondsMax 6`. */
  readonly limit: string;

  constructor(lab: string, limit: string) {
    super(limit);
    this.lab = lab;
    this.limit = limit;
  }
}

/** A call was abandoned, or its simulator was closed. This says nothing about the answer. */
export class SimulationCancelled extends Error {
  override readonly name = "SimulationCancelled";
}

/** The processor time that one or more calls may take together. Each call adds what it has used. */
export interface Budget {
  readonly cpuSeconds: number;
  usedSeconds: number;
}

interface Options {
  readonly scheduleSeed?: number | undefined;
  readonly pool?: Pool | undefined;
}

const openSimulators = new Set<Simulator>();

/** Cancels everything that is being simulated, when the learner leaves a level or quits. */
export function closeSimulators(): void {
  for (const simulator of openSimulators) simulator.close();
}

export class Simulator {
  private readonly lab: Lab;
  private readonly reference: LabReference & Pick<LevelTask, "scheduleSeed">;
  private readonly pool: Pool;
  private thread: PooledThread | undefined;
  /** Settles when the calls so far have ended. A process takes one at a time. */
  private queue: Promise<unknown> = Promise.resolve();
  /** The call that the process is working on. */
  private running: object | undefined;
  /** A process that is replaced takes its cluster and its evaluation with it, which callers notice by this number. */
  processCount = 0;

  constructor(
    { lab, handout }: { readonly lab: Lab } & Pick<LabReference, "handout">,
    { scheduleSeed, pool = processPool }: Options,
  ) {
    this.pool = pool;
    this.lab = lab;
    this.reference = { lab: lab.id, source: customLabOf(lab.id)?.source, handout, scheduleSeed };
    openSimulators.add(this);
  }

  /** The same processor time that `workbook grade` gives this answer. */
  budgetFor(submission: Pick<Submission, "commands">): Budget {
    return { cpuSeconds: cpuSecondsForAnswer(this.lab, submission), usedSeconds: 0 };
  }

  /** Rejects with `SimulationStopped` or `SimulationCancelled` if the call does not return. `isWanted` is asked when its turn comes. */
  call<Name extends keyof LevelCalls>(
    name: Name,
    args: ArgsOf<Name>,
    budget: Budget,
    isWanted = (): boolean => true,
  ): Promise<ReturnedBy<Name>> {
    const returned = this.queue.then(() => {
      if (!isWanted()) throw new SimulationCancelled();
      return this.perform(name, args, budget) as Promise<ReturnedBy<Name>>;
    });
    this.queue = returned.catch(() => {});
    return returned;
  }

  /** Earlier work may have left the memory full, so a job is blamed for that only after it has filled a fresh process. */
  async withFreshRetry<Value>(job: () => Promise<Value>): Promise<Value> {
    const wasUsed = this.ownThread().state() === "used";
    try {
      return await job();
    } catch (error) {
      if (wasUsed && error instanceof SimulationStopped && error.limit.startsWith("MemoryBytesMax")) return await job();
      throw error;
    }
  }

  /** Cancels the running call, unless it ends soon by itself. */
  abandon(): void {
    const { running } = this;
    if (running === undefined) return;
    setTimeout(() => this.running === running && this.thread?.stop(), ABANDONED_MILLIS_MAX).unref();
  }

  /** Cancels all calls. An idle process is kept for the next level. */
  close(): void {
    if (!openSimulators.delete(this) || this.thread === undefined) return;
    if (this.running === undefined) this.pool.release(this.thread, MEMORY_BYTES_MAX);
    else this.thread.stop();
  }

  private ownThread(): PooledThread {
    if (!openSimulators.has(this)) throw new SimulationCancelled();
    if (this.thread?.state() === "ended") this.forgetThread();
    return (this.thread ??= this.pool.nextThread(MEMORY_BYTES_MAX));
  }

  private forgetThread(): void {
    this.thread = undefined;
    this.processCount += 1;
  }

  private async perform(name: string, args: unknown, budget: Budget): Promise<unknown> {
    const thread = this.ownThread();
    const { cpuSeconds, usedSeconds } = budget;
    if (usedSeconds > cpuSeconds) throw new SimulationStopped(this.lab.id, `CpuSecondsMax ${cpuSeconds}`);
    const task = { kind: "level", ...this.reference, name, args, cpuSeconds, usedSeconds } as const;
    this.running = task;
    const outcome = await thread.perform(task, { silenceMillisMax: silenceMillisFor(cpuSeconds), onShare: () => {} });
    this.running = undefined;
    if (outcome.kind === "returned") {
      budget.usedSeconds += outcome.usedSeconds;
      return outcome.value;
    }
    if (thread.state() === "ended") this.forgetThread();
    if (outcome.kind === "stopped" && outcome.limit === "ThreadEnded") throw new SimulationCancelled();
    const limit =
      outcome.kind === "stopped" ? outcome.limit : `EngineFailed ${"message" in outcome ? outcome.message : ""}`;
    throw new SimulationStopped(this.lab.id, limit);
  }
}
