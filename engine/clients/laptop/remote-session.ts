// An interactive session in a container or on a node, as after `kubectl exec -it web -- sh` or `ssh worker-1`.
// Not modeled: programs there that read typed input, other than database clients.
import { refuseUnsimulated } from "../library/not-simulated.ts";
import { opensStream } from "./programs.ts";
import type { Steps } from "./io.ts";
import { ADOPT, type LineOutput } from "../../foundations/posix/remote.ts";
import type { Command, CommandAnswer, CommandAsk, Inside, ShellMemory } from "../library/command.ts";
import { type OpenSession, splitSessionTrailer } from "../../foundations/formats/client-session.ts";
import { afterTurn, clientCommand, turnArgument } from "./session-client.ts";
import { EXIT_COMMAND, nestedShell, outermost, scriptFor } from "./nested-shell.ts";
import {
  type AttachedLine,
  REPORT_STATE,
  restoreStatus,
  splitStateReport,
} from "../../foundations/formats/session-state.ts";
import { commandsToReplay, computedNamesIn, mayExit, setsTrap } from "./session-state.ts";
import { quotedWords } from "../../foundations/posix/tool.ts";
import { HISTORY_SEPARATOR, HISTORY_VARIABLE } from "../../foundations/posix/shell/built-ins/history.ts";

/** An answer records the pauses between its lines in this form, so such a line runs on the laptop and takes exactly its time. */
const SLEEP_COMMAND = /^\s*sleep\s+\d+(?:\.\d+)?[smh]?\s*$/;

const EARLIER_JOB = /\$!|(?:^|;)\s*(?:jobs|wait|kill %)/;

/** The errors of ssh and kubectl for a lost connection. */
const SSH_DISCONNECTED = /^(?:ssh: connect|client_loop:)/;
const KUBECTL_DISCONNECTED = /^(?:error: (?:unable to upgrade|Internal error)|Error from server|The connection)/;

/** The errors of kubectl for a container that has ended. */
const CONTAINER_GONE =
  /unable to upgrade connection: container not found|^Error from server \(NotFound\): pods|cannot exec into a container in a completed pod|container is in CONTAINER_EXITED/;

