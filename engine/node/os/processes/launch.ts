import { launchNsenter, launchUnshare } from "../shell/enter-namespaces.ts";
import { launchChroot } from "../shell/chroot.ts";
import { type File, fileAt, isDirectory, PLAIN_FILES } from "../files/file-system.ts";
import { filesIn } from "../files/host-files.ts";
import { MISSING } from "../../../foundations/posix/files/files.ts";
import { runSynchronously } from "../../../foundations/posix/tool.ts";
import { launchScript, scriptAt } from "./scripts.ts";
import { launchTimeout, parseIntervalMillis } from "./timeout.ts";
import { isBulk } from "../applets/is-bulk.ts";
import { nodeTools } from "../system/node-tools.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { PLACEHOLDER, SKIPPED_PROGRAM } from "../../applications/images/placeholder.ts";
import { appletNamed, hasProgram, isProgramPath, SHELLS } from "../applets/applets.ts";
import { attachedTask, isFollowing, latencyTask } from "../shell/latency.ts";
import { endlessPing } from "../applets/endless-ping.ts";
import { followFile } from "../applets/follow-file.ts";
import { listeningNetcat } from "../applets/netcat.ts";
import { openSession } from "./client-session.ts";
import { shellArguments } from "../../../foundations/posix/shell/open.ts";
import { captureTask } from "../shell/capture-task.ts";
import { busyTask } from "../shell/busy-loop.ts";
import { remoteTask } from "../shell/remote.ts";
import { STANDARD_DESCRIPTORS } from "../../../foundations/posix/shell/state.ts";
import { attributeGaps, emit, emitProblem, isCaptured, recordGapOfResult, recordOmissions } from "./output.ts";
import { recordProgramRead } from "./record-read.ts";
import type { AppletResult } from "./applet-call.ts";
import { configureFromEnvironment } from "../../applications/images/configure.ts";
import { openServer } from "./server.ts";
import { openShell } from "../shell/shell.ts";
import { openInput } from "../shell/interactive-shell.ts";
import { type TaskContext, exited, type LaunchProblem, type Task, withContext } from "./task.ts";
import { inputOf } from "./pending-input.ts";
import { launchImageServer } from "./launch-server.ts";
import { sessionKindOf } from "../../../foundations/formats/session-state.ts";
import { helpIn } from "./help.ts";

/** Starts a program in a container, or returns the reason why it cannot be executed. */
export function launch(words: readonly string[], pid: number, context: TaskContext): Task | LaunchProblem {
  const [path = "", ...args] = words;
  const name = path.slice(path.lastIndexOf("/") + 1);
  const script = scriptAt(path, context);
  if (script !== undefined) return launchScript(script, args, pid, context);
  const problem = programProblem(path, name, context);
  if (problem !== undefined) return launchPlaceholder(words, pid, context) ?? problem;
  const help = helpIn(words, context);
  return help === undefined ? launchInstalled(name, words, pid, context) : finishApplet([], pid, help, context);
}

function launchInstalled(
  name: string,
  words: readonly string[],
  pid: number,
  context: TaskContext,
): Task | LaunchProblem {
  const args = words.slice(1);
  if (name === "busybox") return launchBusyBox(args, pid, context);
  if (SHELLS.includes(name)) return launchShell(words, pid, context);
  const started = launchImageServer(name, args, pid, context) ?? openSession(words, pid, context);
  if (started !== undefined) {
    attributeGaps(context, context.servers[name]?.name ?? name);
    return started;
  }
  if (name === "timeout") return launchTimeout(args, pid, context);
  const bulk = isBulk(words, context, context.routes) ? nodeTools.launchBulk(name, args, pid, context) : undefined;
  if (bulk !== undefined) return bulk;
  const waiting = LONG_RUNNING_LAUNCHERS[name]?.(args, pid, context) ?? launchWait(name, args, pid, context);
  return waiting ?? launchApplet(name, words, pid, context);
}

function launchBusyBox(words: readonly string[], pid: number, context: TaskContext): Task | LaunchProblem {
  const [name] = words;
  if (name === undefined) return launch(["busybox", "--help"], pid, context);
  // These start other programs, which they find by the PATH.
  const isBusyBoxCall = ![...SHELLS, "timeout"].includes(name);
  return withContext(context, { isBusyBoxCall }, (inner) => launch(words, pid, inner));
}

