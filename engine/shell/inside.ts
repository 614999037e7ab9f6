// The learner sits in the shell of a container or a node: `kubectl exec -it web -- sh`, `ssh worker-1`. Not modelled: programs there, other than database clients, that read what is typed.
import { opensStream } from "./programs.ts";
import type { Steps } from "./say.ts";
import { ADOPT } from "../posix/remote.ts";
import type { Command, CommandAnswer, Inside, ShellMemory } from "../client/command.ts";
import { sessionIn } from "../formats/client-session.ts";
import { afterTurn, clientCommand, turnArgument } from "./inside-client.ts";
import { nestedShell, outermost, scriptFor } from "./nested-shell.ts";
import type { Ended } from "./ssh.ts";
import { tokensOf } from "../posix/shell/tokens.ts";
import { quotedWords } from "../posix/tool.ts";

export const LEAVES: RegExp = /^\s*(?:exit|logout)(?:\s+(\d+))?\s*$/;

/** What the lines after it depend on: where it goes, and what it sets. */
const LASTS =
  /^\s*(?:(?:cd|export|unset|alias|set|declare)\b|\w+(?:\[.*\])?\+?=(?:\([^()]*\)|'[^']*'|"[^"]*"|[^\s'"])*\s*$)/;

/** A line that only defines a function. */
const FUNCTION = /^\s*[\w-]+\s*\(\)\s*\{[^]*\}\s*$/;

/** A node runs a line in one go and cannot wait. Where nothing else is asked for, time passes for the learner. */
const WAIT = /^\s*sleep\s+\d+(?:\.\d+)?[smh]?\s*$/;

const EARLIER_JOB = /\$!|(?:^|;)\s*(?:jobs|wait|kill %)/;

/** What kubectl and ssh say where the way is cut. */
const SSH_CUT = /^ssh: connect/;
const CUT = /^(?:error: (?:unable to upgrade|Internal error)|Error from server|The connection)/;

/** What kubectl says if the container of a session has ended. */
const GONE =
  /unable to upgrade connection: container not found|^Error from server \(NotFound\): pods|cannot exec into a container in a completed pod|container is in CONTAINER_EXITED/;

/** A line after which the container may be about to end. */
const STOPS = /\bkill\b.* (?:1\b|\$\()|\b(?:pkill|killall|stop|quit|shutdown)\b/i;

/** When PID 1 ends, the kernel sends SIGKILL to every other process of the container. */
const KILLED = 137;

function* leave({ farewell }: Inside, status: number): Command {
  const text = farewell ?? (status > 0 ? `command terminated with exit code ${status}\n` : "");
  if (text !== "") yield { kind: "print", to: "stderr", text };
  return status;
}

/** What runs outside for a line that is typed inside. */
function lineFor(line: string, inside: Inside, status: number): string {
  const { words, containerId } = outermost(inside);
  if (words[0] === "ssh" && WAIT.test(line)) return line;
  const isLost = words[0] !== "ssh" && EARLIER_JOB.test(line) && !/[^&>]&(?![&>])/.test(line);
  const notice = "echo 'sh: not simulated: the jobs of earlier lines here; find them with ps' >&2";
  const script = scriptFor(inside, [...(isLost ? [notice] : []), `(exit ${status})`, line].join("\n"));
  return `${containerId === undefined ? "" : `WORKBOOK_CONTAINER=${containerId} `}${quotedWords([...words, script])}`;
}

/** A line that is typed there: a shell of its own runs it, after what the lines before it have left. */
export function* typedInside(
  line: string,
  { memory, inside }: { readonly memory: ShellMemory; readonly inside: Inside },
  run: (line: string) => Command,
): Command {
  const { inside: _left, ...outside } = memory;
  const first = outermost(inside);
  function* goTo(next: Inside | undefined, status: number): Command {
    yield { kind: "keep", memory: { ...outside, status, ...(next === undefined ? {} : { inside: next }) } };
    return status;
  }
  function* goOutside(status: number): Command {
    yield* goTo(undefined, status);
    const said = yield* leave(first, first.after === undefined ? status : 0);
    return first.after === undefined ? said : yield* run(first.after);
  }
  const client = clientCommand(line, inside);
  const leaves = client === undefined ? LEAVES.exec(line) : null;
  const code = Number(leaves?.[1] ?? memory.status);
  if (leaves !== null) return yield* inside.outer === undefined ? goOutside(code) : goTo(inside.outer, code);
  const nested = nestedShell(line, inside);
  const script = client === undefined ? line : `${client} ${quotedWords([turnArgument(line, inside)])}`;
  const seen: Seen = { jobs: [], isCut: false, isGone: false, streams: 0, held: client === undefined ? undefined : "" };
  const status = yield* relayed(
    run(lineFor(nested === undefined ? script : ":", nested ?? inside, memory.status)),
    seen,
    inside,
  );
  if (yield* hasEnded({ line, inside, status }, seen, run)) return yield* goOutside(KILLED);
  const { text, session } = sessionIn(seen.held ?? "");
  if (text !== "") yield { kind: "print", to: "stdout", text };
  const next =
    client === undefined ? afterLine({ line, inside, status }, seen, nested) : afterTurn(inside, client, session);
  return yield* next === undefined ? goOutside(status) : goTo(seen.isCut ? undefined : next, status);
}

interface Typed {
  readonly line: string;
  readonly inside: Inside;
  readonly status: number;
}

function afterLine({ line, inside, status }: Typed, { jobs }: Seen, nested: Inside | undefined): Inside {
  if (nested !== undefined && status === 0) return nested;
  return {
    ...inside,
    lines: [...inside.lines, ...jobs.map((pid) => `${ADOPT} ${pid}`), ...(status === 0 ? lastingIn(line) : [])],
  };
}

/** Whether the container had ended before the line, or has ended because of it. */
function* hasEnded({ line, inside, status }: Typed, seen: Seen, run: (line: string) => Command): Steps<boolean> {
  if (seen.isGone)
    yield { kind: "print", to: "stderr", text: "workbook: this line did not run, because the container had ended\n" };
  if (
    seen.isGone ||
    inside.words[0] === "ssh" ||
    inside.client !== undefined ||
    (status !== KILLED && !STOPS.test(line))
  )
    return seen.isGone;
  const later: Seen = { ...seen, jobs: [] };
  return (yield* relayed(run(lineFor("sleep 2", outermost(inside), 0)), later, inside)) === KILLED || later.isGone;
}

interface Seen {
  /** The pids that the line has left running on a node. */
  readonly jobs: number[];
  isCut: boolean;
  isGone: boolean;
  /** How many streams have been opened. Each command counts its own from 0. */
  streams: number;
  held: string | undefined;
}

/** Passes on what the command asks, except kubectl's line about the exit code. Standard output is collected in `held`, if that is set. */
function* relayed(running: Command, seen: Seen, { words }: Inside): Command {
  const { streams } = seen;
  let farewell = "";
  let turn = running.next();
  while (turn.done !== true) {
    const ask = turn.value.kind === "next" ? { ...turn.value, stream: streams + turn.value.stream } : turn.value;
    let answer: CommandAnswer = { kind: "done" };
    const isEnd = ask.kind === "print" && ask.to === "stderr" && isAboutSession(ask.text, seen, words[0] === "ssh");
    if (ask.kind === "print" && ask.to === "stdout" && seen.held !== undefined) seen.held += ask.text;
    else if (ask.kind !== "keep" && !isEnd) answer = yield ask;
    farewell ||= farewellAfter(answer, words);
    seen.jobs.push(...jobsIn(answer));
    seen.streams += Number(opensStream(ask, answer));
    turn = running.next(answer);
  }
  if (farewell !== "") {
    seen.isCut = true;
    yield { kind: "print", to: "stderr", text: farewell };
  }
  return turn.value;
}

/** Notes what an error says about the connection. True if the session reports it in its own words. */
function isAboutSession(error: string, seen: Seen, isSsh: boolean): boolean {
  const isGone = !isSsh && GONE.test(error);
  seen.isGone ||= isGone;
  seen.isCut ||= (isSsh ? SSH_CUT : CUT).test(error);
  return isGone || error.startsWith("command terminated with exit code");
}

/** What ssh prints if this answer says that the node is shutting down. */
function farewellAfter(answer: CommandAnswer, [program, host = ""]: readonly string[]): string {
  const isLast =
    program === "ssh" && answer.kind === "reply" && (answer.message as Partial<Ended>).endsSession === true;
  return isLast ? `Connection to ${host} closed by remote host.\nConnection to ${host} closed.\n` : "";
}

function jobsIn(answer: CommandAnswer): readonly number[] {
  return answer.kind === "reply" ? ((answer.message as { readonly jobs?: readonly number[] }).jobs ?? []) : [];
}

function lastingIn(line: string): readonly string[] {
  return FUNCTION.test(line) ? [line] : commandsIn(line).filter((command) => LASTS.test(command));
}

/** The commands up to the first line break, after which a here-document or the body of a compound command begins. */
function commandsIn(line: string): readonly string[] {
  const { tokens, starts } = tokensOf(line, "bash");
  const commands: string[] = [];
  let from = 0;
  for (const [index, token] of tokens.entries()) {
    if (token.kind !== "operator" || !/^[;&\n]/.test(token.text)) continue;
    const at = starts[index] ?? 0;
    const command = line.slice(from, at);
    commands.push(command);
    if (token.text === "\n" && command.trim() !== "") return commands;
    from = at + token.text.length;
  }
  return [...commands, line.slice(from)];
}
