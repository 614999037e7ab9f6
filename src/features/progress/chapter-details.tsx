import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { type LabResult, resultOf } from "../../runtime/storage/lab-versions.ts";
import { progressText } from "./text/progress.ts";
import { storageText } from "../../text/storage.ts";
import { separator } from "../../text/join.ts";
import { amountsOf } from "../../ui/contents/amounts.ts";
import { type BookPage, chapterName } from "../../ui/contents/book.ts";
import { chapters } from "../../ui/contents/contents.ts";
import { pathOfLab } from "../../ui/contents/course.ts";
import { Prerequisites } from "../../ui/contents/prerequisites.tsx";
import { describeSolvedLevels, hasSolved, isItemSolved } from "../../ui/contents/series.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { DoneLabel } from "../../ui/done-mark.tsx";
import { shortTitle } from "../../ui/contents/short-title.ts";
import { homeText } from "../../text/home.ts";
import type { PageResult } from "./page-result.ts";
import type { ReportedLab } from "./use-all-labs.ts";

interface Props {
  readonly page: BookPage;
  readonly labs: readonly ReportedLab[];
  readonly result: PageResult;
}

/** A chapter's count, as a button that opens its details. */
export function DetailsButton(props: Props): ReactNode {
  const { page, result } = props;
  const id = `details-${page.id}`;
  return (
    <>
      <button type="button" className="chapter-list-mark" data-complete={result.isComplete} popoverTarget={id}>
        <span className="visually-hidden">{shortTitle(page.title)} </span>
        {describeResult(result)}
      </button>
      <ChapterDetails id={id} {...props} />
    </>
  );
}

export function describeResult({ isComplete, done, of }: PageResult): string {
  if (isComplete) return homeText.complete();
  return of === 0 ? progressText.optional() : progressText.doneOf({ done, of });
}

/** A popover with a chapter's length, its prerequisites, and the results of its labs and its quiz. */
function ChapterDetails({ id, page, labs, result: { quiz } }: Props & { readonly id: string }): ReactNode {
  const chapter = chapters.find((candidate) => candidate.id === page.id);
  return (
    <div id={id} popover="auto" className="progress-details" role="dialog" aria-label={page.title}>
      <button type="button" popoverTarget={id} popoverTargetAction="hide" aria-label={progressText.close()}>
        ✕
      </button>
      <h4>
        {chapterName(page)}{" "}
        <span lang="zh-Hans" data-source-notes="">
          {chapter?.chinese}
        </span>
      </h4>
      {chapter === undefined ? null : (
        <>
          <p>{amountsOf(chapter).join(" · ")}</p>
          <Prerequisites chapter={chapter} />
        </>
      )}
      <ul aria-label={progressText.labs()}>
        {labs.map((lab) => (
          <Item key={lab.id} lab={lab} page={page} />
        ))}
      </ul>
      {labs.some(({ placement }) => placement === "practice") ? <p>{progressText.counted()}</p> : null}
      <p className="progress-buttons">
        <Link className="button-main" to={page.path}>
          {progressText.open()}
        </Link>
        {quiz.of === 0 ? null : (
          <span data-quiz={page.id}>{progressText.right({ right: quiz.right, of: quiz.of })}</span>
        )}
      </p>
    </div>
  );
}

/** A lab and its result. A series leads to its first open level, and lists the finales that were begun. */
function Item({ lab, page }: { readonly lab: ReportedLab; readonly page: BookPage }): ReactNode {
  const { progress } = useProgress();
  const finales = lab.levels?.filter(({ id, level }) => level?.finale === true && id in progress.labs) ?? [];
  const openLevel = lab.levels?.find(({ id }) => !hasSolved(progress, id));
  return (
    <li data-lab={lab.id}>
      <Link to={pathOfLab(openLevel ?? lab, page)}>{lab.title}</Link>
      {lab.placement === "practice" ? <small>{progressText.optional()}</small> : null}
      <span>
        {lab.levels === undefined ? <LabState result={resultOf(progress, lab)} /> : <SeriesState series={lab} />}
      </span>
      {finales.length === 0 ? null : (
        <ul>
          {finales.map((finale) => (
            <Item key={finale.id} lab={finale} page={page} />
          ))}
        </ul>
      )}
    </li>
  );
}

function SeriesState({ series }: { readonly series: ReportedLab }): ReactNode {
  const { progress } = useProgress();
  const count = describeSolvedLevels(progress, series.levels ?? []);
  if (!isItemSolved(progress, series)) return count;
  return (
    <>
      <DoneLabel>{progressText.solved()}</DoneLabel>
      {separator("comma") + count}
    </>
  );
}

function LabState({ result }: { readonly result: LabResult | undefined }): ReactNode {
  if (result === undefined) return progressText.untouched();
  return (
    <>
      {result.passed ? <DoneLabel>{progressText.solved()}</DoneLabel> : progressText.started()}
      {separator("comma")}
      {progressText.points({ points: result.points, of: result.maxPoints })}
      {result.isEarlier ? ` ${storageText.earlierResult()}` : null}
    </>
  );
}
