// After kubernetes v1.36 pkg/kubelet/prober/prober.go, pkg/probe/http, tcp, grpc, exec.
import type { Container, HTTPGetAction, Probe } from "../../../api/generated/types.ts";
import { printDuration } from "../../../foundations/formats/time.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { Answer } from "../../../network/stack/exchange.ts";
import type { ProbeAction, ProbeActionResult } from "../../container-runtime/cri.ts";
import { PROBE_DEFAULTS } from "../constants.ts";
import { expand } from "../containers/environment.ts";

/** A port by number or by the name of a container port. An unknown name gives 0, where nothing listens. */
export function portOf(container: Container, port: number | string | undefined): number {
  if (typeof port === "number") return port;
  const named = container.ports?.find((it) => it.name === port);
  return named?.containerPort ?? 0;
}

/** The kubelet tries to read an unknown name as a number. Source: pkg/probe/util.go, ResolveContainerPort. */
export function portProblem(container: Container, port: number | string | undefined): string | undefined {
  const isUnknown = typeof port === "string" && portOf(container, port) === 0;
  return isUnknown ? `strconv.Atoi: parsing "${port}": invalid syntax` : undefined;
}

/**
 * Expands `$(NAME)` from the spec alone, so a variable with `valueFrom` is empty and one from `envFrom` is unknown.
 * Source: pkg/kubelet/container/helpers.go, ExpandContainerCommandOnlyStatic.
 */
function commandOf({ exec }: Probe, { env = [] }: Container): readonly string[] {
  const literals = new Map(env.map(({ name, value = "" }) => [name, value]));
  return (exec?.command ?? []).map((word) => expand(word, literals));
}

/** Go's `url.URL` puts a slash between the host and a path that lacks one. Source: pkg/probe/http/request.go, formatURL. */
export function pathOf({ path = "/" }: { readonly path?: string } = {}): string {
  return path.startsWith("/") ? path : `/${path}`;
}

/** The `httpHeaders` of a probe or a hook, as part of its request. */
export function headersOf({ httpHeaders = [] }: Pick<HTTPGetAction, "httpHeaders"> = {}): {
  readonly headers?: Readonly<Record<string, string>>;
} {
  if (httpHeaders.length === 0) return {};
  return { headers: Object.fromEntries(httpHeaders.map(({ name, value }) => [name.toLowerCase(), value])) };
}

export function timeoutOf(probe: Probe): Millis {
  return Math.max(1, probe.timeoutSeconds ?? PROBE_DEFAULTS.timeoutSeconds) * 1000;
}

export function periodOf(probe: Probe): Millis {
  return Math.max(1, probe.periodSeconds ?? PROBE_DEFAULTS.periodSeconds) * 1000;
}

/** Converts a probe to the check that the runtime performs. */
export function checkOf(
  probe: Probe,
  container: Container,
  { podIp, kubeletVersion }: Readonly<Record<"podIp" | "kubeletVersion", string>>,
): ProbeAction {
  if (probe.exec !== undefined)
    return { kind: "exec", command: commandOf(probe, container), timeoutMillis: timeoutOf(probe) };
  if (probe.tcpSocket !== undefined)
    return { kind: "exchange", exchange: { kind: "tcp", port: portOf(container, probe.tcpSocket.port) } };
  if (probe.grpc !== undefined) {
    return { kind: "exchange", exchange: { kind: "grpc", port: probe.grpc.port, service: probe.grpc.service ?? "" } };
  }
  const { port, scheme } = probe.httpGet ?? { port: 0 };
  const path = pathOf(probe.httpGet);
  const { headers } = headersOf(probe.httpGet);
  const exchange = {
    kind: "http",
    port: portOf(container, port),
    path,
    isTls: scheme === "HTTPS",
    host: headers?.["host"] ?? `${hostOf(probe, podIp)}:${portOf(container, port)}`,
    headers: { "user-agent": kubeletVersion.replace(/^v?(\d+\.\d+).*/, "kube-probe/$1"), ...headers },
  } as const;
  return { kind: "exchange", exchange };
}

/** Where the probe connects to. */
export function hostOf(probe: Probe, podIp: string): string {
  return probe.httpGet?.host ?? probe.tcpSocket?.host ?? podIp;
}

/** The result, duration and output of one probe. */
export interface ProbeOutcome {
  readonly result: "success" | "failure" | "errored";
  readonly millis: Millis;
  readonly output: string;
  /** A success whose output the kubelet reports in an Event. */
  readonly isWarning?: true;
  /** Why the command could not start. Each attempt reports it with a new exec ID. */
  readonly execProblem?: string;
}

