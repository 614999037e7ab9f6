import { beginVisit, describeExchange } from "./accesses.ts";
import { gapNote } from "../../foundations/kernel/not-simulated.ts";
import type { FromServer } from "../../api/wire.ts";
import type { Birth, Effect, Millis, Moment, Outcome, Process } from "../../foundations/kernel/process.ts";
import { set } from "../../foundations/kernel/sorted-map.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import { handleFileRequest } from "./command-files.ts";
import {
  applyJobReport,
  sendJobCommand,
  type JobMessage,
  type JobState,
  reportToWatchers,
  startJob,
} from "./command-jobs.ts";
import { closeStreamEffect, type Stream, appendToStream } from "./command-streams.ts";
import { modifiedTimeOf } from "./file-times.ts";
import {
  type Command,
  type CommandAnswer,
  type CommandAsk,
  type Invocation,
  placeOfCall,
  type ShellMemory,
} from "./command.ts";
import { resume, type Standing, type WaitingScripts } from "../../api-client/conversation.ts";
import { type CommandSettings, certificateRejection } from "./command-settings.ts";
import { clientIdentityOf } from "./client-identity.ts";
import {
  CONNECTION_CHANNEL,
  dialFailure,
  isPlainHttp,
  listen,
  type LocalConnection,
  localUrl,
  serverAt,
  TUNNEL_SCHEME,
} from "./listeners.ts";
import { stubHostRequest } from "./host-stubs.ts";
import { asCaller } from "../../api-client/requests.ts";
import { requestIn, type RequestLog, withLoggedResponse } from "./sent-requests.ts";
import { logWrite, receiveWrites, sendWrites, type SharedWrites } from "./shared-files.ts";

/** The state of a running or finished command: what it was asked, what it was answered, what it printed. */
export interface CommandState extends JobState, RequestLog {
  readonly answers: readonly CommandAnswer[];
  /** What the next line shall find, where this one has changed it. */
  readonly memory?: ShellMemory;
  readonly printed: readonly Printed[];
  /** The text that an editor was opened on for which the learner has saved nothing yet. */
  readonly opened?: OpenedText;
  readonly waitingFor: Waiting | undefined;
  readonly streams: readonly Stream[];
  /** The number of the next exchange. */
  readonly exchanges: number;
}

export interface OpenedText {
  readonly path: string;
  readonly text: string;
}

export interface Printed {
  readonly to: "stdout" | "stderr";
  readonly text: string;
  readonly at: Millis;
}

type Waiting =
  | { readonly kind: "response"; readonly exchange: number; readonly opens: boolean }
  | { readonly kind: "reply"; readonly exchange: number }
  | { readonly kind: "stream"; readonly stream: number }
  | { readonly kind: "sleep"; readonly hearsInterrupt: boolean };

export type CommandMessage =
  | FromServer
  | JobMessage
  | { readonly kind: "wake"; readonly key: string }
  | { readonly kind: "refused" }
  /** What a server says that speaks another protocol than the API's. */
  | { readonly kind: "other"; readonly id: number }
  /** The learner pressed Ctrl-C. */
  | { readonly kind: "interrupt" };

/** Exit code after Ctrl-C: 128 + SIGINT. Source: POSIX shell convention, bash(1) "EXIT STATUS". */
export const INTERRUPTED_EXIT_CODE = 130;

/** How many questions one command may ask; a runaway loop ends with a message. */
export const QUESTIONS_MAX = 20_000;

/**
 * The process that a command line runs in. `interpret` is the shell: it turns the line into one command script. The script
 * waits for its answer between two steps. Where it does not it is run again up to the same place: see conversation.ts. Printing and files are answered at once, so only what takes
 * time or another process costs a step.
 */
export function commandHost(
  interpret: (line: string, invocation: Invocation) => Command,
): Process<CommandState, CommandMessage | LocalConnection | SharedWrites> {
  const host: Host = { interpret, waiting: new WeakMap() };
  return {
    name: "command",
    start: (birth) => sendWrites(undefined, go(host, running(host, initialState(birth)), birth)),
    step: (state, message, moment) => {
      if (message.kind === "shared-writes")
        return sendWrites(state, { state: receiveWrites(state, message), effects: [] });
      const { received, passed } = passThroughTunnel(state, message, moment);
      const outcome = sendWrites(state, hear(host, { state, message: received, moment }));
      const heard = passed === undefined ? outcome : { ...outcome, effects: [passed, ...outcome.effects] };
      if (heard.state.watchers === undefined) return heard;
      const told = reportToWatchers(heard.state);
      return { state: told.state, effects: [...heard.effects, ...told.effects] };
    },
  };
}

