// After kubectl pkg/cmd/exec/exec.go, pkg/cmd/attach/attach.go.
import type { ApiResponse } from "../../../api/wire.ts";
import { chooseContainer } from "../workloads/container-choice.ts";
import {
  exitError,
  failureOf,
  failureOfResponse,
  messageOf,
  prefixFailure,
  commandError,
  failureError,
  commandUsageError,
} from "../../library/failure.ts";
import { boolFlag, listFlag, textFlag } from "../flags/flag-set.ts";
import { isFields, rowsAt, text, textAt, type Fields } from "../../library/json.ts";
import { attachablePod, containersOf } from "../workloads/pods-of.ts";
import {
  type StreamItem,
  nextStreamItem,
  printStderr,
  open,
  print,
  readStdin,
  type Session,
  type CommandSteps,
} from "../session.ts";
import { infosOf } from "../resources/visit.ts";
import { sessionArgument, splitSessionTrailer } from "../../../foundations/formats/client-session.ts";
import { restoreStatus } from "../../../foundations/formats/session-state.ts";
import {
  becomesShell,
  enterShell,
  enterClient,
  identityOf,
  isInteractiveClient,
  isInteractiveShell,
  programOf,
  type InteractiveTarget,
} from "./interactive.ts";
import { pathOf, type Info } from "../resources/info.ts";

/** The channels of a stream. Source: apimachinery pkg/util/remotecommand/constants.go. */
const STDIN = 0;
const STDERR = 2;
const ERROR = 3;

export function* runExec(session: Session): CommandSteps<number> {
  const { args, argsBeforeDash, flags } = session;
  const files = listFlag(flags, "filename");
  const name = argsBeforeDash === 0 ? undefined : args[0];
  if (argsBeforeDash < 0 && (args.length > 1 || (args.length > 0 && files.length > 0)))
    throw commandUsageError(
      "kubectl exec",
      "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead",
    );
  if (name === undefined && files.length === 0) throw commandError("pod, type/name or --filename must be specified");
  const command = argsBeforeDash < 0 ? [] : args.slice(argsBeforeDash);
  if (command.length === 0) throw commandError("you must specify at least one command for the container");
  const pod = yield* findPod(session, name);
  checkRunning(pod);
  const container = yield* chooseContainer(pod.object, textFlag(flags, "container"), boolFlag(flags, "quiet"));
  // Each line of an interactive session is an exec of its own, which must not reach a later container.
  const expected = session.invocation.environment["WORKBOOK_CONTAINER"];
  if (expected !== undefined && expected !== identityOf(pod, container).containerId)
    throw commandError(`unable to upgrade connection: container not found ("${container}")`);
  const tty = yield* setUpTty(session);
  const execution = { pod, container, command, stdin: boolFlag(flags, "stdin"), tty };
  if (isInteractiveClient(session, tty, command)) return yield* openClient(session, command, { pod, container });
  const shell = yield* findInteractiveShell(session, execution);
  if (shell === undefined) return yield* runInContainer(session, execution);
  const input = yield* enterShell({ pod, container, shell });
  return input === "" ? 0 : yield* runInContainer(session, { ...execution, input });
}

/** Starts a database client. If it shows a prompt, it gets the lines that are typed next. */
function* openClient(
  session: Session,
  command: readonly string[],
  target: Omit<InteractiveTarget, "shell">,
): CommandSteps<number> {
  const execution = { pod: target.pod, container: target.container, command, stdin: false, tty: false };
  const input = yield* readStdin();
  if (input !== "") return yield* runInContainer(session, { ...execution, stdin: true, input });
  const opened = yield* execute(session, { ...execution, command: [...command, sessionArgument({ state: {} })] });
  // Running it again reports why it could not start.
  if (opened.code !== 0 && opened.stdout + opened.stderr === "") return yield* runInContainer(session, execution);
  const { text, session: open } = splitSessionTrailer(opened.stdout);
  yield* printStderr(opened.stderr + (opened.code === 0 ? "" : `command terminated with exit code ${opened.code}\n`));
  yield { kind: "print", to: "stdout", text };
  if (open !== undefined) yield* enterClient(target, command, open);
  return opened.code ?? 1;
}

