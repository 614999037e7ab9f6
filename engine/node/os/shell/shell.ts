// Containers and nodes as hosts of the shell in engine/foundations/posix/shell.
import { visiblePid } from "../processes/new-shells.ts";
import { nodeTools } from "../system/node-tools.ts";
import { type TaskContext, exited, type Program, type ShellTask, type Task, withContext } from "../processes/task.ts";
import { ADOPT } from "../../../foundations/posix/remote.ts";
import { REPORT_STATE } from "../../../foundations/formats/session-state.ts";
import { reportState } from "./report-state.ts";
import type {
  BuiltInCall,
  Host,
  ProgramLaunch,
  NotStarted,
  BuiltInOutcome,
  Session,
} from "../../../foundations/posix/shell/host.ts";
import { scriptAt } from "../processes/scripts.ts";
import { isBulk } from "../applets/is-bulk.ts";
import { realPath, writeProblem } from "../files/permissions.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import { createInterpreter } from "../../../foundations/posix/shell/machine.ts";
import { newShell } from "../../../foundations/posix/shell/open.ts";
import { isIncompleteInput, newPipe, newSession, peek, readAll } from "../../../foundations/posix/shell/pipes.ts";
import {
  DEV_NULL,
  type Process,
  STANDARD_DESCRIPTORS,
  type TypedInput,
} from "../../../foundations/posix/shell/state.ts";
import type { NodeOf, Syntax } from "../../../foundations/posix/shell/syntax.ts";
import { runSynchronously, completedSteps, type HostSteps } from "../../../foundations/posix/tool.ts";
import { appletAt, appletNamed, programPath } from "../applets/applets.ts";
import { fileAt, isDirectory, settingAt } from "../files/file-system.ts";
import { filesIn, writeFile } from "../files/host-files.ts";
import { deliver, emitProblem, recordGap, recordGapOfResult, recordOmissions } from "../processes/output.ts";
import { recordProgramRead } from "../processes/record-read.ts";
import type { AppletCall } from "../processes/applet-call.ts";
import { inputOf } from "../processes/pending-input.ts";
import { pause, collapseIdleLoop, stepsMax } from "./busy-loop.ts";
import { attachedTask, takesTime, latencyTask } from "./latency.ts";
import { captureTask } from "./capture-task.ts";
import { adoptJob, recordDetached } from "./node-jobs.ts";
import { remoteTask } from "./remote.ts";
import { readNextCommand, shellIdentityOf } from "./interactive-shell.ts";
import { helpIn } from "../processes/help.ts";

interface ShellSettings {
  readonly positional?: readonly string[];
  /** Its standard input, unless a shell has redirected that. */
  readonly input?: string | undefined;
  readonly isCommand?: boolean;
  readonly typed?: TypedInput;
  /** It runs a line for the container's main process, whose PID is its `$$`. */
  readonly isAttached?: boolean;
  /** `sh` when absent. */
  readonly name?: string;
  /** The shell that runs it, if that is not its name. */
  readonly interpreter?: string;
  readonly options?: string;
}

/** Starts a shell and runs it until it has to wait. A script that does not parse exits with 2. */
export function openShell(script: string, pid: number, context: TaskContext, settings: ShellSettings = {}): Task {
  const { environment, workingDirectory, hostname, routes = STANDARD_DESCRIPTORS } = context;
  const { positional, options, input, typed } = settings;
  const shell = newShell({
    script,
    pid,
    leader: visiblePid(settings.isAttached === true ? 1 : pid, context),
    environment,
    workingDirectory,
    hostname,
    routes,
    positional,
    options,
    shellIdentity: shellIdentityOf(settings.name ?? "sh", context, settings.interpreter),
    now: context.epochMillis + context.now,
    uid: context.user?.uid ?? 0,
  });
  if ("problem" in shell) {
    emitProblem(context, `sh: ${shell.problem}\n`);
    return exited(pid, 2);
  }
  // `sh -c` replaces itself with its last command, unless a line break follows it. Source: BusyBox ash.c evalstring,
  // EV_EXIT.
  const execsLastCommand = settings.isCommand === true && !script.endsWith("\n");
  const run = (inner: TaskContext): Task =>
    withPipes(shell as ShellTask, inner, (task, session) => {
      let { stdin } = routes;
      if (input !== undefined && stdin === "stdin") stdin = input === "" ? DEV_NULL : { pipe: newPipe(session, input) };
      return advanceShell(
        { ...(task as ShellTask), replacesShell: execsLastCommand, typed, routes: { ...routes, stdin } },
        inner,
      );
    });
  return context.routes === undefined ? run(context) : withContext(context, { routes: undefined }, run);
}

