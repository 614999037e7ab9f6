import type { Millis } from "../../../foundations/kernel/process.ts";
import type { ServerProgram } from "../../os/processes/task.ts";
import type { HttpPath, Range, SignalAction } from "../../os/processes/server-program.ts";

/**
 * Applies the environment variables with which a lab changes a modeled server. A time in seconds may be a random range,
 * such as `40-200`.
 * - Startup: PORT, START_SECONDS (until it listens), READY_SECONDS (until it is healthy)
 * - Data: RECORDS (loaded before it listens, with a log of the progress), which also makes `/healthz` need DEPENDS_ON.
 * With it: SELF_CHECK_RECORDS (read for each `/ready`), HEALTH_PATHS (other names for `/livez,/ready,/healthz`)
 * - Failure: HANG_AFTER_SECONDS, EXIT_AFTER_SECONDS, EXIT_CODE
 * - Load: LATENCY_MS, MEMORY_MB, LEAK_MB_PER_SECOND
 * - Shutdown: DRAIN_SECONDS, with it DRAIN_MODE (see `DRAIN_MODES`), IGNORE_SIGNALS (`TERM,QUIT`)
 * - Health: DEPENDS_ON (`host:port,host:port`), HEARTBEAT_FILE, HEARTBEAT_SECONDS, HTTP_PATHS
 * (`/health=200,/slow=200@500,/old=301>/new,/db=200!`, where `@` adds milliseconds, `>` redirects, and `!` makes a
 * path depend on DEPENDS_ON)
 */
export function configureFromEnvironment(
  program: ServerProgram,
  environment: readonly (readonly [string, string])[],
): ServerProgram {
  if (program.isDescribed === true) return program;
  const variables = new Map(environment.filter(([, value]) => value !== ""));
  // Learners set PORT on public images, and most of those ignore it.
  const portVariable = program.portVariable ?? "";
  const read = (name: string): string | undefined => variables.get(name === "PORT" ? portVariable : name);
  const configured = {
    ...withTimingAndMemory(program, read),
    ...endpointOverrides(program, read),
    ...signalOverrides(program, read),
  };
  return withRecords(configured, read);
}

type Read = (name: string) => string | undefined;

function withTimingAndMemory(program: ServerProgram, read: Read): ServerProgram {
  const exitCode = read("EXIT_CODE");
  return {
    ...program,
    listenMillis: rangeOf(read("START_SECONDS")) ?? program.listenMillis,
    readyMillis: rangeOf(read("READY_SECONDS")) ?? program.readyMillis,
    hangAfterMillis: rangeOf(read("HANG_AFTER_SECONDS")) ?? program.hangAfterMillis,
    exitAfterMillis: rangeOf(read("EXIT_AFTER_SECONDS")) ?? program.exitAfterMillis,
    exitCode: exitCode === undefined ? program.exitCode : Number(exitCode),
    latencyMillis: numberOf(read("LATENCY_MS"), 1) ?? program.latencyMillis,
    memoryBytes: numberOf(read("MEMORY_MB"), 1_048_576) ?? program.memoryBytes,
    leakBytesPerSecond: numberOf(read("LEAK_MB_PER_SECOND"), 1_048_576) ?? program.leakBytesPerSecond,
  };
}

const RECORDS_PER_MILLISECOND = 10;

/** Only a server with the paths `/livez` and `/ready`, such as `web-app`, has records. */
function withRecords(program: ServerProgram, read: Read): ServerProgram {
  const records = numberOf(read("RECORDS"), 1) ?? 0;
  const { "/livez": live, "/ready": ready, "/healthz": _, ...others } = program.paths;
  if (records <= 0 || live === undefined || ready === undefined) return program;
  const millis = Math.ceil(records / RECORDS_PER_MILLISECOND);
  const latencyMillis = Math.ceil((numberOf(read("SELF_CHECK_RECORDS"), 1) ?? 0) / RECORDS_PER_MILLISECOND);
  const [livePath = "/livez", readyPath = "/ready", fullPath = "/healthz"] = read("HEALTH_PATHS")?.split(",") ?? [];
  const paths = {
    ...others,
    [livePath]: live,
    [readyPath]: latencyMillis > 0 ? { ...ready, latencyMillis } : ready,
    [fullPath]: { ...ready, isDependent: true },
  };
  return { ...program, records, paths, listenMillis: { from: millis, to: millis } };
}

