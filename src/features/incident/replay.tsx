import type { Postmortem } from "@workbook/labs";
import type { ReactNode } from "react";
import { Inline } from "../../ui/prose.tsx";
import { incidentReportText } from "./text/incident-report.ts";
import { incidentsText } from "./text/incidents.ts";
import { gap } from "../../text/join.ts";
import { formatDuration, percent } from "../../pictures/views/time/axis.tsx";
import { stopwatch } from "../../workbench/practice/stopwatch.ts";
import type { Failure } from "./diagram-layout.ts";
import { Diagram } from "./diagram.tsx";
import { GaugeBars, GaugeFacts, GaugeLegend, startOf } from "./gauge-graph.tsx";
import { gaugeMomentAt } from "./gauge-moment.ts";
import { type DiagramMoment, momentAt, SLOW_MILLIS } from "./replay-moment.ts";
import { Legend, RequestBars, resultText } from "./request-graph.tsx";
import type { Playhead } from "./use-playhead.ts";
import "./ending.lazy.css";

interface Props {
  readonly findings: Postmortem;
  readonly playhead: Playhead;
}

/** The attempt on the ticket's diagram: where each request failed, and which command came before it. */
export function Replay({ findings, playhead }: Props): ReactNode {
  const { replay, timeline } = findings;
  const { time, isPlaying, wireMillis, toggle } = playhead;
  const moment = replay.gauge === undefined ? momentAt(replay, time, wireMillis) : gaugeMomentAt(replay, time);
  const command = timeline.filter((entry) => entry.kind === "command").findLast(({ at }) => at <= time);
  return (
    <section className="wb-panel replay" aria-label={incidentReportText.replay()}>
      <Diagram diagram={replay.diagram} moment={moment} />
      <div className="replay-caption" aria-live={isPlaying ? "off" : "polite"}>
        <Outcome request={moment.request} diagram={replay.diagram} />
        <GaugeCaption replay={replay} time={time} />
      </div>
      <p className="replay-command">
        <time>{stopwatch(time)}</time>
        {command === undefined ? null : <samp>{`$ ${command.line}`}</samp>}
      </p>
      <div className="replay-controls">
        <button type="button" onClick={toggle}>
          {isPlaying ? incidentReportText.pause() : incidentReportText.play()}
        </button>
        <Scrubber findings={findings} playhead={playhead} />
      </div>
    </section>
  );
}

function GaugeCaption({ replay, time }: Pick<Postmortem, "replay"> & { readonly time: number }): ReactNode {
  const { reading, failingCalls } = gaugeMomentAt(replay, time);
  if (replay.gauge === undefined || reading === undefined) return null;
  const [call] = failingCalls;
  return (
    <>
      <div className="requests gauge-facts">
        <GaugeFacts gauge={replay.gauge} reading={reading} />
      </div>
      {call === undefined ? null : <samp>{`${call.by}: ${call.text}`}</samp>}
    </>
  );
}

type Application = Postmortem["replay"]["diagram"];

function Outcome({ request, diagram }: Pick<DiagramMoment, "request"> & { readonly diagram: Application }): ReactNode {
  if (request === undefined) return null;
  const { failure, delay, result, millis } = request;
  const duration = formatDuration(millis);
  if (failure === undefined)
    return millis >= SLOW_MILLIS ? (
      <>
        <strong className="sheet-wait">{incidentReportText.servedSlowly({ duration })}</strong>
        {delay?.logged === undefined ? null : <samp>{`${delay.logged.by}: ${delay.logged.text}`}</samp>}
      </>
    ) : (
      <strong className="sheet-good">{incidentReportText.served()}</strong>
    );
  return (
    <>
      <strong className="sheet-bad">
        <Inline text={placeText(failure, diagram)} />
      </strong>
      {gap() + incidentReportText.outcome({ result: resultText(result), duration })}
      {failure.logged === undefined ? null : <samp>{`${failure.logged.by}: ${failure.logged.text}`}</samp>}
    </>
  );
}

function placeText({ part, isInside, outsider, hasNoEndpoints }: Failure, { tiers }: Application): string {
  if (outsider !== undefined) return incidentReportText.failedIn({ name: outsider });
  if (hasNoEndpoints === true) return incidentReportText.noEndpoints();
  if (part === "entry" || part === "settings") return incidentReportText[`failedAt.${part}`]();
  const name = tiers.find(({ tier }) => tier === part)?.name ?? "";
  return isInside ? incidentReportText.failedIn({ name }) : incidentReportText.failedCalling({ name });
}

/** The graph of requests or the gauge, under a transparent slider. */
function Scrubber({ findings: { replay, requests, timeline }, playhead: { time, seek } }: Props): ReactNode {
  const { gauge, to } = replay;
  const from = gauge === undefined ? replay.from : startOf(gauge);
  const end = Math.max(to, requests.at(-1)?.to ?? 0, from + 1);
  const marks = timeline.flatMap((entry) =>
    entry.at >= from && (entry.kind === "command" || (entry.kind === "change" && entry.cause !== undefined))
      ? [{ kind: entry.kind, at: entry.at }]
      : [],
  );
  return (
    <div className="requests replay-scrubber">
      {gauge === undefined ? (
        <RequestBars spans={requests} marks={marks} cursor={time} from={from} to={end} />
      ) : (
        <GaugeBars gauge={gauge} marks={marks} cursor={time} from={from} to={end} />
      )}
      <small style={{ left: `min(${percent(-from, end - from)}, 100% - 1rem)` }}>{incidentsText.ticket()}</small>
      {gauge === undefined ? <Legend spans={requests} marks={marks} /> : <GaugeLegend gauge={gauge} marks={marks} />}
      <input
        type="range"
        aria-label={incidentReportText.time()}
        aria-valuetext={stopwatch(time)}
        min={Math.floor(from / 1000)}
        max={Math.ceil(end / 1000)}
        value={Math.round(time / 1000)}
        onChange={({ target }) => seek(target.valueAsNumber * 1000)}
      />
    </div>
  );
}