/** `kubectl port-forward` passes requests and responses on unread. Its script hears only of connections and errors. */
function passThroughTunnel(
  state: CommandState,
  message: CommandMessage | LocalConnection,
  { from }: Moment,
): { readonly received: CommandMessage; readonly passed?: Effect } {
  if (message.kind === "stream" && message.tunneled !== undefined) {
    const { client, id, content: answer } = message.tunneled;
    return { received: message, passed: { kind: "send", to: client, message: { kind: "connected", id, answer } } };
  }
  if (message.kind !== "local-connection") return { received: message };
  const { id, port, exchange: content } = message;
  const { tunnel, address = "" } = state.listening?.find(({ url }) => url === localUrl(port)) ?? {};
  const data = { kind: "stream", id: state.streams[tunnel?.stream ?? 0]?.exchange ?? 0, text: "" } as const;
  const passed: Effect =
    tunnel === undefined || state.exitCode !== undefined
      ? { kind: "send", to: from, message: { kind: "connected", id, answer: { kind: "refused" } } }
      : {
          kind: "send",
          to: address,
          message: { ...data, channel: tunnel.port, tunneled: { client: from, id, content } },
        };
  return { received: { ...data, channel: CONNECTION_CHANNEL, text: String(port) }, passed };
}

interface Clock {
  readonly now: Millis;
  readonly epochMillis: number;
}

function initialState(birth: Birth): CommandState {
  const settings = birth.settings as CommandSettings;
  return {
    settings,
    answers: [],
    files: settings.files,
    fileTimes: settings.fileTimes ?? null,
    ...(settings.appliedWrites && { appliedWrites: settings.appliedWrites }),
    ...(settings.peers && { peers: settings.peers }),
    printed: [],
    exitCode: undefined,
    waitingFor: undefined,
    streams: [],
    exchanges: 0,
  };
}

type Interpret = (line: string, invocation: Invocation) => Command;

interface Host {
  readonly interpret: Interpret;
  readonly waiting: WaitingScripts<CommandAsk, CommandAnswer, number>;
}

/** A script that has had every answer in the state, and what it does next. */
interface Running extends Standing<CommandAsk, CommandAnswer, number> {
  readonly state: CommandState;
}

/** The script that has had the answers in the state. */
function running({ interpret, waiting }: Host, state: CommandState): Running {
  const { line, environment, workingDirectory, server, memory, history } = state.settings;
  const remembered = { ...(memory === undefined ? {} : { memory }), ...(history === undefined ? {} : { history }) };
  const begin = (): Command => interpret(line, { argv: [], environment, workingDirectory, server, ...remembered });
  return { state, ...resume(waiting, { begin, heard: state.answers, more: [] }) };
}

/** Hands the script the answer that it waits for, and logs the exchange. */
function continueWith(host: Host, state: CommandState, answer: CommandAnswer, clock: Clock): Outcome<CommandState> {
  const { script, at } = running(host, state);
  const access = at.done === true ? undefined : describeExchange(at.value, answer);
  const answered = { ...withLoggedResponse(state, answer), answers: [...state.answers, answer] };
  const outcome = go(host, { state: answered, script, at: at.done === true ? at : script.next(answer) }, clock);
  return access === undefined ? outcome : { ...outcome, effects: [...outcome.effects, { kind: "access", access }] };
}

/** Runs the script on until it asks something that takes time, or is over. */
function go(host: Host, { state: begun, script, at: first }: Running, clock: Clock): Outcome<CommandState> {
  let state = begun;
  let at = first;
  const effects: Effect[] = [];
  while (at.done !== true) {
    const asked = ask(state, at.value, clock);
    state = asked.state;
    effects.push(...asked.effects);
    if (asked.answer === undefined) {
      host.waiting.set(state.answers, { script, at });
      return {
        state: { ...state, pendingRequest: requestIn(at.value) },
        effects: [...effects, ...beginVisit(at.value)],
      };
    }
    if (state.answers.length >= QUESTIONS_MAX) return end(print(state, tooMany, clock), 1, effects);
    state = { ...state, answers: [...state.answers, asked.answer] };
    at = script.next(asked.answer);
  }
  return end(state, at.value, effects);
}

