import type { LabSource } from "@workbook/labs";
import type { BenchCard } from "../components/card.ts";

/** The file at the site's root in which `workbook read --labs` offers a teacher's labs. The built site has an empty one. */
export const CUSTOM_LABS_FILE = "custom-labs.json";

/** The page shows each card, and the worker compiles each source. Neither contains a solution. */
export interface ServedLabs {
  readonly labs: readonly { readonly card: BenchCard; readonly source: LabSource }[];
}

export async function fetchCustomLabs(url: string | URL): Promise<ServedLabs> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${CUSTOM_LABS_FILE}: HTTP ${response.status}`);
  return (await response.json()) as ServedLabs;
}
