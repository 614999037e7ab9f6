import useBrokenLinks from "@docusaurus/useBrokenLinks";
import { lazy, type ReactNode, useEffect, useRef } from "react";
import { anchorOf } from "../../runtime/protocol/card.ts";
import { labText } from "../../text/lab.ts";
import { seriesText } from "../../text/series.ts";
import type { OfferedLevel } from "../../ui/contents/book.ts";
import { Island } from "../../ui/loading/island.tsx";
import { useLabCard } from "../../ui/loading/use-card.ts";
import { whenNear } from "../../ui/loading/when-near.ts";
import { Prose } from "../../ui/prose.tsx";
import { useOpenLab } from "../../ui/use-open-lab.ts";
import { DoneLabel } from "../../ui/done-mark.tsx";
import { warmLab } from "./launcher.tsx";
import { LevelButton } from "./level-button.tsx";
import type * as Still from "./level-still.tsx";
import { usePlaceInText } from "./state/use-place-in-text.ts";

const loadStill = (): Promise<typeof Still> => import("./level-still.tsx");
const LevelStill = lazy(async () => ({ default: (await loadStill()).LevelStill }));

interface Props {
  readonly level: OfferedLevel;
  /** The number of levels in its series. */
  readonly count: number;
  readonly isSolved: boolean;
}

/** The contents of a level's box in a chapter: its title, its task, its first picture and the Play button. */
export function LevelOffer({ level: { id, number }, count, isSolved }: Props): ReactNode {
  const card = useLabCard(id);
  const headingId = anchorOf(id);
  useBrokenLinks().collectAnchor(headingId);
  const frame = useRef<HTMLElement>(null);
  // Closing the level returns the reader to this box.
  usePlaceInText(frame, useOpenLab(id).isShown);
  // If this fails, Play tries again and reports the error.
  useEffect(
    () =>
      whenNear(
        frame.current,
        () =>
          void loadStill()
            .then(({ preloadLevel }) => preloadLevel(card))
            .catch(() => undefined),
      ),
    [card],
  );
  return (
    <section
      ref={frame}
      className="lab-frame level-box"
      aria-labelledby={headingId}
      data-lab={id}
      data-solved={isSolved ? "" : undefined}
      onPointerEnter={() => warmLab(card)}
    >
      <header className="lab-head">
        <p className="lab-kind">
          {seriesText.place({ number, count })} {isSolved ? <DoneLabel>{labText.solved()}</DoneLabel> : null}
        </p>
        <h3 id={headingId}>{card.words.title}</h3>
      </header>
      <div className="lab-task">
        <Prose text={card.words.task} />
      </div>
      <div className="level-box-picture" aria-hidden="true" inert data-pagefind-ignore="">
        <Island name={`still-${id}`} hydrates="never" waiting={labText.loading()}>
          <LevelStill id={id} />
        </Island>
      </div>
      <LevelButton level={id} className="button-main lab-open series-play" aria-describedby={headingId}>
        {isSolved ? seriesText.playAgain() : seriesText.play()}
      </LevelButton>
      <div id={`${headingId}-end`} className="lab-end" />
    </section>
  );
}
