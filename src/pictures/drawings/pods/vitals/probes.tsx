// A row for each probe: its results, how long each one waited, and why a series of them failed.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { vitalsText } from "../../../text/vitals.ts";
import { type Scale, useScale } from "../../general/lanes/chart.tsx";
import { GrowingBar, Label } from "../../general/lanes/parts.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import type { ProbeRow } from "../lifelines/read-probes.ts";
import { BAR_HEIGHT, type VitalsPartProps } from "./layout.ts";
import { chooseMarks, MARK_RADIUS } from "./marks.ts";

const TITLE_LIFT = 21;
/** How far a reason may begin after its failure. */
const NOTE_LAG_MAX = 16;
const NOTE_GAP = 8;
/** With more probes, the times in which one is paused are left blank. */
const ROOMY_PROBES_MAX = 2;
/** Of the attempts that a startup probe is allowed, which its results cover. */
const ATTEMPT_RADIUS = 4;
const HEART = "m0 7c-13-8-6-18 0-11c6-7 13 3 0 11";

export function Probes(parts: VitalsPartProps): ReactNode {
  const { probes, mechanism, hidden } = parts.data;
  const { probeY, sky, isLow } = parts.layout;
  const scale = useScale();
  const { left } = scale;
  if (isLow) return null;
  // A goal's label shares the row of the reasons.
  const reasonsEnd = parts.labels.find(({ kind }) => kind === "pass")?.left ?? scale.width;
  const isCrowded = probes.length > ROOMY_PROBES_MAX;
  const none = hidden?.probes === true ? vitalsText.unexplained() : timeLanesText.noProbe();
  if (probes.length === 0) return <Label x={left} y={probeY(0)} text={none} align={0} />;
  return probes.map((probe, index) => {
    const name = timeLanesText[probe.type]();
    const title = probe.type === "liveness" && mechanism !== undefined ? `${name} (${mechanism})` : name;
    const shown = isCrowded ? { ...probe, waits: [], allowance: [] } : probe;
    const row = { title, y: probeY(index), skyY: sky.y, reasonsEnd: parts.win ? 0 : reasonsEnd };
    return <Probe key={probe.type} probe={shown} {...row} />;
  });
}

interface ProbeProps {
  readonly probe: ProbeRow;
  readonly title: string;
  readonly y: number;
  /** Where the bolts begin. A line leads there from each failure that kills. */
  readonly skyY: number;
  /** The reasons for its failures must end before this position. */
  readonly reasonsEnd: number;
}

function Probe({ probe, title, y, skyY, reasonsEnd }: ProbeProps): ReactNode {
  const scale = useScale();
  const { x, now, left, right } = scale;
  const past = { ...probe, results: probe.results.filter(({ at }) => at <= now) };
  const marks = chooseMarks(past, scale);
  return (
    <>
      <Label x={left} y={y - TITLE_LIFT} text={title} align={0} />
      <path className="lane-axis" d={`M${left} ${y}H${right}`} />
      {probe.waits.map((bar) => (
        <GrowingBar key={bar.from} bar={bar} isBlank y={y - BAR_HEIGHT / 2} height={BAR_HEIGHT} />
      ))}
      {probe.allowance.map((at) => (
        <circle
          key={at}
          className="lane-axis"
          fill="var(--surface)"
          cx={x(at)}
          cy={y}
          r={ATTEMPT_RADIUS * marks.scale}
        />
      ))}
      {past.results.map(({ since, at, failures }, index) => (
        <g key={index} data-tone={failures > 0 ? "bad" : "good"}>
          <path className="lane-bar" d={`M${x(since)} ${y - 3}H${x(at)}v6H${x(since)}Z`} />
          {failures === probe.threshold && probe.type !== "readiness" ? (
            <path className="lane-line lane-strong" d={`M${x(at)} ${y}V${skyY}`} />
          ) : null}
        </g>
      ))}
      {marks.plain.map(({ at, failures }) => (
        <g key={at} data-tone={failures > 0 ? "bad" : "good"}>
          <g className="lane-solid" transform={`translate(${x(at)} ${y}) scale(${marks.scale})`}>
            {failures > 0 ? <circle r={MARK_RADIUS} /> : <path d={HEART} />}
          </g>
        </g>
      ))}
      {marks.badges.map(({ at, failures }) => (
        <g key={at} className="lane-badge" transform={`translate(${x(at)} ${y})`}>
          <circle r={10} fill="var(--bad)" />
          <text textAnchor="middle">{failures}</text>
        </g>
      ))}
      {placeReasons(past, { ...scale, width: reasonsEnd }, left + widthOf(title, "bold", "large")).map((note) => (
        <text key={note.x} className="lane-tick" x={note.x} y={y - TITLE_LIFT}>
          {note.text}
        </text>
      ))}
    </>
  );
}

interface Note {
  readonly x: number;
  readonly text: string;
}

/** Each reason is told once, above the first failure that has room for it. */
function placeReasons({ results, timeoutMillis }: ProbeRow, scale: Scale, titleEnd: number): readonly Note[] {
  const notes: Note[] = [];
  let free = titleEnd + NOTE_GAP;
  for (const { at, message = "" } of results) {
    const text = reasonOf(message, timeoutMillis);
    if (text === undefined || notes.some((note) => note.text === text)) continue;
    const width = widthOf(text, "sans", "large");
    const x = Math.max(free, scale.x(at) - NOTE_GAP);
    if (x > scale.x(at) + NOTE_LAG_MAX || x + width > scale.width) continue;
    notes.push({ x, text });
    free = x + width + NOTE_GAP;
  }
  return notes;
}

function reasonOf(message: string, timeoutMillis: number): string | undefined {
  if (message.includes("deadline exceeded")) return vitalsText.timedOut({ seconds: timeoutMillis / 1000 });
  if (message.includes("connection refused")) return vitalsText.refused();
  const status = /statuscode: (\d+)/.exec(message)?.[1];
  return status && `HTTP ${status}`;
}
