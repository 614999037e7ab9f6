// Starts a control plane component from the flags in its static Pod manifest and the files that they name.
// Source: kube-scheduler, kube-controller-manager and kube-apiserver 1.34.3. Not modeled: the 10 s until a lease is
// lost.
import { goQuote } from "../../api/go/quote.ts";
import { nameAttribute, readCertificate } from "../../api/x509/read-certificate.ts";
import { verificationError } from "../../api/x509/trust.ts";
import { type Disk, fileAt } from "../os/files/file-system.ts";
import { withKlogHeader } from "../os/system/proxy-start.ts";
import { emit, emitProblem } from "../os/processes/output.ts";
import { openServer } from "../os/processes/server.ts";
import { type TaskContext, exited, type ServerProgram, type ServerTask, type Task } from "../os/processes/task.ts";
import { ACCESS_FLAGS, readAccess, withProbeAccess } from "./access-flags.ts";
import { acceptsFlag, type Flags, parseFlags, helpOf } from "./component-flags.ts";
import { canBind, socketsOfFlags } from "../os/connections/bound-addresses.ts";
import { disabledControllers } from "./controller-names.ts";
import { openDataDirectory } from "./etcd-data.ts";
import { validateFlags } from "./flag-values.ts";
import { caCertificatePem, PKI } from "../kubeadm/certificate-specs.ts";
import { openServerFiles, SERVER_FILE_FLAGS } from "./server-files/open.ts";
import { readKubeconfig } from "./kubeconfig.ts";
import { isCaCertificate, isIssuedBy } from "./pem-files.ts";

/** How long the API server tries to reach etcd before it gives up. */
const ETCD_TIMEOUT_MILLIS = 20_000;

/** The flags whose value has an effect. A change of any other flag is logged. */
const SIMULATED_FLAGS: readonly string[] = [
  "bind-address",
  "secure-port",
  "etcd-servers",
  "etcd-cafile",
  "etcd-certfile",
  "etcd-keyfile",
  "tls-cert-file",
  "tls-private-key-file",
  "kubeconfig",
  "controllers",
  "allocate-node-cidrs",
  "data-dir",
  "listen-client-urls",
  "listen-metrics-urls",
  "listen-peer-urls",
  "cert-file",
  "key-file",
  "trusted-ca-file",
  ...SERVER_FILE_FLAGS,
];

interface StartOptions {
  readonly name: string;
  readonly flags: Flags;
  readonly context: TaskContext;
  /** The text of the file that a flag names. */
  readonly file: (flag: string) => string;
}

/** Either the state of the running component, with a line to log, or the error with which it exits. */
type StartResult =
  | (Partial<Pick<ServerTask, "isLockedOut" | "exitsAt" | "daemon">> & { readonly line?: string })
  | string;

export function startComponent(
  program: ServerProgram,
  args: readonly string[],
  pid: number,
  context: TaskContext,
): Task {
  const { name } = program;
  const flags = parseFlags(args);
  const exitCode = printVersionOrHelp(program, flags, context);
  if (exitCode !== undefined) return exited(pid, exitCode);
  const file = (flag: string): string => fileAt(context.disk, flags.get(flag) ?? "")?.text ?? "";
  const result =
    validateFlags(name, args, context.disk) ??
    bindProblem(name, args, context) ??
    (START_BY_COMPONENT[name] ?? startClient)({ name, flags, context, file });
  if (typeof result === "string") {
    emitProblem(context, `${result}\n`);
    return exited(pid, 1);
  }
  logIgnored(name, flags, context);
  const { line, ...running } = result;
  const task = openServer(withProbeAccess(withPort(program, flags), running.daemon?.access), pid, context);
  if (line !== undefined) emitProblem(context, `${withKlogHeader(line, pid, context.epochMillis + context.now)}\n`);
  return task.kind === "server" ? { ...task, ...running } : task;
}

function bindProblem(name: string, args: readonly string[], { inside }: TaskContext): string | undefined {
  const foreign = socketsOfFlags(name, args)?.find(({ address }) => !canBind(address, inside?.ip ?? ""));
  if (foreign === undefined) return undefined;
  const endpoint = `${foreign.address}:${foreign.port}`;
  const error = `listen tcp ${endpoint}: bind: cannot assign requested address`;
  return name === "etcd"
    ? error
    : commandFailedLine(`failed to create listener: failed to listen on ${endpoint}: ${error}`);
}

