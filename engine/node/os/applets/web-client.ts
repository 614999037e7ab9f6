// Runs wget and curl against a container's resolver, network and disk. Not modeled: the time spent waiting for an
// unresponsive server. The tools are generators that ask for each request and file, and this module performs those.
import { MISSING } from "../../../foundations/posix/files/files.ts";
import { runSynchronously } from "../../../foundations/posix/tool.ts";
import { filesIn, writeFile } from "../files/host-files.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import {
  exchangeOf,
  type WebRequestOptions,
  type FetchOutcome,
  responseLimit,
  type WebTarget,
  withTiming,
  type WebOperationResult,
  type WebOperation,
  type WebTool,
} from "../../../foundations/posix/web/request.ts";
import type { AppletCall, AppletResult } from "../processes/applet-call.ts";
import { resolve, shownIp } from "../connections/resolver.ts";
import type { TaskContext, Program } from "../processes/task.ts";

export function webProgram(tool: WebTool): Program {
  return (call, context): AppletResult => {
    const running = tool({
      words: call.words,
      get stdin() {
        return call.stdin;
      },
      hasTerminal: context.typing === "terminal",
      keepsAlive: true,
    });
    let step = running.next();
    while (step.done !== true) step = running.next(performOperation(step.value, call, context));
    return step.value;
  };
}

function performOperation(operation: WebOperation, call: AppletCall, context: TaskContext): WebOperationResult {
  if (operation.kind === "fetch")
    return isProxied(operation.target, call)
      ? { kind: "not-simulated", what: "a proxy from the environment" }
      : fetch(operation.target, operation.options, context);
  const path = absolutePath(call.workingDirectory, operation.path);
  if (operation.kind === "write")
    return {
      kind: "written",
      problem: writeFile(context, path, operation.text)?.replace("nonexistent directory", MISSING),
    };
  const text = runSynchronously(filesIn(context).read(path));
  return text === undefined ? { kind: "missing" } : { kind: "file", text };
}

/** Source: curl(1), ENVIRONMENT. */
function isProxied({ host, isTls }: WebTarget, { environment }: AppletCall): boolean {
  const values = new Map(environment);
  const variableInEitherCase = (name: string): string => values.get(name) ?? values.get(name.toUpperCase()) ?? "";
  const proxy = isTls ? variableInEitherCase("https_proxy") : (values.get("http_proxy") ?? "");
  const isExempt = (name: string): boolean => name === "*" || `.${host}`.endsWith(name.trim().replace(/^\.?/, "."));
  return proxy !== "" && !variableInEitherCase("no_proxy").split(",").some(isExempt);
}

function fetch(target: WebTarget, options: WebRequestOptions, context: TaskContext): FetchOutcome {
  const { inside: network } = context;
  const clock = (): number => (options.isTimed === true ? (network?.clock() ?? 0) : 0);
  const startedAt = clock();
  const found = target.ip === undefined ? resolve(target.host, context) : ({ kind: "address", ip: target.ip } as const);
  const lookupMillis = clock() - startedAt;
  const outcome = found.kind === "address" ? request(found.ip, target, options, context) : found;
  return withTiming(outcome, options, { lookupMillis, totalMillis: clock() - startedAt });
}

function request(ip: string, target: WebTarget, options: WebRequestOptions, context: TaskContext): FetchOutcome {
  const { inside: network, publish: shareDisk } = context;
  // The server may run in this container, and must then see the files that the command has written so far.
  shareDisk?.(context.disk);
  const exchange = exchangeOf(target, options);
  const answer = network?.fetch(ip, exchange, options.timeLimitMillis) ?? { kind: "unreachable" };
  if ("latencyMillis" in answer)
    context.waitedMillis = (context.waitedMillis ?? 0) + Math.min(answer.latencyMillis, responseLimit(options));
  return answer.kind === "not-simulated" ? answer : { kind: "got", ip: shownIp(target.host, ip), answer };
}
