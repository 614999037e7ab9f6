// Carries out what a command's script asks for: at once, or by sending a message and noting what it waits for.
import { gapNote } from "../../foundations/kernel/not-simulated.ts";
import type { Effect, Millis } from "../../foundations/kernel/process.ts";
import { set } from "../../foundations/kernel/sorted-map.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import { handleFileRequest } from "./command-files.ts";
import { sendJobCommand, startJob } from "./command-jobs.ts";
import { modifiedTimeOf } from "./file-times.ts";
import { type CommandAnswer, type CommandAsk, placeOfCall } from "./command.ts";
import { certificateRejection, knownServersOf } from "./command-settings.ts";
import { clientIdentityOf } from "./client-identity.ts";
import { dialFailure, isPlainHttp, listen, serverAt, TUNNEL_SCHEME } from "./listeners.ts";
import { stubHostRequest } from "./host-stubs.ts";
import { asCaller } from "../../api-client/requests.ts";
import { logWrite } from "./shared-files.ts";
import type { CommandState, OpenedText, Waiting } from "./command-state.ts";

export interface Clock {
  readonly now: Millis;
  readonly epochMillis: number;
}

interface Asked {
  readonly state: CommandState;
  /** Absent when the answer comes later. */
  readonly answer?: CommandAnswer;
  readonly effects: readonly Effect[];
}

export function ask(state: CommandState, question: CommandAsk, clock: Clock): Asked {
  switch (question.kind) {
    case "print":
      return { state: print(state, question, clock), answer: { kind: "done" }, effects: [] };
    case "not-simulated":
      return { state, answer: { kind: "done" }, effects: [gapNote(question.gap)] };
    case "omission":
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

export function print(
  state: CommandState,
  text: { readonly to: "stdout" | "stderr"; readonly text: string },
  clock: Clock,
): CommandState {
  return { ...state, printed: [...state.printed, { to: text.to, text: text.text, at: clock.now }] };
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
  const found = serverAt(state.settings, question.to);
  if (found === undefined) {
    const message = dialFailure(state.settings, question.to);
    return { state, answer: { kind: "unreachable", message, isUntried: true }, effects: [] };
  }
  const serverCertificateError =
    question.trustsAll === true ? undefined : certificateRejection(state.settings, question);
  if (serverCertificateError !== undefined)
    return { state, answer: { kind: "unreachable", message: serverCertificateError }, effects: [] };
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
  const shared = question.sharesServers && { servers: knownServersOf(state.settings) };
  const sent: Effect = { kind: "send", to: found.address, message: { ...question.message, ...shared, id } };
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
