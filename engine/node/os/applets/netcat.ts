// nc as busybox 1.36 has it, for TCP and UDP. Not simulated: the data of a listener on a node.
import { peek } from "../../../foundations/posix/shell/pipes.ts";
import { STANDARD_DESCRIPTORS } from "../../../foundations/posix/shell/state.ts";
import { type Options, optionsOf } from "../../../foundations/posix/options.ts";
import { fail, notSimulated } from "../../../foundations/posix/tool.ts";
import type { FetchResponse } from "../../../foundations/posix/web/request.ts";
import { server } from "../../applications/images/image.ts";
import { packetTools } from "../network-tools/tools.ts";
import type { AppletCall, AppletResult } from "../processes/applet-call.ts";
import { emitProblem } from "../processes/output.ts";
import { openServer } from "../processes/server.ts";
import { type TaskContext, exited, type ServerProgram, type Task } from "../processes/task.ts";
import { resolve, shownIp } from "../connections/resolver.ts";

const LETTERS = "zvnklup:w:4N";

/** In the words of strerror(3). */
const CONNECT_ERRORS: Readonly<Record<string, string>> = {
  dropped: "Connection timed out",
  unreachable: "No route to host",
};

function parsePort(text: string | undefined): number | undefined {
  return /^\d+$/.test(text ?? "") && Number(text) >= 1 && Number(text) <= 65_535 ? Number(text) : undefined;
}

/** Why a client cannot run with these options. */
function findUnsupported({ has, value, unknown, operands }: Options): string | undefined {
  if (unknown !== undefined) return unknown;
  if (has("l")) return "-l in a pipe";
  if (has("p") && parsePort(value("p")) === undefined) return `-p ${value("p") ?? ""}; give one port number`;
  if (has("p") && !has("u")) return "-p without -u";
  if (parsePort(operands[1]) === undefined || operands.length > 2)
    return `${operands.slice(1).join(" ") || "no port"}; give one port number`;
  return has("u") && !has("z") && !has("w") ? "-u without -w or -z, which waits for ever" : undefined;
}

/** `nc [-zv] [-u [-p SOURCE-PORT]] [-w SECONDS] HOST PORT` */
export function netcat(call: AppletCall, context: TaskContext): AppletResult {
  const options = optionsOf(call.words, { letters: LETTERS });
  const problem = findUnsupported(options);
  if (problem !== undefined) return notSimulated("nc", problem);
  const { has, value, operands } = options;
  const [host = ""] = operands;
  const port = Number(operands[1]);
  const found = resolve(host, context);
  if (found.kind === "not-simulated") return notSimulated("nc", found.what);
  if (found.kind === "unknown") return fail(`nc: bad address '${host}'`);
  const body = has("z") || context.typing !== undefined ? "" : call.stdin;
  const timeoutMillis = Number(value("w")) > 0 ? 1000 * Number(value("w")) : undefined;
  const peer = `${host} (${shownIp(host, found.ip)}:${port})`;
  const style = { peer, isVerbose: has("v"), isTimed: has("w"), isScan: has("z") };
  if (has("u")) return formatResult(sendDatagram(options, context, { ip: found.ip, port, body }), style);
  const answer = context.inside?.fetch(
    found.ip,
    { kind: "tcp", port, ...(body === "" ? {} : { body }) },
    timeoutMillis,
  );
  const printed = formatResult(answer, style);
  if (answer?.kind !== "accepted" || has("z")) return printed;
  if (answer.isReplyLeftOut !== true) return { ...printed, stdout: answer.reply ?? "" };
  const notice = notSimulated("nc", "this server's reply", { instead: "use its own client, or wget", code: 0 });
  return { ...notice, stderr: printed.stderr + notice.stderr };
}

