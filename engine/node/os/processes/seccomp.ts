// Applies a container's seccomp filter to the system calls that the simulated programs stand for. Source: seccomp(2);
// the calls and messages of BusyBox 1.35 and GNU coreutils 9.1 on x86-64, under strace.
// Not modeled: every other call, and the files that servers other than nginx create.
import { isDebian } from "../../applications/images/layer.ts";
import { nginxLine } from "../../applications/nginx/error-log.ts";
import type { SeccompFilter, SeccompVerdict } from "../../container-runtime/cri.ts";
import { isDirectory } from "../files/file-system.ts";
import type { AppletCall, AppletResult } from "./applet-call.ts";
import { emit } from "./output.ts";
import { exited, type Program, type ServerProgram, type Task, type TaskContext } from "./task.ts";
import type { ContainerNetwork } from "./container-network.ts";

/** The calls that GNU's tools make in place of BusyBox's. A profile must name both to stop both. */
const GNU_CALLS: Readonly<Record<string, string>> = {
  chmod: "fchmodat",
  chown: "fchownat",
  rename: "renameat2",
  symlink: "symlinkat",
  unlink: "unlinkat",
  rmdir: "unlinkat",
};

export const MODELED_CALLS: readonly string[] = [
  ...Object.entries(GNU_CALLS).flat(),
  // Profiles name these beside the calls above. The modeled programs do not use them on x86-64, so they change nothing.
  ..."mkdirat fchmod fchmodat2 fchown lchown renameat".split(" "),
  ..."mkdir socket connect bind listen".split(" "),
];

export function verdictOf(
  { rules, otherwise }: Pick<SeccompFilter, "rules" | "otherwise">,
  call: string,
): SeccompVerdict {
  return (Object.hasOwn(rules, call) ? rules[call] : undefined) ?? otherwise;
}

const ERRORS: Readonly<Record<number, string>> = {
  1: "Operation not permitted",
  2: "No such file or directory",
  13: "Permission denied",
  22: "Invalid argument",
  38: "Function not implemented",
};

/** 128 plus SIGSYS. */
const KILLED_EXIT_CODE = 159;

interface Refusal {
  readonly call: string;
  readonly verdict: number | "kill";
  /** What strerror(3) says. */
  readonly text: string;
}

function firstRefusal(filter: SeccompFilter, calls: readonly string[]): Refusal | undefined {
  for (const call of calls) {
    const verdict = verdictOf(filter, call);
    if (verdict === "kill") return { call, verdict, text: "Bad system call" };
    if (typeof verdict === "number")
      return { call, verdict, text: ERRORS[verdict] ?? `not simulated: errno ${verdict}` };
  }
  return undefined;
}

/** The call behind a change to a file, which is named by BusyBox's call. */
function callFor(program: string, change: string, isGnu: boolean): string | undefined {
  if (program === "rmdir") return "rmdir";
  // These programs create a file with its mode.
  if (change === "chmod" && program !== "chmod") return undefined;
  const call = program === "mv" ? "rename" : change;
  if (call === "write") return undefined;
  return (isGnu ? GNU_CALLS[call] : undefined) ?? call;
}

/** Runs a program whose changes to files and whose connections pass the filter first. */
export function confined(name: string, program: Program, filter: SeccompFilter): Program {
  return (call, context) => {
    const refusals: Refusal[] = [];
    const refuse = (calls: readonly string[]): string | undefined => {
      const refusal = refusals.find(({ verdict }) => verdict === "kill") ?? firstRefusal(filter, calls);
      if (refusal !== undefined) refusals.push(refusal);
      return refusal?.text;
    };
    const isGnu = isDebian(context.disk.layer);
    const { inside, refuseChange } = context;
    Object.assign(context, {
      inside: inside && confinedNetwork(inside, refuse),
      refuseChange: (change: string) => refuse([callFor(name, change, isGnu) ?? []].flat()),
    });
    try {
      const result = program(call, context);
      return refusals[0] === undefined ? result : refusedResult(result, refusals[0], call, context);
    } finally {
      Object.assign(context, { inside, refuseChange });
    }
  };
}

function confinedNetwork(inside: ContainerNetwork, refuse: (calls: readonly string[]) => unknown): ContainerNetwork {
  const { fetch, query } = inside;
  const isRefused = (): boolean => refuse(["socket", "connect"]) !== undefined;
  return {
    ...inside,
    fetch: (ip, exchange, timeoutMillis) => (isRefused() ? { kind: "refused" } : fetch(ip, exchange, timeoutMillis)),
    ...(query && { query: (server, question) => (isRefused() ? { code: "refused" } : query(server, question)) }),
  };
}

function refusedResult(
  result: AppletResult,
  refusal: Refusal,
  { words }: AppletCall,
  context: TaskContext,
): AppletResult {
  const { call, verdict, text } = refusal;
  // The message comes from the shell that has started the program.
  if (verdict === "kill")
    return { code: KILLED_EXIT_CODE, stdout: "", stderr: context.session === undefined ? "" : `${text}\n` };
  if (call.startsWith("rename")) {
    const [from = "", to = ""] = words.slice(-2);
    const what = call === "rename" ? `can't rename '${from}'` : `cannot move '${from}' to '${to}'`;
    return { ...result, stderr: `mv: ${what}: ${text}\n` };
  }
  const stderr =
    call === "socket"
      ? result.stderr.replace(/^(nc|wget): .*Connection refused$/m, `$1: socket: ${text}`)
      : result.stderr;
  return { ...result, stderr: stderr.replaceAll("Connection refused", text) };
}

const NGINX_TEMPORARY = "/var/cache/nginx/client_temp";

/** Source: nginx ngx_connection.c ngx_open_listening_sockets, and ngx_file.c ngx_create_paths. */
function nginxCalls(port: number, { disk, user }: TaskContext): Readonly<Record<string, string>> {
  const isRoot = (user?.uid ?? 0) === 0;
  const path = isRoot || isDirectory(disk, NGINX_TEMPORARY) ? NGINX_TEMPORARY : "/tmp/proxy_temp";
  return {
    mkdir: `mkdir() "${path}"`,
    ...(isRoot ? { chown: `chown("${path}", 101)` } : {}),
    socket: `socket() 0.0.0.0:${port}`,
    bind: `bind() to 0.0.0.0:${port}`,
    listen: `listen() to 0.0.0.0:${port}, backlog 511`,
  };
}

/** The end of a server that the filter keeps from listening. */
export function refusedServer(
  { name, software, ports }: ServerProgram,
  pid: number,
  context: TaskContext,
  filter: SeccompFilter,
): Task | undefined {
  const [first] = ports;
  if (first === undefined) return undefined;
  const nginx = software === "nginx" ? nginxCalls(first.port, context) : undefined;
  const refusal = firstRefusal(filter, nginx === undefined ? ["socket", "bind", "listen"] : Object.keys(nginx));
  if (refusal === undefined) return undefined;
  const { call, verdict, text } = refusal;
  if (verdict === "kill") return exited(pid, KILLED_EXIT_CODE);
  const message = `${nginx?.[call] ?? ""} failed (${verdict}: ${text})`;
  const lines =
    nginx === undefined
      ? `${name.split(" ")[0]}: ${call}: ${text}`
      : `${nginxLine("emerg", message, pid, context)}\nnginx: [emerg] ${message}`;
  emit(context, "stderr", `${lines}\n`);
  return exited(pid, 1);
}
