import type { Gauge } from "@workbook/labs";
import type { ReactNode } from "react";
import type { Session } from "../../runtime/protocol/session.ts";
import { incidentReportText } from "./text/incident-report.ts";
import { incidentsText } from "./text/incidents.ts";
import { ticksUntil } from "../../pictures/views/time/axis.tsx";
import { useFrame } from "../../workbench/session/use-session.ts";
import { GaugeBars, GaugeFacts, GaugeLegend, startOf } from "./gauge-graph.tsx";
import type { Mark } from "./graph-parts.tsx";
import { monitorOf } from "./monitor.ts";
import { LatestRequest, RequestGraph, TicketAxis } from "./request-graph.tsx";

/** The live graph begins with room for this much time, so that its scale seldom changes. */
const WINDOW_MILLIS_MIN = 300_000;

interface Props {
  readonly session: Session;
  readonly children?: ReactNode;
}

/** The graph of the application's health above the terminal, by the measure of its shape. */
export function LiveHealth({ session, children }: Props): ReactNode {
  const frame = useFrame(session);
  const { now, latest, pace } = frame;
  const { customers } = monitorOf(frame);
  if (customers === undefined) return null;
  const { spans, gauge, commandsAt } = customers;
  const marks = commandsAt.map((at) => ({ kind: "command", at }) as const);
  const axis = { marks, cursor: now, end: Math.max(latest, WINDOW_MILLIS_MIN) };
  const notes = (
    <>
      {pace === 0 ? <span>{incidentsText.paused()}</span> : null}
      {children}
    </>
  );
  return gauge === undefined ? (
    <RequestGraph spans={spans} {...axis}>
      <LatestRequest customers={customers} />
      {notes}
    </RequestGraph>
  ) : (
    <GaugeGraph gauge={gauge} {...axis}>
      {notes}
    </GaugeGraph>
  );
}

interface GraphProps extends Pick<Props, "children"> {
  readonly gauge: Gauge;
  readonly marks: readonly Mark[];
  readonly cursor: number;
  readonly end: number;
}

function GaugeGraph({ gauge, marks, cursor, end, children }: GraphProps): ReactNode {
  const ticks = ticksUntil(end);
  const range = { from: startOf(gauge), to: ticks.at(-1) ?? end };
  const reading = gauge.readings.at(-1);
  return (
    <section className="requests" aria-label={incidentReportText[`measure.${gauge.measure}`]()}>
      <p className="requests-head">
        {reading === undefined ? null : <GaugeFacts gauge={gauge} reading={reading} />}
        {children}
        <GaugeLegend gauge={gauge} marks={marks} />
      </p>
      <GaugeBars gauge={gauge} marks={marks} cursor={cursor} {...range} />
      <TicketAxis ticks={ticks} {...range} />
    </section>
  );
}
