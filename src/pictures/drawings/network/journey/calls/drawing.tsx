import "./calls.css";
import { type ReactNode, use, useState } from "react";
import { journeyText } from "../../../../text/journey.ts";
import type { DrawingProps, Verdict } from "../../../contract.ts";
import { UnmeasuredContext } from "../../../kit/canvas/canvas.tsx";
import { widthOf } from "../../../kit/layout/fit.ts";
import { BUTTON, Clickable, type Clicks } from "../../../kit/controls/clickable.tsx";
import { CoverBadge } from "../../../kit/controls/covered.tsx";
import { WON_STYLE } from "../../../kit/shapes/goal.tsx";
import { ICON_RADIUS, type JourneyLayout, layOut, spotOf } from "../layout.ts";
import { JourneyDrawing } from "../map-drawing.tsx";
import { placeTables } from "../tables.tsx";
import { useSize } from "../../../../views/use-size.ts";
import { HopList } from "./hop-list.tsx";
import { isWon, marksOf } from "./marks.tsx";
import { type CallsPicture, type Connection } from "./model.ts";
import { momentAt } from "./moment.ts";
import { journeyAt } from "./selection.ts";

type Props = Pick<DrawingProps<CallsPicture>, "data" | "share" | "size" | "verdict"> & Clicks;

const RING_RADIUS = ICON_RADIUS + 1;
const COVER_RISE = 36;
const LIST_HEIGHT = 28;
/** The most that a button of the list takes. */
const TAB = { height: 37, padding: 45 };
/** A smaller map would be illegible, so its hops are listed instead. */
const SCALE_MIN = 0.72;

/** Plays one connection after another. Once it rests, the list above the map selects which one is drawn. */
export function CallsDrawing({ data, share, size, verdict, onClick, clickOf }: Props): ReactNode {
  const { connections, options } = data;
  const [choice, choose] = useState<{ readonly index: number; readonly of: CallsPicture["trips"] }>();
  const [list, listSize] = useSize();
  const unmeasured = use(UnmeasuredContext);
  const playing = momentAt(data, share, !hasGoals(data));
  const index = share === 1 && choice?.of === data.trips ? choice.index : playing.index;
  const connection = connections[index];
  const journey = journeyAt(data, index, playing.isLast);
  const room = size.height - (listSize?.height ?? estimateListHeight(data, size.width));
  const scale = scaleFor(data, size.width, room);
  const width = Math.round(size.width / scale);
  const layout = layOut(data.places, options, width);
  const playback = { verdict: verdict ?? ownVerdictOf(data), moment: share < 1 ? playing : undefined };
  const marks = hasGoals(data) ? marksOf(data, journey, layout, playback) : undefined;
  // A level keeps its map at any size, because its parts are controls.
  if (clickOf === undefined && scaleFor(data, size.width, size.height - LIST_HEIGHT) < SCALE_MIN)
    return (
      <div className="journey-calls" tabIndex={0} role="group" aria-label={describe(data)} style={{ ...size }}>
        <HopList data={data} />
      </div>
    );
  return (
    <div className="journey-calls" role="group" aria-label={describe(data)} style={{ ...size }}>
      <div ref={list} className="journey-connections" data-reserved={hasGoals(data)}>
        {connections.length < 2
          ? null
          : connections.map((one, position) => (
              <button
                key={position}
                type="button"
                aria-pressed={position === index}
                data-state={
                  share < 1 && (playing.isLast ? position === index : position >= index) ? undefined : stateOf(one)
                }
                onClick={() => choose({ index: position, of: data.trips })}
              >
                {tabOf(one)}
              </button>
            ))}
      </div>
      <div className="journey-fitted" style={{ width, height: room, scale, ...(isWon(playback) && WON_STYLE) }}>
        <UnmeasuredContext value={{ ...unmeasured, width }}>
          <JourneyDrawing journey={journey} options={options} share={playing.share} marks={marks}>
            <Targets data={data} layout={layout} clicks={{ onClick, clickOf }} />
            <Question cover={connection?.cover} layout={layout} />
          </JourneyDrawing>
        </UnmeasuredContext>
      </div>
    </div>
  );
}

/** The server cannot measure the list, and a map that is too high would be cut off. */
function estimateListHeight(data: CallsPicture, width: number): number {
  if (data.connections.length < 2) return hasGoals(data) ? LIST_HEIGHT : 0;
  const length = data.connections.reduce((sum, one) => sum + widthOf(tabOf(one)) + TAB.padding, 0);
  return Math.ceil(length / width) * TAB.height;
}

function hasGoals({ options: { goals = [] } }: CallsPicture): boolean {
  return goals.length > 0;
}

/** A test run knows whether it has won, but not which of its checks hold. */
function ownVerdictOf({ isSolved }: CallsPicture): Verdict | undefined {
  return isSolved === true ? { isSolved, passed: [] } : undefined;
}

/** The map is drawn smaller where its box is too low, which also makes it wider. */
function scaleFor({ places, options }: CallsPicture, width: number, room: number): number {
  const at = (scale: number): number => Math.min(1, room / layOut(places, options, width / scale).height);
  return Math.min(at(1), at(at(1)));
}

function tabOf({ label, suffix }: Connection): string {
  if (suffix === undefined) return label;
  return suffix === "" ? journeyText.asTyped() : `+${suffix}`;
}

function stateOf({ cover, isGood }: Connection): "unknown" | "good" | "bad" {
  if (cover !== undefined) return "unknown";
  return isGood ? "good" : "bad";
}

function describe({ connections }: CallsPicture): string {
  return connections.map((one) => journeyText[`connection.${stateOf(one)}`]({ connection: one.label })).join(" ");
}

interface TargetsProps {
  readonly data: CallsPicture;
  readonly layout: JourneyLayout;
  readonly clicks: Clicks;
}

function Targets({ data: { tables, options }, layout, clicks }: TargetsProps): ReactNode {
  return (
    <g className="journey-targets" {...BUTTON}>
      {layout.spots.map(({ id, name, label = name, x, y }) => (
        <Clickable key={id} target={{ kind: "Place", name }} text={label} clicks={clicks}>
          <circle cx={x} cy={y} r={RING_RADIUS} />
        </Clickable>
      ))}
      {placeTables(layout, tables, options.tables).map(({ of, label, box }) => (
        <Clickable key={of + label} target={{ kind: "Table", name: `${of} ${label}` }} text={label} clicks={clicks}>
          <rect {...box} rx={5} />
        </Clickable>
      ))}
    </g>
  );
}

function Question({ cover, layout }: Pick<Connection, "cover"> & { readonly layout: JourneyLayout }): ReactNode {
  if (cover === undefined) return null;
  const { x, y, isFlipped } = spotOf(layout, cover.at);
  return <CoverBadge cover={cover} x={x} y={y + (isFlipped ? COVER_RISE : -COVER_RISE)} />;
}
