// What the reports for people say. A terminal and Markdown only lay it out, and both take backticks for code.
import { wordsFrom } from "@workbook/labs";
import { formatLocation } from "../invalid.ts";
import { translation } from "../language.ts";
import { drillReportText, joinList, reportText } from "../text.ts";
import {
  type DrillDocument,
  type ReportedAcceptance,
  type ReportedDrill,
  type ReportedNote,
  type ReportedWorkload,
  sayDrill,
} from "./drill-document.ts";

export interface Section {
  readonly heading: string;
  readonly items: readonly Item[];
  /** YAML, after the items. */
  readonly patch?: string | undefined;
}

export interface Item {
  readonly text: string;
  readonly details?: readonly string[];
}

export interface ReportStyle {
  /** Marks the name of an object or a file. */
  readonly name: (text: string) => string;
  /** Puts a drill's id before its result. `width` is that of the longest id. */
  readonly result: (id: string, text: string, width: number) => string;
}

export const PLAIN: ReportStyle = { name: String, result: (id, text, width) => `${id.padEnd(width)}  ${text}` };

export const MARKS = { passed: "✓", failed: "✗", untried: "?", accepted: "~" } as const;

export function standingOf(drill: ReportedDrill): keyof typeof MARKS {
  return drill.accepted === undefined ? drill.status : "accepted";
}

export function placeOf({ file = "", line }: { readonly file?: string; readonly line?: number | undefined }): string {
  return formatLocation({ file, line });
}

export function workloadSection(
  workload: ReportedWorkload,
  drills: readonly ReportedDrill[],
  style: ReportStyle,
): Section {
  const { id, origin, replicas: count, targets, patch } = workload;
  const services = joinList(targets.map(({ service, port }) => style.name(`service/${service}:${port}`)));
  const width = Math.max(...drills.map((drill) => drill.id.length));
  const results = drills.map((drill) => ({
    text: `${MARKS[standingOf(drill)]} ${style.result(drill.id, resultLine(drill), width)}`,
    details: explanationLines(drill),
  }));
  return {
    heading: drillReportText.heading({ workload: style.name(id), place: placeOf(origin), count, services }),
    items: [...(drills[0]?.assumptions ?? []).map((text) => ({ text })), ...results],
    patch,
  };
}

export function resultLine({ status, observed, runs, lostSeconds, isStillLosing }: ReportedDrill): string {
  if (status === "untried") return reportText.labeled({ label: sayDrill({ id: "untriedHeading" }), value: observed });
  const facts = { seconds: lostSeconds ?? 0 };
  const loss = sayDrill({ id: isStillLosing === true ? "lostForAtLeast" : "lostFor", facts });
  const text = lostSeconds === undefined ? observed : joinSentences([observed, loss]);
  return status === "passed" || runs.passed === 0
    ? text
    : drillReportText.failedRuns({ observed: text, failed: runs.count - runs.passed, total: runs.count });
}

/** Why a failure is accepted, its causes, and its fixes or why there are none. */
export function explanationLines({ accepted, causes, patch, noPatch }: ReportedDrill): readonly string[] {
  const lines = [
    ...(accepted === undefined ? [] : [acceptedLine(accepted)]),
    ...causes.map(({ message, chapter }) => drillReportText.cause({ cause: message, chapter: titleOf(chapter) })),
  ];
  if (patch === undefined) return noPatch === undefined ? lines : [...lines, noPatch];
  return [...lines, drillReportText.fix({ changes: joinSentences(patch.changes), total: patch.after.runs.count })];
}

export function titleOf(chapter: string): string {
  return wordsFrom(translation()).chapters[chapter] ?? chapter;
}

export function acceptedLine(entry: ReportedAcceptance): string {
  return sayDrill({ id: "acceptedBecause", facts: { place: placeOf(entry), reason: entry.reason } });
}

export function unmatchedLine(entry: ReportedAcceptance): string {
  return sayDrill({ id: "unmatchedAcceptance", facts: { place: placeOf(entry), drill: entry.drill } });
}

