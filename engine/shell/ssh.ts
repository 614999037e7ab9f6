// After OpenSSH 9 ssh(1): a command on a node of the cluster, or a session there. Not modelled: most options, other users than root.
import { parseLine } from "../formats/grammar.ts";
import { refuseUnsimulated } from "../client/not-simulated.ts";
import type { Command, Invocation } from "../client/command.ts";
import type { Resumed, Suspended } from "../posix/remote.ts";
import { type Node, runForNode } from "./on-node.ts";
import { complain, type Steps } from "./say.ts";
import type { Tools } from "./tool.ts";
import { quotedWords } from "../posix/tool.ts";

/** How long ssh tries to connect. Source: Linux tcp(7), tcp_syn_retries 6: 127 s. */
const PATIENCE_MILLIS = 127_000;

/** What ssh exits with when something of its own goes wrong. Source: ssh(1), EXIT STATUS. */
export const TROUBLE = 255;

/** The last of the lines, where it opens an editor on a file of the node. */
const EDITOR = /(?:^|\n)(?:sudo )?(?:vi|vim|nano) +([^\s;&|<>-]\S*) *$/;

export interface Ended {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
  /** Set if the line is not over, but waits for kubectl or etcdctl. */
  readonly suspended?: Suspended;
  /** Set if the line has rebooted or powered off the node. */
  readonly endsSession?: true;
}

/** `ssh NODE [COMMAND…]`: the words are joined with blanks, and the node's shell reads them again, as with the real one. */
export function* ssh(invocation: Invocation, tools: Tools): Command {
  const { operands, refusal, values } = parseLine("t T q o=", invocation.argv.slice(1), {
    syntax: "getopt",
    stopsAtOperand: true,
  });
  const [target = "", ...words] = operands;
  // There are no host keys or passwords, so these settings change nothing.
  const other =
    refusal?.word ??
    values("o").find((one) => !/^(?:StrictHostKeyChecking|UserKnownHostsFile|BatchMode|LogLevel)\b/i.test(one));
  if (other !== undefined) return yield* refuseUnsimulated("ssh", other, { code: TROUBLE });
  if (target === "") return yield* complain("ssh: usage: ssh NODE [COMMAND]", TROUBLE);
  const [user, host = target] = target.includes("@") ? target.split("@", 2) : ["root"];
  if (user !== "root") return yield* refuseUnsimulated("ssh", `the user ${user ?? ""}`, { code: TROUBLE });
  const node: Node = { name: host, invocation, tools, run: (script) => tell(host, script), streams: { opened: 0 } };
  if (words.length === 0) return yield* logIn(node);
  const line = words.join(" ");
  const file = EDITOR.exec(line);
  if (file !== null) return yield* edit(host, line.slice(0, file.index), file[1] ?? "");
  const input = yield { kind: "stdin" };
  const text = input.kind === "file" ? input.text : "";
  return yield* runToEnd(node, text === "" ? line : `{ ${line}\n} ${hereDocument(text)}`);
}

function* runToEnd(node: Node, line: string): Command {
  let ended = yield* tell(node.name, line);
  while (ended.suspended !== undefined) {
    yield* told(ended);
    const result = yield* runForNode(node, ended.suspended.program, (child, parent) => runChild(node, child, parent));
    ended = yield* tell(node.name, "", { ...ended.suspended, result });
  }
  return yield* told(ended);
}

/** Runs a line for a program on the node, in that program's directory and environment. */
function runChild(node: Node, line: string, invocation: Invocation): Command {
  const variables = Object.entries(invocation.environment).map(([name, value]) => `${name}=${value}`);
  const setUp = `cd ${quotedWords([invocation.workingDirectory])}; export ${quotedWords(variables)}`;
  return runToEnd({ ...node, invocation, streams: { opened: 0 } }, `${setUp}; ${line}`);
}

/** Without a command the learner sits down on the node; what is piped in is a script. */
function* logIn(node: Node): Command {
  const { name: host } = node;
  const input = yield { kind: "stdin" };
  const script = input.kind === "file" ? input.text : "";
  if (script !== "") return yield* runToEnd(node, script);
  const ended = yield* tell(host, "");
  if (ended.code === 0) {
    const farewell = `logout\nConnection to ${host} closed.\n`;
    yield { kind: "enter", inside: { words: ["ssh", host], prompt: `root@${host}# `, lines: [], farewell } };
  }
  return yield* told(ended);
}

/** The learner's editor opens the node's file. */
function* edit(host: string, before: string, path: string): Command {
  const former = yield* tell(host, `${before}\ncat ${path} 2>/dev/null`);
  if (former.code === TROUBLE) return yield* told(former);
  const saved = yield { kind: "edit", path, text: former.stdout };
  if (saved.kind !== "file" || saved.text === former.stdout) return 0;
  return yield* told(yield* tell(host, `${before}\ncat > ${path} ${hereDocument(saved.text)}`));
}

/** A redirection that gives a command on the node exactly this input. A here-document would add a missing line end. */
function hereDocument(text: string): string {
  if (text.endsWith("\n") && !text.includes("END OF FILE")) return `<<'END OF FILE'\n${text}END OF FILE\n`;
  return `< <(printf %s ${quotedWords([text])})\n`;
}

function* told({ stdout, stderr, code }: Ended): Steps<number> {
  if (stdout !== "") yield { kind: "print", to: "stdout", text: stdout };
  if (stderr !== "") yield { kind: "print", to: "stderr", text: stderr };
  return code;
}

function trouble(text: string): Ended {
  return { stdout: "", stderr: `ssh: ${text}\n`, code: TROUBLE };
}

/** What the node's shell makes of the line. */
export function* tell(host: string, line: string, resumed?: Resumed): Steps<Ended> {
  const message = { kind: "node-shell", line, ...(resumed === undefined ? {} : { resumed }) };
  const answer = yield {
    kind: "call",
    url: `ssh://${host}`,
    hasCertificate: true,
    message,
    timeoutMillis: PATIENCE_MILLIS,
  };
  if (answer.kind === "unreachable" && answer.message === "no such host")
    return trouble(`Could not resolve hostname ${host}: Name or service not known`);
  // A machine that is off answers no ARP: EHOSTUNREACH.
  if (answer.kind === "unreachable") return trouble(`connect to host ${host} port 22: No route to host`);
  if (answer.kind !== "reply") return trouble(`connect to host ${host} port 22: Connection timed out`);
  return answer.message as Ended;
}
