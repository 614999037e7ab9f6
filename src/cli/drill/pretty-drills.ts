// The drill's report for people: in a terminal, and in Markdown.
import { displayWidth } from "@workbook/engine";
import { printable } from "../output/printable.ts";
import { escapeMarkdown } from "../output/markdown-text.ts";
import { drillReportText, reportText } from "../text.ts";
import type { DrillDocument, ReportedDrill } from "./drill-document.ts";
import { findingSections, groupedNoteSections } from "./grouped-sections.ts";
import {
  assumedLines,
  gateSections,
  MARKS,
  noteSections,
  placeOf,
  PLAIN,
  type Section,
  standingOf,
  type ReportStyle,
  summaryOf,
  warningSections,
  workloadSection,
} from "./report-sections.ts";

export interface Layout {
  /** Whether each workload gets its results and its patch, however many there are. */
  readonly details: boolean;
}

/** With more workloads, findings are grouped by cause. */
const DETAILED_MAX = 3;

export function prettyDrills(document: DrillDocument, layout: Layout): string {
  if (document.invalid.length > 0) return "";
  const rows = tableOf(document, PLAIN).map((row) => row.map(printable));
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => displayWidth(row[column] ?? ""))));
  const padded = (cell: string, column: number): string =>
    cell + " ".repeat((widths[column] ?? 0) - displayWidth(cell));
  const table = rows.map((row) => row.map(padded).join("  ").trimEnd());
  const blocks = [
    ...(table.length === 0 ? [] : [[...table, summaryOf(document), drillReportText.legend()]]),
    ...sectionsOf(document, layout, PLAIN).map(plainSection),
    closingLines(document, layout),
    ...warningSections(document, PLAIN).map(plainSection),
    [...assumedLines(document, PLAIN), summaryOf(document)],
  ].filter((lines) => lines.length > 0);
  return blocks.map((lines) => `${lines.map(printable).join("\n")}\n`).join("\n");
}

function plainSection({ heading, items, patch }: Section): readonly string[] {
  return [
    heading,
    ...items.flatMap(({ text, details = [] }) => [`  ${text}`, ...details.map((line) => `      ${line}`)]),
    ...(patch === undefined ? [] : [`  ${drillReportText.patchHeading()}`, ...indented(patch)]),
  ];
}

const MARKDOWN: ReportStyle = {
  name: (text) => `\`${text}\``,
  result: (id, value) => reportText.labeled({ label: `\`${id}\``, value }),
};

export function markdownDrills(document: DrillDocument, layout: Layout): string {
  const [head, ...rows] = tableOf(document, MARKDOWN).map((row) =>
    row.map((cell) => inline(cell).replaceAll(/(?<!\\)\|/g, "\\|")),
  );
  const table = head && [head, head.map(() => "---"), ...rows].map((row) => `| ${row.join(" | ")} |\n`).join("");
  const problems = document.invalid.map((problem) =>
    reportText.labeled({ label: placeOf(problem), value: problem.message }),
  );
  return [
    `## kube-workbook drill: ${summaryOf(document)}\n`,
    ...problems.map((text) => `- ${inline(text)}\n`),
    ...(table === undefined ? [] : [table, `${inline(drillReportText.legend())}\n`]),
    ...assumedLines(document, MARKDOWN).map((line) => `${inline(line)}\n`),
    ...[...warningSections(document, MARKDOWN), ...sectionsOf(document, layout, MARKDOWN)].flatMap(markdownSection),
    ...closingLines(document, layout).map((line) => `${inline(line)}\n`),
  ].join("\n");
}

function markdownSection({ heading, items, patch }: Section): readonly string[] {
  return [
    `### ${inline(heading)}\n`,
    items
      .flatMap(({ text, details = [] }) => [`- ${inline(text)}\n`, ...details.map((line) => `  - ${inline(line)}\n`)])
      .join(""),
    ...(patch === undefined
      ? []
      : [`${drillReportText.patchHeading()}\n`, `${indented(patch).map(printable).join("\n")}\n`]),
  ];
}

/** Only code is marked up, because a sentence may quote the reader's files. A stray backtick must not join a span's own. */
function inline(text: string): string {
  return printable(text)
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 1 ? `\`${part}\`` : escapeMarkdown(part).replaceAll("\\`", "&#96;")))
    .join("");
}

function indented(patch: string): readonly string[] {
  const lines = patch.trimEnd().split("\n");
  return lines.map((line) => `    ${line}`);
}

/** Its first row is the head. One workload needs no table. */
function tableOf({ workloads, drills }: DrillDocument, { name }: ReportStyle): readonly (readonly string[])[] {
  if (workloads.length < 2) return [];
  const byWorkload = Map.groupBy(drills, ({ workload }) => workload);
  return [
    [drillReportText.workloadHeading(), ...new Set(drills.map(({ id }) => id))],
    ...workloads.map(({ id }) => [name(id), ...(byWorkload.get(id) ?? []).map(cellOf)]),
  ];
}

function cellOf(drill: ReportedDrill): string {
  const { lostSeconds: seconds, isStillLosing } = drill;
  const mark = MARKS[standingOf(drill)];
  return seconds === undefined
    ? mark
    : `${mark} ${isStillLosing === true ? "≥" : ""}${drillReportText.seconds({ seconds })}`;
}

function isDetailed({ workloads }: DrillDocument, { details }: Layout): boolean {
  return details || workloads.length <= DETAILED_MAX;
}

function sectionsOf(document: DrillDocument, layout: Layout, style: ReportStyle): readonly Section[] {
  const findings = document.workloads.length > DETAILED_MAX ? findingSections(document, style) : [];
  if (!isDetailed(document, layout))
    return [...findings, ...gateSections(document, style), ...groupedNoteSections(document, style)];
  const byWorkload = Map.groupBy(document.drills, ({ workload }) => workload);
  return [
    ...findings,
    ...document.workloads.map((workload) => workloadSection(workload, byWorkload.get(workload.id) ?? [], style)),
    ...noteSections(document, style),
    ...gateSections(document, style),
  ];
}

function closingLines(document: DrillDocument, layout: Layout): readonly string[] {
  const hasPatch = document.workloads.some(({ patch }) => patch !== undefined);
  const isRendered = document.workloads.some(({ patch, origin }) => patch !== undefined && origin.source !== undefined);
  return [
    ...(document.drills.length === 0 ? [] : document.notices),
    ...(isDetailed(document, layout) ? [] : [drillReportText.detailsAdvice()]),
    ...(hasPatch ? [drillReportText.patchAdvice()] : []),
    ...(isRendered ? [drillReportText.exportAdvice()] : []),
  ];
}