/** Returns the shell that will read the typed input, if the command is a shell or starts one. */
function* findInteractiveShell(session: Session, execution: ExecOptions): CommandSteps<readonly string[] | undefined> {
  const { command, tty } = execution;
  if (becomesShell(session, tty, command)) {
    const result = yield* execute(session, { ...execution, stdin: true, tty: false, input: "echo $0\n" });
    return result.stdout.trim().split("\n").slice(-1);
  }
  if (!isInteractiveShell(session, tty, command)) return undefined;
  const shell = programOf(command);
  // Runs a no-op, which fails if the container has no such shell.
  yield* runInContainer(session, { ...execution, command: [...shell, "-c", ":"], stdin: false });
  return shell;
}

/** Returns whether to allocate a remote terminal, which requires a local one. Source: exec.go SetupTTY. */
function* setUpTty(session: Session): CommandSteps<boolean> {
  const { flags, invocation } = session;
  if (!boolFlag(flags, "stdin") || !boolFlag(flags, "tty")) return false;
  if (invocation.hasTerminal !== false) return true;
  yield* warnOfMissingTerminal(session);
  return false;
}

function* warnOfMissingTerminal({ flags }: Session): CommandSteps<void> {
  if (!boolFlag(flags, "quiet"))
    yield* printStderr("Unable to use a TTY - input is not a terminal or the right kind of file\n");
}

export function checkRunning(pod: Info): void {
  const phase = textAt(pod.object, "status", "phase");
  if (phase === "Succeeded" || phase === "Failed")
    throw commandError(`cannot exec into a container in a completed pod; current phase is ${phase}`);
}

function* findPod(session: Session, name: string | undefined): CommandSteps<Info> {
  const filenames = listFlag(session.flags, "filename");
  const [info, ...others] = yield* infosOf(session, {
    args: name === undefined ? [] : [name],
    namespace: session.config.namespace,
    typeOfNames: "pods",
    ...(filenames.length > 0 ? { filenames, latest: true } : {}),
  });
  if (info === undefined) throw commandError("no resource found");
  if (others.length > 0) throw commandError("cannot exec into multiple objects at a time");
  return yield* attachablePod(session, info);
}

export interface ExecOptions {
  readonly pod: Info;
  readonly container: string;
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly tty: boolean;
  /** Text for standard input that does not come from the terminal. */
  readonly input?: string;
}

/** Runs a command in a container and prints what it prints; the result is its exit code. */
export function* runInContainer(session: Session, execution: ExecOptions): CommandSteps<number> {
  return yield* drainStream(yield* openExec(session, execution));
}

function* openExec(session: Session, execution: ExecOptions): CommandSteps<number> {
  const query: Record<string, string> = {
    command: execution.command.join("\0"),
    container: execution.container,
    stdout: "true",
  };
  if (execution.stdin) query["stdin"] = "true";
  if (execution.tty) query["tty"] = "true";
  else query["stderr"] = "true";
  const opened = yield* open(session, { method: "POST", path: pathOf(execution.pod, "exec"), query });
  checkUpgrade(opened.response);
  if (execution.stdin) yield* feedStdin(session, opened.stream, execution);
  return opened.stream;
}

/**
 * Throws if the stream was refused, quoting the message without the Status reason. Source: k8s.io/streaming
 * pkg/httpstream/spdy upgradeErrorMessage.
 */
function checkUpgrade({ code, body }: ApiResponse): void {
  if (code < 400) return;
  const message = (typeof body === "string" ? body : textAt(body, "message")).trim();
  throw commandError(`unable to upgrade connection: ${message === "" ? "empty server response" : message}`);
}

/** The captured output of a command in a container. */
export interface ExecOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
  /** The stream's final Status, for `checkExitStatus`. */
  readonly status: unknown;
}

/** Runs a command in a container and keeps what it prints. */
export function* execute(session: Session, execution: ExecOptions): CommandSteps<ExecOutput> {
  const stream = yield* openExec(session, execution);
  let stdout = "";
  let stderr = "";
  for (;;) {
    const event = yield* nextStreamItem(stream);
    const status = event.kind === "closed" ? event.status : errorOf(event);
    if (event.kind === "closed" || status !== undefined) return { stdout, stderr, code: exitCodeOf(status), status };
    if (event.kind !== "data") continue;
    if (event.channel === STDERR) stderr += event.text;
    else stdout += event.text;
  }
}

function errorOf(event: StreamItem): Fields | undefined {
  return event.kind === "data" && event.channel === ERROR ? statusOf(event.text) : undefined;
}

/**
 * Sends standard input. In the browser all input is known in advance; elsewhere it may arrive while the command runs.
 */
