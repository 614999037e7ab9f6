// `workbook grade --year`: a project's year with a directory's files, beside that with its first ones.
import {
  percentOf,
  playYear,
  samplesOfDay,
  starterOf,
  totalOf,
  type YearFiles,
  type YearPlan,
  type YearSample,
} from "@workbook/labs";
import { differingPaths, type SavedSet } from "../../session/saved-files.ts";
import { displayWidth } from "@workbook/engine";
import { allWords, customLabOf } from "../custom-labs/loaded-labs.ts";
import type { GradeOptions } from "../grade/grade-options.ts";
import { InvalidInput } from "../invalid.ts";
import { printable } from "../printable.ts";
import { diskDirectory } from "../submission/file-tree.ts";
import { resolveDirectory } from "../submission/submission-directory.ts";
import type { Terminal } from "../terminal.ts";
import { projectText } from "../text.ts";
import { type StageLab, stagesOf } from "./stages.ts";
import { readWork, savedSetsOf } from "./work-directory.ts";

interface Side extends YearFiles {
  readonly title: string;
}

/** Refuses unsuitable options before anything is graded. The result plays the year and prints it, if `--year` asks for that. */
export function prepareYear(options: GradeOptions, terminal: Terminal): () => void {
  if (!options.playsYear) return () => {};
  const { paths, isClass, isForTerminal, kubeconfig } = options;
  if (paths.length > 1 || isClass || !isForTerminal || kubeconfig !== undefined)
    throw new InvalidInput(projectText.yearAlone());
  const root = diskDirectory(resolveDirectory(paths[0] ?? ".", terminal.workingDirectory));
  const { lab, files } = readWork(root);
  const stages = stagesOf(lab.stage.project);
  const [first = lab, last = lab] = [stages[0], stages.at(-1)];
  const plan = last.stage.year;
  if (plan === undefined) throw new InvalidInput(projectText.noYear(), { file: root.path });
  const isFirstWork = (set: SavedSet): boolean =>
    set.stage === 1 && differingPaths(set.files, starterOf(first).files).length > 0;
  const saved = lab === first ? files : savedSetsOf(root).findLast(isFirstWork)?.files;
  const sides: readonly Side[] = [
    saved === undefined ? standIn(first) : { lab: first, files: saved, title: projectText.ownFiles({ number: 1 }) },
    { lab, files, title: projectText.ownFiles({ number: lab.stage.number }) },
  ];
  return () => {
    terminal.out(`\n${projectText.yearHeading({ count: plan.days.length })}\n\n`);
    const years = sides.map((side) => play(stages, side, terminal));
    const head = ["", ...sides.map(({ title }) => title)];
    terminal.out(`${table([head, ...dayRows(last, plan, years), [], ...totalRows(plan, years)])}\n`);
    terminal.out(`${projectText.yearLegend()}\n`);
  };
}

/** A teacher's solution is private. */
function standIn(lab: StageLab): Side {
  return customLabOf(lab.id) === undefined
    ? { lab, files: lab.solution.files, title: projectText.firstReference() }
    : { lab, files: starterOf(lab).files, title: projectText.firstStarter() };
}

function play(stages: readonly StageLab[], side: Side, terminal: Terminal): readonly YearSample[] {
  return [...playYear(stages, side)].flatMap((step) => {
    if (step.kind === "day") return step.samples;
    const warning =
      step.kind === "stopped"
        ? projectText.yearStopped({ side: side.title })
        : projectText.yearRefused({ side: side.title, output: printable(step.output.trim()) });
    terminal.error(`workbook: ${warning}\n`);
    return [];
  });
}

type Years = readonly (readonly YearSample[])[];
type Rows = readonly (readonly string[])[];

function dayRows({ id }: StageLab, { days }: YearPlan, years: Years): Rows {
  const words = allWords(id).labs[id];
  const markOf = ({ tallies, isPaged }: YearSample): string => {
    if (isPaged === true) return "!";
    return tallies.some(([, bad]) => bad > 0) ? "×" : "·";
  };
  return days.map(({ events: [event], check }, index) => [
    String(index + 1),
    ...years.map((samples) => samplesOfDay(samples, index).map(markOf).join("")),
    printable(words?.story[event?.told ?? ""] ?? words?.checks[check]?.title ?? check),
  ]);
}

function totalRows({ measures }: YearPlan, years: Years): Rows {
  return measures.map((measure, index) => [
    "",
    ...years.map((samples) => {
      const [good, bad] = totalOf(samples, index);
      if (good + bad === 0) return "-";
      if (measure === "orders") return `${good}/${good + bad}`;
      return measure === "stored" || measure === "receipts" ? String(bad) : `${percentOf([good, bad])}%`;
    }),
    projectText[`total.${measure}`](),
  ]);
}

function table(rows: Rows): string {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => displayWidth(row[column] ?? "")));
  const line = (row: readonly string[]): string =>
    row.map((cell, column) => `  ${cell}${" ".repeat(widthOf(column) - displayWidth(cell))}`).join("");
  return rows.map((row) => `${line(row).trimEnd()}\n`).join("");
}
