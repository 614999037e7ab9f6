import { type ReactNode, useMemo } from "react";
import type { Session } from "../../runtime/protocol/session.ts";
import { incidentReportText } from "./text/incident-report.ts";
import { LiveView } from "../../workbench/cluster/live-view.tsx";

/** Long enough to show the healthy service before the failure. */
const RANGE = "15m";

interface Props {
  readonly labId: string;
  readonly session: Session;
  /** Defaults to the usual ones. */
  readonly panels: readonly string[] | undefined;
}

/** Prometheus' graphs without the other views and the event log, which can reveal the cause. */
export function Dashboard({ labId, session, panels }: Props): ReactNode {
  const label = incidentReportText.dashboard();
  const options = useMemo(() => ({ range: RANGE, ...(panels && { panels: panels.join() }) }), [panels]);
  return (
    <section className="wb-panel wb-stage" aria-label={label}>
      <div className="wb-stage-body">
        <div className="wb-scroll wb-view" tabIndex={0} role="group" aria-label={label}>
          <LiveView labId={labId} name="metrics" session={session} initialOptions={options} onAsk={ignore} />
          {panels?.includes("errors") === false ? null : (
            <p className="view-note">{incidentReportText.firstErrors()}</p>
          )}
        </div>
      </div>
    </section>
  );
}

function ignore(): void {
  // The graphs have no object to ask about.
}
