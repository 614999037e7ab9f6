// After kubectl pkg/cmd/completion, options, plugin, proxy, port-forward, kustomize: commands whose work is outside the API.
import { PORT_ERROR_CHANNEL } from "../../../api/wire.ts";
import { CONNECTION_CHANNEL } from "../../library/listeners.ts";
import { logLine } from "../log-line.ts";
import { printProblem } from "../../library/not-simulated.ts";
import {
  formatGoList,
  failureOfResponse,
  commandError,
  failureError,
  commandUsageError,
} from "../../library/failure.ts";
import { boolFlag, intFlag, isGiven, listFlag, textFlag } from "../flags/flag-set.ts";
import { number, rowsAt, at, text, textAt, type Fields } from "../../library/json.ts";
import { completionScript } from "../help/completion.ts";
import { kustomize } from "../kustomize/build.ts";
import { attachablePod } from "../workloads/pods-of.ts";
import {
  nextStreamItem,
  printStderr,
  logWarning,
  now,
  open,
  print,
  printLine,
  readFile,
  sleep,
  target,
  writeFile,
  type Session,
  type CommandSteps,
} from "../session.ts";
import { infosOf } from "../resources/visit.ts";
import { pathOf, type Info } from "../resources/info.ts";
import { ADMINISTRATOR_FILES } from "../../library/client-identity.ts";

export function* runCompletion(session: Session): CommandSteps<number> {
  const { args } = session;
  const [shell = ""] = args;
  if (args.length === 0) throw commandUsageError("kubectl completion", "Shell not specified.");
  if (args.length > 1)
    throw commandUsageError("kubectl completion", "Too many arguments. Expected only the shell type.");
  const script = completionScript(shell);
  if (script === undefined)
    throw commandUsageError("kubectl completion", `Unsupported shell type ${JSON.stringify(shell)}.`);
  yield* print(script);
  return 0;
}

export function* listPlugins(_session: Session): CommandSteps<number> {
  throw commandError("unable to find any kubectl plugins in your PATH");
}

export function* runKustomize(session: Session): CommandSteps<number> {
  const { args } = session;
  if (args.length > 1) throw commandError("specify one path to kustomization.yaml");
  const restrictor = textFlag(session.flags, "load-restrictor");
  if (!/^LoadRestrictions(RootOnly|None)$/.test(restrictor))
    throw commandError(
      `illegal flag value --load-restrictor ${restrictor}; legal values: [LoadRestrictionsRootOnly LoadRestrictionsNone]`,
    );
  const [path = "."] = args;
  const built = yield* kustomize.build(session, path);
  const output = textFlag(session.flags, "output");
  if (output === "") yield* print(built);
  else yield* writeFile(session, output, built);
  return 0;
}

/** Resolves the Pod and the ports. The command's host forwards the connections. */
export function* runPortForward(session: Session): CommandSteps<number> {
  const { args } = session;
  if (args.length < 2)
    throw commandUsageError("kubectl port-forward", "TYPE/NAME and list of ports are required for port-forward");
  const [resource = "", ...ports] = args;
  const [info] = yield* infosOf(session, {
    args: [resource],
    namespace: session.config.namespace,
    typeOfNames: "pods",
  });
  if (info === undefined) throw commandError("no resource found");
  const pod = yield* attachablePod(session, info);
  const phase = textAt(pod.object, "status", "phase");
  const pairs = ports.map((spec) => portPair(spec, info, pod));
  if (phase !== "Running")
    throw commandError(`unable to forward port because pod is not running. Current status=${phase}`);
  const hosts = listFlag(session.flags, "address").flatMap(parseListenAddress);
  if (hosts.some((host) => host !== "127.0.0.1" && host !== "[::1]")) yield* warnIgnored("address");
  const opened = yield* open(session, {
    method: "POST",
    path: pathOf(pod, "portforward"),
    query: { ports: pairs.map((pair) => pair.remote).join(",") },
  });
  if (opened.response.code >= 400) throw failureError(failureOfResponse(opened.response.code, opened.response.body));
  const localPorts = new Map<number, number>();
  for (const { local, remote } of pairs) {
    const tunnel = { stream: opened.stream, path: pathOf(pod, "portforward"), port: remote };
    const result = yield { kind: "proxy", port: local, tunnel, ...target(session) };
    if (result.kind !== "listening") {
      const problems = [`tcp4 127.0.0.1:${local}`, `tcp6 [::1]:${local}`].map(
        (address) => `unable to create listener: Error listen ${address}: bind: address already in use`,
      );
      yield* printStderr(
        `Unable to listen on port ${local}: Listeners failed to create with the following errors: ${formatGoList(problems)}\n`,
      );
      continue;
    }
    const { port } = result;
    localPorts.set(remote, port);
    for (const host of hosts) yield* printLine(`Forwarding from ${host}:${port} -> ${remote}`);
  }
  const requested = pairs.map(({ local, remote }) => `{${local} ${remote}}`);
  if (localPorts.size === 0)
    throw commandError(`unable to listen on any of the requested ports: ${formatGoList(requested)}`);
  return yield* reportConnections(opened.stream, localPorts);
}

