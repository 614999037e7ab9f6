import { formatEvent } from "@workbook/engine";
import type { Postmortem } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { Inline } from "../../ui/prose.tsx";
import { gap } from "../../text/join.ts";
import { withoutHash } from "../../pictures/views/view-props.ts";
import { incidentReportText } from "./text/incident-report.ts";
import { incidentsText } from "./text/incidents.ts";
import { Script } from "../../workbench/practice/script.tsx";
import { stopwatch } from "../../workbench/practice/stopwatch.ts";
import { resultText } from "./request-graph.tsx";

type Timeline = Postmortem["timeline"];

/** Returns to the moment before one of the learner's commands, which are counted from 0. */
export type Rewind = (index: number, command: { readonly at: number; readonly line: string }) => void;

interface Props {
  readonly timeline: Timeline;
  /** The moment that the replay shows. */
  readonly time: number;
  readonly onRewind: Rewind;
}

/** The causal chain and the learner's commands on one timeline. */
export function History({ timeline: whole, time, onRewind }: Props): ReactNode {
  const [hasRoutine, setHasRoutine] = useState(false);
  const withoutRoutine = whole.filter((entry) => entry.kind !== "change" || entry.role !== "routine");
  const routineCount = whole.length - withoutRoutine.length;
  const timeline = hasRoutine ? whole : withoutRoutine;
  const commands = timeline.filter((entry) => entry.kind === "command");
  const current = timeline.findLastIndex(({ at }) => at <= time);
  return (
    <div className="wb-panel postmortem-history">
      <div className="wb-panel-head">
        <h4>{incidentsText.timeline()}</h4>
        {routineCount === 0 ? null : (
          <label>
            <input type="checkbox" checked={hasRoutine} onChange={({ target }) => setHasRoutine(target.checked)} />{" "}
            {incidentsText.routine({ count: routineCount })}
          </label>
        )}
      </div>
      <ol>
        {timeline.map((entry, index) => (
          <li
            key={index}
            data-kind={entry.kind === "change" && entry.cause === undefined ? "harmless" : entry.kind}
            data-later={entry.at > time}
            aria-current={index === current ? "step" : undefined}
          >
            <time>{timeText(entry.at)}</time>
            <div>
              <Entry entry={entry} />
            </div>
            {entry.kind === "command" ? (
              <button
                type="button"
                className="button-text"
                aria-label={incidentsText.rewindTo({ line: entry.line })}
                onClick={() => onRewind(commands.indexOf(entry), entry)}
              >
                {incidentsText.rewind()}
              </button>
            ) : null}
          </li>
        ))}
      </ol>
      {commands.length === 0 ? null : <p className="wb-help">{incidentsText.rewindHelp()}</p>}
    </div>
  );
}

const HOUR_MILLIS = 3_600_000;

/** Minutes and seconds would not fit for a change of earlier days. */
function timeText(at: number): string {
  const hours = Math.floor(-at / HOUR_MILLIS);
  if (hours < 1) return stopwatch(at);
  return hours < 48 ? incidentsText.hoursBefore({ hours }) : incidentsText.daysBefore({ days: Math.floor(hours / 24) });
}

const LEADS = {
  cause: incidentsText.cause,
  exposure: incidentsText.exposure,
  distraction: incidentsText.harmless,
  routine: incidentsText.harmless,
};

function Entry({ entry }: { readonly entry: Timeline[number] }): ReactNode {
  switch (entry.kind) {
    case "change":
      return (
        <>
          <strong>{LEADS[entry.role]()}</strong>
          {gap()}
          <Inline text={entry.description} />
          {entry.by === undefined ? null : <small className="postmortem-team">{entry.by}</small>}
          {entry.cause === undefined || entry.commands.length === 0 ? null : <Script lines={entry.commands} />}
        </>
      );
    case "effect":
      return withoutHash(formatEvent(entry.message));
    case "first-failure":
      return <strong>{incidentsText.firstFailure({ result: resultText(entry.result) })}</strong>;
    case "ticket":
      return <strong>{incidentsText.ticketArrives()}</strong>;
    case "command":
      return <code>{entry.line}</code>;
    case "unhealthy":
    case "healthy":
      return <strong>{incidentReportText[`${entry.kind}.${entry.measure}`]()}</strong>;
    case "recovery":
      return <strong>{entry.wasSlow === true ? incidentsText.fastAgain() : incidentsText.recovery()}</strong>;
  }
}
