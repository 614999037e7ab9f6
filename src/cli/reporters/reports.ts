import type { GradeDocument } from "../results/grade-document.ts";
import { resultsBySeries, subtotalOf } from "../results/subtotals.ts";
import { InvalidInput } from "../invalid.ts";
import { forPrograms } from "../language.ts";
import { outputFile, refuseOverwriting } from "../output/output-file.ts";
import { printable } from "../output/printable.ts";
import { programInvocation, type Terminal } from "../terminal.ts";
import { joinList, cliText } from "../text.ts";
import { canvas } from "./canvas.ts";
import { csv, csvWithSubtotals } from "./csv.ts";
import { feedbackFiles } from "./feedback.ts";
import { GITHUB_OUTPUT, githubOutput } from "./github-output.ts";
import { markdown } from "./markdown.ts";
import { github } from "./github.ts";
import { json } from "./json.ts";
import { junit } from "./junit.ts";
import type { ImportFile, ImportOptions, LmsOptions } from "./lms-scores.ts";
import { moodle } from "./moodle.ts";
import { type NamedReporter, namedReporters } from "./named-reporters.ts";
import { overviewPage } from "./overview/page.ts";
import { pretty } from "./pretty.ts";
import { sarif } from "./sarif.ts";

type Reporter = (document: GradeDocument, program: string, options: string) => string;

const reporters: Readonly<Record<string, Reporter>> = {
  pretty,
  json: (document) => json(withoutBlanks(document)),
  junit,
  sarif,
  github,
  "github-output": githubOutput,
  markdown,
  html: overviewPage,
  csv,
};

/** These take the place of the two above with `--subtotals`. */
const withSubtotals = new Map<string, Reporter>([
  ["csv", csvWithSubtotals],
  ["json", (document) => json({ ...withoutBlanks(document), subtotals: listSubtotals(document) })],
]);

/** These are made for one roster. Their headings are those of the importer in every language. */
const gradebooks = new Map(Object.entries({ canvas, moodle }));

/** It writes a directory. */
const FEEDBACK = "feedback";

const FOR_PEOPLE = new Set(["pretty", "markdown", "html"]);

export interface Report {
  /** Whether it has sentences or headings that a program may depend on. */
  readonly isForPrograms: boolean;
  readonly showsPictures?: boolean;
  /** Whether it is the file that Canvas or Moodle imports. */
  readonly isImported?: boolean;
  /** Whether it adds up each learner's results. */
  readonly isByLearner?: boolean;
  /** `options` are those that repeat the grade of a class's first learner. */
  readonly write: (document: GradeDocument, options: string) => void;
}

/**
 * Creates the reports for `--reporter NAME` and `--reporter NAME=FILE`, in order. `--output` applies to the one without
 * a file.
 */
export function reportsOf(
  reporterOptions: readonly string[],
  output: string | undefined,
  { hasSubtotals, ...lms }: LmsOptions & { readonly hasSubtotals: boolean },
  terminal: Terminal,
): readonly Report[] {
  const named = namedReporters(reporterOptions, output);
  const has = (reporter: string): boolean => named.some(({ name }) => name === reporter);
  if (lms.canvasAssignment !== undefined && !has("canvas")) throw new InvalidInput(cliText.needsCanvasReporter());
  if (lms.hasComments && !has("moodle")) throw new InvalidInput(cliText.needsMoodleReporter());
  const isImported = has("canvas") || has("moodle");
  if ((lms.zeroesMissing || lms.lowersGrades) && !isImported) throw new InvalidInput(cliText.needsLmsReporter());
  if (hasSubtotals && !has("csv") && !has("json")) throw new InvalidInput(cliText.needsCsvOrJson());
  const files = named.flatMap(({ name, file }) => (name === FEEDBACK ? [] : (file ?? [])));
  // Of the inputs, only a roster can also be an earlier report.
  refuseOverwriting(files, lms.roster === undefined ? [] : [lms.roster.file], terminal);
  return named.map(({ name, file }) => {
    if (name === FEEDBACK) return { isForPrograms: false, isByLearner: true, write: feedbackFiles(file, terminal) };
    const gradebook = gradebooks.get(name);
    if (gradebook !== undefined)
      return importReport(gradebook(importOptionsOf(lms), terminal), { name, file }, terminal);
    const reporter: Reporter | undefined = Object.hasOwn(reporters, name)
      ? ((hasSubtotals ? withSubtotals.get(name) : undefined) ?? reporters[name])
      : undefined;
    const known = joinList([...Object.keys(reporters), ...gradebooks.keys(), FEEDBACK]);
    if (reporter === undefined) throw new InvalidInput(cliText.unknownReporter({ name, known }));
    const isForPrograms = !FOR_PEOPLE.has(name);
    const render: Reporter = isForPrograms
      ? (document, ...rest) => forPrograms(terminal, () => reporter(withoutLessons(document), ...rest))
      : reporter;
    const program = programInvocation(terminal);
    const writeText = writerOf({ name, file }, terminal);
    const write: Report["write"] = (document, options) => writeText(render(document, program, options));
    return { isForPrograms, showsPictures: name === "markdown", isByLearner: ["csv", "html"].includes(name), write };
  });
}

function importReport(
  render: (document: GradeDocument) => ImportFile,
  named: NamedReporter,
  terminal: Terminal,
): Report {
  const { file } = named;
  const writeText = writerOf(named, terminal);
  const write = (document: GradeDocument): void => {
    const { text, column, rows } = render(document);
    writeText(text);
    const count = document.learners?.length ?? 0;
    if (file !== undefined) terminal.error(`${printable(cliText.wroteImport({ file, column, rows, count }))}\n`);
  };
  return { isForPrograms: false, isImported: true, write };
}

function importOptionsOf({ assignment, ...options }: LmsOptions): ImportOptions {
  if (assignment === undefined) throw new InvalidInput(cliText.importNeedsLock());
  return { ...options, assignment };
}

function withoutLessons(document: GradeDocument): GradeDocument {
  return { ...document, labs: document.labs.map((lab) => ({ ...lab, lesson: undefined })) };
}

function withoutBlanks(document: GradeDocument): GradeDocument {
  return { ...document, labs: document.labs.map((lab) => ({ ...lab, blanks: undefined })) };
}

function listSubtotals({ labs }: GradeDocument): readonly object[] {
  return resultsBySeries(labs).flatMap(({ id, title, byLearner }) =>
    Array.from(byLearner, ([learner, results]) => ({ learner, series: id, title, ...subtotalOf(results) })),
  );
}

function writerOf({ name, file }: NamedReporter, terminal: Terminal): (text: string) => void {
  if (file === undefined) return (text) => terminal.out(text);
  const write = outputFile(file, terminal, name === "github-output" ? GITHUB_OUTPUT : undefined);
  return (text) => {
    try {
      write(text);
    } catch (error) {
      // The report is printed instead, so that a full disk does not lose the grades.
      terminal.out(text);
      throw error;
    }
  };
}
