import { formatViewText, type PodHistory } from "@workbook/engine";
import type { ReactNode } from "react";
import { timeViewsText } from "../../text/time-views.ts";
import { separator } from "../../../text/join.ts";
import { TONES, withoutHash } from "../view-props.ts";
import { formatDuration, percent, ticksUntil, TimeAxis } from "./axis.tsx";

type Mark = PodHistory["marks"][number];

const MARKS: Readonly<Record<Mark["kind"], readonly [symbol: string, tone: string]>> = {
  probe: ["×", "bad"],
  term: ["▼", "leave"],
  kill: ["■", "bad"],
  exit: ["●", "plain"],
};

function markText({ at, kind }: Mark): string {
  return timeViewsText.markAt({ mark: timeViewsText[`mark.${kind}`](), time: formatDuration(at) });
}

function spansOf({ spans }: PodHistory): readonly (PodHistory["spans"][number] & { readonly label: string })[] {
  return spans.map((span) => ({ ...span, label: formatViewText(span.label) }));
}

function textOf(pod: PodHistory): string {
  const states = spansOf(pod).map(({ from, label }) =>
    timeViewsText.since({ state: label, time: formatDuration(from) }),
  );
  return `Pod ${pod.name}${separator("colon")}${[...states, ...pod.marks.slice(-12).map(markText)].join(separator("comma"))}`;
}

/** A bar for each Pod, drawn to scale: its states, with failed probes and signals at its edges. */
export function Lifetimes({ pods, end }: { readonly pods: readonly PodHistory[]; readonly end: number }): ReactNode {
  const ticks = ticksUntil(end);
  // The axis ends with the period, so a bar that stops short of it belongs to a Pod that is gone.
  const width = Math.max(end, 1);
  const kinds = [...new Set(pods.flatMap(({ marks }) => marks.map(({ kind }) => kind)))];
  const states = pods.flatMap(spansOf).filter(({ from, to }) => to - from > width / 200);
  const tones = [...new Set(states.map(({ health }) => health))];
  return (
    <div className="lives">
      {pods.map((pod, row) => (
        <div key={row} className="lives-row" role="img" aria-label={textOf(pod)}>
          <p title={pod.name}>{withoutHash(pod.name)}</p>
          <div className="lives-bar" data-marked={pod.marks.length > 0 ? "" : undefined}>
            {spansOf(pod).map(({ from, to, health, label }) => (
              <span
                key={from}
                data-tone={TONES[health]}
                title={timeViewsText.span({ state: label, from: formatDuration(from), to: formatDuration(to) })}
                style={{ left: percent(from, width), width: percent(to - from, width) }}
              >
                <b data-length={Math.min(3, Math.floor(label.length / 9))}>{label}</b>
              </span>
            ))}
            <Marks marks={pod.marks} end={width} />
          </div>
        </div>
      ))}
      <div className="lives-foot">
        <TimeAxis ticks={ticks} end={width} />
        <p className="view-legend">
          {tones.map((tone) => (
            <span key={tone} data-tone={TONES[tone]}>
              {[...new Set(states.filter(({ health }) => health === tone).map(({ label }) => label))].join(
                separator("listComma"),
              )}
            </span>
          ))}
          {kinds.map((kind) => (
            <span key={kind} data-tone={MARKS[kind][1]} data-symbol={MARKS[kind][0]}>
              {timeViewsText[`mark.${kind}`]()}
            </span>
          ))}
        </p>
      </div>
    </div>
  );
}

/** Failed probes and exits often coincide with a signal, so they are on the other edge of the bar. */
function isBelow({ kind }: Mark): boolean {
  return kind === "probe" || kind === "exit";
}

/** Each mark's box reaches to the next mark on its edge. Where that leaves no room for its symbol, the style sheet draws a tick. */
function Marks({ marks, end }: { readonly marks: readonly Mark[]; readonly end: number }): ReactNode {
  return marks.map((mark, index) => {
    const next = marks.slice(index + 1).find((later) => isBelow(later) === isBelow(mark));
    const width = next === undefined ? undefined : percent(next.at - mark.at, end);
    return (
      <div
        key={index}
        className="lives-mark"
        data-last={next === undefined ? "" : undefined}
        style={{ left: percent(mark.at, end), width }}
      >
        <i data-kind={mark.kind} data-tone={MARKS[mark.kind][1]} title={markText(mark)}>
          {MARKS[mark.kind][0]}
        </i>
      </div>
    );
  });
}
