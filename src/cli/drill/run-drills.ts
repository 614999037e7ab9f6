// Runs the drills of all workloads, on every core. The results are the same for any number of threads.
import {
  combinedPatch,
  type DrillId,
  type DrillPlan,
  type DrillResult,
  type PatchCheck,
  settlePatches,
} from "@workbook/labs";
import { countThreads } from "../threads/thread-count.ts";
import { printable } from "../output/printable.ts";
import type { Terminal } from "../terminal.ts";
import { type Pool, poolOf } from "../threads/start-thread.ts";
import { drillReportText } from "../text.ts";
import { performAll } from "../threads/pool.ts";
import { type DrillTask, type DrillTaskOutcome, performDrillTask } from "../threads/drill-task.ts";

export interface RunOptions {
  readonly workloads: readonly string[];
  readonly drills: readonly DrillId[];
  /** As many as there are cores and GiB of memory, when absent. */
  readonly threads: number | undefined;
  /** Gets the recording of each failure. */
  readonly onReplay: ((workload: string, drill: DrillId, text: string) => void) | undefined;
}

export async function runDrills(
  plan: DrillPlan,
  { workloads, drills, threads, onReplay }: RunOptions,
  terminal: Terminal,
): Promise<readonly DrillResult[]> {
  const count = threads ?? (workloads.length < THREADED_MIN ? 1 : countThreads(GIB));
  const perform = (phase: DrillPhase, tasks: readonly DrillTask[], onOutcome: (outcome: DrillTaskOutcome) => void) =>
    performTasks(tasks, {
      pool: poolOf(terminal),
      threads: count,
      onOutcome,
      show: progressOf(phase, tasks, terminal),
    });
  const byWorkload = new Map<string, readonly DrillResult[]>();
  const hasReplays = onReplay !== undefined;
  const runs = workloads.map((workload): DrillTask => ({ kind: "drill", plan, workload, drills, hasReplays }));
  await perform("progress", runs, (outcome) => {
    if (outcome.kind !== "drilled") return;
    byWorkload.set(outcome.workload, outcome.results);
    for (const [drill, text] of outcome.replays) onReplay?.(outcome.workload, drill, text);
  });
  const results = workloads.flatMap((workload) => byWorkload.get(workload) ?? []);
  const patch = combinedPatch(results);
  if (patch === "") return results;
  const checks: PatchCheck[] = [];
  const trials = workloads.map((workload): DrillTask => ({
    kind: "check-patch",
    plan,
    workload,
    patch,
    results: byWorkload.get(workload) ?? [],
  }));
  await perform("progressTogether", trials, (outcome) => {
    if (outcome.kind === "patch-checked") checks.push(outcome.check);
  });
  return settlePatches(plan, results, checks);
}

/** For fewer workloads, a thread takes longer to start than it saves. */
const THREADED_MIN = 4;

const GIB = 1024 * 1024 * 1024;

/** With its young objects and its code, a thread then stays under 1 GiB. */
const HEAP_BYTES_MAX = 0.75 * GIB;

const SILENCE_MILLIS_MAX = 60 * 60 * 1000;

interface Performing {
  readonly pool: Pool;
  readonly threads: number;
  readonly onOutcome: (outcome: DrillTaskOutcome) => void;
  /** Called with each index in order, once all earlier tasks are done, and at last with their number. */
  readonly show: (index: number) => void;
}

async function performTasks(
  tasks: readonly DrillTask[],
  { pool, threads, onOutcome, show }: Performing,
): Promise<void> {
  show(0);
  if (threads === 1) {
    for (const [index, task] of tasks.entries()) {
      onOutcome(performDrillTask(task));
      show(index + 1);
    }
    return;
  }
  const done = new Set<number>();
  let next = 0;
  const outcomes = await performAll(
    tasks.map((task) => ({ ...task, plan: { ...task.plan, stages: new Map() } })),
    {
      pool,
      threads,
      memoryBytesMax: HEAP_BYTES_MAX,
      silenceMillisMax: () => SILENCE_MILLIS_MAX,
      onDone: (index, outcome) => {
        if (outcome.kind === "drilled" || outcome.kind === "patch-checked") onOutcome(outcome);
        done.add(index);
        while (done.has(next)) show((next += 1));
      },
    },
  );
  for (const [index, outcome] of outcomes.entries()) {
    if (outcome.kind === "broken") throw Object.assign(new Error(outcome.message), { stack: outcome.stack });
    if (outcome.kind === "stopped") throw new Error(`${tasks[index]?.workload}: ${outcome.limit}`);
  }
}

/** Each workload alone, and then their patches together. It names the message that shows the progress. */
type DrillPhase = "progress" | "progressTogether";

/** How many lines a log gets for one phase. */
const LOG_LINES_MAX = 12;

/** A terminal has one line, which is overwritten. A short run needs no lines in a log. */
function progressOf(phase: DrillPhase, tasks: readonly DrillTask[], terminal: Terminal): (index: number) => void {
  const total = tasks.length;
  return (index) => {
    const workload = tasks[index]?.workload;
    const text =
      workload === undefined ? "" : printable(drillReportText[phase]({ number: index + 1, total, workload }));
    if (terminal.isInteractive === true) terminal.error(`\r\u001b[K${text}`);
    else if (text !== "" && total > 1 && index % Math.ceil(total / LOG_LINES_MAX) === 0)
      terminal.error(`workbook: ${text}\n`);
  };
}
