import { type ReactNode, useEffect, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import type { ViewName } from "../../runtime/protocol/view-request.ts";
import { workbenchText } from "../text/workbench.ts";
import { isNetworkCommand, viewsOfCard } from "./lab-views.ts";
import { useSession } from "../session/use-session.ts";

export type ViewTab = ViewName | "events" | "picture";

const ALL_VIEWS: readonly ViewTab[] = [
  "cluster",
  "browser",
  "network",
  "timeline",
  "charts",
  "scheduler",
  "pod",
  "object",
  "address",
  "etcd",
  "events",
];

export interface ViewChoice {
  readonly view: ViewTab;
  /** Whether the learner or a link has named it. */
  readonly isChosen: boolean;
  /** The views that fit the lab. */
  readonly tabs: readonly ViewTab[];
  readonly others: readonly ViewTab[];
  readonly choose: (view: ViewTab) => void;
  /** Shows a view unless the learner has chosen one. */
  readonly suggest: (view: ViewTab) => void;
}

/** Which view of the cluster is shown. A shared link names one in `view`. */
export function useViewChoice(card: BenchCard, session: Session, first?: ViewTab): ViewChoice {
  const hasMembers = useSession(session, (state) => state.frame?.hasEtcdMembers === true);
  const isMonitored = useSession(session, (state) => state.frame?.isMonitored === true);
  const metrics: readonly ViewTab[] = isMonitored ? ["metrics"] : [];
  const leading: readonly ViewTab[] = first === "picture" ? [first] : [];
  const tabs: readonly ViewTab[] = [...new Set([...leading, ...viewsOfCard(card, hasMembers), ...metrics]), "events"];
  const others = ALL_VIEWS.filter((name) => !tabs.includes(name) && name !== "etcd");
  const [chosen, choose] = useState(() => {
    const linked = new URLSearchParams(location.search).get("view");
    return [...tabs, ...others].find((name) => name === linked);
  });
  const [suggested, suggest] = useState(first ?? tabs[0]);
  return { view: chosen ?? suggested ?? "cluster", isChosen: chosen !== undefined, tabs, others, choose, suggest };
}

/** A lab opens with its own picture. A network lab that has none turns to the Network view once that has something to show. */
export function useLabViewChoice(card: BenchCard, session: Session): ViewChoice {
  const isDrawn = card.picture === "drawn";
  const choice = useViewChoice(card, session, isDrawn ? "picture" : card.view);
  const isAboutPackets = useSession(
    session,
    ({ frame }) => !isDrawn && card.views?.[0] === "network" && frame?.typed.some(isNetworkCommand) === true,
  );
  const { suggest } = choice;
  useEffect(() => (isAboutPackets ? suggest("network") : undefined), [isAboutPackets, suggest]);
  return choice;
}

/** The views that fit as tabs, and the others in a menu. */
export function ViewTabs({ choice: { view, tabs, others, choose } }: { readonly choice: ViewChoice }): ReactNode {
  return (
    <>
      <span className="wb-tabs" role="group" aria-label={workbenchText.cluster()}>
        {tabs.map((name) => (
          <button key={name} type="button" aria-pressed={view === name} onClick={() => choose(name)}>
            {workbenchText[`face.${name}`]()}
          </button>
        ))}
      </span>
      <select
        className="wb-select"
        data-active={others.includes(view) ? "" : undefined}
        aria-label={workbenchText.moreViews()}
        value={others.includes(view) ? view : ""}
        onChange={({ target }) => choose(target.value as ViewTab)}
      >
        <option value="" disabled>
          {workbenchText.more()}
        </option>
        <Options views={others} />
      </select>
    </>
  );
}

/** All views in one control, where there is no room for tabs. */
export function ViewSelect({ choice: { view, tabs, others, choose } }: { readonly choice: ViewChoice }): ReactNode {
  return (
    <select
      className="wb-select"
      aria-label={workbenchText.view()}
      value={view}
      onChange={({ target }) => choose(target.value as ViewTab)}
    >
      <Options views={tabs} />
      <optgroup label={workbenchText.moreViews()}>
        <Options views={others} />
      </optgroup>
    </select>
  );
}

function Options({ views }: { readonly views: readonly ViewTab[] }): ReactNode {
  return views.map((name) => (
    <option key={name} value={name}>
      {workbenchText[`face.${name}`]()}
    </option>
  ));
}
