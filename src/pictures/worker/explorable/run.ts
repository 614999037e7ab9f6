// One run of an explorable: its setup, its steps, and what the reader does to it.
import { boot, kubeadmCluster, type Manuals, open, outcomeOf, workers, type World } from "@workbook/engine";
import {
  DEFAULT_ENVIRONMENT,
  type Environment,
  type Execution,
  interruptCommands,
  runFor,
  runToEnd,
  startExecution,
  type Step,
  withSteps,
} from "@workbook/labs";
import { fillTemplate, valuesOf } from "../../explorable/explorable-rules.ts";
import type { Action, Explorable, Values } from "../../../runtime/protocol/explorable.ts";

export interface ExplorableRun {
  readonly spec: Explorable;
  readonly settings: Values;
  /** The world after the setup. */
  readonly start: World;
  readonly execution: Execution;
  readonly presses: number;
  /** The world before the latest action. */
  readonly beforeAction: World;
}

const SEED = 7;
const SETUP_CACHE_MAX = 200;
const FRAMES_MAX = 600;
export const COMMANDS_MAX = 30;

const ENVIRONMENT: Environment = {
  ...DEFAULT_ENVIRONMENT,
  frameMillis: 1000,
  open: (world, lines) => DEFAULT_ENVIRONMENT.open(leaveRemoteShell(world), lines),
};

/** The worlds after each step of a setup. When a control changes, only the steps from the first one that uses it are taken again. */
const setupCache = new Map<string, World>();

export function beginRun(spec: Explorable, settings: Values): ExplorableRun {
  const values = { ...valuesOf(spec, settings), presses: 0 };
  const { workers: count = 2, kubeadm = false, ...fields } = fillTemplate(spec.cluster ?? {}, values);
  const topology = { ...(kubeadm ? kubeadmCluster(count + 1) : workers(count)), ...fields };
  const seed = spec.seed ?? SEED;
  let key = JSON.stringify([topology, seed]);
  let start = cachedWorld(key, () => boot(topology, { seed }));
  for (const step of fillTemplate(spec.setup ?? [], values)) {
    const before = start;
    key += JSON.stringify(step);
    start = cachedWorld(key, () => afterSetupStep(before, step));
  }
  const enterSteps = Object.values(spec.controls ?? {}).flatMap(({ enter = [] }) => enter);
  const execution = startExecution(start, fillTemplate([...enterSteps, ...(spec.run ?? [])], values));
  return {
    spec,
    settings,
    start,
    presses: 0,
    beforeAction: start,
    execution: spec.speed === undefined ? runToEnd(execution, ENVIRONMENT) : runFor(execution, 0, ENVIRONMENT),
  };
}

/** Evicts the least recently used world. A `Map` keeps insertion order, so each use reinserts its key. */
function cachedWorld(key: string, compute: () => World): World {
  const world = setupCache.get(key) ?? compute();
  setupCache.delete(key);
  setupCache.set(key, world);
  const [oldest = ""] = setupCache.keys();
  if (setupCache.size > SETUP_CACHE_MAX) setupCache.delete(oldest);
  return world;
}

function afterSetupStep(before: World, step: Step): World {
  const { world, commands } = runToEnd(startExecution(before, [step]), ENVIRONMENT);
  for (const { number, line } of commands) {
    const { exitCode, terminal } = outcomeOf(world, number);
    if (exitCode !== 0) throw new Error(`"${line}" failed in the setup: ${terminal.trim()}`);
  }
  return world;
}

/** Lets time pass in a live cluster. It never ends, so only its recent history is kept. */
export function advanceRun(run: ExplorableRun, millis: number): ExplorableRun {
  const later = runFor(run.execution, millis, ENVIRONMENT);
  const execution = {
    ...later,
    start: later.frames.at(-FRAMES_MAX - 1)?.world ?? later.start,
    frames: later.frames.slice(-FRAMES_MAX),
    commands: later.commands.slice(-COMMANDS_MAX),
    results: later.results.slice(-COMMANDS_MAX),
  };
  return { ...run, execution };
}

/** An action takes effect at once, and drops the steps that were still pending. `facts` are those of the latest snapshot. */
export function applyAction(run: ExplorableRun, action: Action, facts: Values, manuals?: Manuals): ExplorableRun {
  const { spec, execution } = run;
  const settings = action.kind === "set" ? { ...run.settings, [action.control]: action.value } : run.settings;
  const presses = action.kind === "press" ? run.presses + 1 : run.presses;
  const valuesFor = (chosen: Values): Values => ({ ...facts, ...valuesOf(spec, chosen), presses });
  const start = (steps: readonly Step[], from = execution, environment = ENVIRONMENT): ExplorableRun => ({
    ...run,
    settings,
    presses,
    beforeAction: execution.world,
    execution: runFor(withSteps(from, steps), 0, environment),
  });
  switch (action.kind) {
    case "steps":
      return start(fillTemplate(action.steps, { ...valuesFor(settings), ...action.values }));
    case "press": {
      const button = spec.buttons?.[action.button];
      if (button === undefined) throw new Error(`there is no button "${action.button}"`);
      return start(fillTemplate(button.steps, valuesFor(settings)));
    }
    case "set": {
      const { leave = [], enter = [] } = spec.controls?.[action.control] ?? {};
      return start([...fillTemplate(leave, valuesFor(run.settings)), ...fillTemplate(enter, valuesFor(settings))]);
    }
    case "type":
      return start([{ command: action.line }], interruptCommands(execution), promptEnvironment(manuals));
    case "interrupt":
      return start([], interruptCommands(execution));
  }
}

/** Unlike a declared step, a typed command runs in whichever shell the reader has opened. */
function promptEnvironment(manuals: Manuals | undefined): Environment {
  const options = manuals === undefined ? {} : { manuals };
  return {
    ...ENVIRONMENT,
    open: (world, lines) => lines.reduce((next, line) => open(next, line, options).world, world),
  };
}

/** Leaves the shell that the reader may have opened in a container or on a node. */
function leaveRemoteShell(world: World): World {
  if (world.shell === undefined) return world;
  const { inside: _, ...shell } = world.shell;
  return { ...world, shell };
}
