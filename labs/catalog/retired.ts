// A retired lab has left the book. Stored work, links and lock files may still name it.
import retired from "./retired.json" with { type: "json" };

const replacements: ReadonlyMap<string, string> = new Map(Object.entries(retired));

export const RETIRED_IDS: readonly string[] = [...replacements.keys()];

export function isRetired(id: string): boolean {
  return replacements.has(id);
}

/** The id of the lab that takes a retired lab's place, or else of the page that covers its subject. */
export function replacementOf(id: string): string | undefined {
  return replacements.get(id);
}
