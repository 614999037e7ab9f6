import type { ReactNode } from "react";
import { gap } from "../../text/join.ts";
import { askToConfirm } from "../../ui/confirm.ts";
import { drillText } from "./text/drill.ts";
import { hasOwnWork, type OpenDrill } from "./use-kept-drill.ts";

/** Says what the page keeps, and what it could not. */
export function Keeping({ work, isAtRisk, forget }: OpenDrill): ReactNode {
  const askToForget = async (): Promise<void> => {
    if (await askToConfirm(drillText.forgetSure(), drillText.forget())) forget();
  };
  const isOwn = hasOwnWork(work);
  const problem = isAtRisk && isOwn ? drillText.notKept() : work.isPartial && drillText.wasNotKept();
  return (
    <p className={problem ? "drill-wide warning" : "drill-wide drill-kept"}>
      <span role="status">{problem || drillText.kept()}</span>
      {gap()}
      {isOwn ? (
        <button type="button" className="drill-link" onClick={() => void askToForget()}>
          {drillText.forget()}
        </button>
      ) : null}
    </p>
  );
}