const tooMany = {
  to: "stderr",
  text: `stopped: the command asked more than ${QUESTIONS_MAX} questions\n`,
} as const;

function end(state: CommandState, exitCode: number, before: readonly Effect[] = []): Outcome<CommandState> {
  const open = state.streams.map((stream): Effect => closeStreamEffect(stream, state.settings.server));
  const note: Effect = {
    kind: "note",
    note: { reason: "CommandEnded", facts: { line: state.settings.line, exitCode } },
  };
  return {
    state: { ...state, exitCode, waitingFor: undefined, answers: [] },
    effects: [...before, ...open, { kind: "visit", isOver: true }, note],
  };
}

interface Asked {
  readonly state: CommandState;
  /** Absent when the answer comes later. */
  readonly answer?: CommandAnswer;
  readonly effects: readonly Effect[];
}

function print(
  state: CommandState,
  text: { readonly to: "stdout" | "stderr"; readonly text: string },
  clock: Clock,
): CommandState {
  return { ...state, printed: [...state.printed, { to: text.to, text: text.text, at: clock.now }] };
}

function ask(state: CommandState, question: CommandAsk, clock: Clock): Asked {
  switch (question.kind) {
    case "print":
      return { state: print(state, question, clock), answer: { kind: "done" }, effects: [] };
    case "not-simulated":
      return { state, answer: { kind: "done" }, effects: [gapNote(question.gap)] };
    case "note":
      return { state, answer: { kind: "done" }, effects: [question] };
    case "now":
      return { state, answer: { kind: "now", millis: clock.epochMillis + clock.now }, effects: [] };
    case "written": {
      const at = modifiedTimeOf(state.fileTimes, absolutePath(state.settings.workingDirectory, question.path));
      return { state, answer: { kind: "now", millis: clock.epochMillis + at }, effects: [] };
    }
    case "read":
    case "write":
    case "make-directory":
    case "remove": {
      const { workingDirectory, manuals } = state.settings;
      const manual = question.kind === "read" ? manuals?.[question.path] : undefined;
      if (manual !== undefined) return { state, answer: { kind: "file", text: manual }, effects: [] };
      const { files, answer } = handleFileRequest(state.files, workingDirectory, question);
      const name = absolutePath(workingDirectory, question.path);
      if (question.kind === "read")
        return { state, answer, effects: [{ kind: "access", access: { how: "read", place: "laptop", name } }] };
      const fileTimes = set(state.fileTimes, name, clock.now);
      return { state: { ...logWrite(state, question, clock.now), files, fileTimes }, answer, effects: [] };
    }
    case "keep":
      return { state: { ...state, memory: question.memory }, answer: { kind: "done" }, effects: [] };
    case "proxy": {
      const { listener, answer } = listen(state.settings, question);
      const listening = listener === undefined ? state.listening : [...(state.listening ?? []), listener];
      return { state: listening === undefined ? state : { ...state, listening }, answer, effects: [] };
    }
    case "start-job":
    case "order-job":
      return askJob(state, question, clock);
    case "edit":
      return edit(state, question);
    case "sleep":
      return {
        state: { ...state, waitingFor: { kind: "sleep", hearsInterrupt: question.hearsInterrupt === true } },
        effects: [{ kind: "wake", key: "timer", at: clock.now + question.millis }],
      };
    case "request":
    case "open":
      return send(state, question, clock);
    case "call":
      return call(state, question, clock);
    case "next":
      return readStream(state, question, clock);
    case "feed":
      return feed(state, question);
    default:
      return { state, answer: stubHostRequest(question), effects: [] };
  }
}

