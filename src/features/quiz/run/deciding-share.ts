import type { Shown } from "../../../runtime/protocol/quiz-run.ts";

/** How much of a run must play until it has answered the question: a drawing to its end, and output to its last mark. */
export function decidingShare({ drawing, transcript }: Shown): number {
  const last = transcript.findLastIndex((entry) => entry.kind === "command" && entry.marked.length > 0);
  return drawing !== undefined || last === -1 ? 1 : (last + 1) / transcript.length;
}
