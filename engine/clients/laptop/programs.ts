// Programs such as kubectl, while the shell runs them. A command can wait for only one thing at a time, so when several programs
// wait, as in a pipeline, they take turns.
import { absolutePath } from "../../foundations/formats/path.ts";
import type { Command, CommandAnswer, CommandAsk, Inside } from "../library/command.ts";
import { omissionsIn } from "../../foundations/kernel/omissions.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import type { ProgramLaunch, Machine } from "../../foundations/posix/shell/host.ts";
import { takeAll, write } from "../../foundations/posix/shell/pipes.ts";
import { exited, type Process } from "../../foundations/posix/shell/state.ts";
import { now, type Steps } from "./io.ts";

/** It is never part of a world: the line's generator holds it, and is rerun if the world is restored. */
export interface Program extends Process {
  readonly launch: ProgramLaunch;
  readonly script: Command;
  at: IteratorResult<CommandAsk, number>;
  /** A program counts its streams from 0; these are their numbers in the line. */
  readonly streams: number[];
  /** Set while several programs wait: the deadline of this one's wait, and its response once that has arrived. */
  until?: number | undefined;
  answer?: CommandAnswer | undefined;
}

export interface Programs {
  /** The programs that wait, in the order of their pipeline. */
  readonly waiting: Set<Program>;
  /** How many streams the line has opened, and how often it has waited. */
  streams: number;
  waits: number;
  hasBackground: boolean;
  /** The directory that the command itself resolves paths in. */
  readonly home: string;
  /** Where the next lines go, if not to the laptop. */
  inside?: Inside;
}

const BLOCKING_REQUESTS: ReadonlySet<string> = new Set(["sleep", "request", "open", "call", "next"]);

export function* advanceProgram(program: Program, programs: Programs, machine: Machine): Steps<Process> {
  while (program.at.done !== true) {
    const request = program.at.value;
    const mayBlock = !programs.hasBackground && machine.session.yieldAt === Number.POSITIVE_INFINITY;
    let { answer } = program;
    yield* reportOmissions(request, program.launch);
    if (!BLOCKING_REQUESTS.has(request.kind)) answer = yield* handleImmediate(program, programs, machine, request);
    else if (mayBlock) answer ??= yield* handleBlocking(program, programs, request);
    else if (answer === undefined) programs.waiting.add(program);
    if (answer === undefined || machine.session.halted !== undefined) return program;
    Object.assign(program, { answer: undefined, until: undefined, at: program.script.next(answer) });
  }
  return exited(program.pid, program.at.value);
}

function* reportOmissions(request: CommandAsk, { words }: ProgramLaunch): Steps<void> {
  if (request.kind !== "print" && request.kind !== "write") return;
  for (const gap of omissionsIn(request.text, words)) yield { kind: "omission", gap };
}

/** Handles a request that takes no time. Returns undefined if the program needs input that has not arrived. */
function* handleImmediate(
  { launch, streams }: Program,
  programs: Programs,
  machine: Machine,
  request: CommandAsk,
): Steps<CommandAnswer | undefined> {
  const { routes, files, workingDirectory } = launch;
  if (request.kind === "stdin" && routes.stdin !== "stdin") {
    const text = takeAll(machine.session, routes.stdin);
    return text === undefined ? undefined : { kind: "file", text };
  }
  if (request.kind === "print") yield* write(machine, routes[request.to], request.text) as Steps<void>;
  else if (request.kind === "enter") programs.inside = request.inside;
  else if (request.kind === "not-simulated")
    return yield { ...request, gap: { ...request.gap, command: launch.words.join(" ") } };
  else if (request.kind === "feed") return yield { ...request, stream: streams[request.stream] ?? -1 };
  else if (!("path" in request) || request.kind === "edit") return yield request;
  else {
    const text = request.kind === "read" ? get(files, request.path) : undefined;
    if (text !== undefined) return { kind: "file", text };
    return yield programs.home === workingDirectory
      ? request
      : { ...request, path: absolutePath(workingDirectory, request.path) };
  }
  return { kind: "done" };
}

function* handleBlocking(program: Program, programs: Programs, request: CommandAsk): Steps<CommandAnswer> {
  programs.waits += 1;
  const signed = { asker: program.launch.words, ...request };
  const answer = yield signed.kind === "next" ? { ...signed, stream: program.streams[signed.stream] ?? -1 } : signed;
  if (opensStream(request, answer)) program.streams.push(programs.streams++);
  return answer;
}

export function opensStream(request: CommandAsk, answer: CommandAnswer): boolean {
  return (
    (request.kind === "open" || (request.kind === "call" && request.isStream === true)) && answer.kind !== "unreachable"
  );
}

/** How long to wait on one stream before checking the next. */
const TIME_SLICE_MILLIS = 250;

/** Waits for one of the programs: first for requests, which end soon, and then for streams and timers. */
export function* waitForOne(programs: Programs): Steps<void> {
  const waiters = [...programs.waiting].map((program) => ({ program, ask: program.at.value as CommandAsk }));
  programs.waiting.clear();
  const isTimed = waiters.some(
    ({ program, ask }) => program.until !== undefined || (waiters.length > 1 && timeoutOf(ask) !== undefined),
  );
  const startedAt = isTimed ? yield* now() : 0;
  for (const { program, ask } of isTimed ? waiters : [])
    program.until ??= startedAt + (timeoutOf(ask) ?? Number.POSITIVE_INFINITY);
  const untimed = waiters.find(({ ask }) => !isTimed || timeoutOf(ask) === undefined);
  if (untimed !== undefined) {
    untimed.program.answer = yield* handleBlocking(untimed.program, programs, untimed.ask);
    return;
  }
  const readers = waiters.filter(({ ask }) => ask.kind === "next");
  const end = Math.min(
    ...waiters.map(({ program }) => program.until ?? 0),
    readers.length > 1 ? startedAt + TIME_SLICE_MILLIS : Number.POSITIVE_INFINITY,
  );
  const chosen =
    readers[programs.waits % Math.max(1, readers.length)] ?? waiters.find(({ program }) => program.until === end);
  if (chosen === undefined) return;
  const answer = yield* handleBlocking(chosen.program, programs, withTimeout(chosen.ask, Math.max(0, end - startedAt)));
  if (answer.kind !== "timeout" && answer.kind !== "done") chosen.program.answer = answer;
  else
    for (const { program, ask } of waiters)
      if (program.until === end) program.answer = { kind: ask.kind === "sleep" ? "done" : "timeout" };
}

function timeoutOf(request: CommandAsk): number | undefined {
  if (request.kind === "sleep") return request.millis;
  return request.kind === "next" ? (request.timeoutMillis ?? Number.POSITIVE_INFINITY) : undefined;
}

function withTimeout(request: CommandAsk, millis: number): CommandAsk {
  if (request.kind === "sleep") return { ...request, millis };
  return request.kind === "next" && Number.isFinite(millis) ? { ...request, timeoutMillis: millis } : request;
}
