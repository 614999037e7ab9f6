// kubectl and etcdctl on a node. ssh runs them for the node's shell, with the node's files and environment.
import { DOWNLOADS } from "./downloads.ts";
import { partOf, readCertificate } from "../api/x509/read-certificate.ts";
import type { CommandAnswer, CommandAsk, Invocation } from "../client/command.ts";
import { absolutePath } from "../formats/path.ts";
import { PAUSE, type RemoteProgram } from "../posix/remote.ts";
import { invariant } from "../kernel/invariant.ts";
import { fail, linesOf, type Printed, quotedWords, say } from "../posix/tool.ts";
import { opensStream } from "./programs.ts";
import type { Steps } from "./say.ts";
import type { Tools } from "./tool.ts";
import { type LineRunner, withChildPrograms } from "./child-programs.ts";

export interface Node {
  readonly name: string;
  readonly invocation: Invocation;
  readonly tools: Tools;
  /** Runs a line of shell there. */
  readonly run: (line: string) => Steps<Printed>;
  /** How many streams its programs have opened. Each of them counts its own from 0. */
  readonly streams: { opened: number };
}

/** What it prints to the terminal appears at once; the result has only what goes to the node's files and pipes. */
export function* runForNode(node: Node, program: RemoteProgram, runChild: LineRunner): Steps<Printed> {
  const { words: argv, workingDirectory, routes } = program;
  if (argv[0] === PAUSE) return yield* pause(argv);
  const environment = {
    ...(yield* defaultsOf(node, argv)),
    ...(yield* versionOn(node, argv)),
    ...Object.fromEntries(program.environment),
  };
  const tool = node.tools.get(argv[0] ?? "");
  const { missing, isTrusted = true } = argv[0] === "etcdctl" ? yield* credentialsOf(node, program) : {};
  if (missing !== undefined) return fail(`Error: open ${missing}: no such file or directory`, BAD_ARGUMENTS);
  invariant(tool !== undefined, "a node asks only for programs of the laptop");
  const invocation = { ...node.invocation, argv, environment, workingDirectory, server: "" };
  const running = withChildPrograms(tool(invocation, node.tools), invocation, runChild);
  const before = node.streams.opened;
  const kept = { stdout: "", stderr: "" };
  let turn = running.next();
  while (turn.done !== true) {
    const ask: CommandAsk = turn.value;
    const route = ask.kind === "print" ? routes[ask.to] : undefined;
    let answer: CommandAnswer = { kind: "done" };
    if (ask.kind === "next" || ask.kind === "feed") answer = yield { ...ask, stream: before + ask.stream };
    else if (ask.kind !== "print")
      answer = yield* answered(
        node,
        program,
        ask.kind === "call" && !isTrusted ? { ...ask, hasCertificate: false } : ask,
      );
    else if (route === "stdout" || route === "stderr") yield { ...ask, to: route };
    else kept[ask.to] += ask.text;
    if (opensStream(ask, answer)) node.streams.opened += 1;
    turn = running.next(answer);
  }
  return { ...kept, code: turn.value };
}

function* pause([, seconds]: readonly string[]): Steps<Printed> {
  yield { kind: "sleep", millis: 1000 * Number(seconds) || 0 };
  return say("");
}

/** `kubectl version` reports the node's package. */
function* versionOn({ run }: Node, argv: readonly string[]): Steps<Readonly<Record<string, string>>> {
  if (argv[0] !== "kubectl" || !argv.includes("version")) return {};
  const [version] = /[\d.]+/.exec((yield* run("dpkg-query -W kubectl")).stdout) ?? [];
  return version === undefined ? {} : { WORKBOOK_KUBECTL: `v${version}` };
}

/** Source: etcd pkg/cobrautl, ExitBadArgs. */
const BAD_ARGUMENTS = 128;

/** The first certificate or key of etcdctl that is not on the node, or whether etcd and etcdctl accept each other with them. */
function* credentialsOf(
  { run }: Node,
  { words, environment, workingDirectory }: RemoteProgram,
): Steps<{ readonly missing?: string; readonly isTrusted?: boolean }> {
  const given = [...environment.map(([name, value]) => `${name}=${value}`), ...words].join(" ");
  const texts = new Map<string, string>();
  for (const [, flag, variable, path = ""] of given.matchAll(
    /(?:--(cacert|cert|key)[= ]|ETCDCTL_(CACERT|CERT|KEY)=)(\S+)/g,
  )) {
    const { code, stdout } = yield* run(`cat ${quotedWords([absolutePath(workingDirectory, path)])}`);
    if (code !== 0) return { missing: path };
    texts.set(flag ?? variable?.toLowerCase() ?? "", stdout);
  }
  const [authority, own] = ["cacert", "cert"].map((name) => readCertificate(texts.get(name) ?? ""));
  const isOfEtcd = [authority?.subject, own?.issuer].every(
    (name) => name !== undefined && partOf(name, "CN") === "etcd-ca",
  );
  return { isTrusted: isOfEtcd && texts.get("key")?.includes("PRIVATE KEY") === true };
}

/** Root has the administrator's kubeconfig unless it has one of its own, as on the nodes of kind. */
function* defaultsOf({ run }: Node, [name]: readonly string[]): Steps<Readonly<Record<string, string>>> {
  const hasOwn = name !== "kubectl" || (yield* run("[ -f /root/.kube/config ]")).code === 0;
  return hasOwn ? {} : { KUBECONFIG: "/etc/kubernetes/admin.conf" };
}

function* answered({ name, run }: Node, program: RemoteProgram, ask: CommandAsk): Steps<CommandAnswer> {
  if (ask.kind === "stdin") return { kind: "file", text: program.stdin };
  if (ask.kind === "call") {
    // An endpoint without a scheme uses TLS if the client has a certificate.
    const scheme = ask.hasCertificate && !ask.url.includes("://") ? "https://" : "";
    return yield { ...ask, url: scheme + ask.url.replace(/(?:127\.0\.0\.1|localhost)(?=:2379)/, name) };
  }
  if (!("path" in ask) || ask.kind === "edit" || ask.kind === "written" || ask.path.startsWith(DOWNLOADS))
    return yield ask;
  const whole = absolutePath(program.workingDirectory, ask.path);
  const path = quotedWords([whole]);
  if (ask.kind === "read") {
    // The exit code 3 stands for a directory.
    const { stdout, code } = yield* run(`[ -d ${path} ] || exec cat ${path}; ls -A ${path}; exit 3`);
    if (code === 3) return { kind: "file", text: "", entries: linesOf(stdout) };
    return code === 0 ? { kind: "file", text: stdout } : { kind: "missing" };
  }
  const write =
    ask.kind === "write" ? `mkdir -p "$(dirname ${path})" && printf %s ${quotedWords([ask.text])} >` : undefined;
  const { stderr, code } = yield* run(`${write ?? (ask.kind === "remove" ? "rm -rf" : "mkdir -p")} ${path}`);
  const reason = stderr
    .trim()
    .replace(/^[^]*: /, "")
    .toLowerCase();
  return code === 0 ? { kind: "done" } : { kind: "denied", message: `open ${whole}: ${reason}` };
}