export function evaluateProbe(
  probe: Probe,
  container: Container,
  podIp: string,
  result: ProbeActionResult,
): ProbeOutcome {
  const problem = portProblem(container, (probe.httpGet ?? probe.tcpSocket)?.port);
  if (problem !== undefined) return errored(problem);
  const timeoutMillis = timeoutOf(probe);
  switch (result.kind) {
    case "gone":
      return errored(
        "rpc error: code = Unknown desc = failed to exec in container: container is in CONTAINER_EXITED state",
      );
    case "unstartable":
      return { ...errored("rpc error: code = Unknown desc = "), execProblem: result.problem };
    case "timed-out": {
      const command = commandOf(probe, container).join(" ");
      return {
        result: "failure",
        millis: timeoutMillis,
        output: withGap(`command timed out: "${command}" timed out after ${printDuration(timeoutMillis)}`, result.gap),
      };
    }
    case "executed":
      return {
        result: result.exitCode === 0 ? "success" : "failure",
        millis: result.durationMillis,
        output: result.exitCode === 0 ? result.output : withGap(result.output, result.gap),
      };
    case "answered":
      return evaluateResponse(
        probe,
        { address: `${hostOf(probe, podIp)}:${portNumber(probe, container)}`, timeoutMillis, ...result.redirect },
        result.answer,
      );
  }
}

/** A failure names the limit of the simulation that the command met, even if the command has discarded the message. */
function withGap(output: string, gap: string | undefined): string {
  return gap === undefined || output.includes("not simulated") ? output : `${output}\n${gap}`.trimStart();
}

function errored(output: string): ProbeOutcome {
  return { result: "errored", millis: 0, output };
}

function portNumber(probe: Probe, container: Container): number {
  return portOf(container, probe.httpGet?.port ?? probe.tcpSocket?.port ?? probe.grpc?.port);
}

interface Target {
  readonly address: string;
  /** Set after a redirect. */
  readonly url?: string;
  readonly isOneTooMany?: boolean;
  readonly timeoutMillis: Millis;
}

function evaluateResponse(probe: Probe, target: Target, response: Answer): ProbeOutcome {
  if (probe.grpc !== undefined) return evaluateGrpc(target, response, probe.grpc.service ?? "");
  if (probe.tcpSocket !== undefined) return evaluateTcp(target, response);
  return evaluateHttp(probe, target, response);
}

function evaluateTcp({ address, timeoutMillis }: Target, response: Answer): ProbeOutcome {
  if (response.kind === "refused")
    return { result: "failure", millis: 0, output: `dial tcp ${address}: connect: connection refused` };
  if (response.kind === "unreachable")
    return { result: "failure", millis: timeoutMillis, output: `dial tcp ${address}: i/o timeout` };
  return { result: "success", millis: 0, output: "" };
}

/** Source: pkg/probe/http/http.go. */
function evaluateHttp(probe: Probe, target: Target, response: Answer): ProbeOutcome {
  const { address, timeoutMillis } = target;
  const { scheme = "HTTP" } = probe.httpGet ?? {};
  const url = `Get "${target.url ?? `${scheme.toLowerCase()}://${address}${pathOf(probe.httpGet)}`}"`;
  if (response.kind === "refused")
    return { result: "failure", millis: 0, output: `${url}: dial tcp ${address}: connect: connection refused` };
  const isLate = !("latencyMillis" in response) || response.latencyMillis >= timeoutMillis;
  if (isLate) {
    const during = response.kind === "unreachable" ? "while waiting for connection" : "while awaiting headers";
    const output = `${url}: context deadline exceeded (Client.Timeout exceeded ${during})`;
    return { result: "failure", millis: timeoutMillis, output };
  }
  if (response.kind !== "http")
    return {
      result: "failure",
      millis: response.latencyMillis,
      output: `${url}: ${url.includes('"https:') ? "http: server gave HTTP response to HTTPS client" : "net/http: HTTP/1.x transport connection broken"}`,
    };
  if (target.isOneTooMany === true)
    return { result: "failure", millis: response.latencyMillis, output: `${url}: stopped after 10 redirects` };
  return evaluateStatus(response);
}

function evaluateStatus({
  status,
  body = "",
  latencyMillis: millis,
}: Extract<Answer, { readonly kind: "http" }>): ProbeOutcome {
  if (status < 200 || status >= 400)
    return { result: "failure", millis, output: `HTTP probe failed with statuscode: ${status}` };
  if (status < 300) return { result: "success", millis, output: "" };
  return { result: "success", millis, output: `Probe terminated redirects, Response body: ${body}`, isWarning: true };
}

/** Source: pkg/probe/grpc/grpc.go. */
function evaluateGrpc({ address, timeoutMillis }: Target, response: Answer, service: string): ProbeOutcome {
  const timeout = printDuration(timeoutMillis);
  if (response.kind !== "grpc" || response.latencyMillis >= timeoutMillis) {
    const output = `timeout: failed to connect service "${address}" within ${timeout}: context deadline exceeded`;
    return { result: "failure", millis: timeoutMillis, output };
  }
  const millis = response.latencyMillis;
  switch (response.status) {
    case "SERVING":
      return { result: "success", millis, output: "" };
    case "NOT_SERVING":
      return { result: "failure", millis, output: `service unhealthy (responded with "NOT_SERVING")` };
    case "UNIMPLEMENTED":
      return {
        result: "failure",
        millis,
        output: `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): rpc error: code = Unimplemented desc = unknown service grpc.health.v1.Health`,
      };
    case "SERVICE_UNKNOWN":
      return {
        result: "failure",
        millis,
        output: `error: health rpc probe failed: rpc error: code = NotFound desc = unknown service ${service}`,
      };
  }
}
