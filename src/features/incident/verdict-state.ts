import { isLook } from "../../runtime/protocol/command-summary.ts";
import { enteredLines } from "../../runtime/protocol/command-log.ts";
import type { SessionFrame } from "../../runtime/protocol/session.ts";

/** `outdated` after a further change, and `discarded` once a command that was judged is gone from the history. */
export type VerdictState = "current" | "outdated" | "discarded";

/** How the verdict on these commands relates to the cluster. */
export function verdictStateOf(
  judged: readonly string[],
  { typed, commands, isBusy }: Pick<SessionFrame, "typed" | "commands" | "isBusy">,
): VerdictState {
  const lines = enteredLines(judged);
  const present = enteredLines(typed);
  // A check includes the lines that were typed ahead of a running command.
  const isKept = lines.every((line, index) => (index < present.length ? line === present[index] : isBusy === true));
  if (!isKept) return "discarded";
  const later = commands.filter(({ index }) => enteredLines(typed.slice(0, index)).length >= lines.length);
  return later.every(isLook) ? "current" : "outdated";
}
