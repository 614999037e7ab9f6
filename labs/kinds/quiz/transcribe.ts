// Takes the steps of a question's run, and writes down what a terminal would show.
import { boot, type Fault, record, type World } from "@workbook/engine";
import { topologyOf } from "../../format/cluster.ts";
import { stepsOf } from "../../format/runs.ts";
import type { StepSpec } from "../../format/spec.ts";
import { type Execution, startExecution, withSteps } from "../../scenario/execution.ts";
import { runToEnd } from "../../scenario/runner.ts";
import type { CommandResult } from "../../scenario/step.ts";
import type { QuestionRun } from "../../format/question-run.ts";
import { quizRunText } from "./text/catalog.ts";
import type { CommandEntry, Transcript, TranscriptEntry } from "./transcript.ts";

export interface Transcribed {
  readonly execution: Execution;
  readonly transcript: Transcript;
}

const QUESTION_SEED = 24;
const CACHED_WORLDS_MAX = 60;

export function transcribe(world: World, steps: readonly StepSpec[] = []): Transcribed {
  let execution = startExecution(world);
  const transcript: TranscriptEntry[] = [];
  for (const step of steps) {
    const before = execution;
    execution = runToEnd(withSteps(before, stepsOf(step)));
    transcript.push(...entriesOf(step, before, execution));
  }
  // A wait at the end only lets a drawing go on.
  return { execution, transcript: transcript.slice(0, transcript.findLastIndex(({ kind }) => kind !== "wait") + 1) };
}

/** A step runs at most one command. */
function entriesOf(step: StepSpec, before: Execution, after: Execution): Transcript {
  const seconds = secondsBetween(before.world, after.world);
  const line = after.frames.slice(before.frames.length).find((frame) => frame.kind === "command")?.line;
  const result = after.results[before.results.length];
  if (line === undefined || result === undefined)
    return seconds === 0 ? inputEntriesOf(step, before, after) : [{ kind: "wait", seconds }];
  const [, path] = /^cat ([\w.-]+\.(?:yaml|json|conflist))$/.exec(line) ?? [];
  if (path !== undefined && result.exitCode === 0) return [{ kind: "file", path, text: result.stdout }];
  return [commandEntry(line, result, seconds)];
}

/** The faults that a step injected, and the commands that it left running. */
function inputEntriesOf(step: StepSpec, before: Execution, after: Execution): Transcript {
  const inputs = record(after.world).inputs.slice(record(before.world).inputs.length);
  const causes = inputs.map((input) => (input.kind === "fault" ? input.fault : input));
  const lines = new Set(causes.flatMap((cause) => (cause.kind === "command" ? [`${cause.line} &`] : [])));
  const injected = inputs.flatMap((input) =>
    input.kind === "fault" && input.fault.kind !== "command" ? [input.fault] : [],
  );
  const faults = JSON.stringify(step).includes("/*-controller") ? withControllerManager(injected) : injected;
  return [
    ...(faults.length === 0 ? [] : [{ kind: "faults", faults } as const]),
    ...[...lines].map((line) => commandEntry(line, { terminal: "", exitCode: 0 }, 0)),
  ];
}

/** The simulation has a process for each controller, where a real cluster has one for all. */
function withControllerManager(faults: readonly Fault[]): readonly Fault[] {
  const renamed = faults.map((fault) =>
    "process" in fault
      ? { ...fault, process: fault.process.replace(/[^/]+-controller$/, "kube-controller-manager") }
      : fault,
  );
  return [...new Map(renamed.map((fault) => [JSON.stringify(fault), fault])).values()];
}

export function commandEntry(
  line: string,
  { terminal, exitCode }: Pick<CommandResult, "terminal" | "exitCode">,
  seconds: number,
): CommandEntry {
  const output = terminal.trim() === "" ? [] : terminal.trimEnd().split(/\r?\n/);
  return { kind: "command", line, output, marked: [], exitCode, seconds };
}

export function secondsBetween(before: World, after: World): number {
  return Math.floor((after.simulation.now - before.simulation.now) / 1000 + 0.5);
}

/** The cluster after the hidden steps. Throws if one of their commands fails. */
export function setUpQuestion({ cluster, files = {}, setup = [] }: QuestionRun): World {
  const topology = topologyOf({ workers: 1, ...cluster });
  const steps = [...Object.entries(files).map(([path, text]) => ({ path, text })), ...setup];
  const booted = (): World => cachedWorld(topology, () => boot(topology, { seed: QUESTION_SEED }));
  return cachedWorld([topology, steps], () => steps.reduce(takeSetupStep, booted()));
}

function takeSetupStep(world: World, step: StepSpec): World {
  const { execution, transcript } = transcribe(world, [step]);
  const [entry] = transcript;
  if (entry?.kind === "command" && entry.exitCode !== 0)
    throw new RangeError(quizRunText.setupFailed({ line: entry.line, output: entry.output.join("\n") }));
  return execution.world;
}

const worlds = new Map<string, World>();

/** Evicts the least recently used world. */
function cachedWorld(inputs: unknown, compute: () => World): World {
  const key = JSON.stringify(inputs);
  const world = worlds.get(key) ?? compute();
  worlds.delete(key);
  worlds.set(key, world);
  for (const oldest of [...worlds.keys()].slice(0, -CACHED_WORLDS_MAX)) worlds.delete(oldest);
  return world;
}

/** The cluster that a question is about, with the steps that the learner sees of it before answering. */
export function stageQuestion(run: QuestionRun): Transcribed {
  return transcribe(setUpQuestion(run), run.given);
}
