import useBrokenLinks from "@docusaurus/useBrokenLinks";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { anchorOf, type LabCard } from "../../runtime/protocol/card.ts";
import { labText } from "../../text/lab.ts";
import { seriesText } from "../../text/series.ts";
import type { OfferedLevel } from "../../ui/contents/book.ts";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import { useLabCard } from "../../ui/loading/use-card.ts";
import { whenNear } from "../../ui/loading/when-near.ts";
import { Prose } from "../../ui/prose.tsx";
import { useOpenLab } from "../../ui/use-open-lab.ts";
import { DoneLabel } from "../../ui/done-mark.tsx";
import { loadFirstFrame, warmLab } from "./launcher.tsx";
import { LevelButton } from "./level-button.tsx";
import { usePlaceInText } from "./state/use-place-in-text.ts";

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
  const [picture, setPicture] = useState<ReactNode>();
  useEffect(() => {
    // If this fails, the level's number stands in for its picture. Starting the level tries again and reports the error.
    const showPicture = (): void => void loadPicture(card).then(setPicture, () => undefined);
    return whenNear(frame.current, showPicture);
  }, [card]);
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
      <div className="level-box-picture" aria-hidden="true" inert>
        <LoadBoundary>{picture ?? <b>{number}</b>}</LoadBoundary>
      </div>
      <LevelButton level={id} className="button-main lab-open series-play" aria-describedby={headingId}>
        {isSolved ? seriesText.playAgain() : seriesText.play()}
      </LevelButton>
      <div id={`${headingId}-end`} className="lab-end" />
    </section>
  );
}

/** The picture of the untouched level. The screen that the level opens with loads too, so that Play is instant. */
async function loadPicture(card: LabCard): Promise<ReactNode> {
  const [first, { LabPicture }] = await Promise.all([
    loadFirstFrame(card),
    import("../../pictures/drawings/picture.tsx"),
  ]);
  const drawing = first.card.firstPicture;
  return drawing === undefined ? null : <LabPicture drawing={drawing} />;
}
