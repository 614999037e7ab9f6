// Writes the failures of a run as a baseline, so that only new ones fail later runs.
import { printYaml } from "@workbook/engine";
import { type Acceptance, acceptanceOf, type DrillReport, shortfallOf } from "@workbook/labs";
import { drillReportText } from "../text.ts";

export interface BaselineOptions {
  /** The names of the baseline files that were read. What an annotation accepts needs no entry. */
  readonly baselines: readonly string[];
  /** The entries for workloads and drills that this run left out. */
  readonly outside: readonly Acceptance[];
  /** For new entries. */
  readonly reason: string;
}

/** Entries that still match keep their reasons, and the others are dropped. */
export function baselineOf(
  { acceptances, contradictions, untried, drills }: DrillReport,
  { baselines, outside, reason }: BaselineOptions,
): { readonly text: string; readonly added: number } {
  const isListed = ({ origin }: Acceptance): boolean => baselines.includes(origin.file);
  const items = [
    ...contradictions,
    ...untried,
    ...drills.filter(({ passed, observed }) => !passed && observed.id !== "limitReached"),
  ];
  const kept = new Set(
    [...outside, ...items.flatMap((item) => acceptanceOf(acceptances, item) ?? [])].filter(isListed),
  );
  const fresh = items.filter((item) => acceptanceOf(acceptances, item) === undefined).map(shortfallOf);
  const added = [...new Map(fresh.map((entry) => [JSON.stringify(entry), { ...entry, reason }])).values()];
  const entries = [...kept, ...added].map(entryOf).toSorted();
  const list = entries.length === 0 ? "accepted: []\n" : `accepted:\n${entries.join("")}`;
  return { text: `# ${drillReportText.baselineComment()}\n${list}`, added: added.length };
}

function entryOf({ subject, drill, causes, reason }: Omit<Acceptance, "origin">): string {
  const fields = Object.entries({ subject, drill, ...(causes && { causes }), reason });
  const lines = fields.flatMap(([name, value]) =>
    printYaml({ [name]: value })
      .trimEnd()
      .split("\n"),
  );
  return lines.map((line, index) => `${index === 0 ? "  - " : "    "}${line}\n`).join("");
}
