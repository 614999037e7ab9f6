// The built-ins that only the laptop has.
import { DATE_FORMAT, dateText } from "../../foundations/formats/date-text.ts";
import { pushCommand } from "../../foundations/posix/shell/frames.ts";
import type { BuiltIn, BuiltInCall, BuiltInOutcome } from "../../foundations/posix/shell/host.ts";
import { parseScript } from "../../foundations/posix/shell/parser.ts";
import { failBuiltIn, print, reportNotSimulated } from "../../foundations/posix/shell/messages.ts";
import type { HostSteps } from "../../foundations/posix/tool.ts";
import { CLEAR_SCREEN, WATCH_USAGE, watchOrderOf } from "../../foundations/posix/watch.ts";

/** Each call of `watch` runs the command once, and arranges the next call. */
function* watch(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const { shell, machine, args } = call;
  const { unknown, isValid, line, seconds, title } = watchOrderOf(args);
  if (unknown !== undefined) return yield* reportNotSimulated(call, unknown);
  if (!isValid) return yield* failBuiltIn(call, WATCH_USAGE);
  const body = parseScript(line);
  if ("problem" in body) return yield* failBuiltIn(call, body.problem, 2);
  const date = dateText(DATE_FORMAT, yield* machine.host.files.now());
  yield* print(call, CLEAR_SCREEN);
  if (title !== undefined) yield* print(call, `${title}${date}\n\n`);
  shell.frames.push(
    { kind: "run", words: ["watch", ...args] },
    { kind: "run", words: ["sleep", String(seconds)] },
    { kind: "not" },
  );
  pushCommand(shell, body);
  return "continued";
}

/** The laptop has no permissions, so sudo just runs the command. */
function* sudo(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  if (call.args[0]?.startsWith("-") !== false) return yield* reportNotSimulated(call, call.args[0] ?? "no command");
  call.shell.frames.push({ kind: "run", words: call.args });
  return "continued";
}

export const LAPTOP_BUILT_INS: Readonly<Record<string, BuiltIn>> = {
  watch,
  sudo,
  // A trap would last only until the end of its line.
  *trap(call): HostSteps<BuiltInOutcome> {
    return call.machine.session.depth === 1
      ? yield* reportNotSimulated(call, "traps at the prompt; use them in a script")
      : "declined";
  },
  // Completion is always on in this terminal.
  *complete() {
    return 0;
  },
};

/** Replaces `source <(kubectl completion …)` with `true`, because completion is always on. */
export function withoutCompletion(line: string): string {
  return line.replace(/(?:^|(?<=[;&]))\s*(?:source|\.)\s+<\(\s*kubectl\s+completion\s+\w+\s*\)/g, "true");
}