function launchApplet(name: string, words: readonly string[], pid: number, context: TaskContext): Task {
  const call = {
    words: [name, ...words.slice(1)],
    get stdin() {
      return inputOf(context);
    },
    workingDirectory: context.workingDirectory,
    environment: context.environment,
  };
  const printed = appletNamed(name, context)?.(call, context);
  if (printed?.remote !== undefined) {
    const { routes = STANDARD_DESCRIPTORS, environment, workingDirectory } = context;
    return remoteTask({ words: call.words, environment, workingDirectory, routes }, printed.remote, pid, context);
  }
  return printed === undefined ? exited(pid, 127) : finishApplet(words, pid, printed, context);
}

/** In a placeholder image, an unknown main program becomes the placeholder server, and any other succeeds with a notice. */
function launchPlaceholder(words: readonly string[], pid: number, context: TaskContext): Task | undefined {
  const program = context.servers[PLACEHOLDER];
  if (program === undefined) return undefined;
  const isMain = !isCaptured(context.routes) && (pid === 1 || context.processes().length === 0);
  const skipped = `workbook: not simulated: ${words[0] ?? ""} ${SKIPPED_PROGRAM}`;
  // A step that runs to completion, unlike a server, is expected to leave a result.
  if (isMain && words[0] !== PLACEHOLDER && program.exitAfterMillis !== undefined) emitProblem(context, `${skipped}\n`);
  if (isMain)
    return openServer(
      {
        ...configureFromEnvironment(program, context.environment),
        ports: program.ports.filter(({ port }) => !context.takenPorts(pid).includes(port)),
      },
      pid,
      context,
    );
  emitProblem(context, `${skipped}\n`);
  return exited(pid, 0);
}

/** Emits an applet's output and returns its task, which may keep running or wait out the latency of its requests. */
function finishApplet(words: readonly string[], pid: number, printed: AppletResult, context: TaskContext): Task {
  recordGapOfResult(context, printed, words);
  recordOmissions(context, printed, { words, workingDirectory: context.workingDirectory });
  recordProgramRead(context, words, printed.stdout);
  emit(context, "stdout", printed.stdout);
  emit(context, "stderr", printed.stderr);
  if (printed.script !== undefined)
    return openShell(printed.script, pid, context, { input: context.stdin, interpreter: "ash" });
  if (printed.capture !== undefined) return captureTask(printed.capture, context.routes ?? STANDARD_DESCRIPTORS, pid);
  // As a container's command, top keeps running.
  if (pid === 1 && words.join(" ").endsWith("top")) return attachedTask(words, pid, context);
  if (printed.continueInBackground !== undefined) return keepRunning(words, pid, printed.continueInBackground, context);
  return latencyTask(context, { words, exitCode: printed.code, newPid: () => pid }) ?? exited(pid, printed.code);
}

/** Keeps a program running until it is signaled. */
function keepRunning(
  words: readonly string[],
  pid: number,
  continueInBackground: NonNullable<AppletResult["continueInBackground"]>,
  context: TaskContext,
): Task {
  const recorded: typeof continueInBackground = (print) =>
    continueInBackground((text, stream = "stdout") => {
      if (stream === "stdout") recordProgramRead(context, words, text);
      print(text, stream);
    });
  if (context.lasting === undefined) recorded((text, stream = "stdout") => emit(context, stream, text));
  else context.lasting.push(recorded);
  return attachedTask(words, pid, context);
}

/** Programs that run until they are signaled, given certain arguments. */
const LONG_RUNNING_LAUNCHERS: Readonly<Record<string, typeof followFile>> = {
  tail: followFile,
  ping: endlessPing,
  nc: listeningNetcat,
  chroot: launchChroot,
  // A node has these two among its own programs.
  nsenter: (args, pid, context) => (context.client === undefined ? undefined : launchNsenter(args, pid, context)),
  unshare: (args, pid, context) => (context.client === undefined ? undefined : launchUnshare(args, pid, context)),
};

function isCopiedProgram(file: File | undefined): boolean {
  return file?.text === "" && file.sizeBytes > 0 && file.mode === 0o755;
}

/** Of an image's programs, only its own server may be in the root directory. */
function isInstalledAt(path: string, { servers }: TaskContext): boolean {
  if (Object.hasOwn(servers, path)) return true;
  return path.lastIndexOf("/") === 0 ? Object.hasOwn(servers, path.slice(1)) : isProgramPath(path);
}