/** Returns the exit code, or undefined if neither flag is set. */
function printVersionOrHelp(
  { name, version = "" }: ServerProgram,
  flags: Flags,
  context: TaskContext,
): number | undefined {
  if (flags.has("help") || flags.has("h")) {
    emit(context, "stdout", helpOf(name));
    return 0;
  }
  if (!flags.has("version")) return undefined;
  const number = version.replace(/^v|-\d+$/g, "");
  emit(context, "stdout", name === "etcd" ? `etcd Version: ${number}\n` : `Kubernetes v${number}\n`);
  return 0;
}

function logIgnored(component: string, flags: Flags, context: TaskContext): void {
  const original = context.kubeadmManifest?.(component) ?? "";
  for (const setting of ignoredSettings(component, flags, { original, disk: context.disk }))
    emitProblem(context, `workbook: not simulated: ${setting} has no effect\n`);
}

/** kubeadm sets these to their defaults, so removing them changes nothing on a real node either. */
const FLAGS_AT_DEFAULT: readonly string[] = ["leader-elect"];

/** The changes to kubeadm's manifest, `original`, that have no effect. */
export function ignoredSettings(
  component: string,
  flags: Flags,
  { original, disk }: { readonly original: string; readonly disk: Disk },
): readonly string[] {
  const isApiServer = component === "kube-apiserver";
  const isIgnored = (name: string): boolean =>
    !SIMULATED_FLAGS.includes(name) && !(isApiServer && ACCESS_FLAGS.includes(name));
  const removed = [...original.matchAll(/- --([\w-]+)=/g)]
    .map(([, name = ""]) => name)
    .filter((name) => !flags.has(name) && !FLAGS_AT_DEFAULT.includes(name));
  const changed = [...flags].filter(
    ([name, value]) => !original.includes(`--${name}=${value}\n`) && acceptsFlag(component, name),
  );
  const access = isApiServer ? readAccess(flags, disk) : "";
  return [
    ...removed.filter(isIgnored).map((name) => `removing --${name}`),
    ...changed.filter(([name]) => isIgnored(name)).map(([name, value]) => `--${name}=${value}`),
    ...(typeof access === "string" ? [] : access.ignored),
  ];
}

/** The first port is the one that the manifest's probes use. */
function withPort(program: ServerProgram, flags: Flags): ServerProgram {
  const [first, ...rest] = program.ports;
  const port = Number(
    flags.get("secure-port") ?? /:(\d+)$/.exec(flags.get("listen-metrics-urls") ?? "")?.[1] ?? first?.port,
  );
  if (program.name === "etcd" && !flags.has("listen-metrics-urls")) return { ...program, ports: rest };
  return port === first?.port ? program : { ...program, ports: [{ port, protocol: "http" }, ...rest] };
}

function hasEtcdUrl(urls: string | undefined, { inside }: TaskContext): boolean {
  const hosts = ["127.0.0.1", "localhost", "0.0.0.0", inside?.ip];
  return (urls ?? "").split(",").some((url) => hosts.some((host) => url === `https://${host}:2379`));
}

const START_BY_COMPONENT: Readonly<Record<string, (start: StartOptions) => StartResult>> = {
  etcd: startEtcd,
  "kube-apiserver": startWithAccess,
};

function startWithAccess(options: StartOptions): StartResult {
  const read = readAccess(options.flags, options.context.disk);
  if (typeof read === "string") return read.startsWith("Couldn't open") ? read : commandFailedLine(read);
  const files = openServerFiles(options.flags, options.context);
  if (typeof files === "string") return files;
  const result = startApiServer(options);
  if (typeof result === "string") return result;
  const opened = Object.keys(files).length === 0 ? {} : { files };
  return { ...result, daemon: { ...result.daemon, access: read.access, ...opened } };
}

function startEtcd({ flags, context, file }: StartOptions): StartResult {
  const isTrusted = isIssuedBy(file("cert-file"), "etcd-ca") && isCaCertificate(file("trusted-ca-file"), "etcd-ca");
  if (!isTrusted) emit(context, "stderr", `${TLS_REJECTED_MESSAGE}\n`);
  if (!isTrusted || !hasEtcdUrl(flags.get("listen-client-urls"), context)) return { isLockedOut: true };
  const urls = flags.get("listen-client-urls") ?? "";
  if (!urls.includes("//0.0.0.0:") && urls.split(",").length === 1)
    emitProblem(
      context,
      "workbook: not simulated: etcdctl on the laptop and a running API server reach etcd at any address\n",
    );
  const data = openDataDirectory(flags.get("data-dir") ?? `${flags.get("name") ?? "default"}.etcd`, context);
  return typeof data === "string" ? `workbook: not simulated: ${data}` : { daemon: data };
}

