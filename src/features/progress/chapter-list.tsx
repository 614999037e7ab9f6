import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { bookText } from "../../text/book.ts";
import { customLabsText } from "../../text/custom-labs.ts";
import type { BookChapter, BookPage } from "../../ui/contents/book.ts";
import { book } from "../../ui/contents/contents.ts";
import { shortTitle } from "../../ui/contents/short-title.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { describeResult, DetailsButton } from "./chapter-details.tsx";
import { type PageResult, resultOfPage } from "./page-result.ts";
import { isUnfinished, QuizRemainder } from "./quiz-remainder.tsx";
import { useResumePoint } from "./resume.tsx";
import { progressText } from "./text/progress.ts";
import { DoneMark } from "../../ui/done-mark.tsx";
import type { ReportedLab } from "./use-all-labs.ts";
import "./chapter-list.css";

type ListedPage = BookPage & Partial<Pick<BookChapter, "order" | "minutes">>;

/** A part of the book, or other pages under a title. */
export interface PageGroup {
  readonly title: string;
  readonly chapters: readonly ListedPage[];
}

interface Props {
  readonly pages: readonly ListedPage[];
  /** All that this learner sees. */
  readonly labs: readonly ReportedLab[];
  /** Whether each count is a button, which opens the results of the page's exercises. */
  readonly hasDetails?: boolean;
}

/** Links to pages, each with its time and the learner's mark. */
export function ChapterList({ pages, labs, hasDetails = false }: Props): ReactNode {
  const current = useResumePoint()?.page.id;
  return (
    <ol className="chapter-list" data-pagefind-ignore="">
      {pages.map((page) => (
        <Row
          key={page.id}
          page={page}
          labs={labs.filter((lab) => lab.page === page.id)}
          isCurrent={page.id === current}
          hasDetails={hasDetails}
        />
      ))}
    </ol>
  );
}

/** The pages that belong to no part. */
export function furtherGroups(labs: readonly ReportedLab[]): readonly PageGroup[] {
  const custom = { id: "custom", title: customLabsText.title(), path: "/custom-labs/" };
  return [
    { title: bookText.appendices(), chapters: book.appendices },
    { title: bookText.outages(), chapters: book.outages },
    ...(labs.some(({ page }) => page === custom.id) ? [{ title: custom.title, chapters: [custom] }] : []),
  ];
}

interface RowProps extends Required<Pick<Props, "labs" | "hasDetails">> {
  readonly page: ListedPage;
  /** Whether the learner stopped here. */
  readonly isCurrent: boolean;
}

function Row({ page, labs, isCurrent, hasDetails }: RowProps): ReactNode {
  const { progress } = useProgress();
  const result = resultOfPage(progress, page.id, labs);
  const { isComplete } = result;
  const name = shortTitle(page.title);
  return (
    <li data-chapter={page.id} data-done={isComplete ? "" : undefined}>
      <span className="chapter-list-number">{isComplete ? <DoneMark /> : page.order}</span>
      <Link to={page.path} aria-current={isCurrent ? "step" : undefined}>
        <b>{name}</b>
        {page.title.slice(name.length)}
      </Link>
      <small>
        <Remark page={page} result={result} />
      </small>
      {hasDetails && labs.length > 0 ? (
        <DetailsButton page={page} labs={labs} result={result} />
      ) : (
        <span className="chapter-list-mark" data-complete={isComplete}>
          {describeRest(page, result)}
        </span>
      )}
    </li>
  );
}

/** What the mark does not say: the count of a complete page that has exercises left, the rest of a begun quiz, or else the time. */
function Remark({ page, result }: { readonly page: ListedPage; readonly result: PageResult }): ReactNode {
  const { isComplete, done, of, quiz } = result;
  if (isComplete && done < of) return progressText.doneOf({ done, of });
  if (isUnfinished(quiz)) return <QuizRemainder page={page} quiz={quiz} />;
  return page.minutes === undefined ? null : bookText.minutesToRead({ minutes: page.minutes.reading });
}

/** The time for a chapter's exercises until they are begun, and then their count. */
function describeRest({ minutes }: ListedPage, result: PageResult): string {
  if (result.isComplete || result.done > 0 || isUnfinished(result.quiz)) return describeResult(result);
  if (result.of === 0) return "";
  return minutes === undefined ? describeResult(result) : bookText.minutesToPractice({ minutes: minutes.exercises });
}
