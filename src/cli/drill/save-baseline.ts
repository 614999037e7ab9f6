// Writes the failures of a run as a baseline, so that only new ones fail later runs.
import { printYaml } from "@workbook/engine";
import { type Acceptance, acceptanceOf, type DrillReport, shortfallOf, unmatchedIn } from "@workbook/labs";
import { drillReportText } from "../text.ts";

export interface BaselineOptions {
  /** The names of the baseline files that were read. What an annotation accepts needs no entry. */
  readonly baselines: readonly string[];
  /** The entries for workloads and drills that this run left out. */
  readonly outside: readonly Acceptance[];
  /** For new entries. */
  readonly reason: string;
}

/** The entries that accept nothing are dropped, and the others keep their reasons. */
export function baselineOf(
  report: DrillReport,
  { baselines, outside, reason }: BaselineOptions,
): { readonly text: string; readonly added: number } {
  const { acceptances, contradictions, untried, drills } = report;
  const isListed = ({ origin }: Acceptance): boolean => baselines.includes(origin.file);
  const items = [
    ...contradictions,
    ...untried,
    ...drills.filter(({ passed, observed }) => !passed && observed.id !== "limitReached"),
  ];
  const unmatched = unmatchedIn(report, drills);
  const kept = [...outside, ...acceptances.filter((entry) => !unmatched.includes(entry))].filter(isListed);
  const fresh = items.filter((item) => acceptanceOf(acceptances, item) === undefined).map(shortfallOf);
  const added = [...new Map(fresh.map((entry) => [JSON.stringify(entry), { ...entry, reason }])).values()];
  const entries = [...new Set([...kept, ...added].map(entryOf))].toSorted();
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