/** UDP has no handshake, so only an ICMP error tells the client that a datagram was lost, and only `-z` reports it. Its probe is one byte. */
function sendDatagram(
  { has, value }: Options,
  { inside }: TaskContext,
  { ip, port, body }: { readonly ip: string; readonly port: number; readonly body: string },
): FetchResponse | undefined {
  const udp = has("p") ? { sourcePort: Number(value("p")) } : {};
  const sent = inside?.fetch(
    ip,
    { kind: "tcp", udp, port, body: has("z") ? "X" : body },
    1000 * (Number(value("w")) || 1),
  );
  return has("z") && sent?.kind !== "dropped" ? sent : { kind: "accepted", latencyMillis: 0 };
}

function formatResult(
  answer: FetchResponse | undefined,
  {
    peer,
    isVerbose,
    isTimed,
    isScan,
  }: { readonly peer: string } & Readonly<Record<"isVerbose" | "isTimed" | "isScan", boolean>>,
): AppletResult {
  if (answer?.kind === "accepted") return { code: 0, stdout: "", stderr: isVerbose ? `${peer} open\n` : "" };
  if (answer?.kind === "not-simulated") return notSimulated("nc", answer.what);
  // Source: the end of BusyBox's nc_main, which reports a failed connection only with -v.
  if (isScan && !isVerbose) return { code: 1, stdout: "", stderr: "" };
  if (answer?.kind === "dropped" && isTimed) return fail("nc: timed out");
  return fail(`nc: ${peer}: ${CONNECT_ERRORS[answer?.kind ?? "refused"] ?? "Connection refused"}`);
}

/** Whether the arguments of nc make it listen. */
function isListening(args: readonly string[]): boolean {
  return optionsOf(["nc", ...args], { letters: LETTERS }).has("l");
}

function isRedirected({ routes = STANDARD_DESCRIPTORS }: TaskContext): boolean {
  return [routes.stdin, routes.stdout].some(
    (route) => typeof route === "object" && !("path" in route && route.path === "/dev/null"),
  );
}

/** The listener sends what its input has at its start, and writes what it receives to its output. */
function listenInContainer(parts: Pick<ServerProgram, "name" | "ports">, pid: number, context: TaskContext): Task {
  const { routes = STANDARD_DESCRIPTORS, session } = context;
  const { text = context.stdin ?? "", isClosed = true } =
    session && routes.stdin !== "stdin" ? peek(session, routes.stdin) : {};
  if (!isClosed) emitProblem(context, "nc: not simulated: input that arrives after the listener has started\n");
  const program = server({ ...parts, memoryBytes: 500_000, exitCode: 0, ...(text === "" ? {} : { reply: text }) });
  const task = openServer(program, pid, context);
  return task.kind === "server" && routes.stdout !== "stdout"
    ? { ...task, output: { target: routes.stdout, text: "" } }
    : task;
}

/** The task of `nc -l [-ku] [-p] PORT`; undefined if nc is a client. */
export function listeningNetcat(args: readonly string[], pid: number, context: TaskContext): Task | undefined {
  if (!isListening(args)) return undefined;
  const { has, value, unknown, operands } = optionsOf(["nc", ...args], { letters: LETTERS });
  const port = parsePort(value("p") ?? operands[0]);
  const refuse = (problem: string): Task => {
    emitProblem(context, `nc: ${problem}\n`);
    return exited(pid, 1);
  };
  if (unknown !== undefined || port === undefined) return refuse(`not simulated: ${unknown ?? "-l without a port"}`);
  const { detached, inside, networks, isBehind } = context;
  const protocol = has("u") ? "udp" : "tcp";
  // A UDP listener sees no end of a connection, so it keeps running.
  const name = has("k") || has("u") ? "nc -k" : "nc";
  if (detached === undefined || inside === undefined || networks === undefined)
    return listenInContainer({ name, ports: [{ port, protocol }] }, pid, context);
  if (isRedirected(context))
    emitProblem(context, "nc: not simulated: the data of a listener on a node; it only accepts connections\n");
  if (isBehind !== true) return refuse("not simulated: -l in the foreground of a node; end the command with &");
  if (!packetTools.listen(networks.open(), inside.space, { port, protocol, name }))
    return refuse("bind: Address in use");
  const command = ["nc", ...args].join(" ");
  return { kind: "wait", pid, exitCode: 0, until: undefined, periodMillis: undefined, since: context.now, command };
}