/** The first error ends the forward. Source: test/parity/data/kubelet-kubectl/16-port-forward-service-env. */
function* reportConnections(stream: number, localPorts: ReadonlyMap<number, number>): CommandSteps<number> {
  for (;;) {
    const arrived = yield* nextStreamItem(stream);
    if (arrived.kind === "closed") return 0;
    if (arrived.kind !== "data") continue;
    if (arrived.channel === CONNECTION_CHANNEL) yield* printLine(`Handling connection for ${arrived.text}`);
    const remote = arrived.channel - PORT_ERROR_CHANNEL;
    if (remote < 0) continue;
    const error = JSON.stringify(
      `an error occurred forwarding ${localPorts.get(remote) ?? 0} -> ${remote}: ${arrived.text}`,
    );
    yield* printStderr(logLine("E", yield* now(), `portforward.go:522] "Unhandled Error" err=${error}`));
    throw commandError("lost connection to pod");
  }
}

/** Flags of `kubectl proxy` that are not simulated, each with the values that need no warning. */
const IGNORED_PROXY_FLAGS: Readonly<Record<string, readonly string[]>> = {
  address: ["127.0.0.1", "localhost"],
  "api-prefix": ["/"],
  "append-server-path": ["false"],
  keepalive: ["0", "0s"],
  www: [""],
};

function warnIgnored(flag: string): CommandSteps<void> {
  const note = flag === "address" ? "; listening on the loopback address only" : "";
  return printProblem(`Warning: not simulated: --${flag} has no effect${note}\n`);
}

/** Source: client-go tools/portforward parseAddresses. */
function parseListenAddress(address: string): readonly string[] {
  if (address === "localhost") return ["127.0.0.1", "[::1]"];
  // An IPv4 address: four octets from 0 to 255.
  if (/^((25[0-5]|2[0-4]\d|1?\d?\d)(\.(?!$)|$)){4}$/.test(address)) return [address];
  if (!/^[\da-f]*:[\da-f:.]*$/i.test(address)) throw commandError(`${address} is not a valid IP`);
  return [`[${address}]`];
}

interface PortPair {
  readonly local: number;
  readonly remote: number;
}

function portPair(spec: string, info: Info, pod: Info): PortPair {
  const [first, second] = spec.split(":");
  const requested = second ?? first;
  const remote = targetPort(requested, info, pod);
  const local = second === undefined ? (/^\d+$/.test(first) ? Number(first) : remote) : Number(first);
  if (!/^\d*$/.test(second === undefined ? "" : first))
    throw commandError(
      `error parsing local port '${first}': strconv.ParseUint: parsing ${JSON.stringify(first)}: invalid syntax`,
    );
  for (const [side, port] of [
    ["local", local],
    ["remote", remote],
  ] as const) {
    if (port > PORT_MAX)
      throw commandError(
        `error parsing ${side} port '${port}': strconv.ParseUint: parsing ${JSON.stringify(String(port))}: value out of range`,
      );
  }
  if (remote === 0) throw commandError("remote port must be > 0");
  return { local, remote };
}

