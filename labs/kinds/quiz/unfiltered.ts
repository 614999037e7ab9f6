// A question's last step often filters its output for the sign of success, and so discards what a wrong answer causes.
import { isComplete } from "../../grading/complete-line.ts";
import { type JudgedRun, shorten } from "./judge-answer.ts";
import { commandEntry, secondsBetween } from "./transcribe.ts";
import type { Transcript } from "./transcript.ts";
import { typeCommand } from "./typed-command.ts";

/** If the last step after a wrong answer printed nothing, it runs once more without its filters. */
export function withUnfilteredOutput({ verdict, transcript, execution }: JudgedRun): Transcript {
  const last = transcript.at(-1);
  const hasTakenSteps = execution.frames.length > 0;
  if (verdict.kind !== "wrong" || !hasTakenSteps || last?.kind !== "command" || last.output.length > 0)
    return transcript;
  const line = [...last.line.matchAll(/ \| /g)].map(({ index }) => last.line.slice(0, index)).find(isComplete);
  if (line === undefined) return transcript;
  const typed = typeCommand(execution.world, line);
  return [...transcript, shorten(commandEntry(line, typed, secondsBetween(typed.before, typed.world)))];
}
