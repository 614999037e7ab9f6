// The laptop as a host of the shell in engine/foundations/posix/shell.
import { gapIn } from "../../foundations/kernel/not-simulated.ts";
import { reportGap, refuseUnsimulated } from "../library/not-simulated.ts";
import type { Command, Invocation, Job, ShellMemory } from "../library/command.ts";
import type { Host, ProgramLaunch, Machine } from "../../foundations/posix/shell/host.ts";
import { createInterpreter } from "../../foundations/posix/shell/machine.ts";
import { newShell } from "../../foundations/posix/shell/open.ts";
import { newSession, TEXT_MAX } from "../../foundations/posix/shell/pipes.ts";
import {
  type MutableShell,
  exited,
  isExited,
  isShell,
  type Process,
  type Shell,
  type DescriptorTarget,
} from "../../foundations/posix/shell/state.ts";
import type { NodeOf } from "../../foundations/posix/shell/syntax.ts";
import { setText } from "../../foundations/posix/shell/variables.ts";
import { receiveSignal } from "../../foundations/posix/shell/receive-signal.ts";
import { codeOfSignal } from "../../foundations/posix/signals.ts";
import { completedSteps } from "../../foundations/posix/tool.ts";
import { LAPTOP_BUILT_INS, withoutCompletion } from "./built-ins.ts";
import { laptopFiles, textAt } from "./files.ts";
import { runSessionLine } from "./remote-session.ts";
import { awaitPort, jobBuiltIns, startJob } from "./jobs.ts";
import { ROOT_HOME, shellAfter } from "./login.ts";
import { memoryOf, restoreShell } from "./memory.ts";
import { advanceProgram, type Program, type Programs, waitForOne } from "./programs.ts";
import { printError, now, type Steps } from "./io.ts";
import { IDENTITY, type Laptop, start } from "./start.ts";
import type { Tools } from "./tool.ts";
import { history } from "../../foundations/posix/shell/built-ins/history.ts";
import { historyReference } from "./history-expansion.ts";

/** The state of the command line that is running. */
interface RunningLine extends Laptop {
  readonly fresh: Shell;
  readonly programs: Programs;
  readonly jobs: Job[];
  /** How many characters it has printed. */
  printed: number;
  nextPid: number;
  /** The shell after its last command. */
  last?: Shell;
}

/** Runs a line of shell input, or a whole script, with the given tools. */
export function* shell(line: string, invocation: Invocation, tools: Tools): Command {
  const { memory } = invocation;
  const reference = historyReference(line, memory?.inside);
  if (reference !== undefined)
    return yield* refuseUnsimulated("bash", `history expansion (${reference}); press the Up key to recall a line`);
  if (memory?.inside !== undefined) {
    const { inside, ...outside } = memory;
    return yield* runSessionLine(line, { memory, inside, history: invocation.history }, (remoteLine) =>
      shell(remoteLine, { ...invocation, memory: outside }, tools),
    );
  }
  const { workingDirectory } = invocation;
  const before = memory ?? { variables: {}, exported: [], functions: [], workingDirectory, status: 0 };
  const { jobs: _, ...withoutJobs }: ShellMemory = before;
  const switchedShell = shellAfter(line, withoutJobs, invocation);
  const { code, nextMemory } =
    switchedShell === undefined
      ? yield* runLine(withoutCompletion(line), invocation, tools)
      : { code: 0, nextMemory: switchedShell };
  if (nextMemory !== undefined && JSON.stringify(before) !== JSON.stringify(nextMemory))
    yield { kind: "keep", memory: nextMemory };
  return code;
}

/** Returns the exit code and the shell state for the next line. */
export function* runLine(
  script: string,
  invocation: Invocation,
  tools: Tools,
): Steps<{ code: number; nextMemory?: ShellMemory }> {
  const { memory, environment, workingDirectory } = invocation;
  const shellIdentity = { name: "sh", dialect: "bash", isTerse: true } as const;
  const fresh = newShell({
    ...IDENTITY,
    script,
    pid: 1,
    shellIdentity,
    environment: Object.entries(environment),
    workingDirectory,
    now: yield* now(),
  });
  if ("problem" in fresh) {
    yield* reportGap(gapIn(fresh.problem, script));
    return { code: yield* printError(`sh: ${fresh.problem}`, 2) };
  }
  const home = memory?.outer === undefined ? (environment["HOME"] ?? "/") : ROOT_HOME;
  const line: RunningLine = {
    invocation,
    tools,
    fresh,
    jobs: [...(memory?.jobs ?? [])],
    printed: 0,
    nextPid: FIRST_PID,
    runInNewShell: (text, parent) => runInNewShell(text, parent, tools),
    disk: { home, user: environment["USER"] ?? "learner", modes: new Map(memory?.modes) },
    programs: { waiting: new Set(), streams: 0, waits: 0, hasBackground: false, home: workingDirectory },
  };
  const machine: Machine = createInterpreter(
    hostOf(line, () => machine),
    newSession(),
  );
  const first = restoreShell(fresh, memory);
  let process = yield* machine.advance(first) as Steps<Process>;
  while (!isExited(process) && line.programs.waiting.size > 0 && machine.session.halted === undefined) {
    yield* waitForOne(line.programs);
    process = yield* machine.advance(process) as Steps<Process>;
  }
  const code = isExited(process) ? process.code : 1;
  const { inside } = line.programs;
  return {
    code,
    nextMemory: { ...memoryAfter(line, line.last ?? first), status: code, ...(inside === undefined ? {} : { inside }) },
  };
}