const TLS_REJECTED_MESSAGE =
  "workbook: not simulated: etcd's own messages. It rejects the API server's TLS connections, because --cert-file or --trusted-ca-file does not belong to etcd's CA";

function startApiServer({ flags, context, file }: StartOptions): StartResult {
  const [address] = (flags.get("etcd-servers") ?? "").replace(/^\w+:\/\//, "").split(",");
  const problem = etcdProblem({ flags, context, file }, address);
  if (problem !== undefined) {
    const target = `{Addr: "${address}", ServerName: "${address}", }`;
    const line = `W logging.go:55] [core] [Channel #1 SubChannel #4]grpc: addrConn.createTransport failed to connect to ${target}. Err: connection error: desc = "${problem}"`;
    return { line, isLockedOut: true, exitsAt: context.now + ETCD_TIMEOUT_MILLIS };
  }
  if ((flags.get("secure-port") ?? "6443") !== "6443") return { isLockedOut: true };
  // Every client, even on this node, connects to the node's address.
  if (flags.get("bind-address")?.startsWith("127.") === true) {
    emitProblem(context, "workbook: not simulated: requests to an API server that listens only on loopback\n");
    return { isLockedOut: true };
  }
  // Without the flag, the API server signs a certificate of its own, which no client trusts.
  const certificate = flags.has("tls-cert-file") ? file("tls-cert-file") : undefined;
  if (certificate === undefined)
    return "workbook: not simulated: an API server with a self-signed certificate; set --tls-cert-file";
  return flags.get("tls-cert-file") === `${PKI}/apiserver.crt` ? {} : { daemon: { certificate } };
}

function etcdProblem({ flags, context, file }: Omit<StartOptions, "name">, address: string): string | undefined {
  const urls = flags.get("etcd-servers");
  if (context.isBoundElsewhere?.(2379, address.replace("localhost", "127.0.0.1")) === true)
    return `transport: Error while dialing: dial tcp ${address}: connect: connection refused`;
  if (!hasEtcdUrl(urls, context))
    return hasEtcdUrl(urls?.replaceAll("http:", "https:"), context)
      ? "error reading server preface: EOF"
      : `transport: Error while dialing: dial tcp ${address}: connect: connection refused`;
  if (!isCaCertificate(file("etcd-cafile"), "etcd-ca"))
    return "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority";
  const certificate = readCertificate(file("etcd-certfile"));
  const authority = readCertificate(caCertificatePem("etcd-ca"));
  const trustOptions = {
    authorities: authority ? [authority] : [],
    now: context.epochMillis + context.now,
    use: "client",
  } as const;
  const isAccepted =
    certificate !== undefined &&
    flags.has("etcd-keyfile") &&
    verificationError(certificate, trustOptions) === undefined;
  return isAccepted ? undefined : "error reading server preface: remote error: tls: bad certificate";
}

/** The scheduler and the controller manager wait for ever for a lease that they cannot get, and exit when they lose theirs. */
function startClient({ name, flags, context }: StartOptions): StartResult {
  const path = flags.get("kubeconfig");
  if (path === undefined)
    return flags.has("config") ? {} : commandFailedLine("invalid configuration: no configuration has been provided");
  const access = readKubeconfig(path, context);
  if ("problem" in access) return commandFailedLine(access.problem);
  const disabled = disabledControllers(flags.get("controllers") ?? "*");
  if (typeof disabled === "string") return disabled;
  const allocator = (flags.get("allocate-node-cidrs") ?? "false") === "false" ? ["node-ipam-controller"] : [];
  const { certificate, connectionProblem } = access;
  const waiting = (why: string): StartResult => ({
    isLockedOut: true,
    line: `E leaderelection.go:448] error retrieving resource lock kube-system/${name}: ${why}`,
  });
  if (connectionProblem !== undefined) return waiting(connectionProblem);
  if (certificate === undefined || certificate.until <= context.epochMillis + context.now)
    return waiting("Unauthorized");
  const user = nameAttribute(certificate.subject, "CN");
  // Whatever else a user may do, the default roles give a component's lease only to that component.
  if (user.startsWith("system:") && user !== `system:${name}`) {
    const resource = 'resource "leases" in API group "coordination.k8s.io" in the namespace "kube-system"';
    return waiting(`leases.coordination.k8s.io "${name}" is forbidden: User "${user}" cannot get ${resource}`);
  }
  return { exitsAt: certificate.until - context.epochMillis, daemon: { disabled: [...disabled, ...allocator] } };
}

function commandFailedLine(error: string): string {
  return `"command failed" err=${goQuote(error)}`;
}