/** A full-width period has its own space. */
function joinSentences(sentences: readonly string[]): string {
  return sentences.join(" ").replaceAll("\u3002 ", "\u3002");
}

/** They go beside the summary, because a pass may rest on a mistake that they name. */
export function warningSections({ warnings }: DrillDocument, style: ReportStyle): readonly Section[] {
  const items = warnings.map((note) => noteItem(note, "!", style));
  return items.length === 0 ? [] : [{ heading: sayDrill({ id: "warningsHeading" }), items }];
}

/** The contradictions, what was not tried, and the entries that accept nothing. */
export function gateSections(document: DrillDocument, style: ReportStyle): readonly Section[] {
  const { contradictions, untried, unmatched } = document;
  return [
    {
      heading: sayDrill({ id: "contradictionsHeading" }),
      items: contradictions.map((note) => noteItem(note, MARKS.failed, style)),
    },
    { heading: sayDrill({ id: "untriedHeading" }), items: untried.map((note) => noteItem(note, MARKS.untried, style)) },
    {
      heading: sayDrill({ id: "unmatchedHeading" }),
      items: unmatched.map((entry) => ({
        text: reportText.labeled({ label: style.name(entry.subject), value: unmatchedLine(entry) }),
      })),
    },
  ].filter(({ items }) => items.length > 0);
}

function noteItem(note: ReportedNote, mark: string, { name }: ReportStyle): Item {
  const { subject, file = subject, message, accepted } = note;
  const label =
    file === subject
      ? name(placeOf({ ...note, file }))
      : reportText.withDetail({ text: name(subject), detail: placeOf(note) });
  const text = `${accepted === undefined ? mark : MARKS.accepted} ${reportText.labeled({ label, value: message })}`;
  return { text, details: accepted === undefined ? [] : [acceptedLine(accepted)] };
}

/** A long list of names would hide the results. The JSON report has them all. */
const NAMES_MAX = 12;

export function noteSections({ standIns, skipped }: DrillDocument, style: ReportStyle): readonly Section[] {
  const itemsOf = (notes: readonly ReportedNote[], namesMax: number): readonly Item[] =>
    [...Map.groupBy(notes, ({ message }) => message)].map(([value, group]) => ({
      text: reportText.labeled({ label: namesOf(group.map(subjectOf), style, namesMax), value }),
    }));
  return [
    { heading: sayDrill({ id: "standInsHeading" }), items: itemsOf(standIns, Infinity) },
    { heading: sayDrill({ id: "skippedHeading" }), items: itemsOf(skipped, NAMES_MAX) },
  ].filter(({ items }) => items.length > 0);
}

export function subjectOf(note: ReportedNote): string {
  return note.file === note.subject ? placeOf(note) : note.subject;
}

export function namesOf(subjects: readonly string[], { name }: ReportStyle, max: number): string {
  const distinct = [...new Set(subjects)];
  const names = joinList(distinct.slice(0, max).map((subject) => name(subject)));
  const count = distinct.length - max;
  return count > 0 ? drillReportText.more({ names, count }) : names;
}

/** The line that goes beside the summary, if anything is assumed to exist. */
export function assumedLines({ assumed }: DrillDocument, style: ReportStyle): readonly string[] {
  if (assumed.length === 0) return [];
  return [sayDrill({ id: "assumedToExist", facts: { names: namesOf(assumed, style, Infinity) } })];
}

export function summaryOf({ drills, contradictions, untried }: DrillDocument): string {
  const standings = [
    ...drills.map(standingOf),
    ...contradictions.map(({ accepted }) => (accepted ? "accepted" : "failed")),
    ...untried.map(({ accepted }) => (accepted ? "accepted" : "untried")),
  ];
  const count = (wanted: keyof typeof MARKS): number => standings.filter((standing) => standing === wanted).length;
  const summary = drillReportText.summary({
    passed: count("passed"),
    failed: count("failed"),
    untried: count("untried"),
  });
  return count("accepted") === 0 ? summary : drillReportText.withAccepted({ summary, count: count("accepted") });
}
