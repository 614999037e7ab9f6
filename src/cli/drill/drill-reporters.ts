// Writes the drill's reports. Those for CI systems all list the same findings.
import { DRILL_IDS, type DrillRefusal, type DrillReport } from "@workbook/labs";
import { InvalidInput } from "../invalid.ts";
import { forPrograms } from "../language.ts";
import { outputFile } from "../output/output-file.ts";
import { printable } from "../output/printable.ts";
import { annotation, ERRORS_MAX } from "../reporters/github.ts";
import { json } from "../reporters/json.ts";
import { token, xml } from "../reporters/junit.ts";
import { namedReporters } from "../reporters/named-reporters.ts";
import { location, sarifLog } from "../reporters/sarif.ts";
import type { Terminal } from "../terminal.ts";
import { cliText, drillReportText, joinList } from "../text.ts";
import {
  type DrillDocument,
  drillDocumentOf,
  type ReportedAcceptance,
  type ReportedNote,
  sayDrill,
} from "./drill-document.ts";
import type { DrillOptions } from "./drill-input.ts";
import { type Layout, markdownDrills, prettyDrills } from "./pretty-drills.ts";
import {
  acceptedLine,
  assumedLines,
  explanationLines,
  noteSections,
  PLAIN,
  resultLine,
  standingOf,
  summaryOf,
  unmatchedLine,
} from "./report-sections.ts";

const REPORTERS = new Map<string, (document: DrillDocument, layout: Layout) => string>(
  Object.entries({ pretty: prettyDrills, json, junit, sarif, markdown: markdownDrills, github }),
);

/** Checks the options now, and returns the function that writes every report. */
export function drillReporters(
  { reporter: names = ["pretty"], output, details = false }: DrillOptions,
  terminal: Terminal,
): (report: DrillReport | DrillRefusal) => void {
  const writers = namedReporters(names, output).map(({ name, file }) => {
    const reporter = REPORTERS.get(name);
    if (reporter === undefined)
      throw new InvalidInput(cliText.unknownReporter({ name, known: joinList([...REPORTERS.keys()]) }));
    const write = file === undefined ? terminal.out : outputFile(file, terminal);
    return (report: DrillReport | DrillRefusal): void => {
      const render = (): string => reporter(drillDocumentOf(report), { details });
      const text = name === "pretty" || name === "markdown" ? render() : forPrograms(terminal, render);
      if (text !== "") write(text);
    };
  });
  return (report) => {
    for (const write of writers) write(report);
  };
}

/** A drill, a contradiction, a warning, something that could not be read or tried, or an entry that accepts nothing. */
interface Finding {
  readonly rule: string;
  readonly subject: string;
  readonly status: "passed" | "failed" | "untried" | "accepted" | "unmatched" | "warning";
  readonly file: string;
  readonly line: number;
  /** The first is the summary. */
  readonly lines: readonly string[];
  readonly accepted?: ReportedAcceptance | undefined;
}

function findingsOf({
  drills,
  contradictions,
  warnings,
  untried,
  unmatched,
  invalid,
}: DrillDocument): readonly Finding[] {
  const problem = (
    rule: string,
    note: (typeof invalid)[number] & Partial<ReportedNote>,
    status: Finding["status"] = "untried",
  ): Finding => {
    const { file = "", subject = file, line = 1, message, accepted } = note;
    const lines = accepted === undefined ? [message] : [message, acceptedLine(accepted)];
    return { rule, subject, status: accepted === undefined ? status : "accepted", file, line, lines, accepted };
  };
  return [
    ...invalid.map((note) => problem("invalid-input", note)),
    ...contradictions.map((note) => problem("contradiction", note, "failed")),
    ...warnings.map((note) => problem("warning", note, "warning")),
    ...untried.map((note) => problem("not-tried", note)),
    ...drills.map((drill): Finding => {
      const { id: rule, workload: subject, file, line = 1, assumptions, patch, accepted } = drill;
      const lines = [resultLine(drill), ...explanationLines(drill), ...assumptions, ...(patch?.text.split("\n") ?? [])];
      return { rule, subject, status: standingOf(drill), file, line, lines, accepted };
    }),
    ...unmatched.map((entry): Finding => {
      const { subject, drill, file, line = 1 } = entry;
      return { rule: `unmatched-${drill}`, subject, status: "unmatched", file, line, lines: [unmatchedLine(entry)] };
    }),
  ];
}

function isError({ status }: Finding): boolean {
  return status === "failed" || status === "untried";
}

function problemsOf(document: DrillDocument): readonly Finding[] {
  return findingsOf(document).filter(({ status }) => status !== "passed");
}

function textOf({ lines }: Finding): string {
  return lines.map(printable).join("\n").trimEnd();
}

