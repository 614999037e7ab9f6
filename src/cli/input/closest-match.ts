import { editDistance } from "@workbook/engine/edit-distance";

/**
 * Suggests a correction for a mistyped word: the known word within a small edit distance, either as a whole or by its
 * last segment.
 */
export function closestMatch(typed: string, known: readonly string[]): string | undefined {
  const distanceMax = Math.max(2, Math.floor(typed.length / 3));
  const candidates = known.map((word) => ({
    word,
    distance: Math.min(...namesOf(word).map((name) => editDistance(typed, name))),
  }));
  const [nearest] = candidates.toSorted((left, right) => left.distance - right.distance);
  return nearest !== undefined && nearest.distance <= distanceMax ? nearest.word : undefined;
}

/** `probes/slow-starter` is also called `slow-starter`. */
function namesOf(word: string): readonly string[] {
  return [word, word.slice(word.lastIndexOf("/") + 1)];
}
