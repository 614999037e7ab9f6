import type { ReactNode } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { positionIn } from "../../runtime/protocol/chapter-position.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { confirmThen } from "../../ui/confirm.ts";
import { workbenchText } from "../text/workbench.ts";
import { useSession } from "../session/use-session.ts";
import { isOutdated } from "../session/outdated-cluster.ts";

/** Appears once the reader has entered a command of their own. */
export function ReturnToText({ card, session }: { readonly card: BenchCard; readonly session: Session }): ReactNode {
  const typed = useSession(session, (state) => state.frame?.typed);
  const { steps = [] } = card;
  if (isOutdated(card) || !positionIn(steps, typed ?? []).hasOwnCommands) return null;
  const goBack = (): void =>
    confirmThen(workbenchText.returnSure(), workbenchText.returnToText(), () => session.follow(steps));
  return (
    <p className="studio-notice dock-own">
      {workbenchText.ownCommands()}{" "}
      <button type="button" className="button-text" onClick={goBack}>
        {workbenchText.returnToText()}
      </button>
    </p>
  );
}
