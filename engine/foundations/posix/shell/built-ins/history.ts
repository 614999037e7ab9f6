// The `history` built-in of bash 5.2 and BusyBox ash. Each typed line has a shell of its own, which is given the earlier lines.
import type { HostSteps } from "../../tool.ts";
import type { BuiltInCall, BuiltInOutcome } from "../host.ts";
import { failBuiltIn, print, reportNotSimulated } from "../messages.ts";
import { textOf } from "../variables.ts";

/** The variable that has a session's lines, separated by `HISTORY_SEPARATOR`. A script has no history. */
export const HISTORY_VARIABLE = "WORKBOOK_HISTORY";
export const HISTORY_SEPARATOR = "\u001E";

/** `history [-c] [COUNT]`. `typed` includes the current line. */
export function* history(
  call: BuiltInCall,
  typed: readonly string[] = textOf(call.shell, HISTORY_VARIABLE)?.split(HISTORY_SEPARATOR) ?? [],
): HostSteps<BuiltInOutcome> {
  if (call.shell.typed?.shell !== undefined) return yield* reportNotSimulated(call, "the history of this terminal");
  if (call.shell.shellIdentity.dialect === "ash")
    return yield* print(call, typed.map((line, index) => `${String(index).padStart(4)} ${line}\n`).join(""));
  const lines = typed.slice(typed.findLastIndex((line) => /\bhistory +-c\b/.test(line)) + 1);
  const [count = String(lines.length)] = call.args;
  if (count === "-c") return 0;
  if (count.startsWith("-")) return yield* reportNotSimulated(call, count);
  if (!/^\d+$/.test(count)) return yield* failBuiltIn(call, `${count}: numeric argument required`);
  const numbered = lines.map((line, index) => `${String(index + 1).padStart(5)}  ${line}\n`);
  return yield* print(call, numbered.slice(Math.max(0, lines.length - Number(count))).join(""));
}
