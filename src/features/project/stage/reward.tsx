import "./reward.lazy.css";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { SealedFrame } from "../../../pictures/views/browser/sealed-frame.tsx";
import type { StageCard } from "../../../runtime/protocol/card.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { useShopPage } from "../../../workbench/cluster/use-shop-page.ts";
import { shopWindowText } from "../../../workbench/text/shop-window.ts";
import { projectText } from "../text/project.ts";
import { OWN_YEAR, useProjectPage } from "./stage-link.tsx";

export interface RewardProps {
  readonly stage: StageCard;
  readonly session: Session;
  /** The year plays the learner's own files, so it is not offered for those of a link. */
  readonly isFromLink: boolean;
  readonly onClose: () => void;
}

/** A solved stage of the book's project: the page that the learner's cluster serves, and what the shop has survived. */
export function Reward({ stage, session, isFromLink, onClose }: RewardProps): ReactNode {
  const page = useSteadyPage(session);
  const projectPage = useProjectPage(stage.project);
  const heading = useRef<HTMLHeadingElement>(null);
  // The editor and the terminal have made way, and one of them had the focus.
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  const threats = stage.scorecard.map(({ id }, index) => <li key={id}>{stageText("threat", index + 1)}</li>);
  return (
    <div className="project-reward">
      <h3 ref={heading} tabIndex={-1}>
        {stageText("achieved", stage.number)}
      </h3>
      <figure>
        <figcaption>
          <code>{page?.address}</code> {projectText.live()}
        </figcaption>
        <div inert>
          {page === undefined ? (
            shopWindowText.noPage()
          ) : (
            <SealedFrame html={page.html} title={shopWindowText.yourShop()} />
          )}
        </div>
      </figure>
      <div>
        <h4>{projectText.survives()}</h4>
        <ul className="project-survived">{threats.slice(0, stage.number)}</ul>
        {stage.number < threats.length ? (
          <>
            <h4>{projectText.stillToCome()}</h4>
            <ul>{threats.slice(stage.number)}</ul>
          </>
        ) : null}
      </div>
      <footer>
        <button type="button" onClick={onClose}>
          {projectText.backToFiles()}
        </button>
        {stage.year === undefined && !isFromLink ? (
          <a href={projectPage + OWN_YEAR}>{projectText.yearSoFar()}</a>
        ) : null}
      </footer>
    </div>
  );
}

const SERVING_POD = /served by [\w.-]+/;

/** A new page makes its frame flash, so one that only comes from another Pod is left out. */
function useSteadyPage(session: Session): ReturnType<typeof useShopPage> {
  const latest = useShopPage(session);
  const [shown, show] = useState(latest);
  if (latest?.html.replace(SERVING_POD, "") !== shown?.html.replace(SERVING_POD, "")) show(latest);
  return latest && shown && { address: latest.address, html: shown.html };
}

function stageText(group: "achieved" | "threat", stage: number): string {
  return projectText[`${group}.${stage}` as keyof typeof projectText]();
}
