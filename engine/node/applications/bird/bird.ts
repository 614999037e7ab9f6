// The routing daemon BIRD 2.0.12 and its client birdc, on a node. test/scenarios/network/bgp.txt follows a run of the real programs.
import { dateText } from "../../../foundations/formats/date-text.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { isWithin } from "../../../network/stack/routing.ts";
import { MISSING } from "../../../foundations/posix/files/files.ts";
import { optionsOf } from "../../../foundations/posix/options.ts";
import {
  fail,
  failWith,
  joinLines,
  notSimulated,
  type ToolResult,
  stdoutResult,
} from "../../../foundations/posix/tool.ts";
import { fileAt } from "../../os/files/file-system.ts";
import { fabricOf, siteOf } from "../../os/network-tools/tables.ts";
import type { DetachedProcess } from "../../os/processes/detached.ts";
import type { AppletCall } from "../../os/processes/applet-call.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { readConfiguration } from "./configuration.ts";
import { converge } from "./converge.ts";
import { PREFERENCES, routingTableOf } from "./routes.ts";
import type { Bird, BirdProtocol, BirdRoute } from "./state.ts";

const SOCKET = "/run/bird/bird.ctl";

/** Reconverges the node's BIRD daemons after a command that may have changed the network. */
export function updateRoutes({ networks, detached, now }: TaskContext): void {
  if (networks !== undefined) detached?.splice(0, detached.length, ...converge(networks.open(), detached, now));
}

/** `bird [-p] [-c FILE] [-s SOCKET]` */
export function bird({ words, workingDirectory }: AppletCall, context: TaskContext): ToolResult {
  const { has, value, unknown } = optionsOf(words, { letters: "c:s:p", most: 0 });
  const site = siteOf(context);
  const { detached } = context;
  if (unknown !== undefined || site === undefined || detached === undefined)
    return notSimulated("bird", unknown ?? "this program here");
  const [configPath = "", socketPath = ""] = [value("c") ?? "/etc/bird/bird.conf", value("s") ?? SOCKET].map((path) =>
    absolutePath(workingDirectory, path),
  );
  if (!has("p") && detached.some((candidate) => candidate.bird?.socketPath === socketPath))
    return fail("bird: I found another BIRD running.");
  const config = configurationAt(configPath, context);
  if (typeof config === "string") return failWith(`bird: ${config}`);
  if (has("p")) return stdoutResult("");
  if (detached.some((candidate) => candidate.bird !== undefined && candidate.space === site.space))
    return notSimulated("bird", "a second daemon in one network namespace");
  const pid = Math.max(context.nextPid++, ...detached.map((candidate) => candidate.pid + 1));
  const started = { pid, command: words.join(" "), startedAt: context.now, until: undefined, space: site.space };
  detached.push({ ...started, bird: { configPath, socketPath, ...config } });
  updateRoutes(context);
  return stdoutResult("");
}

function configurationAt(path: string, { disk, now, networks }: TaskContext): ReturnType<typeof readConfiguration> {
  const text = fileAt(disk, path)?.text;
  if (text === undefined) return `Unable to open configuration file ${path}: ${MISSING}`;
  const config = readConfiguration(text, now);
  if (typeof config === "string") return `${path}:${config}`;
  const nodes = networks?.open().nodeAddresses() ?? [];
  const nodeSpace = networks === undefined ? undefined : fabricOf(networks.open()).spaces[networks.open().machine];
  const isRemote = ({ neighbor = "" }: BirdProtocol): boolean =>
    nodes.includes(neighbor) && nodeSpace?.responder?.ip !== neighbor;
  return config.protocols.some(isRemote)
    ? "not simulated: a neighbor on another node; use network namespaces of one node"
    : config;
}

/** `birdc [-s SOCKET] COMMAND…` */
export function birdc({ words, workingDirectory }: AppletCall, context: TaskContext): ToolResult {
  const { value, unknown, operands } = optionsOf(words, { letters: "s:" });
  if (unknown !== undefined || operands.length === 0)
    return notSimulated("birdc", unknown ?? "its prompt", { instead: "give a command" });
  const socket = value("s") ?? SOCKET;
  const find = (): DetachedProcess | undefined =>
    context.detached?.find((candidate) => candidate.bird?.socketPath === absolutePath(workingDirectory, socket));
  if (find() !== undefined) updateRoutes(context);
  const process = find();
  if (process?.bird === undefined) return fail(`Unable to connect to server control socket (${socket}): ${MISSING}`);
  const printed = runBirdcCommand(operands.join(" "), { ...process, bird: process.bird }, context);
  updateRoutes(context);
  return { ...printed, stdout: `BIRD 2.0.12 ready.\n${printed.stdout}` };
}

type Daemon = DetachedProcess & { readonly bird: Bird };