function* feedStdin(
  { invocation }: Session,
  stream: number,
  { input, tty }: Pick<ExecOptions, "input" | "tty">,
): CommandSteps<void> {
  if (input === undefined && invocation.hasTerminal !== undefined)
    return void (yield { kind: "type", stream, isTerminal: tty });
  const text = input ?? (yield* readStdin());
  if (text !== "") yield { kind: "feed", stream, channel: STDIN, text };
  yield { kind: "feed", stream, channel: CLOSE, text: String.fromCharCode(STDIN) };
}

/** The channel that says which other channel is closed. Source: apimachinery pkg/util/remotecommand, protocol v5. */
const CLOSE = 255;

function* drainStream(stream: number): CommandSteps<number> {
  for (;;) {
    const event = yield* nextStreamItem(stream);
    if (event.kind === "closed") return checkExitStatus(event.status);
    if (event.kind !== "data") continue;
    if (event.channel === ERROR) {
      const status = statusOf(event.text);
      if (status !== undefined) return checkExitStatus(status);
    } else yield* event.channel === STDERR ? printStderr(event.text) : print(event.text);
  }
}

function statusOf(json: string): Fields | undefined {
  try {
    const parsed = JSON.parse(json) as unknown;
    return isFields(parsed) ? parsed : undefined;
  } catch (caught) {
    if (caught instanceof SyntaxError) return undefined;
    throw caught;
  }
}

/**
 * Returns 0 on success. Otherwise throws the exit code, or the reason why the command did not run. Source: client-go
 * tools/remotecommand/errorstream.go.
 */
export function checkExitStatus(status: unknown): number {
  const code = exitCodeOf(status);
  if (code === 0) return 0;
  if (code > 0) throw exitError(`command terminated with exit code ${code}\n`, code);
  throw commandError(textAt(status, "message"));
}

/** Returns the exit code in a Status, or -1 if the command did not run. */
function exitCodeOf(status: unknown): number {
  if (!isFields(status) || status["status"] === "Success" || status["status"] === undefined) return 0;
  const code = rowsAt(status, "details", "causes").find((cause) => cause["reason"] === "ExitCode");
  return code === undefined ? -1 : Number(text(code["message"]));
}

export function* runAttach(session: Session): CommandSteps<number> {
  const { args } = session;
  if (args.length === 0) throw commandError("at least 1 argument is required for attach");
  if (args.length > 2)
    throw commandError(
      `expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(" ")}]`,
    );
  const [info] = yield* infosOf(session, {
    args,
    namespace: session.config.namespace,
    ...(args.length === 1 ? { typeOfNames: "pods" } : {}),
  });
  if (info === undefined) throw commandError("no resource found");
  const pod = yield* attachablePod(session, info);
  const phase = textAt(pod.object, "status", "phase");
  if (phase === "Succeeded" || phase === "Failed")
    throw commandError(`cannot attach a container in a completed pod; current phase is ${phase}`);
  const container = yield* attachedContainer(session, pod);
  const attaching = yield* withContainerTty(session, pod, container);
  if ((yield* attachInteractively(attaching, pod, { container })) !== undefined) return 0;
  return yield* attachTo(attaching, pod, container);
}

/** Drops --tty if the container has no terminal. Source: a run of kubectl 1.36.4. */
function* withContainerTty(session: Session, pod: Info, container: string): CommandSteps<Session> {
  const { flags } = session;
  const hasTty = containersOf(pod.object).some(({ name, tty }) => name === container && tty === true);
  if (hasTty || !boolFlag(flags, "tty")) return session;
  if (!boolFlag(flags, "quiet"))
    yield* printStderr(`error: Unable to use a TTY - container ${container} did not allocate one\n`);
  return { ...session, flags: { ...flags, given: new Map(flags.given).set("tty", ["false"]) } };
}

function* attachedContainer({ flags }: Session, pod: Info): CommandSteps<string> {
  try {
    return yield* chooseContainer(pod.object, textFlag(flags, "container"), boolFlag(flags, "quiet"));
  } catch (caught) {
    throw failureError(prefixFailure(failureOf(caught), "cannot attach to the container: "));
  }
}

function* printAttachNotice({ flags }: Session): CommandSteps<void> {
  if (boolFlag(flags, "quiet")) return;
  yield* printStderr(
    "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\n",
  );
  yield* printStderr("If you don't see a command prompt, try pressing enter.\n");
}