/** The new shell inherits the environment, the directory and the modes of files. */
function* runInNewShell(script: string, invocation: Invocation, tools: Tools): Command {
  const { workingDirectory, modes = [] } = invocation;
  const memory = { variables: {}, exported: [], functions: [], workingDirectory, status: 0, modes: [...modes] };
  return (yield* runLine(script, { ...invocation, memory }, tools)).code;
}

/** Above the pids of most jobs, which are the numbers of their commands. */
const FIRST_PID = 900_000;

function memoryAfter({ fresh, disk, invocation }: RunningLine, shell: Shell): ShellMemory {
  const outer = invocation.memory?.outer;
  return {
    ...memoryOf(fresh, shell),
    ...(disk.modes.size === 0 ? {} : { modes: [...disk.modes] }),
    ...(outer === undefined ? {} : { outer }),
  };
}

/** A loop that never waits is stopped after this many steps, of which printing and starting a program each take several. */
const STEPS_MAX = 300_000;
const COSTLY_STEPS = 40;

function hostOf(line: RunningLine, machine: () => Machine): Host {
  const { programs, tools, invocation } = line;
  const files = laptopFiles(line.disk);
  return {
    files,
    seed: 1,
    builtIns: { ...LAPTOP_BUILT_INS, ...jobBuiltIns(line.jobs), history: (call) => history(call, invocation.history) },
    moment: () => programs.waits,
    newPid: () => line.nextPid++,
    locate: (name) => (tools.has(name) ? `/usr/bin/${name}` : undefined),
    signal: (job, name) => (isShell(job) ? receiveSignal(job, name, false) : exited(job.pid, codeOfSignal(name))),
    stepsMax: () => STEPS_MAX,
    exhausted: () => halt(machine(), "a loop that never waits; put a sleep into it"),
    print: (target, text) => print(line, machine(), target, text),
    reportGap,
    open: (path, isAppended) => files.change(path, isAppended ? { kind: "touched" } : { kind: "file", text: "" }),
    input: () => completedSteps(undefined),
    start: (launch) => startAndCharge(line, machine(), launch),
    advance: (program) => advanceProgram(program as Program, programs, machine()),
    detach: (shell, node, begin) => detach(line, tryStartJob(line, machine(), shell, node), begin),
    drained: (shell) => completedSteps(machine().session.depth === 1 && isLingering(line, shell)),
  };
}

function* startAndCharge(line: RunningLine, machine: Machine, launch: ProgramLaunch): ReturnType<Host["start"]> {
  const started = yield* start(line, machine, launch);
  if (started !== "blocked") machine.session.steps += COSTLY_STEPS / 2;
  return started;
}

function* detach(
  line: RunningLine,
  asJob: Steps<boolean>,
  begin: () => ReturnType<Host["advance"]>,
): ReturnType<Host["detach"]> {
  if (yield* asJob) return undefined;
  line.programs.hasBackground = true;
  return yield* begin();
}

/** Background processes that are not jobs cannot outlive the line, so it waits for them. */
function isLingering(line: RunningLine, shell: Shell): boolean {
  line.last = shell;
  return !shell.background.every(isExited);
}

function* halt({ session }: Machine, reason: string): Steps<void> {
  if (session.halted === undefined) session.halted = yield* printError(`sh: stopped: ${reason}`);
}

function* print(
  line: RunningLine,
  machine: Machine,
  target: Exclude<DescriptorTarget, { pipe: number }>,
  text: string,
): Steps<void> {
  if (typeof target === "object" && target.path === "/dev/null") return;
  machine.session.steps += COSTLY_STEPS;
  line.printed += text.length;
  if (line.printed > TEXT_MAX) yield* halt(machine, `more than ${TEXT_MAX} characters printed by one line`);
  else if (typeof target === "string") yield { kind: "print", to: target === "stderr" ? target : "stdout", text };
  else
    yield {
      kind: "write",
      path: target.path,
      text: ((yield* textAt(line.disk, target.path)) ?? "") + text,
      isAppended: true,
    };
}

/** A background command that prints to the terminal becomes a job. */
function* tryStartJob(
  line: RunningLine,
  machine: Machine,
  shell: MutableShell,
  { source }: NodeOf<"background">,
): Steps<boolean> {
  if (shell.routes.stdout !== "stdout" || shell.routes.stderr !== "stderr" || source.includes("<<")) return false;
  const job = yield* startJob(line.jobs, source, { ...memoryAfter(line, shell), options: shell.options });
  if (job === undefined) return false;
  setText(shell, "!", String(job.pid));
  if (machine.session.depth === 1) yield { kind: "print", to: "stdout", text: `[${job.number}] ${job.pid}\n` };
  yield* awaitPort(job);
  return true;
}
