import Link from "@docusaurus/Link";
import { useLocation } from "@docusaurus/router";
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from "react";
import { LabPicture, loadDrawing } from "../../../pictures/drawings/picture.tsx";
import { bootCluster, preloadParts } from "../../../runtime/client/new-worker.ts";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { loadBenchCard } from "../../../ui/loading/use-card.ts";
import type { RunningLab } from "../state/use-loop.ts";
import { NextStep } from "../widgets/next-step.tsx";
import { levelText } from "../text/level.ts";
import { LevelLink } from "./level-link.tsx";
import type { Offer } from "../model/onward.ts";

interface Props {
  readonly lab: RunningLab;
  readonly next: Offer | undefined;
}

/** Leads on from a win. It takes the focus, so that Enter follows it. */
export function NextLevel({ lab: { card, session }, next }: Props): ReactNode {
  const { pathname } = useLocation();
  const ref = useRef<HTMLAnchorElement>(null);
  useLayoutEffect(() => ref.current?.focus(), []);
  if (next === undefined) return <NextStep lab={card.id} />;
  const link = { ref, className: "level-next" };
  const teaser = <Teaser key={next.id} next={next} />;
  if (next.chapter === undefined)
    return (
      <LevelLink {...link} level={next.id} onLeave={() => session.lendChecker()}>
        {teaser}
      </LevelLink>
    );
  // An embedded series stays in its frame, which reads its address only when it loads.
  return pathname.endsWith("/embed/") ? (
    <a {...link} href={`${pathname}?lab=${next.id}`}>
      {teaser}
    </a>
  ) : (
    <Link {...link} to={`${next.chapter.path}?lab=${next.id}`}>
      {teaser}
    </Link>
  );
}

function Teaser({ next: { id, title, number, isFinale, chapter } }: { readonly next: Offer }): ReactNode {
  const [drawing, setDrawing] = useState<LabDrawing>();
  // A failure is reported when that level is opened.
  useEffect(() => void prepare(id).then(setDrawing, () => undefined), [id]);
  const place = isFinale ? levelText.nextFinale() : levelText.next({ number });
  return (
    <>
      <div className="level-preview" aria-hidden="true" inert>
        <LoadBoundary>{drawing ? <LabPicture drawing={drawing} /> : <b>{isFinale ? "★" : number}</b>}</LoadBoundary>
      </div>
      <span>
        <small>{chapter === undefined ? place : levelText.nextSeries({ title: chapter.title })}</small> <b>{title}</b>
      </span>
      <kbd aria-hidden="true">Enter</kbd>
    </>
  );
}

async function prepare(id: string): Promise<LabDrawing | undefined> {
  bootCluster(id);
  const { parts, firstPicture } = await loadBenchCard(id);
  preloadParts(parts);
  if (firstPicture !== undefined) await loadDrawing(firstPicture);
  return firstPicture;
}