/** The outermost shell keeps the pipes of all its descendants between two steps. While it runs, they are in the context. */
export function withPipes(task: Task, context: TaskContext, run: (task: Task, session: Session) => Task): Task {
  if (context.session !== undefined) return run(task, context.session);
  const pipes = task.kind === "shell" ? task.pipes : undefined;
  const session = newSession(pipes);
  context.session = session;
  const after = run(task.kind === "shell" && pipes !== undefined ? { ...task, pipes: undefined } : task, session);
  context.session = undefined;
  if (session.pipes.size === 0) return after;
  const savePipes = (process: Task): Task =>
    process.kind === "shell" ? { ...process, pipes: [...session.pipes] } : process;
  return after.kind === "exited" && after.orphans !== undefined
    ? { ...after, orphans: after.orphans.map(savePipes) }
    : savePipes(after);
}

/** Runs a shell and its children until they have to wait. */
export function advanceShell(shell: ShellTask, context: TaskContext): Task {
  return withPipes(
    shell,
    context,
    (task, session) => runSynchronously(createInterpreter(hostOf(context, session), session).advance(task)) as Task,
  );
}

/** Returns the earliest time at which the shell or one of its children resumes. */
export function shellNextAt(shell: ShellTask, nextAt: (task: Task) => Millis | undefined): Millis | undefined {
  let earliest = shell.deadline?.at;
  for (const task of [shell.child, ...shell.background]) {
    const at = task === undefined ? undefined : nextAt(task);
    if (at !== undefined && (earliest === undefined || at < earliest)) earliest = at;
  }
  return earliest;
}

function hostOf(context: TaskContext, session: Session): Host {
  const sessionBuiltIns: Host["builtIns"] = { [REPORT_STATE]: (call) => reportState(call, context) };
  return {
    files: filesIn(context),
    seed: context.chance,
    builtIns:
      context.detached === undefined
        ? sessionBuiltIns
        : { ...sessionBuiltIns, [ADOPT]: (call) => completedSteps(adoptJob(call, context)), sudo },
    moment: () => context.now,
    newPid: () => context.nextPid++,
    isForeign: (pid) =>
      context.processes().some((process) => process.pid === pid && "ownPid" in process && process.ownPid !== pid),
    locate: (name) => scriptAt(name, context) ?? programPath(name, context),
    signal: (process, name) => signalTask(process as Task, name, context),
    skip: (loop, shell) => collapseIdleLoop(loop, shell, context),
    stepsMax,
    negligibleMillis: 1,
    exhausted: (shell) => completedSteps(pause(shell, context)),
    print: (target, text) => completedSteps(deliver(context, target, text)),
    reportGap: (gap) => completedSteps(recordGap(context, gap)),
    open: (path, isAppended) => completedSteps(openForWriting(context, path, isAppended)),
    input: () => completedSteps(inputOf(context)),
    start: (launch) => completedSteps(startProcess(launch, context, session)),
    advance: (program) => completedSteps(context.tools.advance(program as Task, context)),
    detach: (_, node, begin) => completedSteps(runInBackground(node, () => runSynchronously(begin()) as Task, context)),
    drained: (shell) => completedSteps(shell.typed !== undefined && readNextCommand(shell, shell.typed, context)),
  };
}

/** The shell runs sudo's command itself, so that a job or a remote program is the same with and without it. */
function* sudo({ shell, args }: BuiltInCall): HostSteps<BuiltInOutcome> {
  const words = /^[\w/.]+$/.test(args[0] ?? "") ? args : nodeTools.sudo(["sudo", ...args]);
  if ("code" in words) return "declined";
  shell.frames.push({ kind: "run", words });
  return "continued";
}

function runInBackground({ body, source }: NodeOf<"background">, begin: () => Task, context: TaskContext): Task {
  const { isBehind = false } = context;
  context.isBehind = true;
  const task = unwrapSimpleCommand(begin(), body);
  context.isBehind = isBehind;
  const { became } = context;
  recordDetached(task, source, context);
  if (became === undefined || task.kind !== "exited") return task;
  // `ip netns exec` has returned, but the program that it started still runs, and `kill $!` must find it.
  const { command, until } = became;
  return { kind: "wait", pid: task.pid, exitCode: 0, until, periodMillis: undefined, since: context.now, command };
}

/** Creates or truncates the target of a redirection. Returns the error, if any. */
function openForWriting(context: TaskContext, target: string, isAppended: boolean): string | undefined {
  const { disk } = context;
  const path = realPath(disk, target);
  if (settingAt(disk, path) !== undefined) return undefined;
  const existing = isAppended && !isDirectory(disk, path) ? fileAt(disk, path) : undefined;
  return existing === undefined ? writeFile(context, path, "") : writeProblem(disk, path, 0);
}

