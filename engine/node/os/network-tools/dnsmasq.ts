// dnsmasq 2.90 as a DHCP server on a node. Not modeled: DNS, running in the foreground.
import { parseIpv4 } from "../../../network/stack/address.ts";
import { DHCP_LISTENER } from "../../../network/stack/dhcp.ts";
import { type DhcpRange, type DhcpServer, type Fabric, withRows } from "../../../network/stack/fabric.ts";
import { type Options, optionsOf } from "../../../foundations/posix/options.ts";
import { fail, failWith, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { fileAt } from "../files/file-system.ts";
import type { AppletCall } from "../processes/applet-call.ts";
import type { TaskContext } from "../processes/task.ts";
import type { Networks } from "../connections/network-state.ts";
import { fabricOf, storeEdits, siteOf } from "./tables.ts";

const LONG = { port: "p", interface: "i", "dhcp-range": "F", "dhcp-option": "O", "dhcp-host": "G" };

const OPTIONS = { letters: "p:i:F:O:G:C:", long: { ...LONG, "conf-file": "C" } };
const DEFAULT_FILE = "/etc/dnsmasq.conf";

export function dnsmasq(call: AppletCall, context: TaskContext): ToolResult {
  const { words } = call;
  const settings = readSettings(call, context);
  if ("code" in settings) return settings;
  const options = optionsOf([...words, ...settings], OPTIONS);
  const site = siteOf(context);
  const config = parseConfiguration(options);
  if (typeof config === "string") return failWith(`dnsmasq: ${config}`);
  if (site === undefined || context.detached === undefined) return notSimulated("dnsmasq", "this program here");
  const { networks, space } = site;
  const fabric = fabricOf(networks);
  const { listeners = {}, dhcp = {} } = fabric.spaces[space] ?? {};
  if (listeners[DHCP_LISTENER] !== undefined)
    return fail("\ndnsmasq: failed to bind DHCP server socket: Address already in use", 2);
  const server = { ...config, leases: dhcp["server"]?.leases ?? {} };
  const configured = withRows(fabric, space, { table: "dhcp", rows: { server } });
  storeEdits(networks, withRows(configured, space, { table: "listeners", rows: { [DHCP_LISTENER]: "dnsmasq" } }));
  const pid = Math.max(context.nextPid++, ...context.detached.map((program) => program.pid + 1));
  context.detached.push({ pid, command: words.join(" "), startedAt: context.now, until: undefined, space });
  return stdoutResult("");
}

/** The lines of the configuration files, as long options. Source: dnsmasq(8), CONFIG FILE: they override the command line. */
function readSettings({ words, workingDirectory }: AppletCall, { disk }: TaskContext): readonly string[] | ToolResult {
  const given = optionsOf(words, OPTIONS).values("C");
  const paths = given.length === 0 && fileAt(disk, DEFAULT_FILE) !== undefined ? [DEFAULT_FILE] : given;
  const settings: string[] = [];
  for (const path of paths.filter((name) => name !== "" && name !== "/dev/null")) {
    if (path === "-") return notSimulated("dnsmasq", "a configuration from standard input");
    const file = fileAt(disk, absolutePath(workingDirectory, path));
    if (file === undefined) return fail(`\ndnsmasq: cannot read ${path}: No such file or directory`, 3);
    const lines = file.text.split("\n").flatMap((line) => line.replace(/(?:^|\s)#.*/, "").trim() || []);
    for (const line of lines.map((text) => text.replaceAll(/\s*([=,])\s*/g, "$1"))) {
      const [name] = line.split("=");
      if (!Object.hasOwn(LONG, name)) return notSimulated("dnsmasq", `${name} in ${path}`);
      settings.push(`--${line}`);
    }
  }
  return settings;
}

/** The leases outlive the process, as its lease file does. */
export function stopDnsmasq(networks: Networks, space: string): void {
  storeEdits(
    networks,
    withRows(fabricOf(networks), space, { table: "listeners", rows: { [DHCP_LISTENER]: undefined } }),
  );
}

function parseConfiguration({ unknown, operands, value, values }: Options): Omit<DhcpServer, "leases"> | string {
  if (unknown !== undefined) return `not simulated: ${unknown}`;
  if (operands.length > 0) return "junk found in command line";
  const ranges = values("F").map(parseRange);
  const routers = values("O").map((text) => /^(?:3|option:router),([\d.]+)$/.exec(text)?.[1] ?? "");
  const hosts = values("G").map((text) => /^((?:[\da-f]{2}:){5}[\da-f]{2}),([\d.]+)$/.exec(text.toLowerCase()) ?? []);
  const problem = ranges.find((range) => typeof range === "string");
  if (problem !== undefined) return problem;
  if (routers.some((ip) => parseIpv4(ip) === undefined))
    return "not simulated: this option; use --dhcp-option=option:router,ADDRESS";
  if (hosts.some(([, , ip = ""]) => parseIpv4(ip) === undefined))
    return "not simulated: this host; use --dhcp-host=MAC,ADDRESS";
  if (value("p") !== "0") return "not simulated: DNS; use --port=0 and --dhcp-range=FIRST,LAST[,TIME]";
  if (ranges.length === 0) return "not simulated: a server without a range; use --dhcp-range=FIRST,LAST[,TIME]";
  const router = routers.at(-1);
  return {
    ranges: ranges.filter((range) => typeof range !== "string"),
    devices: values("i").flatMap((names) => names.split(",")),
    hosts: Object.fromEntries(hosts.map(([, mac = "", ip = ""]) => [mac, ip])),
    ...(router === undefined ? {} : { router }),
  };
}

const SECONDS: Readonly<Record<string, number>> = { "": 1, s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 };

/** Takes a subnet mask off the front of the fields, if there is one. */
function withoutMask(fields: readonly string[]): readonly [Pick<DhcpRange, "prefixLength">, readonly string[]] {
  const bits = /^(1+)0*$/.exec((parseIpv4(fields[0] ?? "") ?? 0).toString(2).padStart(32, "0"))?.[1];
  return bits === undefined ? [{}, fields] : [{ prefixLength: bits.length }, fields.slice(1)];
}

/** `FIRST,LAST[,NETMASK][,TIME]`. Source: dnsmasq(8): the default lease is one hour, and the shortest two minutes. */
function parseRange(text: string): DhcpRange | string {
  const [start, end = "", ...more] = text.split(",");
  const [mask, [time = "1h", ...rest]] = withoutMask(more);
  const [from, to] = [start, end].map(parseIpv4);
  const [, count, unit = ""] = /^(\d{1,6})([smhdw]?)$/.exec(time) ?? [];
  if (/^[\d.,]+[smhdw]?$/.test(text) && (from === undefined || to === undefined))
    return "bad command line options: bad dhcp-range";
  if (from === undefined || to === undefined || count === undefined || rest.length > 0)
    return "not simulated: this range; use --dhcp-range=FIRST,LAST[,NETMASK][,TIME]";
  const [first, last] = from <= to ? [start, end] : [end, start];
  const leaseSeconds = Math.max(120, Number(count) * (SECONDS[unit] ?? 1));
  return { first, last, leaseSeconds, ...mask };
}

/** The text of /var/lib/misc/dnsmasq.leases, the newest lease first; undefined if no server has run on the node. */
export function leaseFile({ spaces }: Fabric, now: number, epochMillis: number): string | undefined {
  const servers = Object.values(spaces).flatMap(({ dhcp }) => dhcp["server"] ?? []);
  const lines = servers
    .flatMap(({ leases }) => Object.entries(leases).toReversed())
    .filter(([, { expiresAt }]) => expiresAt > now)
    .map(([mac, { address, expiresAt }]) => `${Math.floor((epochMillis + expiresAt) / 1000)} ${mac} ${address} * *\n`);
  return servers.length === 0 ? undefined : lines.join("");
}
