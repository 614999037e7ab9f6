// After moby/buildkit util/suggest.
import { distance } from "../../kubectl/flags/command-tree.ts";

/** What an error message appends if a known word is close to the given one. */
export function suggestion(word: string, known: readonly string[]): string {
  const [nearest] = [1, 2].flatMap((edits) =>
    known.filter((one) => distance(word.toLowerCase(), one.toLowerCase()) === edits),
  );
  if (nearest === undefined) return "";
  return ` (did you mean ${word === word.toUpperCase() ? nearest : nearest.toLowerCase()}?)`;
}