/** On a node, a background program is also in the node's process table. */
function signalTask(task: Task, name: string, context: TaskContext): Task {
  const call = { words: ["kill", `-${name}`, String(task.pid)], stdin: "", workingDirectory: "/", environment: [] };
  if (context.detached?.some(({ pid }) => pid === task.pid) === true) appletNamed("kill", context)?.(call, context);
  return context.tools.signal(task, name, context, false);
}

/** How many steps of a loop's budget a program costs. */
const PROGRAM_STEPS = 20;

/**
 * Starts a command, with the shell's virtual files visible during the launch. Returns "blocked" if it must wait for
 * input from a pipe.
 */
function startProcess(launch: ProgramLaunch, context: TaskContext, session: Session): Process | NotStarted | "blocked" {
  const { nextPid, disk } = context;
  const { files } = launch;
  if (files !== null) {
    const machine: typeof disk.machine = (path) => {
      const text = get(files, path);
      return text === undefined ? disk.machine?.(path) : { kind: "file", text };
    };
    context.disk = { ...disk, machine };
  }
  try {
    const process = launchCommand(launch, context, session);
    session.steps += PROGRAM_STEPS;
    return process;
  } catch (error) {
    if (!isIncompleteInput(error)) throw error;
    context.nextPid = nextPid;
    return "blocked";
  } finally {
    if (files !== null) context.disk = { ...context.disk, machine: disk.machine ?? (() => undefined) };
  }
}

function launchCommand(launch: ProgramLaunch, context: TaskContext, session: Session): Task | NotStarted {
  const { words, routes, environment, workingDirectory } = launch;
  // A program that takes over a shell's PID replaces that shell.
  if (launch.pid !== undefined)
    context.newShells = context.newShells?.filter(({ pid, isSession }) => isSession || pid !== launch.pid) ?? [];
  const help = launch.isExec === true ? undefined : helpIn(words, context);
  if (help !== undefined) return runApplet(() => help, launch, context, session);
  const entersNamespaces = context.client !== undefined && /(?:^|\/)(?:nsenter|unshare)$/.test(words[0] ?? "");
  const needsOwnTask = launch.isExec === true || entersNamespaces || takesTime(words) || isBulk(words, context, routes);
  const applet = needsOwnTask ? undefined : appletAt(words[0] ?? "", context);
  if (applet !== undefined) return runApplet(applet, launch, context, session);
  const pid = launch.pid ?? context.nextPid++;
  return withContext(context, { workingDirectory, environment, routes }, (inner) =>
    inner.tools.launch(words, pid, inner),
  );
}

/** These applets read `stdin` even when they do not need it, so they must not wait for it or consume it. */
const PEEKS_AT_STDIN = /(?:^|\/)(?:curl|wget|ip|nsenter)$/;

/** Runs a program that ends at once, or only has to wait for the responses that it already has. */
function runApplet(applet: Program, launch: ProgramLaunch, context: TaskContext, session: Session): Task {
  const { words, routes, environment, workingDirectory } = launch;
  let input: string | undefined;
  const call: AppletCall = {
    words,
    workingDirectory,
    environment,
    get stdin() {
      if (routes.stdin === "stdin") return inputOf(context);
      const onlyPeeks = PEEKS_AT_STDIN.test(words[0] ?? "") && !words.includes("@-");
      return (input ??= onlyPeeks ? peek(session, routes.stdin).text : readAll(session, routes.stdin));
    },
  };
  const result = applet(call, context);
  const { stdout, stderr, code, continueInBackground, script, remote } = result;
  recordGapOfResult(context, result, words);
  recordOmissions(context, result, launch);
  recordProgramRead(context, words, stdout);
  deliver(context, routes.stdout, stdout);
  deliver(context, routes.stderr, stderr);
  if (remote !== undefined) return remoteTask(launch, remote, context.nextPid++, context);
  if (script !== undefined) {
    const pid = launch.pid ?? context.nextPid++;
    return withContext(context, { workingDirectory, environment, routes }, (inner) =>
      openShell(script, pid, inner, { interpreter: "ash" }),
    );
  }
  if (result.capture !== undefined) return captureTask(result.capture, routes, context.nextPid++);
  continueInBackground?.((text, stream = "stdout") => {
    if (stream === "stdout") recordProgramRead(context, words, text);
    deliver(context, routes[stream], text);
  });
  if (continueInBackground !== undefined) return attachedTask(words, context.nextPid++, context);
  return latencyTask(context, { words, routes, exitCode: code, newPid: () => context.nextPid++ }) ?? exited(0, code);
}

/** `program &`: the background process is the program itself, and signals to its pid reach it. */
function unwrapSimpleCommand(task: Task, body: Syntax): Task {
  if (task.kind !== "shell" || body.kind !== "simple" || task.frames.some(({ kind }) => kind !== "restore"))
    return task;
  return task.child === undefined ? task : { ...task.child, pid: task.pid };
}