function askJob(state: CommandState, question: Extract<CommandAsk, { kind: `${string}-job` }>, clock: Clock): Asked {
  if (question.kind === "start-job") {
    const job = startJob(state, question);
    if (job === undefined) return { state, answer: { kind: "missing" }, effects: [] };
    const jobs = [...(state.jobs ?? []), job.pid];
    return { state: { ...state, jobs }, answer: { kind: "job", pid: job.pid }, effects: [job.effect] };
  }
  const id = state.exchanges + 1;
  const effects = sendJobCommand(state, question, id, clock.now);
  return { state: { ...state, exchanges: id, waitingFor: { kind: "reply", exchange: id } }, effects };
}

/** Nobody edits while a command runs: what was saved before counts once. Else the text stays as it is, and is kept for whoever will edit it. */
function edit(state: CommandState, { path, text }: OpenedText): Asked {
  const { edited, ...settings } = state.settings;
  const next = edited === undefined ? { ...state, opened: { path, text } } : { ...state, settings };
  return { state: next, answer: { kind: "file", text: edited ?? text }, effects: [] };
}

const NOT_TLS = { code: 400, body: "Client sent an HTTP request to an HTTPS server.\n" };

function send(
  state: CommandState,
  question: Extract<CommandAsk, { readonly kind: "request" | "open" }>,
  clock: Clock,
): Asked {
  const { servers = [], caller } = state.settings;
  const serverCertificateError =
    question.trustsAll === true ? undefined : certificateRejection(state.settings, question);
  if (serverCertificateError !== undefined)
    return { state, answer: { kind: "unreachable", message: serverCertificateError }, effects: [] };
  const found = serverAt(state.settings, question.to);
  if (found === undefined)
    return { state, answer: { kind: "unreachable", message: dialFailure(state.settings, question.to) }, effects: [] };
  if (isPlainHttp(question.to)) return { state, answer: { kind: "response", response: NOT_TLS }, effects: [] };
  if (found.tunnel !== undefined)
    return {
      state,
      answer: { kind: "unreachable", message: "not simulated: this client behind a port-forward" },
      effects: [],
    };
  const { address: server } = found;
  const id = state.exchanges + 1;
  const request = asCaller(question.request, caller);
  const identity = clientIdentityOf(request, { client: question.client, settings: state.settings, clock });
  const message = { kind: "request", id, request, ...(identity === undefined ? {} : { identity }) };
  const waitingFor: Waiting = { kind: "response", exchange: id, opens: question.kind === "open" };
  const opened = { exchange: id, ...(servers.length === 0 ? {} : { server }), arrived: [] };
  const streams = question.kind === "open" ? [...state.streams, opened] : state.streams;
  const effects: Effect[] = [{ kind: "send", to: server, message }, ...timer(question.timeoutMillis, clock)];
  return { state: { ...state, waitingFor, streams, exchanges: id }, effects };
}

function timer(millis: Millis | undefined, { now }: Clock): readonly Effect[] {
  return millis === undefined ? [] : [{ kind: "wake", key: "timer", at: now + millis }];
}

function call(state: CommandState, question: Extract<CommandAsk, { readonly kind: "call" }>, clock: Clock): Asked {
  const { servers = [], calls = [] } = state.settings;
  const tunnel = servers.find(({ url }) => TUNNEL_SCHEME + url === question.url)?.tunnel;
  const found = tunnel === undefined ? placeOfCall(calls, question) : { address: tunnel.owner, start: undefined };
  if ("problem" in found) return { state, answer: { kind: "unreachable", message: found.problem }, effects: [] };
  const id = question.isFollowUp === true ? state.exchanges : state.exchanges + 1;
  const sent: Effect = { kind: "send", to: found.address, message: { ...question.message, id } };
  const asking = { ...state, exchanges: id };
  if (question.isStream === true) {
    const streams = [...state.streams, { exchange: id, from: found.address, arrived: [] }];
    return { state: { ...asking, streams }, answer: { kind: "done" }, effects: [sent] };
  }
  const effects = [found.start ?? [], sent, timer(question.timeoutMillis, clock)].flat();
  return { state: { ...asking, waitingFor: { kind: "reply", exchange: id } }, effects };
}

function feed(state: CommandState, question: Extract<CommandAsk, { readonly kind: "feed" }>): Asked {
  const stream = state.streams[question.stream];
  if (stream === undefined) return { state, answer: { kind: "closed" }, effects: [] };
  const message = { kind: "stream", id: stream.exchange, channel: question.channel, text: question.text };
  const to = stream.server ?? state.settings.server;
  return { state, answer: { kind: "done" }, effects: [{ kind: "send", to, message }] };
}

