// wget and curl in a container: its resolver, its network, its disk. Not modelled: the time that waiting for silent servers takes.
import { MISSING } from "../../posix/files/files.ts";
import { atOnce } from "../../posix/tool.ts";
import { filesIn, writeFile } from "../files/host-files.ts";
import { absolutePath } from "../../formats/path.ts";
import {
  exchangeOf,
  type Order,
  type Outcome,
  responseLimit,
  type Target,
  timed,
  type WebAnswer,
  type WebAsk,
  type WebTool,
} from "../../posix/web/request.ts";
import type { Call, Printed } from "../processes/printed.ts";
import { resolve, shownIp } from "../traffic/resolver.ts";
import type { Context, Program } from "../processes/task.ts";

export function webProgram(tool: WebTool): Program {
  return (call, context): Printed => {
    const running = tool({
      words: call.words,
      get stdin() {
        return call.stdin;
      },
      hasTerminal: context.typing === "terminal",
      keepsAlive: true,
    });
    let step = running.next();
    while (step.done !== true) step = running.next(answered(step.value, call, context));
    return step.value;
  };
}

function answered(ask: WebAsk, call: Call, context: Context): WebAnswer {
  if (ask.kind === "fetch")
    return isProxied(ask.target, call)
      ? { kind: "not-simulated", what: "a proxy from the environment" }
      : fetch(ask.target, ask.order, context);
  const path = absolutePath(call.workingDirectory, ask.path);
  if (ask.kind === "write")
    return { kind: "written", problem: writeFile(context, path, ask.text)?.replace("nonexistent directory", MISSING) };
  const text = atOnce(filesIn(context).read(path));
  return text === undefined ? { kind: "missing" } : { kind: "file", text };
}

/** Source: curl(1), ENVIRONMENT. */
function isProxied({ host, isTls }: Target, { environment }: Call): boolean {
  const values = new Map(environment);
  const either = (name: string): string => values.get(name) ?? values.get(name.toUpperCase()) ?? "";
  const proxy = isTls ? either("https_proxy") : (values.get("http_proxy") ?? "");
  const isExempt = (name: string): boolean => name === "*" || `.${host}`.endsWith(name.trim().replace(/^\.?/, "."));
  return proxy !== "" && !either("no_proxy").split(",").some(isExempt);
}

function fetch(target: Target, order: Order, context: Context): Outcome {
  const clock = (): number => (order.isTimed === true ? (context.inside?.clock() ?? 0) : 0);
  const began = clock();
  const found = target.ip === undefined ? resolve(target.host, context) : ({ kind: "address", ip: target.ip } as const);
  const lookupMillis = clock() - began;
  const outcome = found.kind === "address" ? request(found.ip, target, order, context) : found;
  return timed(outcome, order, { lookupMillis, totalMillis: clock() - began });
}

function request(ip: string, target: Target, order: Order, context: Context): Outcome {
  context.publish?.(context.disk);
  const answer = context.inside?.fetch(ip, exchangeOf(target, order), order.patienceMillis) ?? {
    kind: "unreachable",
  };
  if ("latencyMillis" in answer)
    context.waitedMillis = (context.waitedMillis ?? 0) + Math.min(answer.latencyMillis, responseLimit(order));
  return answer.kind === "not-simulated" ? answer : { kind: "got", ip: shownIp(target.host, ip), answer };
}
