// kubectl and etcdctl on a node. ssh runs them for the node's shell, with the node's files and environment.
import { DOWNLOADS } from "./downloads.ts";
import type { CommandAnswer, CommandAsk, Invocation } from "../library/command.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import { PAUSE, type RemoteProgram } from "../../foundations/posix/remote.ts";
import { invariant } from "../../foundations/kernel/invariant.ts";
import { linesOf, type ToolResult, quotedWords, stdoutResult } from "../../foundations/posix/tool.ts";
import { opensStream } from "./programs.ts";
import type { Steps } from "./io.ts";
import type { Tools } from "./tool.ts";
import { type LineRunner, withChildPrograms } from "./child-programs.ts";

export interface Node {
  readonly name: string;
  readonly invocation: Invocation;
  readonly tools: Tools;
  /** Runs a line of shell there. */
  readonly run: (line: string) => Steps<ToolResult>;
  /** How many streams its programs have opened. Each of them counts its own from 0. */
  readonly streams: { opened: number };
}

/**
 * Runs the program. Terminal output is printed at once, and the result holds only the output for the node's files and
 * pipes.
 */
export function* runForNode(node: Node, program: RemoteProgram, runChild: LineRunner): Steps<ToolResult> {
  const { words: argv, workingDirectory, routes } = program;
  if (argv[0] === PAUSE) return yield* pause(argv);
  const environment = {
    ...(yield* defaultsOf(node, argv)),
    ...(yield* versionOn(node, argv)),
    ...Object.fromEntries(program.environment),
  };
  const tool = node.tools.get(argv[0] ?? "");
  invariant(tool !== undefined, "a node asks only for programs of the laptop");
  const invocation = { ...node.invocation, argv, environment, workingDirectory, server: "" };
  const running = withChildPrograms(tool(invocation, node.tools), invocation, runChild);
  const firstStream = node.streams.opened;
  const captured = { stdout: "", stderr: "" };
  let step = running.next();
  while (step.done !== true) {
    const request: CommandAsk = step.value;
    const route = request.kind === "print" ? routes[request.to] : undefined;
    let response: CommandAnswer = { kind: "done" };
    if (request.kind === "next" || request.kind === "feed")
      response = yield { ...request, stream: firstStream + request.stream };
    else if (request.kind === "proxy") response = yield { ...request, ...routeFrom(node.name, request) };
    else if (request.kind !== "print") response = yield* handleOnNode(node, program, request);
    else if (route === "stdout" || route === "stderr") yield { ...request, to: route };
    else captured[request.to] += request.text;
    if (opensStream(request, response)) node.streams.opened += 1;
    step = running.next(response);
  }
  return { ...captured, code: step.value };
}

function* pause([, seconds]: readonly string[]): Steps<ToolResult> {
  yield { kind: "sleep", millis: 1000 * Number(seconds) || 0 };
  return stdoutResult("");
}

/** `kubectl version` reports the node's package. */
function* versionOn({ run }: Node, argv: readonly string[]): Steps<Readonly<Record<string, string>>> {
  if (argv[0] !== "kubectl" || !argv.includes("version")) return {};
  const [version] = /[\d.]+/.exec((yield* run("dpkg-query -W kubectl")).stdout) ?? [];
  return version === undefined ? {} : { WORKBOOK_KUBECTL: `v${version}` };
}

/** Root has the administrator's kubeconfig unless it has one of its own, as on the nodes of kind. */
function* defaultsOf({ run }: Node, [name]: readonly string[]): Steps<Readonly<Record<string, string>>> {
  const hasOwn = name !== "kubectl" || (yield* run("[ -f /root/.kube/config ]")).code === 0;
  return hasOwn ? {} : { KUBECONFIG: "/etc/kubernetes/admin.conf" };
}

/** Handles a program's request with the node's files and addresses instead of the laptop's. */
function* handleOnNode({ name, run }: Node, program: RemoteProgram, request: CommandAsk): Steps<CommandAnswer> {
  if (request.kind === "stdin") return { kind: "file", text: program.stdin };
  if (request.kind === "call") return yield* callFromNode(name, program, request);
  if (request.kind === "request" || request.kind === "open")
    return yield { ...request, ...routeFrom(name, request), request: { ...request.request, origin: name } };
  if (
    !("path" in request) ||
    request.kind === "edit" ||
    request.kind === "written" ||
    request.path.startsWith(DOWNLOADS)
  )
    return yield request;
  const fullPath = absolutePath(program.workingDirectory, request.path);
  const path = quotedWords([fullPath]);
  if (request.kind === "read") {
    // The exit code 3 stands for a directory.
    const { stdout, code } = yield* run(`[ -d ${path} ] || exec cat ${path}; ls -A ${path}; exit 3`);
    if (code === 3) return { kind: "file", text: "", entries: linesOf(stdout) };
    return code === 0 ? { kind: "file", text: stdout } : { kind: "missing" };
  }
  const write =
    request.kind === "write"
      ? `mkdir -p "$(dirname ${path})" && printf %s ${quotedWords([request.text])} >`
      : undefined;
  const { stderr, code } = yield* run(`${write ?? (request.kind === "remove" ? "rm -rf" : "mkdir -p")} ${path}`);
  const reason = stderr
    .trim()
    .replace(/^[^]*: /, "")
    .toLowerCase();
  return code === 0 ? { kind: "done" } : { kind: "denied", message: `open ${fullPath}: ${reason}` };
}

/**
 * A node reaches the API server at the `kubernetes` Service too, and the control plane node at its loopback address. The
 * certificate must still name the host in the URL.
 */
function routeFrom(
  node: string,
  { to = "", serverName }: { readonly to?: string; readonly serverName?: string },
): { readonly to?: string; readonly serverName?: string } {
  const [, scheme, loopback] = /^(https?):\/\/(127\.0\.0\.1|localhost):6443\/?$/.exec(to) ?? [];
  if (loopback !== undefined && node === "control-plane")
    return { to: `${scheme}://192.168.64.2:6443`, ...(scheme === "https" && { serverName: serverName ?? loopback }) };
  const isService = /^https:\/\/10\.96\.0\.1(?::443)?\/?$/.test(to);
  return isService ? { to: "https://192.168.64.2:6443", serverName: serverName ?? "10.96.0.1" } : {};
}

function* callFromNode(
  name: string,
  { refusedHosts = [] }: RemoteProgram,
  request: Extract<CommandAsk, { readonly kind: "call" }>,
): Steps<CommandAnswer> {
  const [, host = ""] = /([^/]+):2379\/?$/.exec(request.url) ?? [];
  if (refusedHosts.includes(host)) return { kind: "unreachable", message: "connection refused" };
  return yield { ...request, url: request.url.replace(/(?:127\.0\.0\.1|localhost)(?=:2379)/, name) };
}
