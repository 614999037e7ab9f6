import Link from "@docusaurus/Link";
import { type ReactNode, useState } from "react";
import { isUnsaved } from "../../../runtime/storage/progress-store.ts";
import {
  type InterviewMark,
  type Ticks,
  ticksOf,
  toggled,
  withTicks,
} from "../../../runtime/storage/work/interview-marks.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { Inline } from "../../../ui/prose.tsx";
import { updateProgress, useProgress } from "../../../ui/use-progress.ts";
import { questionsText } from "../text/questions.ts";
import type { LinkedPoint } from "./interview-question.ts";
import "./answer-points.css";

interface Props {
  /** The question's id. */
  readonly question: string;
  readonly points: readonly LinkedPoint[];
  /** On a flashcard, a point's number ticks it, and Enter saves. */
  readonly hasShortcuts?: boolean;
  /** In a round, the ticks of a saved sitting are not shown. */
  readonly asksAgain?: boolean;
  readonly onSaved?: (mark: InterviewMark) => void;
}

/** The answer to a subject's question. The learner ticks the points that they said, and the others enter the review. */
export function AnswerPoints({ question, points, hasShortcuts = false, asksAgain = false, onSaved }: Props): ReactNode {
  const isLive = useIsHydrated();
  const state = useProgress();
  const ids = points.map(({ id }) => id);
  const stored = ticksOf(state.progress, question, ids);
  const [isBlank, setBlank] = useState(asksAgain && stored.isSaved);
  const ticks = isBlank ? noTicks(ids) : stored;
  const isSaved = ticks.isSaved && !isUnsaved(state);
  const missed = ids.filter((id) => ticks.points[id] !== true).length;
  const store = (changed: Ticks): void => {
    updateProgress((progress) => withTicks(progress, question, changed, Date.now()));
    setBlank(false);
  };
  const save = (): void => {
    store({ ...ticks, isSaved: true });
    onSaved?.(missed === 0 ? "knew" : "again");
  };
  const saveLabel = missed === 0 ? questionsText.saidAll() : questionsText.addMissed({ count: missed });
  const outcome = missed === 0 ? questionsText.noneMissed() : questionsText.missed({ count: missed });
  return (
    <div className="answer-points">
      <small data-pagefind-ignore="">{questionsText.tick()}</small>
      <ol>
        {points.map(({ id, text, link }, index) => (
          <li key={id}>
            <label>
              <input
                type="checkbox"
                checked={ticks.points[id] === true}
                disabled={!isLive}
                aria-keyshortcuts={hasShortcuts ? String(index + 1) : undefined}
                onChange={() => store(toggled(ticks, id))}
              />
              <Inline text={text} />
            </label>{" "}
            <Link
              to={link.url}
              title={link.name}
              aria-label={questionsText.chapter({ title: link.name })}
              data-pagefind-ignore=""
            >
              {questionsText.read()}
            </Link>
          </li>
        ))}
      </ol>
      <p data-pagefind-ignore="">
        <span role="status">{isSaved ? outcome : null}</span>
        <button
          type="button"
          className={isSaved ? "button-quiet" : "button-main"}
          disabled={!isLive}
          aria-disabled={isSaved}
          aria-keyshortcuts={hasShortcuts ? "Enter" : undefined}
          // A double click on "Show the answer" must not save it unread.
          onClick={({ detail }) => (isSaved || detail > 1 ? undefined : save())}
        >
          {isSaved ? questionsText.saved() : saveLabel}
        </button>
      </p>
    </div>
  );
}

function noTicks(points: readonly string[]): Ticks {
  return {
    points: Object.fromEntries(points.map((id) => [id, false])),
    isSaved: false,
    begunAt: undefined,
    settled: [],
  };
}
