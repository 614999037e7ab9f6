// Prepares the world for grading: boots the lab's cluster and applies a submission to it.
import {
  advance,
  advanceWhen,
  boot,
  collected,
  exec,
  inject,
  interrupt,
  open,
  outcomeOf,
  requestsSince,
  type Topology,
  type World,
  writeFile,
} from "@workbook/engine";
import type { Lab, ExecutedCommand, Submission } from "../model/lab.ts";
import { handInFor } from "../model/project.ts";
import { HOME } from "../scenario/environment.ts";
import { answerAmong } from "./answer-files.ts";

/** A world with the learner's answer in it, before the first schedule. */
export interface Staged {
  readonly world: World;
  /** The first of the lab's apply commands that failed. */
  readonly refusal?: ExecutedCommand;
  /** The commands that ran, oldest first. */
  readonly ran: readonly ExecutedCommand[];
  /** The world after each of them. */
  readonly history: readonly World[];
  /** Whether the warm-up condition was met in time. */
  readonly isWarm: boolean;
}

/**
 * The controllers that a graded world runs where the lab does not say otherwise (`graded.controllers`). The others watch kinds that most labs
 * do not have. An answer with such a kind is graded in the whole cluster: see `needsWholeCluster`.
 */
export const GRADED_CONTROLLERS: readonly string[] = [
  "deployment",
  "replica-set",
  "endpoint-slice",
  "garbage-collector",
  "service-account",
  "node-lifecycle",
];

/** Returns the process name of the node lifecycle controller in each cluster. */
function nodeLifecycleProcesses({ clusters = [] }: Topology): readonly string[] {
  const hosts = ["control-plane", ...clusters.map(({ name }) => `${name}-control-plane`)];
  return hosts.map((host) => `${host}/node-lifecycle-controller`);
}

/**
 * Returns the topology that a grade uses. Commands can depend on any part of a cluster, even on Pod names, so they run
 * in the whole cluster. Other labs get a reduced one, without the controllers, heartbeats and Events that their
 * manifests do not need.
 */
export function gradedCluster(lab: Lab): Topology {
  if (lab.takesCommands === true) return lab.graded === undefined ? lab.cluster : { ...lab.cluster, ...lab.graded };
  // A network plugin needs real tokens, and a controller that admits the nodes once it is installed.
  if (lab.cluster.underlay !== undefined) return lab.cluster;
  const reductions = { heartbeats: "once", events: "traced", bootstrap: "minimal", tokens: "named" } as const;
  return { ...lab.cluster, ...reductions, controllers: GRADED_CONTROLLERS, ...lab.graded };
}

/** Whether every answer is graded in the learner's own cluster. */
export function isGradedInWholeCluster(lab: Lab): boolean {
  return lab.isGradedWhole === true || gradedCluster(lab) === lab.cluster;
}

/** Kinds that hold data or group other objects, and that no controller acts on. */
const PASSIVE_KINDS: readonly string[] = ["ConfigMap", "List"];

/** A command that only applies files. */
const APPLY_COMMAND = /^kubectl (?:apply|create|replace)(?: --server-side| --force| -f [\w.-]+)+$/;

/** Whether an answer goes beyond what the reduced cluster was chosen for: it has other commands, or kinds that the reference does not have. */
export function needsWholeCluster(lab: Lab, { files, commands }: Submission): boolean {
  if (lab.takesCommands === true) return false;
  if (commands.some((line) => !APPLY_COMMAND.test(line) && !lab.handIn.includes(line))) return true;
  const expected = [
    ...PASSIVE_KINDS,
    ...kindsIn([...lab.files.map(({ text }) => text), ...Object.values(lab.solution.files)]),
  ];
  return kindsIn(Object.values(files)).some((kind) => !expected.includes(kind));
}

