// What the flags in a static Pod manifest do to a control plane component.
import { fileAt } from "../files/file-system.ts";
import { emit } from "../processes/output.ts";
import { openServer } from "../processes/server.ts";
import { type Context, exited, type ServerProgram, type Task } from "../processes/task.ts";
import { acceptsFlag } from "./component-flags.ts";

type Flags = ReadonlyMap<string, string>;

/** Flags that name a file which is read at startup. */
const FILE_FLAG = /(?:file|kubeconfig|^config|-config|^kubelet-client-(?:key|certificate))$/;

/** How long the API server tries to reach etcd before it gives up. Source: kube-apiserver 1.34.3. */
export const ETCD_PATIENCE_MILLIS = 20_000;

function flagsIn(args: readonly string[]): Flags {
  return new Map(
    args.flatMap((word, index) => {
      const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
      const next = args[index + 1] ?? "-";
      return name === undefined ? [] : [[name, value ?? (next.startsWith("-") ? "true" : next)] as const];
    }),
  );
}

/** The component if its flags break it. Otherwise undefined, after logging the changed flags that have no effect here. */
export function brokenByFlags(
  program: ServerProgram,
  args: readonly string[],
  pid: number,
  context: Context,
): Task | undefined {
  const flags = flagsIn(args);
  const problem = strayArgument(program.name, args) ?? refusal(program.name, flags, context);
  if (problem !== undefined) {
    emit(context, "stderr", `${problem}\n`);
    return exited(pid, 1);
  }
  const original = context.kubeadmManifest?.(program.name) ?? "";
  const changed = [...flags].filter(([name, value]) => !original.includes(`--${name}=${value}\n`));
  const moved = changed.some(([name]) => PORT_FLAGS.includes(name))
    ? onOtherPort(program, flags, pid, context)
    : undefined;
  if (moved !== undefined) return moved;
  for (const [, name = ""] of original.matchAll(/- --([\w-]+)=/g))
    if (!flags.has(name)) emit(context, "stderr", `workbook: not simulated: removing --${name} has no effect\n`);
  for (const [name, value] of changed)
    emit(context, "stderr", `workbook: not simulated: --${name}=${value} has no effect\n`);
  return undefined;
}

/** A word that is neither a flag nor the value of the flag before it. */
function strayArgument(component: string, args: readonly string[]): string | undefined {
  const stray = args.find((word, at) => !word.startsWith("-") && !/^-[^=]+$/.test(args[at - 1] ?? ""));
  if (stray === undefined) return undefined;
  return component === "etcd"
    ? `'${stray}' is not a valid flag`
    : `Error: "${component}" does not take any arguments, got ["${stray}"]`;
}

function refusal(component: string, flags: Flags, { disk }: Context): string | undefined {
  const unknown = [...flags.keys()].find((name) => !acceptsFlag(component, name));
  if (unknown !== undefined)
    return component === "etcd" ? `flag provided but not defined: -${unknown}` : `Error: unknown flag: --${unknown}`;
  if (component === "kube-apiserver" && !flags.has("etcd-servers"))
    return '"command failed" err="--etcd-servers must be specified"';
  const [flag, path] =
    [...flags].find(([name, value]) => FILE_FLAG.test(name) && value !== "" && fileAt(disk, value) === undefined) ?? [];
  if (flag !== undefined)
    return `"command failed" err="${flag.endsWith("kubeconfig") ? "stat" : "open"} ${path}: no such file or directory"`;
  const mode = flags
    .get("authorization-mode")
    ?.split(",")
    .find((name) => !MODES.includes(name));
  return mode === undefined ? undefined : `"command failed" err="authorization-mode \\"${mode}\\" is not a valid mode"`;
}

const MODES: readonly string[] = ["AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node"];
const PORT_FLAGS: readonly string[] = ["secure-port", "etcd-servers", "listen-client-urls"];

/** A component that listens where its clients and probes do not look, or that looks for etcd in the wrong place. */
function onOtherPort(program: ServerProgram, flags: Flags, pid: number, context: Context): Task | undefined {
  const isEtcd = (url: string): boolean =>
    ["127.0.0.1", "localhost", "0.0.0.0", context.inside?.ip].some((host) => url === `https://${host}:2379`);
  const urls = (flags.get("etcd-servers") ?? flags.get("listen-client-urls"))?.split(",");
  const port = Number(flags.get("secure-port") ?? program.ports[0]?.port);
  const isMoved = port !== program.ports[0]?.port;
  const isCutOff = urls !== undefined && !urls.some(isEtcd);
  if (!isMoved && !isCutOff) return undefined;
  const task = openServer(isMoved ? { ...program, ports: [{ port, protocol: "http" }] } : program, pid, context);
  if (task.kind !== "server") return task;
  if (program.name !== "kube-apiserver") return isCutOff ? { ...task, isLockedOut: true } : task;
  if (!isCutOff) return { ...task, isLockedOut: true };
  const address = urls[0]?.replace(/^\w+:\/\//, "");
  emit(
    context,
    "stderr",
    `grpc: addrConn.createTransport failed to connect to {Addr: "${address}", ServerName: "${address}", }\n`,
  );
  return { ...task, isLockedOut: true, exitsAt: context.now + ETCD_PATIENCE_MILLIS };
}
