// What kube-proxy says when it begins, and why it does not. After kubernetes v1.36 cmd/kube-proxy/app/server_linux.go and pkg/proxy/apis/config/validation/validation.go.
import { dateText } from "../../formats/date-text.ts";
import { readProxyConfiguration } from "../../api/proxy-configuration.ts";
import { type Disk, fileAt } from "../files/file-system.ts";
import { emit } from "../processes/output.ts";
import { openServer } from "../processes/server.ts";
import { type Context, exited, type ServerProgram, type Task } from "../processes/task.ts";

/** Its configuration as kubeadm mounts it. */
export function proxyConfigurationIn(disk: Disk): string {
  return fileAt(disk, "/var/lib/kube-proxy/config.conf")?.text ?? "";
}

/** Line numbers as in the logs of 1.36. */
const BEGINNINGS: Readonly<Record<string, readonly string[]>> = {
  iptables: ['I server_linux.go:137] "Using iptables Proxier"'],
  ipvs: [
    'I server_linux.go:194] "Using ipvs Proxier"',
    `E server_linux.go:196] "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead."`,
  ],
  nftables: ['I server_linux.go:254] "Using nftables Proxier"'],
};

const MUST = "must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])";

export function beginProxy(program: ServerProgram, pid: number, context: Context): Task {
  const read = readProxyConfiguration(proxyConfigurationIn(context.disk));
  const said = "problem" in read ? "" : (read.configuration.mode ?? "");
  const lines = "problem" in read ? undefined : BEGINNINGS[said === "" ? "iptables" : said];
  const problem =
    "problem" in read
      ? `failed complete: failed to decode: ${read.problem}`
      : `failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: \\"${said}\\": ${MUST}`;
  for (const line of lines ?? [`E run.go:72] "command failed" err="${problem}"`])
    emit(context, "stderr", `${headed(line, pid, context.epochMillis + context.now)}\n`);
  return lines === undefined ? exited(pid, 1) : openServer(withMetricsPort(program, said || "iptables"), pid, context);
}

function withMetricsPort(program: ServerProgram, mode: string): ServerProgram {
  const metrics = { status: 501, body: "workbook: not simulated: kube-proxy's metrics\n" };
  return {
    ...program,
    ports: [...program.ports, { port: 10_249, protocol: "http" }],
    paths: { ...program.paths, "/proxyMode": { status: 200, body: mode }, "/metrics": metrics },
  };
}

/** Source of the form: klog v2, `I0422 12:00:25.000000       1 file.go:1] text`. */
export function headed(line: string, pid: number, millis: number): string {
  const micros = String(millis % 1000)
    .padStart(3, "0")
    .padEnd(6, "0");
  return `${line[0] ?? ""}${dateText("%m%d %H:%M:%S", millis)}.${micros} ${String(pid).padStart(7)} ${line.slice(2)}`;
}
