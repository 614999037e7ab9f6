import { useLocation } from "@docusaurus/router";
import useBrokenLinks from "@docusaurus/useBrokenLinks";
import { type ReactNode, type RefObject, useEffect, useRef } from "react";
import { resultOf, workOn } from "../../runtime/storage/lab-versions.ts";
import { labText } from "../../text/lab.ts";
import { anchorOf } from "../../runtime/protocol/card.ts";
import { LabHead } from "./lab-head.tsx";
import { warmLab } from "./lazy-studio.tsx";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import { Island } from "../../ui/loading/island.tsx";
import { useIsHydrated } from "../../ui/loading/use-is-hydrated.ts";
import { Prose } from "../../ui/prose.tsx";
import { loadFirstFrame, StartedLab } from "./started-lab.tsx";
import { useLabCard } from "../../ui/loading/use-card.ts";
import { useOpenLab } from "../../ui/use-open-lab.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { whenNear } from "../../ui/loading/when-near.ts";

/** A lab in a chapter: `<Lab id="probes/slow-starter" />`. Until it is started it is text and costs nothing. */
export function Lab({ id }: { readonly id: string }): ReactNode {
  const isNamed = [...new URLSearchParams(useLocation().search).values()].includes(id);
  const hydrates = useProgress().progress.labs[id] !== undefined || isNamed ? "now" : "near";
  return (
    <Island name={`lab-${id}`} hydrates={hydrates} waiting={<p className="lab-frame">{labText.loading()}</p>}>
      <LabBox id={id} />
    </Island>
  );
}

function LabBox({ id }: { readonly id: string }): ReactNode {
  const card = useLabCard(id);
  const { progress } = useProgress();
  const saved = workOn(progress, card);
  const result = resultOf(progress, card);
  const open = useOpenLab(card.id);
  const isLive = useIsHydrated();
  const heading = anchorOf(card.id);
  useBrokenLinks().collectAnchor(heading);
  const frame = useRef<HTMLElement>(null);
  usePlaceInText(frame, open.isShown);
  // A failure is reported when the lab is started.
  useEffect(() => whenNear(frame.current, () => void loadFirstFrame(card).catch(() => undefined)), [card]);
  return (
    <section
      ref={frame}
      className="lab-frame"
      aria-labelledby={heading}
      data-lab={card.id}
      data-solved={result?.passed === true ? "" : undefined}
      onPointerEnter={open.isStarted ? undefined : () => warmLab(card)}
    >
      <LabHead card={card} heading={heading} result={result} />
      <div className="lab-task">
        <Prose text={card.words.task} />
      </div>
      <button type="button" className="button-main lab-open" disabled={!isLive} onClick={() => open.show()}>
        {saved === undefined && !open.isStarted ? labText.start() : labText.goOn()}
      </button>
      {open.isStarted ? (
        <LoadBoundary isRequested>
          <StartedLab card={card} open={open} />
        </LoadBoundary>
      ) : null}
      <div id={`${heading}-end`} className="lab-end" />
    </section>
  );
}

/** Closing a lab returns to its box and its button, also if a link opened it. A link that names another place wins. */
function usePlaceInText(frame: RefObject<HTMLElement | null>, isShown: boolean): void {
  const wasShown = useRef(false);
  useEffect(() => {
    const box = frame.current;
    const isClosed = wasShown.current && !isShown && !new URLSearchParams(location.search).has("lab");
    wasShown.current = isShown;
    if (box === null || !isClosed) return;
    box.querySelector<HTMLElement>(".lab-open")?.focus({ preventScroll: true });
    const { top, bottom } = box.getBoundingClientRect();
    const isAway = bottom < 0 || top > innerHeight;
    if (isAway && !location.hash.endsWith("-end")) box.scrollIntoView({ behavior: "instant" });
  }, [frame, isShown]);
}
