import type { LabSource } from "@workbook/labs";
import type { BenchCard } from "./card.ts";

/** The file at the site's root in which `workbook read --labs` offers a teacher's labs. The built site has an empty one. */
export const CUSTOM_LABS_FILE = "custom-labs.json";

/** The page shows each card, and the worker compiles each source. Neither contains a solution, apart from public checkpoints. */
export interface ServedLabs {
  readonly labs: readonly {
    readonly card: BenchCard;
    /** By language: the card with the grader's own sentences translated. */
    readonly translated?: Readonly<Record<string, BenchCard>>;
    readonly source: LabSource;
  }[];
}

/** Each card is in the page's language. */
export async function fetchCustomLabs(url: string | URL): Promise<ServedLabs> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${CUSTOM_LABS_FILE}: HTTP ${response.status}`);
  const { labs } = (await response.json()) as ServedLabs;
  const { document } = globalThis as { readonly document?: { readonly documentElement: { readonly lang: string } } };
  const language = document?.documentElement.lang ?? "";
  return { labs: labs.map(({ card, translated, source }) => ({ card: translated?.[language] ?? card, source })) };
}