function programProblem(path: string, name: string, context: TaskContext): LaunchProblem | undefined {
  const fullPath = absolutePath(context.workingDirectory, path);
  if (
    hasProgram(name, context) &&
    (isProgramPath(path) || Object.hasOwn(context.servers, path) || isInstalledAt(fullPath, context))
  )
    return undefined;
  if (path.includes("/") && isDirectory(context.disk, fullPath))
    return { problem: "Permission denied", code: 126, isDirectory: true };
  if (path.includes("/") && isCopiedProgram(fileAt(context.disk, fullPath)))
    return { problem: "not simulated: running a copy of a program", code: 126 };
  if (path.includes("/") && (fileAt(context.disk, fullPath) !== undefined || PLAIN_FILES.includes(path)))
    return { problem: "Permission denied", code: 126 };
  return { problem: "not found", code: 127 };
}

/** Whether a shell without a script reads commands as they arrive, from an exec or from the container's terminal. */
function isInteractive({ typing, hasTerminal, stdin, routes }: TaskContext): boolean {
  return (
    stdin === undefined && (routes?.stdin ?? "stdin") === "stdin" && (typing !== undefined || hasTerminal === true)
  );
}

function launchShell(words: readonly string[], pid: number, context: TaskContext): Task {
  const { newShells = [] } = context;
  const session = words.map(sessionKindOf).at(-1);
  const isSession = session === "own";
  const command = words.slice(0, isSession ? 1 : undefined).join(" ");
  if (session !== "attached")
    context.newShells = [...newShells, { pid, command, uid: context.user?.uid ?? 0, isSession }];
  try {
    return openShellWithArguments(words, pid, context);
  } finally {
    context.newShells = newShells;
  }
}

function openShellWithArguments(words: readonly string[], pid: number, context: TaskContext): Task {
  const [interpreter = ""] = words;
  const parsed = shellArguments(words);
  const refuse = (problem: string): Task => {
    emitProblem(context, `sh: ${problem}\n`);
    return exited(pid, 2);
  };
  if ("problem" in parsed) return refuse(parsed.problem);
  const { from, source } = parsed;
  const options = { ...parsed, interpreter, input: context.stdin };
  if (from === "text")
    return openShell(source, pid, context, {
      ...options,
      isCommand: true,
      isAttached: sessionKindOf(source) === "attached",
    });
  if (from === "input" && isInteractive(context))
    return openShell("", pid, context, { ...options, typed: openInput(interpreter, context) });
  const input = from === "input" ? inputOf(context) : undefined;
  if (input === "" && context.detached !== undefined) {
    emitProblem(
      context,
      `${interpreter}: not simulated: an interactive shell here; give a command with -c, or after logging in type the line by itself\n`,
    );
    return exited(pid, 1);
  }
  if (input !== undefined) return openShell(input, pid, context, { ...options, input: "" });
  const files = filesIn(context);
  const path = absolutePath(context.workingDirectory, source);
  const text = runSynchronously(files.read(path));
  return text === undefined
    ? refuse(`can't open '${source}': ${files.readProblem?.(path) ?? MISSING}`)
    : openShell(text, pid, context, options);
}

function sleepProblem(args: readonly string[]): string | undefined {
  const invalid = args.find((word) => Number.isNaN(parseIntervalMillis(word)));
  if (invalid === undefined) return args.length === 0 ? "missing operand" : undefined;
  return /^--|^[\d.]+e/.test(invalid) ? `not simulated: ${invalid}` : `invalid number '${invalid}'`;
}

function launchWait(name: string, args: readonly string[], pid: number, context: TaskContext): Task | undefined {
  const command = [name, ...args].join(" ");
  const wait = { kind: "wait", pid, exitCode: 0, periodMillis: undefined, since: context.now, command } as const;
  // With `stdin` and `tty`, a container that runs cat waits for its terminal.
  if (command === "cat" && pid === 1 && context.hasTerminal === true) return { ...wait, until: undefined };
  if (name === "sleep") {
    if (args[0] === "infinity" || args[0] === "inf") return { ...wait, until: undefined };
    const problem = sleepProblem(args);
    if (problem !== undefined) {
      emitProblem(context, `sleep: ${problem}\n`);
      return exited(pid, 1);
    }
    const total = args.reduce((sum, word) => sum + parseIntervalMillis(word), 0);
    return { ...wait, until: context.now + Math.trunc(total) };
  }
  if (name === "yes" && isCaptured(context.routes))
    return openShell('while :; do echo "${*:-y}"; done', pid, context, { positional: args });
  if (name === "yes") return busyTask(pid, command, context);
  if (name === "tail" && isFollowing(args)) {
    if (!args.includes("/dev/null"))
      emitProblem(context, `tail: not simulated: ${args.join(" ")}; it prints nothing\n`);
    return { ...wait, until: undefined };
  }
  return undefined;
}