function readStream(
  state: CommandState,
  question: { readonly stream: number; readonly timeoutMillis?: Millis },
  clock: Clock,
): Asked {
  const stream = state.streams[question.stream];
  const [answer, ...arrived] = stream?.arrived ?? [{ kind: "closed" } as const];
  if (stream === undefined || answer !== undefined) {
    const kept = answer?.kind === "closed" ? [answer] : arrived;
    const streams = state.streams.map((other) => (other === stream ? { ...other, arrived: kept } : other));
    return { state: { ...state, streams }, ...(answer === undefined ? {} : { answer }), effects: [] };
  }
  const waiting: CommandState = { ...state, waitingFor: { kind: "stream", stream: question.stream } };
  return { state: waiting, effects: timer(question.timeoutMillis, clock) };
}

function hear(
  host: Host,
  heard: { readonly state: CommandState; readonly message: CommandMessage; readonly moment: Moment },
): Outcome<CommandState> {
  const { state, message, moment } = heard;
  if (message.kind === "job-watch") {
    const watched = { ...state, watchers: [...(state.watchers ?? []), { ...message, from: moment.from }] };
    if (message.order !== "interrupt") return { state: watched, effects: [] };
    return hear(host, { state: watched, message: { kind: "interrupt" }, moment });
  }
  if (state.exitCode !== undefined) return { state, effects: [] };
  if (message.kind === "interrupt" && !hearsInterrupt(state)) return end(state, INTERRUPTED_EXIT_CODE);
  const filed = file(state, message);
  const answer = answerTo(filed, message);
  if (answer === undefined) return { state: filed, effects: [] };
  const cancel: Effect = { kind: "cancel", key: "timer" };
  const taken = take({ ...filed, waitingFor: undefined }, state.waitingFor, answer);
  const outcome = continueWith(host, taken, answer, moment);
  return { state: outcome.state, effects: [cancel, ...outcome.effects] };
}

function hearsInterrupt({ waitingFor }: CommandState): boolean {
  return waitingFor?.kind === "sleep" && waitingFor.hearsInterrupt;
}

/** Puts what arrived on an open stream where `next` finds it. */
function file(state: CommandState, message: CommandMessage): CommandState {
  if (message.kind === "wake" || message.kind === "refused" || message.kind === "interrupt") return state;
  if (message.kind === "response") return state;
  if (message.kind === "job-report") return applyJobReport(state, message);
  return { ...state, streams: appendToStream(state.streams, message) };
}

function answerTo(state: CommandState, message: CommandMessage): CommandAnswer | undefined {
  const waiting = state.waitingFor;
  switch (waiting?.kind) {
    case undefined:
      return undefined;
    case "sleep":
      if (message.kind === "interrupt") return { kind: "interrupted" };
      return message.kind === "wake" ? { kind: "done" } : undefined;
    case "stream":
      return message.kind === "wake" ? { kind: "timeout" } : state.streams[waiting.stream]?.arrived[0];
    case "reply":
    case "response":
      if (message.kind === "refused") return { kind: "unreachable", message: "connection refused" };
      if (message.kind === "wake") return { kind: "timeout" };
      if (!("id" in message) || message.id !== waiting.exchange) return undefined;
      if (waiting.kind === "reply") return { kind: "reply", message };
      return message.kind === "response" ? { kind: "response", response: message.response } : undefined;
  }
}

/** What was handed to the script leaves the stream; the end of a stream stays, so that every later read sees it. */
function take(state: CommandState, waiting: Waiting | undefined, answer: CommandAnswer): CommandState {
  if (waiting?.kind !== "stream" || answer.kind === "timeout" || answer.kind === "closed") return state;
  const streams = state.streams.map((stream, index) =>
    index === waiting.stream ? { ...stream, arrived: stream.arrived.slice(1) } : stream,
  );
  return { ...state, streams };
}

/** The lines a finished or running command has printed to one of its outputs. */
export function outputOf(state: CommandState, to: "stdout" | "stderr"): string {
  return state.printed
    .filter((printed) => printed.to === to)
    .map((printed) => printed.text)
    .join("");
}