function endpointOverrides(program: ServerProgram, read: Read): Partial<ServerProgram> {
  const port = numberOf(read("PORT"), 1);
  const first = program.ports[0];
  const dependencies = read("DEPENDS_ON");
  const paths = read("HTTP_PATHS");
  const heartbeatMillis = numberOf(read("HEARTBEAT_SECONDS"), 1000);
  const heartbeat = read("HEARTBEAT_FILE") ?? program.heartbeat?.path;
  return {
    ...(port === undefined || first === undefined ? {} : { ports: [{ ...first, port }, ...program.ports.slice(1)] }),
    ...(dependencies === undefined ? {} : { dependencies: dependencies.split(",") }),
    ...(paths === undefined ? {} : { paths: { ...program.paths, ...pathsOf(paths) } }),
    ...(heartbeat === undefined
      ? {}
      : { heartbeat: { path: heartbeat, everyMillis: heartbeatMillis ?? program.heartbeat?.everyMillis ?? 5000 } }),
  };
}

type DrainMode = Pick<Extract<SignalAction, { readonly kind: "exit" }>, "stopsListening" | "connections">;

/** What a server does during DRAIN_SECONDS. In any other mode, such as `serve`, it serves as usual. */
const DRAIN_MODES: ReadonlyMap<string | undefined, DrainMode> = new Map([
  ["stop-listening", { stopsListening: true, connections: "kept" }],
  ["close-connections", { connections: "closed" }],
]);

function signalOverrides(program: ServerProgram, read: Read): Partial<ServerProgram> {
  const drainMillis = numberOf(read("DRAIN_SECONDS"), 1000);
  const ignored = read("IGNORE_SIGNALS");
  const mode = DRAIN_MODES.get(read("DRAIN_MODE"));
  let { signals } = program;
  if (drainMillis !== undefined) signals = { ...signals, TERM: { kind: "exit", code: 0, drainMillis, ...mode } };
  for (const name of ignored?.split(",") ?? []) signals = { ...signals, [name]: { kind: "ignore" } };
  return { signals };
}

function numberOf(text: string | undefined, scale: number): number | undefined {
  const value = text === undefined ? Number.NaN : Number(text);
  return Number.isFinite(value) ? Math.trunc(value * scale) : undefined;
}

function rangeOf(text: string | undefined): Range | undefined {
  if (text === undefined) return undefined;
  const [from, to = from] = text.split("-");
  const low = millisOf(from);
  const high = millisOf(to);
  return Number.isFinite(low) && Number.isFinite(high) && low <= high ? { from: low, to: high } : undefined;
}

function millisOf(text: string): Millis {
  return text === "" ? Number.NaN : Math.trunc(Number(text) * 1000);
}

/** `PATH=STATUS`, then optionally `!` (needs its dependencies), `@LATENCY_MS` and `>REDIRECT`. */
const PATH_SPEC = /^([^=]+)=(\d{3})(!)?(?:@(\d+))?(?:>(.+))?$/;

function pathsOf(text: string): Record<string, HttpPath> {
  const paths: Record<string, HttpPath> = {};
  for (const item of text.split(",")) {
    const match = PATH_SPEC.exec(item);
    if (match?.[1] === undefined) continue;
    const [, path, status, dependent, latency, location] = match;
    paths[path] = {
      status: Number(status),
      ...(dependent === undefined ? {} : { isDependent: true }),
      ...(latency === undefined ? {} : { latencyMillis: Number(latency) }),
      ...(location === undefined ? {} : { location }),
    };
  }
  return paths;
}

/** Replaces `{hostname}` and `{version}` in the server's responses. */
export function fillPlaceholders(
  program: ServerProgram,
  values: Readonly<Record<"hostname" | "version", string>>,
): ServerProgram {
  const { version } = values;
  const isShown =
    (program.software ?? program.application ?? program.version) !== undefined ||
    program.logLines.some((line) => line.includes("{version}"));
  const versioned = isShown ? { ...program, version } : program;
  const paths = Object.entries(program.paths);
  if (!paths.some(([, { body = "" }]) => PLACEHOLDER.test(body))) return versioned;
  const filled = paths.map(([path, answer]): [string, HttpPath] => {
    const { body = "" } = answer;
    return [path, { ...answer, body: body.replace("{hostname}", values.hostname).replace("{version}", version) }];
  });
  return { ...versioned, paths: Object.fromEntries(filled) };
}

const PLACEHOLDER = /\{(?:hostname|version)\}/;
