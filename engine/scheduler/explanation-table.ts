import { rowsOf } from "./cycle.ts";
import type { Explanation, KeptExplanation } from "./explanation.ts";
import { tabulateRows } from "../formats/tabwriter.ts";

/** The explanation as a table of text: a line for each node, a column for each plugin that scored; raw → normalised × weight = weighted. */
export function explanationTable(explanation: Explanation): string {
  const plugins = explanation.scored[0]?.scores.map(({ plugin }) => plugin) ?? [];
  const scored = explanation.scored.map(({ node, scores, total }) => [
    node,
    node === explanation.chosen ? "chosen" : "fits",
    ...scores.map(({ raw, normalized, weighted }) => `${raw} → ${normalized} → ${weighted}`),
    String(total),
  ]);
  const refused = explanation.refused.map(({ node, plugin, reasons }) => [
    node === "*" ? "every node" : node,
    `${plugin}: ${reasons.join(", ")}`,
  ]);
  // Nobody scores a node that has no rival. Source: kubernetes pkg/scheduler/schedule_one.go, schedulePod: "When only one node after predicate".
  const only =
    scored.length > 0 || explanation.chosen === undefined ? [] : [[explanation.chosen, "chosen, the only one"]];
  const header = plugins.length === 0 ? ["NODE", "VERDICT"] : ["NODE", "VERDICT", ...plugins, "TOTAL"];
  return aligned([header, ...scored, ...only, ...refused]) + footer(explanation);
}

function footer({ examined, feasible, ties }: Explanation): string {
  const legend = feasible > 1 ? "Each cell: what the plugin counted → from 0 to 100 → times its weight.\n" : "";
  const counts = `${legend}${feasible} of ${examined} nodes that were looked at fit the pod.`;
  return ties > 1 ? `${counts} ${ties} of them shared the highest total; chance chose among them.\n` : `${counts}\n`;
}

/** Columns as wide as their widest cell, two blanks apart. The last cell of a line is not padded. */
function aligned(rows: readonly (readonly string[])[]): string {
  return tabulateRows(rows, { minWidth: 0, padding: 2 });
}

/** The explanation that a note of the scheduler carries in its fact `table`. */
export function explanationIn(
  facts: Readonly<Record<string, string | number | boolean>> | undefined,
): Explanation | undefined {
  const table = facts?.["table"];
  if (typeof table !== "string") return undefined;
  const { scores, ...rest } = JSON.parse(table) as KeptExplanation;
  return { ...rest, scored: rowsOf(scores) };
}
