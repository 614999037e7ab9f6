// `timeout` on the laptop. A command uses time only while it waits, so its waits are shortened to the deadline.
// Follows GNU coreutils 9.1. Not modeled: other options, and limits for built-ins.
import { refuseUnsimulated } from "../library/not-simulated.ts";
import { codeOfSignal, signalNamed } from "../../foundations/posix/signals.ts";
import type { Command, CommandAnswer, CommandAsk, Invocation } from "../library/command.ts";
import { optionsOf } from "../../foundations/posix/options.ts";
import { printError, now, printResult } from "./io.ts";
import type { Tools, Tool } from "./tool.ts";
import { mayAskForHelp } from "../../foundations/posix/usage/help-request.ts";
import { laptopHelp } from "./help.ts";
import { stdoutResult } from "../../foundations/posix/tool.ts";

/** Source: timeout(1), EXIT STATUS. */
const TIMED_OUT = 124;
const NOT_FOUND = 127;

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** `timeout [-s SIGNAL] [-k DURATION] DURATION COMMAND…` */
export function* timeout(invocation: Invocation, tools: Tools): Command {
  const { argv } = invocation;
  const durationIndex = argv.findIndex(
    (word, at) => at > 0 && /^\.?\d/.test(word) && !/^-[sk]$/.test(argv[at - 1] ?? ""),
  );
  const { unknown, value } = optionsOf(argv.slice(0, durationIndex < 0 ? undefined : durationIndex), {
    letters: "s:k:",
  });
  if (unknown !== undefined) return yield* refuseUnsimulated("timeout", unknown);
  const [, number, unit = "s"] = /^(\d*\.?\d+)([smhd]?)$/.exec(argv[durationIndex] ?? "") ?? [];
  const words = argv.slice(durationIndex + 1);
  const [name = ""] = words;
  if (number === undefined || durationIndex < 0)
    return yield* printError(`timeout: invalid time interval '${argv[1] ?? ""}'`, 125);
  const tool = tools.get(name);
  if (tool === undefined)
    return yield* printError(`timeout: failed to run command '${name}': No such file or directory`, NOT_FOUND);
  const millis = Math.trunc(Number(number) * (SECONDS[unit === "" ? "s" : unit] ?? 1) * 1000);
  const code = yield* runWithDeadline(runOrExplain(tool, { ...invocation, argv: words }, tools), millis);
  return code === TIMED_OUT && signalNamed(value("s") ?? "") === "KILL" ? codeOfSignal("KILL") : code;
}

function runOrExplain(tool: Tool, invocation: Invocation, tools: Tools): Command {
  const help = mayAskForHelp(invocation.argv) ? laptopHelp(invocation, tools) : undefined;
  return help === undefined ? tool(invocation, tools) : printResult(stdoutResult(help));
}

function* runWithDeadline(command: Command, millis: number): Command {
  const deadline = (yield* now()) + millis;
  let step = command.next();
  while (step.done !== true) {
    const request = step.value;
    const waitMillis = maxWaitOf(request);
    if (waitMillis === undefined || millis === 0) {
      step = command.next(yield request);
      continue;
    }
    const remainingMillis = deadline - (yield* now());
    if (remainingMillis <= 0) return TIMED_OUT;
    const response: CommandAnswer = yield waitMillis <= remainingMillis
      ? request
      : withTimeout(request, remainingMillis);
    if (waitMillis > remainingMillis && (request.kind === "sleep" || response.kind === "timeout")) return TIMED_OUT;
    step = command.next(response);
  }
  return step.value;
}

/** Returns the longest time that a request may block, or undefined if it does not block. */
function maxWaitOf(request: CommandAsk): number | undefined {
  if (request.kind === "sleep") return request.millis;
  return isTimed(request) ? (request.timeoutMillis ?? Number.POSITIVE_INFINITY) : undefined;
}

type TimedRequest = Extract<CommandAsk, { readonly kind: "next" | "request" | "open" | "call" }>;

function isTimed(request: CommandAsk): request is TimedRequest {
  return ["next", "request", "open", "call"].includes(request.kind);
}

function withTimeout(request: CommandAsk, remainingMillis: number): CommandAsk {
  if (request.kind === "sleep") return { ...request, millis: remainingMillis };
  return isTimed(request) ? { ...request, timeoutMillis: remainingMillis } : request;
}
