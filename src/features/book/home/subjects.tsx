import Link from "@docusaurus/Link";
import generated from "@generated/workbook/default/subjects.json";
import type { ReactNode } from "react";
import type { Progress } from "../../../runtime/storage/progress.ts";
import { homeText } from "../../../text/home.ts";
import { seriesText } from "../../../text/series.ts";
import type { BookChapter } from "../../../ui/contents/book.ts";
import { chapters } from "../../../ui/contents/contents.ts";
import { hasSolved, isSeriesComplete } from "../../../ui/contents/series.ts";
import { shortTitle } from "../../../ui/contents/short-title.ts";
import type { Subject } from "../../../ui/contents/subjects.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { DoneLabel, DoneMark } from "../../../ui/done-mark.tsx";
import { Emblem } from "../../../ui/emblem.tsx";
import { bookText } from "../../../text/book.ts";
import "../gallery/gallery.css";
import "./subjects.css";

/** A card for each subject, which opens its chapter, and offers its first open level. */
export function Subjects(): ReactNode {
  return (
    <div className="subjects" data-pagefind-ignore="">
      <ol className="gallery">
        {(generated as readonly Subject[]).map((subject) => (
          <SubjectCard key={subject.id} subject={subject} />
        ))}
      </ol>
    </div>
  );
}

function SubjectCard({ subject }: { readonly subject: Subject }): ReactNode {
  const { id, levels, finales } = subject;
  const { progress } = useProgress();
  const chapter = chapters.find((one) => one.id === id)!;
  const name = shortTitle(chapter.title);
  const solved = levels.filter((level) => hasSolved(progress, level));
  const isComplete = isSeriesComplete(progress, id, finales);
  const offer = chooseOffer(progress, subject, chapter);
  return (
    <li>
      <Link to={chapter.path}>
        <Emblem name={id} />
        <h3>
          {name}{" "}
          <small>
            {isComplete ? (
              <DoneLabel>{homeText.levelsComplete()}</DoneLabel>
            ) : (
              homeText.chapterTime({ number: chapter.order, minutes: chapter.minutes.reading })
            )}
          </small>
        </h3>
      </Link>
      <p>
        <Link to={offer.to} className={offer.isLevel ? "series-play" : ""}>
          <span className="visually-hidden">{name} </span>
          {offer.label}
        </Link>
        {solved.length === 0 ? (
          <span>{bookText.minutesToPractice({ minutes: chapter.minutes.exercises })}</span>
        ) : (
          <span role="img" aria-label={seriesText.solvedOf({ solved: solved.length, of: levels.length })}>
            {levels.map((level) => (
              <DoneMark key={level} isDone={solved.includes(level)} />
            ))}
          </span>
        )}
      </p>
    </li>
  );
}

interface Offer {
  readonly to: string;
  readonly label: string;
  readonly isLevel: boolean;
}

/** The first open level, then a quiz that was not begun, and then the levels again. */
function chooseOffer(progress: Progress, { id, levels }: Subject, { path }: BookChapter): Offer {
  const open = levels.findIndex((level) => !hasSolved(progress, level));
  if (open >= 0)
    return { to: `${path}?lab=${levels[open]}`, label: seriesText.playLevel({ number: open + 1 }), isLevel: true };
  if (!Object.keys(progress.items).some((question) => question.startsWith(`${id}/`)))
    return { to: `${path}#quiz`, label: homeText.takeQuiz(), isLevel: false };
  return { to: `${path}?lab=${levels[0]}`, label: seriesText.playAgain(), isLevel: true };
}
