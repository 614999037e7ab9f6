// Validates kube-proxy's configuration at startup and writes its first log lines.
// Follows kubernetes v1.36 cmd/kube-proxy/app/server_linux.go and pkg/proxy/apis/config/validation/validation.go.
import { dateText } from "../../../foundations/formats/date-text.ts";
import { IPVS_SCHEDULERS, UNSIMULATED_IPVS_SCHEDULERS } from "../../../foundations/formats/ipvs-scheduler.ts";
import {
  ignoredProxyFields,
  type KubeProxyConfiguration,
  readProxyConfiguration,
} from "../../../api/proxy-configuration.ts";
import { type Disk, fileAt } from "../files/file-system.ts";
import { connectionProblem } from "../../component-startup/server-address.ts";
import { emitProblem } from "../processes/output.ts";
import { openServer } from "../processes/server.ts";
import { type TaskContext, exited, type ServerProgram, type Task } from "../processes/task.ts";

/** Line numbers as in the logs of 1.36. */
const STARTUP_LOG_BY_MODE: Readonly<Record<string, readonly string[]>> = {
  iptables: ['I server_linux.go:137] "Using iptables Proxier"'],
  ipvs: [
    'I server_linux.go:194] "Using ipvs Proxier"',
    `E server_linux.go:196] "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead."`,
  ],
  nftables: ['I server_linux.go:254] "Using nftables Proxier"'],
};

const INVALID_MODE_DETAIL =
  "must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])";

interface Files {
  readonly text: string;
  readonly configuration: KubeProxyConfiguration;
  /** The server in its kubeconfig, if it has one. */
  readonly server: string | undefined;
}

/** The files that `--config` leads to, or the error with which kube-proxy exits. */
function readFiles(args: readonly string[], disk: Disk): Files | string {
  const path = /--config[= ](\S+)/.exec(args.join(" "))?.[1];
  const text = path === undefined ? "" : fileAt(disk, path)?.text;
  if (text === undefined) return `failed complete: open ${path}: no such file or directory`;
  const read = readProxyConfiguration(text);
  if ("problem" in read) return `failed complete: failed to decode: ${read.problem}`;
  const { mode, clientConnection } = read.configuration;
  if (mode && !Object.hasOwn(STARTUP_LOG_BY_MODE, mode))
    return `failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: \\"${mode}\\": ${INVALID_MODE_DETAIL}`;
  const kubeconfig = clientConnection?.kubeconfig;
  const kubeconfigText = kubeconfig ? fileAt(disk, kubeconfig)?.text : "";
  if (kubeconfigText === undefined) return `stat ${kubeconfig}: no such file or directory`;
  if (lacksScheduler(read.configuration)) return "can't use the IPVS proxier: no such file or directory";
  return { text, configuration: read.configuration, server: /^\s*server:\s*(\S+)/m.exec(kubeconfigText)?.[1] };
}

/** kube-proxy tries to create a virtual server, for whose scheduler the kernel must find a module. */
function lacksScheduler({ mode, ipvs }: KubeProxyConfiguration): boolean {
  return mode === "ipvs" && ![...IPVS_SCHEDULERS, ...UNSIMULATED_IPVS_SCHEDULERS].includes(ipvs?.scheduler || "rr");
}

export function startKubeProxy(
  program: ServerProgram,
  pid: number,
  context: TaskContext,
  args: readonly string[],
): Task {
  const log = (line: string): void =>
    emitProblem(context, `${withKlogHeader(line, pid, context.epochMillis + context.now)}\n`);
  const files = readFiles(args, context.disk);
  if (typeof files === "string") {
    log(`E run.go:72] "command failed" err="${files}"`);
    return exited(pid, 1);
  }
  const { text, configuration, server } = files;
  const mode = configuration.mode || "iptables";
  const unreachable = server === undefined ? undefined : connectionProblem(server, context);
  for (const line of STARTUP_LOG_BY_MODE[mode] ?? []) log(line);
  if (unreachable !== undefined) log(`E reflector.go:227] "Failed to watch" err="${unreachable}"`);
  const flags = args.filter((word) => word.startsWith("-") && !/^--(?:config|hostname-override)(?:=|$)/.test(word));
  for (const setting of [...flags, ...ignoredProxyFields(configuration)])
    emitProblem(context, `workbook: not simulated: ${setting} has no effect\n`);
  const task = openServer(
    withMetricsPort(program, mode, configuration.metricsBindAddress || "127.0.0.1"),
    pid,
    context,
  );
  if (task.kind !== "server") return task;
  return { ...task, daemon: { configuration: text }, ...(unreachable === undefined ? {} : { isLockedOut: true }) };
}

function withMetricsPort(program: ServerProgram, mode: string, address: string): ServerProgram {
  const port = Number(/[\d\]]:(\d+)$/.exec(address)?.[1] ?? 10_249);
  const health = { status: 200, body: "workbook: not simulated: the JSON with the time of kube-proxy's last sync\n" };
  const metrics = { status: 501, body: "workbook: not simulated: kube-proxy's metrics\n" };
  return {
    ...program,
    ports: [...program.ports, { port, protocol: "http", ...(address.startsWith("127.") ? { isLoopback: true } : {}) }],
    paths: {
      ...program.paths,
      "/healthz": health,
      "/livez": health,
      "/proxyMode": { status: 200, body: mode },
      "/metrics": metrics,
    },
  };
}

/** Inserts the time and PID after the severity letter, as klog v2 does: `I0422 12:00:25.000000 1 file.go:1] text`. */
export function withKlogHeader(line: string, pid: number, millis: number): string {
  const micros = String(millis % 1000)
    .padStart(3, "0")
    .padEnd(6, "0");
  return `${line.charAt(0)}${dateText("%m%d %H:%M:%S", millis)}.${micros} ${String(pid).padStart(7)} ${line.slice(2)}`;
}