function* attachTo(session: Session, pod: Info, container: string): CommandSteps<number> {
  return yield* streamAttached(session, { pod, container, tty: yield* setUpTty(session) });
}

function* streamAttached(session: Session, options: Omit<ExecOptions, "command" | "stdin">): CommandSteps<number> {
  const { pod, container, tty } = options;
  const stdin = boolFlag(session.flags, "stdin");
  yield* printAttachNotice(session);
  const query: Record<string, string> = { container, stdout: "true" };
  if (stdin) query["stdin"] = "true";
  if (tty) query["tty"] = "true";
  else query["stderr"] = "true";
  const opened = yield* open(session, { method: "POST", path: pathOf(pod, "attach"), query });
  checkUpgrade(opened.response);
  if (stdin) yield* feedStdin(session, opened.stream, options);
  const code = yield* drainStream(opened.stream);
  if (tty) yield* print(sessionEndedMessage(session, pod, container));
  return code;
}

/** Source: kubectl 1.36, attach. */
function sessionEndedMessage({ flags }: Session, { name, namespace, object }: Info, container: string): string {
  if (boolFlag(flags, "quiet")) return "";
  const attachCommand = `'kubectl attach ${name} -c ${container} -n ${namespace} -i -t'`;
  if (rowsAt(object, "spec", "ephemeralContainers").every((ephemeral) => ephemeral["name"] !== container))
    return `Session ended, resume using ${attachCommand} command\n`;
  return `Session ended, the ephemeral container will not be restarted but may be reattached using ${attachCommand} if it is still running\n`;
}

/** In a shared PID namespace, the main process is not process 1. */
const MAIN_COMMAND_LINE = `${restoreStatus(0, { isHidden: true })}\ncat /proc/$$/cmdline`;

/**
 * Connects the browser's terminal to the container's shell or database client. The command line `after` runs when the
 * user leaves.
 * Returns "typing" if the session is now open, "over" if it has already ended, and undefined if it is not interactive.
 */
export function* attachInteractively(
  session: Session,
  pod: Info,
  {
    container,
    command,
    after,
  }: { readonly container: string; readonly command?: readonly string[]; readonly after?: string },
): CommandSteps<"typing" | "over" | undefined> {
  const { flags } = session;
  if (!boolFlag(flags, "stdin") || !isInteractiveShell(session, boolFlag(flags, "tty"), command ?? ["sh"]))
    return undefined;
  const readCommandLine = { pod, container, command: ["sh", "-c", MAIN_COMMAND_LINE], stdin: false, tty: false };
  const running = command ?? (yield* execute(session, readCommandLine)).stdout.split("\0").slice(0, -1);
  const isClient = isInteractiveClient(session, true, running);
  if (!isClient && !isInteractiveShell(session, true, running)) return undefined;
  const input = yield* readStdin();
  if (input !== "") {
    yield* warnOfMissingTerminal(session);
    yield* streamAttached(session, { pod, container, tty: false, input });
    return "over";
  }
  yield* printAttachNotice(session);
  const target = {
    pod,
    container,
    farewell: sessionEndedMessage(session, pod, container),
    ...(after === undefined ? {} : { after }),
  };
  if (isClient) return (yield* openClient(session, running, target)) === 0 ? "typing" : "over";
  yield* enterShell({ ...target, shell: programOf(running) });
  return "typing";
}

/** Attaches to a container; where that fails, its log is shown instead. */
export function* attachOrFollow(session: Session, pod: Info, container: string): CommandSteps<void> {
  try {
    yield* attachTo(session, pod, container);
  } catch (caught) {
    const reason = messageOf(failureOf(caught));
    yield* printStderr(`warning: couldn't attach to pod/${pod.name}, falling back to streaming logs: ${reason}\n`);
    yield* showLog(session, pod, container, {});
  }
}

/** Prints a container's log. `options` holds query parameters such as `follow`. */
export function* showLog(
  session: Session,
  pod: Info,
  container: string,
  options: Readonly<Record<string, string>>,
): CommandSteps<void> {
  const query = { container, ...options };
  const { stream, response } = yield* open(session, { method: "GET", path: pathOf(pod, "log"), query });
  if (response.code >= 400) throw failureError(failureOfResponse(response.code, response.body));
  if (typeof response.body === "string") return yield* print(response.body);
  for (;;) {
    const event = yield* nextStreamItem(stream);
    if (event.kind === "closed") return;
    if (event.kind === "data") yield* print(event.text);
  }
}
