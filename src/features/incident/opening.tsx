import type { IncidentTicket } from "@workbook/labs";
import type { ReactNode } from "react";
import { incidentsText } from "./text/incidents.ts";
import { workbenchText } from "../../workbench/text/workbench.ts";
import { Bar, TaskAndTerminal } from "../../workbench/practice/frame.tsx";
import { TicketText } from "./ticket-text.tsx";

/** The ticket in its final place, to be read while the cluster's past is simulated. */
export function Opening({ title, ticket }: { readonly title: string; readonly ticket: IncidentTicket }): ReactNode {
  const task = (
    <section className="wb-panel wb-guide" aria-label={incidentsText.ticket()}>
      <div className="wb-scroll">
        <TicketText ticket={ticket} />
      </div>
    </section>
  );
  return (
    <>
      <Bar title={title} back={incidentsText.back()} />
      <div className="practice-work">
        <p className="incident-opening" role="status">
          {workbenchText.starting()}
        </p>
        <TaskAndTerminal
          front="task"
          onFront={ignore}
          task={task}
          terminal={<div className="wb-panel wb-terminal" />}
        />
      </div>
    </>
  );
}

function ignore(): void {
  // The terminal's tab has nothing to show yet.
}
