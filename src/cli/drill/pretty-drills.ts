// The drill's report for people: in a terminal, and in Markdown.
import { wordsFrom } from "@workbook/labs";
import { formatLocation } from "../invalid.ts";
import { translation } from "../language.ts";
import { printable } from "../printable.ts";
import { escapeMarkdown } from "../reporters/markdown.ts";
import { drillReportText, joinList, reportText } from "../text.ts";
import {
  type DrillDocument,
  type ReportedDrill,
  type ReportedNote,
  type ReportedWorkload,
  sayDrill,
} from "./drill-document.ts";

const MARKS = { passed: "✓", failed: "✗", untried: "?" } as const;

/** A long list of skipped objects would hide the results. The JSON report has them all. */
const SKIPPED_NAMES_MAX = 12;

export function prettyDrills(document: DrillDocument): string {
  if (document.invalid.length > 0) return "";
  const blocks = [
    ...document.workloads.map((workload) => workloadLines(workload, drillsOf(document, workload))),
    ...noteSections(document).map(({ heading, lines }) => [heading, ...lines.map((line) => `  ${line}`)]),
    closingLines(document),
  ];
  return blocks.map((lines) => `${lines.map(printable).join("\n")}\n`).join("\n");
}

export function markdownDrills(document: DrillDocument): string {
  const item = (line: string, depth = 0): string => `${"  ".repeat(depth)}- ${escapeMarkdown(printable(line))}\n`;
  const workloads = document.workloads.flatMap((workload) => {
    const drills = drillsOf(document, workload);
    const results = drills.flatMap((drill) => [
      item(`${MARKS[drill.status]} ${reportText.labeled({ label: drill.id, value: resultLine(drill) })}`),
      ...explanationLines(drill).map((line) => item(line, 1)),
    ]);
    const patch = workload.patch
      ?.trimEnd()
      .split("\n")
      .map((line) => `    ${printable(line)}\n`);
    return [
      `### ${escapeMarkdown(printable(headingOf(workload)))}\n`,
      [...(drills[0]?.assumptions ?? []).map((line) => item(line)), ...results].join(""),
      ...(patch === undefined ? [] : [`${drillReportText.patchHeading()}\n`, patch.join("")]),
    ];
  });
  return [
    `## kube-workbook drill: ${summaryOf(document)}\n`,
    ...document.invalid.map((problem) => item(reportText.labeled({ label: placeOf(problem), value: problem.message }))),
    ...workloads,
    ...noteSections(document).flatMap(({ heading, lines }) => [
      `### ${heading}\n`,
      lines.map((line) => item(line)).join(""),
    ]),
    ...document.notices.map((notice) => `${notice}\n`),
  ].join("\n");
}

function drillsOf({ drills }: DrillDocument, { id }: ReportedWorkload): readonly ReportedDrill[] {
  return drills.filter(({ workload }) => workload === id);
}

function placeOf({ file = "", line }: { readonly file?: string; readonly line?: number }): string {
  return formatLocation({ file, line });
}

function headingOf({ id, origin, replicas, targets }: ReportedWorkload): string {
  const services = joinList(targets.map(({ service, port }) => `service/${service}:${port}`));
  return drillReportText.heading({ workload: id, place: placeOf(origin), count: replicas, services });
}

function workloadLines(workload: ReportedWorkload, drills: readonly ReportedDrill[]): readonly string[] {
  const width = Math.max(...drills.map(({ id }) => id.length));
  const results = drills.flatMap((drill) => [
    `  ${MARKS[drill.status]} ${drill.id.padEnd(width)}  ${resultLine(drill)}`,
    ...explanationLines(drill).map((line) => `      ${line}`),
  ]);
  const patch = workload.patch?.trimEnd().split("\n") ?? [];
  return [
    headingOf(workload),
    ...(drills[0]?.assumptions ?? []).map((line) => `  ${line}`),
    ...results,
    ...(patch.length === 0 ? [] : [`  ${drillReportText.patchHeading()}`, ...patch.map((line) => `    ${line}`)]),
  ];
}

export function resultLine({ status, observed, runs }: ReportedDrill): string {
  if (status === "untried") return reportText.labeled({ label: sayDrill({ id: "untriedHeading" }), value: observed });
  return status === "passed" || runs.passed === 0
    ? observed
    : drillReportText.failedRuns({ observed, failed: runs.count - runs.passed, total: runs.count });
}

/** The causes of a failure, and its fixes or why there are none. */
export function explanationLines({ causes, patch, noPatch }: ReportedDrill): readonly string[] {
  const { chapters } = wordsFrom(translation());
  const lines = causes.map(({ message, chapter }) =>
    drillReportText.cause({ cause: message, chapter: chapters[chapter] ?? chapter }),
  );
  if (patch === undefined) return noPatch === undefined ? lines : [...lines, noPatch];
  // A full-width period has its own space.
  const changes = patch.changes.join(" ").replaceAll("\u3002 ", "\u3002");
  return [...lines, drillReportText.fix({ changes, total: patch.after.runs.count })];
}

export function noteSections(
  document: DrillDocument,
): readonly { readonly heading: string; readonly lines: readonly string[] }[] {
  return [
    { heading: sayDrill({ id: "standInsHeading" }), lines: groupedLines(document.standIns, Infinity) },
    { heading: sayDrill({ id: "skippedHeading" }), lines: groupedLines(document.skipped, SKIPPED_NAMES_MAX) },
    { heading: sayDrill({ id: "untriedHeading" }), lines: document.untried.map((note) => `? ${untriedLine(note)}`) },
  ].filter(({ lines }) => lines.length > 0);
}

function untriedLine(note: ReportedNote): string {
  const { subject, file = subject, message } = note;
  const label = file === subject ? subject : reportText.withDetail({ text: subject, detail: placeOf(note) });
  return reportText.labeled({ label, value: message });
}

function groupedLines(notes: readonly ReportedNote[], namesMax: number): readonly string[] {
  return [...Map.groupBy(notes, ({ message }) => message)].map(([message, group]) => {
    const subjects = group.map((note) => (note.file === note.subject ? placeOf(note) : note.subject));
    const names = joinList(subjects.slice(0, namesMax));
    const count = subjects.length - namesMax;
    return reportText.labeled({ label: count > 0 ? drillReportText.more({ names, count }) : names, value: message });
  });
}

function closingLines(document: DrillDocument): readonly string[] {
  const hasPatch = document.workloads.some(({ patch }) => patch !== undefined);
  return [
    ...(document.drills.length === 0 ? [] : document.notices),
    ...(hasPatch ? [drillReportText.patchAdvice()] : []),
    summaryOf(document),
  ];
}

export function summaryOf({ drills, untried }: DrillDocument): string {
  const count = (wanted: ReportedDrill["status"]): number => drills.filter(({ status }) => status === wanted).length;
  return drillReportText.summary({
    passed: count("passed"),
    failed: count("failed"),
    untried: count("untried") + untried.length,
  });
}
