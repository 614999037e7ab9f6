// Puts a series of levels on a page. A box is the frame in the text with the button that starts a level.
// `Series` is one box for all levels, and `SeriesRunner` is for a chapter in which each level has its own. Either one
// mounts all the running levels, so that going from one to the next does not show the page in between.
// An `Island` keeps the served HTML in place until its contents have loaded.
import Link from "@docusaurus/Link";
import useBrokenLinks from "@docusaurus/useBrokenLinks";
import { type ReactNode, type RefObject, useEffect, useRef } from "react";
import { anchorOf, type LabCard } from "../../runtime/protocol/card.ts";
import { labText } from "../../text/lab.ts";
import { seriesText } from "../../text/series.ts";
import type { OfferedLevel } from "../../ui/contents/book.ts";
import { hasSolved } from "../../ui/contents/series.ts";
import { Island } from "../../ui/loading/island.tsx";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import { useLabCards } from "../../ui/loading/use-card.ts";
import { whenIdle } from "../../ui/loading/when-idle.ts";
import { useAnswerPath } from "../../ui/use-is-embedded.ts";
import { useOpenLab } from "../../ui/use-open-lab.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { DoneMark } from "../../ui/done-mark.tsx";
import { loadFirstFrame, StartedLab, warmLab } from "./launcher.tsx";
import { usePlaceInText } from "./state/use-place-in-text.ts";
import { LevelButton } from "./level-button.tsx";

interface Props {
  readonly levels: readonly OfferedLevel[];
}

interface LoadedLevel extends OfferedLevel {
  readonly card: LabCard;
  readonly isSolved: boolean;
}

/** `SeriesRunner` has no box to return the reader to. */
const NO_BOX = { current: null };

/** A box with a button for each level of a series, and one that plays the first unsolved level. */
export function Series({ levels }: Props): ReactNode {
  const waiting = <p className="lab-frame series">{labText.loading()}</p>;
  return (
    <Island name={`series-${levels[0]?.id}`} hydrates="now" waiting={waiting}>
      <SeriesBox levels={levels} />
    </Island>
  );
}

/** Runs the levels of a page on which each has a box of its own. It shows nothing until one is opened. */
export function SeriesRunner({ levels }: Props): ReactNode {
  return (
    <Island name={`series-${levels[0]?.id}`} hydrates="now" waiting={null}>
      <RunningLevels levels={levels} seriesBox={NO_BOX} />
    </Island>
  );
}

function RunningLevels({ levels, seriesBox }: Props & Pick<RunningProps, "seriesBox">): ReactNode {
  const cards = useLabCards(levels.map(({ id }) => id));
  return levels.map(({ id, hasBox }, index) => (
    <RunningLevel key={id} card={cards[index]!} hasBox={hasBox} cards={cards} seriesBox={seriesBox} />
  ));
}

function SeriesBox({ levels: offered }: Props): ReactNode {
  const cards = useLabCards(offered.map(({ id }) => id));
  const { progress } = useProgress();
  const levels = offered.map((level, index) => ({
    ...level,
    card: cards[index]!,
    isSolved: hasSolved(progress, level.id),
  }));
  const next = levels.find((level) => !level.isSolved);
  const isComplete = next === undefined;
  // The level that the main button plays.
  const { card, number } = next ?? levels[0]!;
  const seriesBox = useRef<HTMLDivElement>(null);
  // The box is near the top of its page, where loading at once would delay the chapter's own figure.
  useEffect(() => whenIdle(() => preload(card)), [card]);
  // The pointer is on its way to a button, so the engine is loaded too.
  const prepareToPlay = (): void => {
    preload(card);
    warmLab(card);
  };
  // The interview question that the series ends with.
  const questionPath = useAnswerPath(card.id);
  const heading = seriesText.heading({ count: levels.length });
  return (
    <div
      ref={seriesBox}
      className="lab-frame series"
      role="group"
      aria-label={heading}
      data-solved={isComplete ? "" : undefined}
      data-pagefind-ignore=""
    >
      <div className="series-offer" onPointerEnter={prepareToPlay}>
        <div>
          <p className="lab-kind">{heading}</p>
          <ol>
            {levels.map((level) => (
              <NumberedButton key={level.id} level={level} isNext={level === next} />
            ))}
          </ol>
        </div>
        <LevelButton level={card.id} className="button-main lab-open series-play">
          {isComplete ? seriesText.playAgain() : seriesText.level({ number, title: card.words.title })}
        </LevelButton>
        {levels.some((level) => level.isSolved) ? <Link to={questionPath}>{seriesText.question()}</Link> : null}
      </div>
      <RunningLevels levels={offered} seriesBox={seriesBox} />
    </div>
  );
}

/** The button of one level. Links to the level lead here, unless it has a box of its own. */
function NumberedButton({ level, isNext }: { readonly level: LoadedLevel; readonly isNext: boolean }): ReactNode {
  const { id, number, card, isSolved, hasBox } = level;
  useBrokenLinks().collectAnchor(anchorOf(id));
  const label = seriesText[isSolved ? "solvedLevel" : "level"]({ number, title: card.words.title });
  return (
    <li id={hasBox ? undefined : anchorOf(id)}>
      <LevelButton level={id} title={label} aria-label={label} aria-current={isNext ? "step" : undefined}>
        <DoneMark isDone={isSolved}>{number}</DoneMark>
      </LevelButton>
    </li>
  );
}

interface RunningProps {
  readonly card: LabCard;
  /** Whether the level also has a box of its own on the page, which then has its anchors. */
  readonly hasBox: boolean;
  /** The cards of the whole series. */
  readonly cards: readonly LabCard[];
  /** The series' box, to which closing a level without its own box returns the reader. */
  readonly seriesBox: RefObject<HTMLElement | null>;
}

/** Shows a level once it has been started, and meanwhile preloads the others. */
function RunningLevel({ card, hasBox, cards, seriesBox }: RunningProps): ReactNode {
  const open = useOpenLab(card.id);
  usePlaceInText(seriesBox, open.isShown && !hasBox);
  useEffect(() => (open.isShown ? whenIdle(() => cards.forEach(preload)) : undefined), [cards, open.isShown]);
  if (!open.isStarted) return null;
  return (
    <LoadBoundary isRequested>
      <StartedLab card={card} open={open} />
      {hasBox ? null : <div id={`${anchorOf(card.id)}-end`} className="lab-end" />}
    </LoadBoundary>
  );
}

/** Loads what a level shows first. If that fails, starting the level tries again and reports the error. */
function preload(card: LabCard): void {
  loadFirstFrame(card).catch(() => undefined);
}
