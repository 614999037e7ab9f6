import { type EventView, formatEvent, type TimelineView } from "@workbook/engine";
import { type CSSProperties, type ReactNode, useState } from "react";
import { timeViewsText } from "../../text/time-views.ts";
import { Empty, Frame } from "../frame.tsx";
import { gap } from "../../../text/join.ts";
import { type LiveControls, TONES, type ViewProps, withoutHash } from "../view-props.ts";
import { formatDuration } from "./axis.tsx";
import { Lifetimes } from "./lifetimes.tsx";

const LANES = [
  "you",
  "API server",
  "etcd",
  "controllers",
  "scheduler",
  "kube-proxy",
  "kubelet",
  "runtime",
  "other",
] as const;

/** What happened to each Pod, to scale, and below it every event in the lane of its actor, with an arrow from its cause. */
export function Timeline({ data, options: { who, show }, alt, live }: ViewProps<TimelineView>): ReactNode {
  const [isAll, setAll] = useState(false);
  if (data.events.length === 0) return <Empty>{timeViewsText.nothing()}</Empty>;
  const selectedLanes = who?.split(/, */);
  const events = data.events.filter(({ isMain, lane }) => isAll || (isMain && (selectedLanes?.includes(lane) ?? true)));
  return (
    <Frame className="timeline" alt={alt}>
      {data.pods.length === 0 || show === "events" ? null : <Lifetimes pods={data.pods} end={data.end} />}
      {show === "pods" ? null : (
        <>
          <Events events={events} all={data.events} live={live} />
          <p className="view-bar">
            <label className="view-check">
              <input type="checkbox" checked={isAll} onChange={({ target }) => setAll(target.checked)} />
              {timeViewsText.all({ count: data.events.length })}
            </label>
            <span className="view-note">
              {timeViewsText.arrows()}
              {data.moreEvents > 0 ? gap() + timeViewsText.earlier({ count: data.moreEvents }) : ""}
            </span>
          </p>
        </>
      )}
    </Frame>
  );
}

interface EventsProps {
  readonly events: readonly EventView[];
  readonly all: readonly EventView[];
  readonly live: LiveControls | undefined;
}

function Events({ events, all, live }: EventsProps): ReactNode {
  const lanes = LANES.filter((lane) => events.some((event) => event.lane === lane));
  const causes = new Map(all.map(({ id, cause }) => [id, cause]));
  const rows = new Map(events.map(({ id }, row) => [id, row]));
  const rowOfCause = (id: number): number => {
    const cause = causes.get(id) ?? 0;
    return cause === 0 ? -1 : (rows.get(cause) ?? rowOfCause(cause));
  };
  const laneAt = (row: number): number => lanes.indexOf(events[row]?.lane ?? "other");
  const arrows = events.map(({ id }, to) => ({ from: rowOfCause(id), to })).filter(({ from }) => from >= 0);
  return (
    <div
      className="timeline-events"
      style={{ "--lanes": lanes.length } as CSSProperties}
      tabIndex={0}
      role="group"
      aria-label={timeViewsText.events()}
    >
      <div className="timeline-heads" aria-hidden="true">
        {lanes.map((lane) => (
          <span key={lane}>
            <b>{timeViewsText[`lane.${lane}`]()}</b>
          </span>
        ))}
      </div>
      <ol>
        {events.map(({ id, at, text, health }, row) => {
          const lanesOf = (matches: (arrow: (typeof arrows)[number]) => boolean): readonly number[] => [
            ...new Set(arrows.filter(matches).map(({ from }) => laneAt(from))),
          ];
          const cause = rowOfCause(id);
          const causeLane = cause < 0 ? laneAt(row) : laneAt(cause);
          const eventLane = laneAt(row);
          return (
            <li key={id} data-later={at - (events[row - 1]?.at ?? at) >= 2000 ? "" : undefined}>
              <span className="timeline-lanes" aria-hidden="true">
                {lanesOf(({ from, to }) => from < row && row <= to).map((lane) => (
                  <i key={`in ${lane}`} className="timeline-in" style={laneStyle(lane)} />
                ))}
                {lanesOf(({ from, to }) => from <= row && row < to).map((lane) => (
                  <i key={`out ${lane}`} className="timeline-out" style={laneStyle(lane)} />
                ))}
                {causeLane === eventLane ? null : (
                  <i
                    className="timeline-arrow"
                    data-to={eventLane < causeLane ? "left" : "right"}
                    style={
                      {
                        ...laneStyle(Math.min(causeLane, eventLane)),
                        "--span": Math.abs(causeLane - eventLane),
                      } as CSSProperties
                    }
                  />
                )}
                <i
                  className="timeline-dot"
                  data-tone={health === undefined ? "plain" : TONES[health]}
                  style={laneStyle(eventLane)}
                />
              </span>
              <span className="timeline-text">
                <Moment at={at} live={live} />{" "}
                <span>
                  {withoutHash(formatEvent(text))}
                  {cause < 0 ? null : (
                    <span className="visually-hidden">{gap() + timeViewsText.cause({ number: cause + 1 })}</span>
                  )}
                </span>
              </span>
            </li>
          );
        })}
      </ol>
    </div>
  );
}

function laneStyle(lane: number): CSSProperties {
  return { "--lane": lane } as CSSProperties;
}

function Moment({ at, live }: { readonly at: number; readonly live: LiveControls | undefined }): ReactNode {
  return live === undefined ? (
    <time>{formatDuration(at)}</time>
  ) : (
    <button type="button" title={timeViewsText.go()} onClick={() => live.seek(at)}>
      {formatDuration(at)}
    </button>
  );
}
