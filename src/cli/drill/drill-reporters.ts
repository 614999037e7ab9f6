// Writes the drill's reports. Those for CI systems all list the same findings.
import { DRILL_IDS, type DrillRefusal, type DrillReport } from "@workbook/labs";
import { InvalidInput } from "../invalid.ts";
import { forPrograms } from "../language.ts";
import { outputFile } from "../output-file.ts";
import { printable } from "../printable.ts";
import { annotation, ERRORS_MAX } from "../reporters/github.ts";
import { json } from "../reporters/json.ts";
import { token, xml } from "../reporters/junit.ts";
import { namedReporters } from "../reporters/named-reporters.ts";
import { location, sarifLog } from "../reporters/sarif.ts";
import type { Terminal } from "../terminal.ts";
import { cliText, drillReportText, joinList } from "../text.ts";
import { type DrillDocument, drillDocumentOf, sayDrill } from "./drill-document.ts";
import {
  explanationLines,
  markdownDrills,
  noteSections,
  prettyDrills,
  resultLine,
  summaryOf,
} from "./pretty-drills.ts";

const REPORTERS = new Map<string, (document: DrillDocument) => string>(
  Object.entries({ pretty: prettyDrills, json, junit, sarif, markdown: markdownDrills, github }),
);

/** Checks the options now, and returns the function that writes every report. */
export function drillReporters(
  options: readonly string[],
  output: string | undefined,
  terminal: Terminal,
): (report: DrillReport | DrillRefusal) => void {
  const writers = namedReporters(options, output).map(({ name, file }) => {
    const reporter = REPORTERS.get(name);
    if (reporter === undefined)
      throw new InvalidInput(cliText.unknownReporter({ name, known: joinList([...REPORTERS.keys()]) }));
    const write = file === undefined ? terminal.out : outputFile(file, terminal);
    return (report: DrillReport | DrillRefusal): void => {
      const render = (): string => reporter(drillDocumentOf(report));
      const text = name === "pretty" || name === "markdown" ? render() : forPrograms(terminal, render);
      if (text !== "") write(text);
    };
  });
  return (report) => {
    for (const write of writers) write(report);
  };
}

/** A drill, or something that could not be read or tried. */
interface Finding {
  readonly rule: string;
  readonly subject: string;
  readonly status: "passed" | "failed" | "untried";
  readonly file: string;
  readonly line: number;
  /** The first is the summary. */
  readonly lines: readonly string[];
}

function findingsOf({ drills, untried, invalid }: DrillDocument): readonly Finding[] {
  const problem = (
    rule: string,
    { subject, file = "", line = 1, message }: (typeof invalid)[number] & { readonly subject?: string },
  ): Finding => ({
    rule,
    subject: subject ?? file,
    status: "untried",
    file,
    line,
    lines: [message],
  });
  return [
    ...invalid.map((note) => problem("invalid-input", note)),
    ...untried.map((note) => problem("not-tried", note)),
    ...drills.map((drill): Finding => {
      const { id: rule, workload: subject, status, file, line = 1, assumptions, patch } = drill;
      const lines = [resultLine(drill), ...explanationLines(drill), ...assumptions, ...(patch?.text.split("\n") ?? [])];
      return { rule, subject, status, file, line, lines };
    }),
  ];
}

function problemsOf(document: DrillDocument): readonly Finding[] {
  return findingsOf(document).filter(({ status }) => status !== "passed");
}

function textOf({ lines }: Finding): string {
  return lines.map(printable).join("\n").trimEnd();
}

/** A suite for each workload, valid under `test/schemas/junit.xsd`. What was not tried is an error. */
function junit(document: DrillDocument): string {
  const timestamp = new Date().toISOString().slice(0, "2026-04-22T12:00:00".length);
  const notes = [...document.notices, ...noteSections(document).flatMap(({ heading, lines }) => [heading, ...lines])];
  const suites = [...Map.groupBy(findingsOf(document), ({ subject }) => subject)].flatMap(([subject, findings], id) => {
    const count = (wanted: Finding["status"]): number => findings.filter(({ status }) => status === wanted).length;
    const name = xml(token(printable(subject)));
    const assumptions = document.drills.find(({ workload }) => workload === subject)?.assumptions ?? [];
    const counts = `tests="${findings.length}" failures="${count("failed")}" errors="${count("untried")}"`;
    return [
      `  <testsuite id="${id}" package="workbook" name="${name}" timestamp="${timestamp}" hostname="localhost" ${counts} time="0.000">`,
      "    <properties/>",
      ...findings.map((finding) => testCase(name, finding)),
      `    <system-out>${xml([...assumptions, ...(id === 0 ? notes : [])].map(printable).join("\n"))}</system-out>`,
      "    <system-err></system-err>",
      "  </testsuite>",
    ];
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n${["<testsuites>", ...suites, "</testsuites>"].join("\n")}\n`;
}

function testCase(className: string, finding: Finding): string {
  const { rule, status, lines } = finding;
  const open = `    <testcase classname="${className}" name="${rule}" time="0.000"`;
  if (status === "passed") return `${open}/>`;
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
    rule("not-tried", drillReportText.untriedRule()),
    rule("invalid-input", drillReportText.invalidRule()),
  ];
  const results = problemsOf(document).map((finding) => ({
    ruleId: finding.rule,
    level: "error",
    message: { text: `${printable(finding.subject)}: ${textOf(finding)}` },
    locations: [location(finding.file || ".", finding.line, 1)],
    partialFingerprints: { "workbookDrill/v1": `${finding.subject}/${finding.rule}` },
  }));
  return sarifLog(document.engine, rules, results);
}

function github(document: DrillDocument): string {
  const errors = problemsOf(document).map((finding) => {
    const { file, line, subject, rule } = finding;
    return annotation(
      "error",
      { file: printable(file), line, title: printable(`${subject}: ${rule}`) },
      textOf(finding),
    );
  });
  const summary = [summaryOf(document), ...document.notices].join("\n");
  return `${[...errors.slice(0, ERRORS_MAX), annotation("notice", { title: "workbook drill" }, summary)].join("\n")}\n`;
}
