import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { SearchHit } from "../../src/features/book/search/find-pages.ts";

/** By half, language and symptom: the addresses of sections, with spaces between them. */
export const explanations: Record<"tuning" | "heldOut", Record<string, Record<string, string>>> = parse(
  readFileSync(join(import.meta.dirname, "explanations.yaml"), "utf8"),
);

export function isExplanation(hit: SearchHit | undefined, sections: string): boolean {
  return sections.split(" ").some((section) => hit?.url.endsWith(`/${section}`));
}