function kindsIn(texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) =>
    [...text.matchAll(/\bkind["']?\s{0,9}:\s{0,99}["']?(\w*)/g)].map(([, kind = ""]) => kind),
  );
}

/** One schedule with this many Pods takes seconds, and a level also draws it after every edit. */
const WORKLOAD_PODS_MAX = { level: 100, lab: 300 };

export function bootLab(lab: Lab, seed: number = lab.seed, cluster: Topology = lab.cluster): World {
  // A teacher's lab and a playground may be meant to be large.
  const isSmall = lab.checks.length > 0 && lab.simulatedOnly !== "custom" && lab.traits?.mayBeLarge !== true;
  const workloadPodsMax = WORKLOAD_PODS_MAX[lab.level === undefined ? "lab" : "level"];
  const limited = isSmall ? { workloadPodsMax, ...cluster } : cluster;
  return boot(lab.omitsProbeLogs === true ? { ...limited, omitsProbeLogs: true } : limited, { seed });
}

/** Builds the world in which the learner starts: the cluster, the lab's files and its setup. */
export function stageStarter(
  lab: Lab,
  seed: number = lab.seed,
  cluster: Topology = lab.cluster,
): { readonly world: World } {
  const bootedWorld = bootLab(lab, seed, cluster);
  const isWhole = cluster === lab.cluster || lab.takesCommands === true;
  // The nodes of a reduced cluster send no heartbeats, so the node lifecycle controller stops once it has admitted them.
  const controllersToStop = isWhole ? [] : nodeLifecycleProcesses(cluster);
  const withoutControllers = controllersToStop.reduce(
    (world, process) => inject(world, { kind: "kill", process }),
    bootedWorld,
  );
  const withFiles = setUpFilesOf(lab).reduce(
    (world, file) => writeFile(world, HOME + file.path, file.text),
    withoutControllers,
  );
  const lines = isWhole ? [...lab.setUp, ...(lab.standing ?? [])] : lab.setUp;
  const run = lab.traits?.runSetUpLine ?? exec;
  return { world: lines.reduce((world, line) => run(world, line).world, withFiles) };
}

/** The files that exist during the set-up. A stage's starter files are not among them, because the learner may have deleted them. */
export function setUpFilesOf({ files, stage: place }: Lab): Lab["files"] {
  return place === undefined ? files : files.filter(({ isEditable }) => !isEditable);
}

/** Returns the unedited starter files as a submission, or a stage's checkpoint. */
export function starterOf(lab: Lab): Submission {
  const editable = lab.files.filter((file) => file.isEditable).map((file) => [file.path, file.text] as const);
  return { files: lab.stage?.checkpoint ?? Object.fromEntries(editable), answers: {}, commands: [] };
}

/** By world, the last change that was made to it. With it, an answer that continues the previous one runs only its new lines. */
export type StagingCache = WeakMap<World, { readonly change: string; readonly result: unknown }>;

function recall<Result>(cache: StagingCache | undefined, world: World, change: string, make: () => Result): Result {
  const known = cache?.get(world);
  if (known?.change === change) return known.result as Result;
  const result = make();
  cache?.set(world, { change, result });
  return result;
}

/** Applies the submission as the learner would, and waits for the warm-up to end. */
export function stage(lab: Lab, submission: Submission, start: World, cache?: StagingCache): Staged {
  const { files } = lab.stage === undefined ? submission : answerAmong(lab, submission.files);
  const paths = Object.keys(files).toSorted();
  const write = (): World => paths.reduce((world, path) => writeFile(world, HOME + path, files[path] ?? ""), start);
  const withFiles = paths.length === 0 ? start : recall(cache, start, `write ${JSON.stringify(files)}`, write);
  const applied = applySubmission(lab, submission, withFiles, cache);
  // Checks and moves use the lab's read-only files, so they get the originals, whatever the commands did to them.
  const restored = lab.files.reduce(
    (world, { path, text, isEditable }) => (isEditable ? world : writeFile(world, HOME + path, text)),
    applied.world,
  );
  const warm = advanceWhen(restored, lab.play.isWarm, lab.play.warmUpMillis);
  return { ...applied, world: warm.world, isWarm: warm.isReached };
}

/** Kills the processes that the schedules do not need. A test compares grades with and without this optimization. */
export function killIdleProcesses(lab: Lab, world: World): World {
  const idle = world.topology.controllers === undefined ? [] : lab.play.idle;
  return idle.reduce((next, process) => inject(next, { kind: "kill", process }), world);
}

interface ApplyResult {
  readonly world: World;
  readonly history: readonly World[];
  readonly refusal?: ExecutedCommand;
  readonly ran: readonly ExecutedCommand[];
}

/** Typed commands may fail, because people mistype. The lab's own apply commands must succeed. */
function applySubmission(lab: Lab, submission: Submission, withFiles: World, cache?: StagingCache): ApplyResult {
  const isTyped = lab.takesCommands === true || submission.commands.length > 0;
  const history: World[] = [];
  let world = withFiles;
  const lines: { readonly command: ExecutedCommand; readonly before: World; readonly after: World }[] = [];
  for (const line of isTyped ? submission.commands : handInFor(lab, submission.files)) {
    const { world: next, ...outcome } = recall(cache, world, `run ${line}`, () => runLine(world, line));
    lines.push({ command: { line, ...outcome, requests: requestsSince(world, next) }, before: world, after: next });
    world = next;
    history.push(inNewTerminal(world));
  }
  const ran = lines.map(({ command, before, after }) =>
    lab.findReads === undefined ? command : { ...command, reads: lab.findReads({ before, after, latest: world }) },
  );
  // A teacher's starter files need not apply, so the checks of such a lab run anyway.
  const mayFail = lab.simulatedOnly === "custom" && lab.stage === undefined;
  const refusal = isTyped || mayFail ? undefined : ran.find(({ exitCode }) => exitCode !== 0);
  return { world: inNewTerminal(world), history, ran, ...(refusal === undefined ? {} : { refusal }) };
}

/** Leaves any node or container in which the learner's shell still is, so that the checks' commands run outside. */
function inNewTerminal(world: World): World {
  if (world.shell?.inside === undefined) return world;
  const { inside: _inside, ...shell } = world.shell;
  return { ...world, shell };
}

/**
 * `timeout SECONDS LINE` is how a command history records Ctrl-C. Source: GNU coreutils 9, timeout: exit status 124.
 */
const TIMEOUT_COMMAND = /^timeout (\d+(?:\.\d+)?)s? (\S.*)$/s;

function runLine(world: World, line: string): Omit<ExecutedCommand, "line" | "requests"> & { readonly world: World } {
  const [, seconds, innerLine = ""] = TIMEOUT_COMMAND.exec(line) ?? [];
  if (seconds === undefined) return exec(world, line);
  const { world: started, command } = open(world, innerLine);
  const millis = Math.min(Math.floor(Number(seconds) * 1000 + 0.5), TIMEOUT_MILLIS_MAX);
  const waited = advanceWhen(started, (now) => outcomeOf(now, command).exitCode !== undefined, millis);
  const stopped = waited.isReached ? waited.world : advance(interrupt(waited.world, command), { for: 0 });
  const { stdout, stderr, exitCode = 124 } = outcomeOf(stopped, command);
  return { world: collected(stopped, command), stdout, stderr, exitCode: waited.isReached ? exitCode : 124 };
}

/** The time limit of an uninterrupted command. Source: engine/cluster/commands/command.ts, COMMAND_MILLIS_MAX. */
const TIMEOUT_MILLIS_MAX = 15 * 60 * 1000;
