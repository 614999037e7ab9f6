import type { BenchCard } from "../../../../runtime/protocol/card.ts";

/** The pane that a level's layout makes largest, because the learner's first move is made there. */
export type LargestPane = "picture" | "terminal" | "file";

/** Chooses that pane. Undefined unless the lab is a level. */
export function largestPaneOf({
  level,
  takesCommands,
}: Pick<BenchCard, "level" | "takesCommands">): LargestPane | undefined {
  if (level === undefined) return undefined;
  if (!takesCommands) return "file";
  // A click on the picture can type a command. But a level that opens with a line at the prompt wants that line first.
  const hasClicks = Object.keys(level.clicks ?? {}).length > 0;
  const beginsAtPrompt = level.begin?.prompt !== undefined;
  return hasClicks && !beginsAtPrompt ? "picture" : "terminal";
}