/** A line after which the container may be about to end. */
const MAY_STOP_CONTAINER = /\bkill\b.* (?:1\b|\$\()|\b(?:pkill|killall|stop|quit|shutdown)\b/i;

/** When PID 1 ends, the kernel sends SIGKILL to every other process of the container. */
const KILLED = 137;

function* printExitMessage({ farewell }: Inside, status: number): Command {
  const text = farewell ?? (status > 0 ? `command terminated with exit code ${status}\n` : "");
  if (text !== "") yield { kind: "print", to: "stderr", text };
  return status;
}

/** Builds the ssh or kubectl command line that runs a typed line in the session. */
function remoteCommandLine(
  line: string,
  inside: Inside,
  { status, ...marks }: { readonly status: number } & AttachedLine,
): string {
  const { words, containerId } = outermost(inside);
  if (words[0] === "ssh" && SLEEP_COMMAND.test(line)) return line;
  const usesEarlierJobs = words[0] !== "ssh" && EARLIER_JOB.test(line) && !/[^&>]&(?![&>])/.test(line);
  const notice = "echo 'sh: not simulated: the jobs of earlier lines here; find them with ps' >&2";
  const attached = { ...marks, ...(inside.outer && { isNested: true as const }) };
  const script = scriptFor(
    inside,
    [...(usesEarlierJobs ? [notice] : []), restoreStatus(status, isAttached(inside) ? attached : undefined), line].join(
      "\n",
    ),
  );
  return `${containerId === undefined ? "" : `WORKBOOK_CONTAINER=${containerId} `}${quotedWords([...words, script])}`;
}

/** kubectl has a closing message only when it has attached. */
function isAttached(inside: Inside): boolean {
  const { words, farewell } = outermost(inside);
  return words[0] !== "ssh" && farewell !== undefined;
}

interface SessionContext {
  readonly memory: ShellMemory;
  readonly inside: Inside;
  readonly history: readonly string[] | undefined;
}

/**
 * Runs a line typed in the session. Each line gets a new remote shell, which first replays the state-changing commands
 * of earlier lines.
 */
export function* runSessionLine(
  line: string,
  { memory, inside, history }: SessionContext,
  run: (line: string) => Command,
): Command {
  const { inside: _left, ...outside } = memory;
  function* saveSession(next: Inside | undefined, status: number): Command {
    yield { kind: "keep", memory: { ...outside, status, ...(next === undefined ? {} : { inside: next }) } };
    return status;
  }
  function* returnToLaptop(status: number): Command {
    yield* saveSession(undefined, status);
    return yield* endSession(outermost(inside), status, run);
  }
  const leaveShell = (code: number): Command =>
    inside.outer === undefined ? returnToLaptop(code) : saveSession(inside.outer, code);
  const client = clientCommand(line, inside);
  const code = client === undefined ? exitCodeIn(line, memory.status) : undefined;
  if (code !== undefined && !watchesEveryLine(inside)) return yield* leaveShell(code);
  const command = code === undefined ? line : `exit ${code}`;
  const nested = nestedShell(line, inside);
  const observed = newObservations(client === undefined ? undefined : "");
  const remoteLine = remoteCommandLine(
    scriptOf(nested === undefined ? command : ":", inside, client),
    nested ?? withHistory(inside, history),
    { status: memory.status, typed: echoOf(line, inside) },
  );
  const status = yield* relayCommand(run(remoteLine), observed, inside);
  if (yield* hasEnded({ line, inside, status }, observed, run)) return yield* returnToLaptop(KILLED);
  if (hasExited(command, observed)) return yield* leaveShell(status);
  const session = yield* printClientOutput(observed);
  const next =
    client === undefined ? afterLine({ line, inside, status }, observed, nested) : afterTurn(inside, client, session);
  return yield* next === undefined
    ? returnToLaptop(status)
    : saveSession(observed.isDisconnected ? undefined : next, status);
}

/** Undefined unless the line is only `exit`. */
function exitCodeIn(line: string, status: number): number | undefined {
  const match = EXIT_COMMAND.exec(line);
  return match === null ? undefined : Number(match[1] ?? status);
}

function scriptOf(line: string, inside: Inside, client: string | undefined): string {
  return client === undefined
    ? withStateReport(line, inside)
    : `${client} ${quotedWords([turnArgument(line, inside)])}`;
}

/** A password is not echoed. */
function echoOf(line: string, { client }: Inside): string {
  return client?.state.awaits === undefined ? line : "";
}

/** A shell that has not reached the report after its line has exited. A client's line has no report. */
function hasExited(line: string, { report, capturedOutput, isDisconnected }: LineObservations): boolean {
  return report === undefined && capturedOutput === undefined && !isDisconnected && mayExit(line);
}

/** Returns the client's session, if it goes on. */
function* printClientOutput({ capturedOutput = "" }: LineObservations): Steps<OpenSession | undefined> {
  const { text, session } = splitSessionTrailer(capturedOutput);
  if (text !== "") yield { kind: "print", to: "stdout", text };
  return session;
}

/** An attached container ends with its session. Its exit code is not sent to an attached client. */
function* endSession(first: Inside, status: number, run: (line: string) => Command): Command {
  if (!isAttached(first)) return yield* printExitMessage(first, status);
  const lastLine = remoteCommandLine(":", { ...first, lines: [] }, { status, exitCode: status });
  yield* relayCommand(run(lastLine), newObservations(""), first);
  yield* printExitMessage(first, 0);
  return first.after === undefined ? 0 : yield* run(first.after);
}

/** A container's log needs each prompt, and an EXIT trap must run when the session ends, but not after each line. */
function watchesEveryLine(inside: Inside): boolean {
  return isAttached(inside) || inside.lines.some(setsTrap);
}

function newObservations(capturedOutput: string | undefined): LineObservations {
  return { jobs: [], isDisconnected: false, isGone: false, streams: 0, capturedOutput };
}

function withHistory(inside: Inside, history: SessionContext["history"]): Inside {
  if (history === undefined) return inside;
  return {
    ...inside,
    lines: [...inside.lines, `${HISTORY_VARIABLE}=${quotedWords([history.join(HISTORY_SEPARATOR)])}`],
  };
}

function withStateReport(line: string, inside: Inside): string {
  const names = computedNamesIn(line);
  const needsReport = names.length > 0 || watchesEveryLine(inside) || mayExit(line) || setsTrap(line);
  return needsReport ? `${line}\n${[REPORT_STATE, ...names].join(" ")}` : line;
}

interface CompletedLine {
  readonly line: string;
  readonly inside: Inside;
  readonly status: number;
}

function afterLine(
  { line, inside, status }: CompletedLine,
  { jobs, report }: LineObservations,
  nested: Inside | undefined,
): Inside {
  if (nested !== undefined && status === 0) return nested;
  // The node may give a new job the pid of one that has ended.
  const adoptions = jobs.map((pid) => `${ADOPT} ${pid}`);
  const earlier = inside.lines.filter((replayed) => !adoptions.includes(replayed));
  return {
    ...inside,
    lines: [...earlier, ...new Set(adoptions), ...commandsToReplay(line, status, report === "" ? undefined : report)],
  };
}

/** Whether the container had ended before the line, or has ended because of it. */
function* hasEnded(
  { line, inside, status }: CompletedLine,
  observed: LineObservations,
  run: (line: string) => Command,
): Steps<boolean> {
  if (observed.isGone)
    yield { kind: "print", to: "stderr", text: "workbook: this line did not run, because the container had ended\n" };
  if (
    observed.isGone ||
    inside.words[0] === "ssh" ||
    inside.client !== undefined ||
    (status !== KILLED && !MAY_STOP_CONTAINER.test(line))
  )
    return observed.isGone;
  const later: LineObservations = { ...observed, jobs: [] };
  return (
    (yield* relayCommand(run(remoteCommandLine("sleep 2", outermost(inside), { status: 0 })), later, inside)) ===
      KILLED || later.isGone
  );
}

/** The events that `relayCommand` observes while a line runs. */
interface LineObservations {
  /** The pids that the line has left running on a node. */
  readonly jobs: number[];
  isDisconnected: boolean;
  isGone: boolean;
  /** How many streams have been opened. Each command counts its own from 0. */
  streams: number;
  capturedOutput: string | undefined;
  /** The script that restores what the line has computed. */
  report?: string;
}

/**
 * Runs a command, and hides kubectl's message about the exit code. Collects standard output in `capturedOutput`, if
 * that is set.
 */
function* relayCommand(running: Command, observed: LineObservations, { words }: Inside): Command {
  const { streams } = observed;
  let farewell = "";
  let step = running.next();
  while (step.done !== true) {
    const request =
      step.value.kind === "next"
        ? { ...step.value, stream: streams + step.value.stream }
        : withoutReport(step.value, observed);
    let response: CommandAnswer = { kind: "done" };
    const isHidden =
      request.kind === "print" &&
      request.to === "stderr" &&
      handleSessionError(request.text, observed, words[0] === "ssh");
    if (request.kind === "print" && request.to === "stdout" && observed.capturedOutput !== undefined)
      observed.capturedOutput += request.text;
    else if (request.kind === "keep") yield* refuseInnerSession(request.memory);
    else if (!isHidden) response = yield request;
    farewell ||= closingMessageFor(response, words);
    observed.jobs.push(...jobsIn(response));
    observed.streams += Number(opensStream(request, response));
    step = running.next(response);
  }
  if (farewell !== "") {
    observed.isDisconnected = true;
    yield { kind: "print", to: "stderr", text: farewell };
  }
  return step.value;
}

function* refuseInnerSession({ inside }: ShellMemory): Steps<void> {
  if (inside !== undefined)
    yield* refuseUnsimulated("kubectl", "a session within this one; exit first, or give a command");
}

/** Moves the shell's report from the output to `observed`. */
function withoutReport(request: CommandAsk, observed: LineObservations): CommandAsk {
  if (request.kind !== "print" || request.to !== "stdout") return request;
  const { text, script } = splitStateReport(request.text);
  if (script !== undefined) observed.report = script;
  return { ...request, text };
}

/** Records whether an error means that the session has ended. Returns true if the error should be hidden. */
function handleSessionError(error: string, observed: LineObservations, isSsh: boolean): boolean {
  const isGone = !isSsh && CONTAINER_GONE.test(error);
  observed.isGone ||= isGone;
  observed.isDisconnected ||= (isSsh ? SSH_DISCONNECTED : KUBECTL_DISCONNECTED).test(error);
  return isGone || error.startsWith("command terminated with exit code");
}

/** Returns ssh's closing message if the response reports that the node is shutting down. */
function closingMessageFor(response: CommandAnswer, [program, host = ""]: readonly string[]): string {
  const isLast =
    program === "ssh" && response.kind === "reply" && (response.message as Partial<LineOutput>).endsSession === true;
  return isLast ? `Connection to ${host} closed by remote host.\nConnection to ${host} closed.\n` : "";
}

function jobsIn(response: CommandAnswer): readonly number[] {
  return response.kind === "reply" ? ((response.message as { readonly jobs?: readonly number[] }).jobs ?? []) : [];
}