/** A suite for each workload, valid under `test/schemas/junit.xsd`. What was not tried is an error. That schema cannot skip a test, so an accepted one passes under another name. */
function junit(document: DrillDocument): string {
  const timestamp = new Date().toISOString().slice(0, "2026-04-22T12:00:00".length);
  const sections = noteSections(document, PLAIN);
  const notes = [
    ...document.notices,
    ...sections.flatMap(({ heading, items }) => [heading, ...items.map(({ text }) => text)]),
  ];
  const suites = [...Map.groupBy(findingsOf(document), ({ subject }) => subject)].flatMap(([subject, findings], id) => {
    const count = (wanted: Finding["status"]): number => findings.filter(({ status }) => status === wanted).length;
    const name = xml(token(printable(subject)));
    const assumptions = document.drills.find(({ workload }) => workload === subject)?.assumptions ?? [];
    const counts = `tests="${findings.length}" failures="${count("failed")}" errors="${count("untried")}"`;
    const remarks = findings
      .filter((finding) => finding.status !== "passed" && !isError(finding))
      .map(({ rule, lines }) => `${rule}: ${lines.slice(0, 2).join(" ")}`);
    return [
      `  <testsuite id="${id}" package="workbook" name="${name}" timestamp="${timestamp}" hostname="localhost" ${counts} time="0.000">`,
      "    <properties/>",
      ...findings.map((finding) => testCase(name, finding)),
      `    <system-out>${xml([...remarks, ...assumptions, ...(id === 0 ? notes : [])].map(printable).join("\n"))}</system-out>`,
      "    <system-err></system-err>",
      "  </testsuite>",
    ];
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n${["<testsuites>", ...suites, "</testsuites>"].join("\n")}\n`;
}

function testCase(className: string, finding: Finding): string {
  const { rule, status, lines } = finding;
  const name = status === "accepted" ? `${rule} (accepted)` : rule;
  const open = `    <testcase classname="${className}" name="${name}" time="0.000"`;
  if (!isError(finding)) return `${open}/>`;
  const tag = status === "failed" ? "failure" : "error";
  const detail = `<${tag} message="${xml(printable(lines[0] ?? ""))}" type="${rule}">${xml(textOf(finding))}</${tag}>`;
  return `${open}>\n      ${detail}\n    </testcase>`;
}

function sarif(document: DrillDocument): string {
  const rule = (id: string, title: string, detail = title): Parameters<typeof sarifLog>[1][number] => ({
    id,
    shortDescription: { text: title },
    fullDescription: { text: detail },
    help: { text: sayDrill({ id: "disclaimer" }) },
  });
  const rules = [
    ...DRILL_IDS.map((id) => rule(id, sayDrill({ id: `passes ${id}` }), sayDrill({ id: `event ${id}` }))),
    rule("contradiction", drillReportText.contradictionRule()),
    rule("warning", drillReportText.warningRule()),
    rule("not-tried", drillReportText.untriedRule()),
    rule("invalid-input", drillReportText.invalidRule()),
    rule("unmatched", drillReportText.unmatchedRule()),
  ];
  const results = problemsOf(document).map((finding) => ({
    ruleId: finding.status === "unmatched" ? "unmatched" : finding.rule,
    level: isError(finding) ? "error" : "note",
    message: { text: `${printable(finding.subject)}: ${textOf(finding)}` },
    locations: [location(finding.file || ".", finding.line, 1)],
    partialFingerprints: { "workbookDrill/v1": printable(`${finding.subject}/${finding.rule}`) },
    ...(finding.accepted && {
      suppressions: [{ kind: "external", status: "accepted", justification: printable(finding.accepted.reason) }],
    }),
  }));
  return sarifLog(document.engine, rules, results);
}

/** GitHub shows only ten annotations of each level, so the last one lists everything that is no error. */
function github(document: DrillDocument): string {
  const problems = problemsOf(document);
  const others = problems.filter((finding) => !isError(finding));
  const titleOf = ({ subject, rule }: Finding): string => printable(`${subject}: ${rule}`);
  const annotate = (level: "error" | "warning", findings: readonly Finding[]): readonly string[] =>
    findings.slice(0, ERRORS_MAX).map((finding) => {
      const { file, line } = finding;
      return annotation(level, { file: printable(file), line, title: titleOf(finding) }, textOf(finding));
    });
  const summary = [
    summaryOf(document),
    ...assumedLines(document, PLAIN).map(printable),
    ...others.map((finding) => `${titleOf(finding)}: ${printable(remarkOf(finding))}`),
    ...document.notices,
  ];
  const lines = [
    ...annotate("error", problems.filter(isError)),
    ...annotate("warning", others),
    annotation("notice", { title: "workbook drill" }, summary.join("\n")),
  ];
  return `${lines.join("\n")}\n`;
}

/** Why a finding is no error. */
function remarkOf({ accepted, lines }: Finding): string {
  return accepted === undefined ? (lines[0] ?? "") : acceptedLine(accepted);
}
