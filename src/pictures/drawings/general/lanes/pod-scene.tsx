// A handover's Pod as a shop, between its customers and the orders that its shutdown saves.
import type { ComponentProps, ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { clamp } from "../../../views/geometry.ts";
import { Expression, Face, type Mood } from "../../kit/cluster/face.tsx";
import { during, mix } from "../../kit/layout/motion.ts";
import { placeAt, Pod, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Confetti } from "./confetti.tsx";
import type { StoryPodState, PodStory } from "./model.ts";

const ROWS = { middle: 60, floor: 110 };
const CAPTION = { height: 26, drop: 11, stateFromScale: 0.7 };
const POD = { radius: 40, face: 25, shell: 52, room: 66 };
const CROWD_HEIGHT = 100;
/** The count of failures keeps this far from the crowd's end, where the Pod's caption may begin. */
const COUNT_INSET = 45;
const CABLES = { room: 100, gap: 10, rows: [46, 60, 74], plug: 3, snap: 16, captionY: 3 };
const CABLE_INKS = { connectionsOpen: INK.act, connectionsClosed: INK.quiet, connectionsCut: INK.bad };
const ORDERS = { pitchMax: 44, rowPitch: 50 };
/** How long a customer takes to arrive, the signal to strike, or an order to catch fire. */
const MOVE_MILLIS = 500;
const BOLT = "M3-12-6 2H-1L-3 12 6-3H1Z";
const RECEIPT = "M-13-17H13V17l-4.3-3-4.4 3-4.3-3-4.3 3-4.4-3-4.3 3Z";
const FLAME = "M0 15C-17 15-19-1-11-12Q-10-5-6-4Q-8-17 3-26Q2-15 9-9Q12-11 12-15C21-1 17 15 0 15Z";
const HALVES = ["M0-40-35-20V20L0 40-6 22 5 8-5-8 6-24Z", "M0-40 35-20V20L0 40-6 22 5 8-5-8 6-24Z"];
const MOODS: Readonly<Record<StoryPodState, Mood>> = {
  starting: "asleep",
  failing: "dead",
  serving: "happy",
  hook: "happy",
  noTraffic: "waiting",
  notSignaled: "waiting",
  shutdown: "waiting",
  signaled: "asleep",
  exited: "asleep",
  killedWithCode: "dead",
};

interface Props {
  readonly story: PodStory;
  readonly now: number;
  readonly isMet: boolean;
  /** The shapes shrink in a low box, but not their captions. */
  readonly scale: number;
}

/** The horizontal room of a part. */
type PartProps = Props & Readonly<Record<"left" | "right", number>>;

export function PodScene({ height, ...rest }: Omit<Props, "scale"> & { readonly height: number }): ReactNode {
  const props = { ...rest, scale: (height - CAPTION.height) / ROWS.floor };
  return (
    <Sheet height={height}>
      {(room) => {
        const width = room / props.scale;
        const x = width * podShareOf(props.story);
        const crowdEnd = x - POD.room - (props.story.connections === undefined ? 0 : CABLES.room);
        return (
          <g transform={`scale(${props.scale})`}>
            <path d={`M0 ${(height - 1) / props.scale}H${width}`} stroke="var(--line)" strokeWidth={1} />
            <Crowd {...props} left={4} right={crowdEnd} />
            <Connections {...props} left={crowdEnd + CABLES.gap} right={x - POD.radius} />
            <g transform={placeAt({ x, y: ROWS.middle }, 1)}>
              <Keeper {...props} />
              <Signal {...props} />
            </g>
            <Orders {...props} left={x + POD.room} right={width - 4} />
          </g>
        );
      }}
    </Sheet>
  );
}

/** The Pod moves aside if only one of its sides has something to show. */
function podShareOf({ customers, orders }: PodStory): number {
  if (orders === undefined) return customers === undefined ? 0.5 : 0.8;
  return customers === undefined ? 0.3 : 0.5;
}

function Caption({ x, y, scale, ...label }: ComponentProps<typeof Label> & Pick<Props, "scale">): ReactNode {
  return (
    <g transform={placeAt({ x, y }, 1 / scale)}>
      <Label {...label} x={0} y={CAPTION.drop} />
    </g>
  );
}

function Crowd({ story: { customers, connections, lost }, now, isMet, scale, left, right }: PartProps): ReactNode {
  if (customers === undefined) return null;
  const room = right - left;
  const rows = Math.max(2, Math.round(Math.sqrt((customers.length * CROWD_HEIGHT) / room)));
  const columns = Math.ceil(customers.length / rows);
  const pitch = Math.min(CROWD_HEIGHT / rows, room / columns);
  // Customers stand at the ends of their connections.
  const middle = connections === undefined ? (left + right) / 2 : right - (columns * pitch) / 2;
  const lostSoFar = lost - customers.filter(({ at, isOk }) => !isOk && at > now).length;
  const served = isMet ? "delighted" : "happy";
  const calm = customers.length === 0 ? timeLanesText.noRequests() : timeLanesText.requests();
  const xOf = (index: number): number => middle + (Math.floor(index / rows) - (columns - 1) / 2) * pitch;
  const failedXs = customers.flatMap(({ isOk }, index) => (isOk ? [] : [xOf(index)]));
  const belowFailed = ((failedXs[0] ?? middle) + (failedXs.at(-1) ?? middle)) / 2;
  const countX = clamp(
    belowFailed,
    middle,
    Math.max(middle, connections === undefined ? right - COUNT_INSET / scale : right),
  );
  return (
    <>
      {customers.map(({ at, isOk }, index) => {
        const outcome = isOk ? served : "angry";
        const hop = 8 * Math.sin(Math.PI * during(now, at - MOVE_MILLIS, at));
        const y = ROWS.middle + ((index % rows) - (rows - 1) / 2) * pitch - hop;
        return <Face key={index} x={xOf(index)} y={y} radius={pitch * 0.44} mood={now < at ? "waiting" : outcome} />;
      })}
      <Caption
        x={lostSoFar > 0 ? countX : middle}
        y={ROWS.floor}
        scale={scale}
        font="bold"
        ink={lostSoFar > 0 ? INK.bad : INK.plain}
      >
        {lostSoFar > 0 ? timeLanesText.failed({ value: lostSoFar }) : calm}
      </Caption>
    </>
  );
}

/** Cables from the customers to the Pod. Those that the application closes fade, and those that its exit cuts snap. */
function Connections({ story: { connections }, now, scale, left, right }: PartProps): ReactNode {
  if (connections === undefined) return null;
  const { until = Infinity, areCut } = connections;
  const ending = areCut ? "connectionsCut" : "connectionsClosed";
  const state = now < until ? "connectionsOpen" : ending;
  const ink = CABLE_INKS[state];
  const middle = (left + right) / 2;
  const gap = state === "connectionsCut" ? CABLES.snap * during(now, until, until + MOVE_MILLIS) : 0;
  return (
    <>
      {CABLES.rows.map((y) => (
        <g key={y} stroke={ink} fill={ink}>
          <path
            d={`M${left} ${y}H${middle - gap}M${middle + gap} ${y}H${right}`}
            strokeWidth={state === "connectionsClosed" ? 1.5 : 3}
            strokeDasharray={state === "connectionsClosed" ? "3 6" : undefined}
          />
          <circle cx={left} cy={y} r={CABLES.plug} />
          <circle cx={right} cy={y} r={CABLES.plug} />
        </g>
      ))}
      {gap > 0 ? <ResultBadge x={middle} y={ROWS.middle} isGood={false} scale={gap / CABLES.snap} /> : null}
      <Caption x={middle} y={CABLES.captionY} scale={scale} ink={ink}>
        {timeLanesText[state]()}
      </Caption>
    </>
  );
}

function Keeper({ story: { states, isNew, lost }, now, isMet, scale }: Props): ReactNode {
  const current = states.findLast(({ at }) => at <= now);
  const { state = "serving", at = 0 } = current ?? {};
  const age = during(now, at, at + MOVE_MILLIS);
  const isKilled = state === "killedWithCode";
  const isCheering = isMet && current === states.at(-1);
  const mood = isCheering && !isKilled ? "delighted" : moodOf(state, isNew === true && lost > 0);
  const color = isNew === true ? INK.good : "var(--leave)";
  const isClosed = mood === "asleep";
  return (
    <>
      {isKilled ? (
        HALVES.map((half, side) => (
          <path
            key={half}
            d={half}
            fill={INK.bad}
            stroke="none"
            transform={`rotate(${(side - 0.5) * 14 * age} 0 40)`}
          />
        ))
      ) : (
        <Pod x={0} y={0} radius={POD.radius} color={color} look={isClosed ? "dashed" : "solid"} isLabeled />
      )}
      <Expression
        x={0}
        y={0}
        radius={isKilled ? POD.radius : POD.face}
        mood={mood}
        ink={isClosed ? color : INK.paper}
      />
      {isCheering ? <Confetti x={0} y={0} radius={mix(POD.radius, ROWS.middle - 2, age)} /> : null}
      <Caption
        x={0}
        y={ROWS.floor - ROWS.middle}
        scale={scale}
        opacity={Number(scale >= CAPTION.stateFromScale)}
        ink={isKilled ? INK.bad : INK.quiet}
      >
        {timeLanesText[state === "hook" ? "inHook" : state]()}
      </Caption>
    </>
  );
}

function moodOf(state: StoryPodState, hasOverslept: boolean): Mood {
  return hasOverslept && state === "serving" ? "waiting" : MOODS[state];
}

/** SIGTERM disappears into the Pod, or sticks in the program that wraps it. */
function Signal({ story: { wrapper, customers, sigtermAt = Infinity }, now, scale }: Props): ReactNode {
  const strike = during(now, sigtermAt - MOVE_MILLIS, sigtermAt);
  const shift = mix(POD.shell, wrapper === undefined ? 0 : POD.radius, strike);
  const isShown = strike > 0 && (strike < 1 || wrapper !== undefined);
  return (
    <>
      {wrapper === undefined ? null : (
        <>
          <circle r={POD.shell - 4} fill="none" stroke="var(--wait-line)" strokeWidth={7} />
          <g transform={placeAt({ x: -POD.radius, y: -POD.face }, 1 / scale)}>
            <circle r={13} fill={INK.paper} stroke={INK.wait} strokeWidth={2} />
            <Label x={0} y={0} font="bold" ink={INK.wait}>
              {wrapper}
            </Label>
            {customers === undefined ? (
              <Label x={-18} y={0} anchor="end" font="bold" ink={INK.wait}>
                PID 1
              </Label>
            ) : null}
          </g>
        </>
      )}
      {isShown ? (
        <path d={BOLT} transform={placeAt({ x: shift, y: -shift }, 1.6)} fill={INK.act} stroke={INK.paper} />
      ) : null}
    </>
  );
}

function Orders({ story: { orders }, now, scale, left, right }: PartProps): ReactNode {
  if (orders === undefined) return null;
  const columns = Math.ceil(orders.length / 2);
  const pitch = Math.min(ORDERS.pitchMax, (right - left) / columns);
  const middle = (left + right) / 2;
  const destroyed = orders.filter(({ at, isOk }) => !isOk && at <= now).length;
  const calm = orders.every(({ at }) => at <= now) ? timeLanesText.ordersSaved() : timeLanesText.orders();
  return (
    <>
      {orders.map(({ at, isOk }, index) => {
        const x = middle + (Math.floor(index / 2) - (columns - 1) / 2) * pitch;
        const y = ROWS.middle + ((index % 2) - 0.5) * ORDERS.rowPitch;
        return (
          <g key={index} transform={placeAt({ x, y }, pitch / ORDERS.pitchMax)}>
            <Order isSaved={isOk && at <= now} fire={isOk ? 0 : during(now, at, at + MOVE_MILLIS)} />
          </g>
        );
      })}
      <Caption x={middle} y={ROWS.floor} scale={scale} font="bold" ink={destroyed > 0 ? INK.bad : INK.plain}>
        {destroyed > 0 ? timeLanesText.ordersLost({ value: destroyed }) : calm}
      </Caption>
    </>
  );
}

export function Order({ isSaved, fire }: { readonly isSaved: boolean; readonly fire: number }): ReactNode {
  return (
    <>
      <g stroke={isSaved ? INK.good : INK.quiet} strokeWidth={1.8} transform={`rotate(${18 * fire})`}>
        <path d={RECEIPT} fill={isSaved ? "var(--good-soft)" : INK.paper} />
        <path d={isSaved ? "M-7-10H7M-6 2l4 5 8-10" : "M-7-10H7M-7-3H7M-7 4H2"} fill="none" />
      </g>
      <path d={FLAME} fill={INK.bad} stroke="none" transform={placeAt({ x: 2, y: -4 }, fire * 0.9)} />
      <path d={FLAME} fill="gold" stroke="none" transform={placeAt({ x: 2, y: 2 }, fire * 0.45)} />
    </>
  );
}