const PORT_MAX = 65_535;

/** Translates a Service port to the Pod's port, and a port name to its number. */
function targetPort(requested: string, info: Info, pod: Info): number {
  if (info.mapping.kind === "Service") {
    const port = rowsAt(info.object, "spec", "ports").find(
      (each) => text(each["port"]) === requested || each["name"] === requested,
    );
    if (port === undefined)
      throw commandError(
        /^\d+$/.test(requested)
          ? `Service ${info.name} does not have a service port ${requested}`
          : `Service '${info.name}' does not have a named port '${requested}'`,
      );
    const target = port["targetPort"];
    if (typeof target === "number" && target !== 0) return target;
    return typeof target === "string" ? containerPort(target, pod) : number(port["port"]);
  }
  return /^\d+$/.test(requested) ? Number(requested) : containerPort(requested, pod);
}

function containerPort(name: string, pod: Info): number {
  const ports = rowsAt(pod.object, "spec", "containers").flatMap((container) => rowsAt(container, "ports"));
  const found = ports.find((each) => each["name"] === name);
  if (found === undefined) throw commandError(`Pod '${pod.name}' does not have a named port '${name}'`);
  return number(at(found as Fields, "containerPort"));
}

/** Source: proxy.go defaultPort. */
const PROXY_PORT = 8001;

/** The command sleeps in intervals of this length while its proxy runs. */
const PROXY_SLEEP_MILLIS = 60_000;

export function* runProxy(session: Session): CommandSteps<number> {
  const port = intFlag(session.flags, "port");
  if (boolFlag(session.flags, "disable-filter"))
    yield* logWarning(
      "proxy.go:177] Request filter disabled, your proxy is vulnerable to XSRF attacks, please be cautious",
    );
  const www = textFlag(session.flags, "www");
  if (www !== "" && (yield* readFile(session, www)) === undefined)
    yield* logWarning(
      `proxy.go:200] Failed to stat static file directory ${www}: stat ${www}: no such file or directory`,
    );
  if (textFlag(session.flags, "unix-socket") !== "" && port !== PROXY_PORT)
    throw commandError("cannot set --unix-socket and --port at the same time");
  if (port < 0 || port > PORT_MAX) throw commandError(`listen tcp: address ${port}: invalid port`);
  if (textFlag(session.flags, "unix-socket") !== "") throw commandError("not simulated: --unix-socket; use --port");
  for (const [flag, harmless] of Object.entries(IGNORED_PROXY_FLAGS)) {
    if (isGiven(session.flags, flag) && !harmless.includes(textFlag(session.flags, flag))) yield* warnIgnored(flag);
  }
  yield* warnOfCredentials(session);
  const filter = {
    acceptHosts: textFlag(session.flags, "accept-hosts"),
    acceptPaths: textFlag(session.flags, "accept-paths"),
    rejectPaths: textFlag(session.flags, "reject-paths"),
    rejectMethods: textFlag(session.flags, "reject-methods"),
  };
  const isFiltered = !boolFlag(session.flags, "disable-filter");
  const result = yield { kind: "proxy", port, ...(isFiltered ? { filter } : {}), ...target(session) };
  if (result.kind !== "listening") throw commandError(`listen tcp 127.0.0.1:${port}: bind: address already in use`);
  yield* print(`Starting to serve on 127.0.0.1:${result.port}\n`);
  for (;;) yield* sleep(PROXY_SLEEP_MILLIS);
}

/** Inside a simulation, the proxy does not pass its credentials on. */
function* warnOfCredentials({ invocation, config }: Session): CommandSteps<void> {
  const isAdministrator = config.client === ADMINISTRATOR_FILES && config.impersonation === undefined;
  if (invocation.hasTerminal === undefined && !isAdministrator)
    yield* printProblem(
      "Warning: not simulated: a proxy with other credentials; its requests are the administrator's\n",
    );
}
