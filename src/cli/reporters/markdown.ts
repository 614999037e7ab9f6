import { noticesOf, type GradedLab, type GradeDocument, reviewFlags } from "../grade/grade-document.ts";
import { formatLocation } from "../invalid.ts";
import { escapeMarkdown } from "../output/markdown-text.ts";
import { printable } from "../output/printable.ts";
import { joinClauses, projectText, reportText } from "../text.ts";
import { knownPoints, stopText } from "../grade/too-slow.ts";

/** GitHub drops a job summary over 1 MiB, so rows and cells are limited. */
const ROWS_MAX = 500;
const CELL_LENGTH_MAX = 120;

/** A summary for the page of a CI job: a row for each lab, or for each learner of a class. */
export function markdown({ points, maxPoints, labs, learners, invalid }: GradeDocument): string {
  const byLearner = Map.groupBy(labs, ({ learner }) => learner);
  const scores =
    learners === undefined
      ? table(
          [reportText.labHeading(), reportText.pointsHeading(), reportText.resultHeading()],
          labs.map((lab) => [
            lab.id,
            reportText.share({ count: knownPoints(lab.points, [lab]), total: lab.maxPoints }),
            verdict(lab),
          ]),
        )
      : table(
          [reportText.learnerHeading(), reportText.pointsHeading(), reportText.passedHeading()],
          learners.map((learner) => [
            learner.name ?? learner.path,
            reportText.share({
              count: knownPoints(learner.points, byLearner.get(learner.name) ?? []),
              total: learner.maxPoints,
            }),
            reportText.share({ count: learner.passedLabs, total: learner.labs }),
          ]),
        );
  const errors = table(
    [reportText.fileHeading(), reportText.errorHeading()],
    invalid.map((error) => [formatLocation(error), error.message]),
  );
  const gaps = table(
    [reportText.submissionHeading(), reportText.gapHeading()],
    labs.flatMap((lab) => [...reviewFlags(lab), ...noticesOf(lab)].map((flag) => [lab.learner ?? lab.path, flag])),
  );
  return [
    `## kube-workbook: ${reportText.points({ points: knownPoints(points, labs), maxPoints })}\n`,
    ...gaps,
    ...scores,
    ...(learners === undefined ? labs.flatMap(scorecardTable) : []),
    ...errors,
  ].join("\n");
}

function scorecardTable({ project, checks }: GradedLab): readonly string[] {
  const rows = (project?.scorecard ?? []).flatMap(({ title, reached, checks: added }, index) =>
    added.map((row) => {
      const mark = checks.some(({ id, passed }) => id === row.id && passed) ? "✓" : "✗";
      return [`${index + 1}. ${title}`, row.title, reached ? mark : projectText.notReached()];
    }),
  );
  return table([projectText.stageColumn(), projectText.checkColumn(), reportText.resultHeading()], rows);
}

function verdict({ passed, notGraded, attempted, limit, checks }: GradedLab): string {
  if (passed) return reportText.passed();
  if (notGraded !== undefined) return reportText[`notGraded.${notGraded}`]();
  if (limit !== undefined) return stopText(limit);
  const failed = checks.filter((check) => !check.passed).map(({ title }) => title);
  return attempted === false ? reportText.notAttempted() : reportText.failed({ checks: joinClauses(failed) });
}

export function table(head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  if (rows.length === 0) return [];
  const lines = [head, head.map(() => "---"), ...rows.slice(0, ROWS_MAX).map((row) => row.map(escapeCell))];
  const more = rows.length > ROWS_MAX ? `\n${reportText.moreRows({ count: rows.length - ROWS_MAX })}\n` : "";
  return [lines.map((cells) => `| ${cells.join(" | ")} |\n`).join("") + more];
}

function escapeCell(text: string): string {
  const line = printable(text);
  const short = line.length > CELL_LENGTH_MAX ? `${line.slice(0, CELL_LENGTH_MAX).toWellFormed()}…` : line;
  return escapeMarkdown(short);
}
