import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { isFinished } from "../../runtime/storage/work/finished-chapters.ts";
import { bookText } from "../../text/book.ts";
import { HEXAGON } from "../../pictures/drawings/kit/shapes/hexagon.ts";
import { progressText } from "./text/progress.ts";
import { type BookPage, chapterName } from "../../ui/contents/book.ts";
import { quizScore, solvedLessons } from "../../ui/contents/course.ts";
import { shortTitle } from "../../ui/contents/short-title.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { ChapterDetails } from "./chapter-details.tsx";
import { completionOf } from "./completion.ts";
import type { ReportedLab } from "./use-all-labs.ts";

interface Props {
  readonly page: BookPage & { readonly order?: number };
  readonly labs: readonly ReportedLab[];
  /** Whether the reader stopped here. */
  readonly isCurrent: boolean;
  /** Whether the chapter that is pointed at builds on this one. */
  readonly isNeeded: boolean;
  readonly onPoint: (id: string | undefined) => void;
}

/** A chapter on the map. Its hexagon fills with its labs and its quiz and opens the details, and its name opens the chapter. */
export function Station({ page, labs, isCurrent, isNeeded, onPoint }: Props): ReactNode {
  const { progress } = useProgress();
  const { solved, of } = solvedLessons(progress, labs);
  const quiz = quizScore(progress, page.id);
  const isMarked = isFinished(progress, page.id);
  const share = completionOf(progress, page.id, labs);
  const counts = [
    ...(isMarked ? [bookText.chapterFinished()] : []),
    ...(of === 0 ? [] : [bookText.solved({ solved, of })]),
    ...(quiz.of === 0 ? [] : [progressText.right(quiz)]),
  ];
  const detailsId = `details-${page.id}`;
  const pointing = {
    onPointerEnter: () => onPoint(page.id),
    onPointerLeave: () => onPoint(undefined),
    onFocus: () => onPoint(page.id),
    onBlur: () => onPoint(undefined),
  };
  return (
    <>
      <button
        type="button"
        className="transit-station"
        popoverTarget={detailsId}
        aria-label={[chapterName(page), ...counts].join(" · ")}
        aria-current={isCurrent ? "step" : undefined}
        data-done={share === 1 ? "" : undefined}
        data-needed={isNeeded ? "" : undefined}
        {...pointing}
      >
        <svg viewBox="-22 -22 44 44" aria-hidden="true">
          <path className="transit-halo" d={HEXAGON} />
          <path className="transit-outline" d={HEXAGON} />
          <path className="transit-level" d={HEXAGON} style={{ clipPath: `inset(${100 * (1 - share)}% 0 0)` }} />
          <text y={5}>{page.order}</text>
        </svg>
      </button>
      <Link to={page.path} {...pointing}>
        {shortTitle(page.title)}
      </Link>
      <ChapterDetails id={detailsId} page={page} labs={labs} />
    </>
  );
}