function runBirdcCommand(command: string, daemon: Daemon, context: TaskContext): ToolResult {
  const { protocols } = daemon.bird;
  const [, verb, name] = /^(show protocols?|enable|disable|restart)(?: (?!all$)(\w+))?$/.exec(command) ?? [];
  const named = protocols.filter((candidate) => name === undefined || candidate.name === name);
  const [isRoute, prefix, address] = /^show route(?: ([\d.]+\/\d+)| for ([\d.]+))?$/.exec(command) ?? [];
  if (isRoute !== undefined) return showRoutes(daemon, prefix ?? address, context);
  if (command === "configure") return configure(daemon, context);
  if (command === "down") {
    replaceDaemon(daemon, [], context);
    return stdoutResult("Shutdown requested\n");
  }
  if (named.length === 0) return stdoutResult("syntax error, unexpected CF_SYM_UNDEFINED\n", 1);
  if (verb?.startsWith("show") === true)
    return stdoutResult(joinLines([HEADING, ...named.map((protocol) => protocolRow(protocol, context))]));
  if (verb !== undefined && name !== undefined) return switchProtocol(verb, name, daemon, context);
  return notSimulated("birdc", command, {
    instead: "use show protocols, show route, enable, disable, restart, configure or down",
  });
}

function replaceDaemon({ pid }: Daemon, next: readonly Daemon[], { detached = [] }: TaskContext): void {
  detached.splice(
    detached.findIndex((candidate) => candidate.pid === pid),
    1,
    ...next,
  );
}

function switchProtocol(verb: string, name: string, daemon: Daemon, context: TaskContext): ToolResult {
  const { protocols } = daemon.bird;
  const wasDisabled = protocols.some((candidate) => candidate.name === name && candidate.isDisabled);
  const isDisabled = verb === "disable";
  if (verb === "enable" ? !wasDisabled : wasDisabled)
    return stdoutResult(`${name}: already ${wasDisabled ? "disabled" : "enabled"}\n`);
  const next = protocols.map((candidate) =>
    candidate.name === name ? { ...candidate, isDisabled, since: context.now, session: undefined } : candidate,
  );
  replaceDaemon(daemon, [{ ...daemon, bird: { ...daemon.bird, protocols: next } }], context);
  return stdoutResult(`${name}: ${verb.replace(/e?$/, "ed")}\n`);
}

/** A protocol that keeps its name and its neighbor keeps its session. */
function configure(daemon: Daemon, context: TaskContext): ToolResult {
  const { configPath, protocols: previous } = daemon.bird;
  const config = configurationAt(configPath, context);
  const heading = `Reading configuration from ${configPath}\n`;
  if (typeof config === "string") return { ...failWith(config), stdout: heading };
  const protocols = config.protocols.map((protocol) => {
    const { since = protocol.since, session } =
      previous.find(({ name, neighbor }) => name === protocol.name && neighbor === protocol.neighbor) ?? {};
    return { ...protocol, since, session };
  });
  replaceDaemon(daemon, [{ ...daemon, bird: { ...daemon.bird, ...config, protocols } }], context);
  return stdoutResult(`${heading}Reconfigured\n`);
}

const HEADING = "Name       Proto      Table      State  Since         Info";

function timeOf({ since }: BirdProtocol, { epochMillis }: TaskContext): string {
  return dateText("%H:%M:%S.%N", epochMillis + since).slice(0, "00:00:00.000".length);
}

function protocolRow(protocol: BirdProtocol, context: TaskContext): string {
  const { name, type, isDisabled, session } = protocol;
  const title = type === "bgp" ? "BGP" : type.charAt(0).toUpperCase() + type.slice(1);
  const enabledState = session === undefined || session.state === "Established" ? "up" : "start";
  const state = isDisabled ? "down" : enabledState;
  const cells = [name, title, type === "kernel" || type === "static" ? "master4" : "---"].map((cell) =>
    cell.padEnd(10),
  );
  const info = session === undefined ? "" : session.state.padEnd(14) + session.error;
  return `${cells.join(" ")} ${state.padEnd(6)} ${timeOf(protocol, context)}  ${info}`;
}

/** `query` is a prefix, or an address whose longest matching prefix is shown. */
function showRoutes({ bird: state, space }: Daemon, query: string | undefined, context: TaskContext): ToolResult {
  const tables = context.networks && fabricOf(context.networks.open()).spaces[space];
  const all = tables === undefined ? [] : routingTableOf(state, tables);
  const lines = (route: BirdRoute, rank: number): readonly string[] => {
    const { to, via, device, type = "unicast", from, source, asPath } = route;
    const time = state.protocols
      .flatMap((candidate) => (candidate.name === from ? timeOf(candidate, context) : []))
      .join("");
    const origin = asPath.length === 0 ? "" : ` [AS${asPath.at(-1)}i]`;
    const head = `${(rank === 0 ? to : "").padEnd(20)} ${type} [${from} ${time}]${rank === 0 ? " *" : ""} (${PREFERENCES[source]})${origin}`;
    return device === undefined ? [head] : [head, via === undefined ? `\tdev ${device}` : `\tvia ${via} on ${device}`];
  };
  const length = (prefix: string): number => Number(prefix.split("/")[1]);
  const matching = all
    .filter(([{ to }]) => to === query || isWithin(to, query ?? ""))
    .toSorted(([a], [b]) => length(b.to) - length(a.to));
  const shown = (query === undefined ? all : matching.slice(0, 1)).flatMap((routes) => routes.flatMap(lines));
  if (shown.length > 0) return stdoutResult(joinLines(["Table master4:", ...shown]));
  return query === undefined ? stdoutResult("") : stdoutResult("Network not found\n", 1);
}
