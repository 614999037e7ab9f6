// One Pod of the `queues` picture: a stack of its open requests.
import type { ReactNode } from "react";
import { spreadText } from "../../../text/spread.ts";
import { during, progress } from "../../kit/layout/motion.ts";
import { Pod } from "../../kit/shapes/shapes.tsx";
import type { SpreadRequest } from "../spread/spread.ts";

export const ROWS = { client: 21, proxy: 106, outlet: 122, mouth: 196, floor: 322, pod: 347, name: 388 } as const;
export const HEIGHT = 396;
const SLOT = { width: 46, pitch: 14, gap: 2.5 } as const;
const SLOTS = 9;
const POD_RADIUS = 23;
const HALF = SLOT.width / 2;
const TUBE = `M${-HALF - 4} ${ROWS.mouth}V${ROWS.floor - 3}q0 5 5 5H${HALF - 1}q5 0 5-5V${ROWS.mouth}`;
const LIMIT = { reach: HALF + 8, drop: 1, labelX: HALF + 11, labelDrop: 4 };
const TEXTS = {
  count: { x: HALF + 9, y: ROWS.floor - 20, fontSize: 22 },
  open: { x: HALF + 9, y: ROWS.floor - 1 },
  note: { x: -POD_RADIUS - 3, y: ROWS.pod + 5 },
  portion: { dx: 7 },
};
/** How long a request takes to sink by one slot. */
const SINK_MILLIS = 110;

interface Props {
  readonly name: string;
  readonly note: string | undefined;
  /** The requests of this Pod. */
  readonly own: readonly SpreadRequest[];
  /** The share of all recent requests that it got, if there were any. */
  readonly portion: number | undefined;
  readonly now: number;
  readonly hasLimitLabel: boolean;
  /** From this length on, a queue is drawn as too long. */
  readonly long: number;
}

function openAt(requests: readonly SpreadRequest[], time: number): readonly SpreadRequest[] {
  return requests.filter(({ at, millis }) => at <= time && time < at + millis);
}

/** The height of the slot that a request has when it arrives. */
export function landingY(own: readonly SpreadRequest[], { at }: SpreadRequest): number {
  return ROWS.floor - (Math.min(SLOTS, openAt(own, at).length) - 0.5) * SLOT.pitch;
}

/** It is drawn around x = 0. Each bar is a request, and shrinks as the Pod works on it. */
export function Queue({ name, note, own, portion, now, long, hasLimitLabel }: Props): ReactNode {
  const open = openAt(own, now);
  const tone = open.length >= long ? "sheet-bad" : "sheet-ink";
  const hasLimit = long <= SLOTS;
  const limitY = ROWS.floor - (long - 1) * SLOT.pitch + LIMIT.drop;
  // The open requests sink into the slots that finished ones have left.
  const endings = own.map(({ at, millis }) => at + millis).filter((end) => end <= now);
  const slotsToSink = endings.reduce((sum, end) => sum + 1 - during(now, end, end + SINK_MILLIS), 0);
  return (
    <>
      <path className="sheet-tray" d={TUBE} />
      {hasLimit && <path d={`M${-LIMIT.reach} ${limitY}H${LIMIT.reach}`} stroke="var(--bad)" strokeDasharray="3 3" />}
      {hasLimit && hasLimitLabel && (
        <text className="sheet-label sheet-bad" x={LIMIT.labelX} y={limitY + LIMIT.labelDrop} textAnchor="start">
          {spreadText.tooMany()}
        </text>
      )}
      {open.slice(0, SLOTS).map(({ at, millis }, slot) => {
        const y = ROWS.floor - (slot + slotsToSink + 1) * SLOT.pitch + SLOT.gap;
        const bar = (width: number): string =>
          `M${-HALF} ${y.toFixed(1)}h${width.toFixed(1)}v${SLOT.pitch - SLOT.gap}H${-HALF}Z`;
        return (
          <g key={at} fill={slot + 1 >= long ? "var(--bad)" : "var(--act)"}>
            <path d={bar(SLOT.width)} opacity={0.3} />
            <path d={bar(SLOT.width * (1 - progress(now, at, at + millis)))} />
          </g>
        );
      })}
      <g className={tone} textAnchor="start">
        <text className="sheet-label" {...TEXTS.count}>
          {open.length}
        </text>
        <text {...TEXTS.open}>{spreadText.open()}</text>
      </g>
      <g data-color="blue">
        <Pod x={0} y={ROWS.pod} radius={POD_RADIUS} />
      </g>
      <text className="sheet-label sheet-wait" {...TEXTS.note} textAnchor="end">
        {note}
      </text>
      <text y={ROWS.name}>
        <tspan className="drawing-code">{name}</tspan>
        <tspan className="drawing-bold" {...TEXTS.portion} fill="var(--ink)">
          {portion === undefined ? "" : `${Math.round(100 * portion)}%`}
        </tspan>
      </text>
    </>
  );
}
