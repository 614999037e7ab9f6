// A deleted Pod's time is a ledge. Requests and orders rest on it, and those beyond its end fall to the floor.
// The handle moves SIGTERM, with orders the end of the grace period, or with the option `drag` the end of kube-proxy's lag.
import type { ReactNode } from "react";
import { formatPhrase, timeLanesText } from "../../../text/time-lanes.ts";
import type { Point } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { Expression, Face } from "../../kit/cluster/face.tsx";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { fit } from "../../kit/layout/fit.ts";
import { placeAt, Pod } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import type { Span } from "../../sketch/model.ts";
import type { ExitPicture } from "./model.ts";
import { Order } from "./pod-scene.tsx";

const BAR_HEIGHT = 30;
const BAND_Y = 24;
/** Measured up from the lower edge. */
const RAIL_LIFT = 52;
const FLOOR_LIFT = 98;
/** The ledge lies at this share of the way from the band to the floor. */
const LEDGE_SHARE = 0.5;
const WIDE = { left: 70, right: 64, pod: 26, face: 12.5, columnMillis: 250, order: 1.15 };
const PHONE = { left: 58, right: 58, pod: 20, face: 9.5, columnMillis: 500, order: 0.66 };
const ORDER_HALF_HEIGHT = 19;
const LEAVE = "var(--leave)";

interface Options {
  readonly drag?: string;
  readonly axisSeconds?: number;
}

interface Stage {
  readonly xOf: (millis: number) => number;
  readonly ledge: number;
  readonly floor: number;
  readonly sizes: typeof WIDE;
}

export function ExitScene(props: HandleProps<ExitPicture> & { readonly options: Options }): ReactNode {
  const { data, size, handle, options } = props;
  const { isKilled, reroutedAt, sigtermAt, orders } = data;
  const hasOrders = orders.length > 0;
  const sizes = size.width < NARROW ? PHONE : WIDE;
  const end = 1000 * (options.axisSeconds ?? Math.max(...handle.stops.map(({ value }) => value)));
  const xOf = (millis: number): number => sizes.left + ((size.width - sizes.left - sizes.right) * millis) / end;
  const floor = size.height - FLOOR_LIFT;
  const ledge = BAND_Y + (floor - BAND_Y) * LEDGE_SHARE;
  const stage: Stage = { xOf, ledge, floor, sizes };
  const seconds = Number(props.snapshot.values[handle.name]);
  const dragsLag = options.drag !== undefined;
  const signal = hasOrders ? "SIGKILL" : "SIGTERM";
  const rail = {
    y: size.height - RAIL_LIFT,
    xOf: (value: number) => xOf(1000 * value),
    origin: 0,
    text: dragsLag ? "kube-proxy" : signal,
    stemTo: hasOrders || dragsLag ? BAND_Y : ledge,
  };
  const isBad = handle.result.tone === "bad";
  const mood = isBad ? "angry" : "happy";
  const verdict = placeVerdict(data, stage, isBad);
  const grace = { from: 0, to: 1000 * seconds };
  return (
    <HandleSheet {...props} rail={rail}>
      <path d={`M${xOf(0)} ${BAND_Y - 6}V${ledge}`} stroke={INK.quiet} />
      <Label x={xOf(0)} y={8} ink={INK.quiet}>
        {timeLanesText.podDeleted()}
      </Label>
      {hasOrders ? (
        <Bar {...stage} {...grace} y={BAND_Y} ink={INK.act} text={[formatPhrase({ key: "graceOf" }, grace.to)]} />
      ) : (
        <Traffic {...stage} reroutedAt={reroutedAt} right={size.width - 2} />
      )}
      <Ledge {...stage} {...data} right={size.width - 2} />
      <g transform={placeAt({ x: xOf(0) - sizes.pod - 8, y: ledge + BAR_HEIGHT / 2 })}>
        <Pod x={0} y={0} radius={sizes.pod} color={isKilled ? INK.bad : LEAVE} isLabeled />
        <Expression x={0} y={0} radius={sizes.pod * 0.7} mood={isKilled ? "dead" : mood} ink={INK.paper} />
        <Label x={0} y={sizes.pod + 11} ink={INK.quiet}>
          Pod
        </Label>
      </g>
      <Requests {...stage} {...data} />
      {hasOrders && (
        <Label x={xOf(sigtermAt)} y={ledge + BAR_HEIGHT + 11} ink={INK.quiet}>
          SIGTERM
        </Label>
      )}
      {dragsLag && (
        <Label x={xOf(sigtermAt) - 6} y={ledge - sizes.pod} anchor="end" ink={INK.quiet}>
          SIGTERM
        </Label>
      )}
      {orders.map(({ at, isOk }) => (
        <g
          key={at}
          className="handle-glide"
          transform={placeAt({ x: xOf(at), y: (isOk ? ledge : floor) - ORDER_HALF_HEIGHT * sizes.order }, sizes.order)}
        >
          <Order isSaved={isOk} fire={isOk ? 0 : 1} />
        </g>
      ))}
      <HandleVerdict handle={handle} {...verdict} room={size.width - verdict.x} />
    </HandleSheet>
  );
}

/** The verdict stands beside what is saved or lost, on a side that the handle's line cannot cross. */
function placeVerdict({ orders, reroutedAt, exitAt }: ExitPicture, stage: Stage, isBad: boolean): Point {
  const { xOf, ledge, floor, sizes } = stage;
  const [first, last] = [orders[0], orders.at(-1)];
  if (first === undefined || last === undefined) return { x: xOf(reroutedAt) + 28, y: (isBad ? floor : ledge) - 22 };
  if (!isBad) return { x: (xOf(first.at) + xOf(last.at)) / 2 - 90, y: floor - 14 };
  return sizes === WIDE ? { x: xOf(last.at) + 36, y: floor - 22 } : { x: xOf(exitAt) + 12, y: ledge - 22 };
}

function Traffic({ reroutedAt, right, ...stage }: Stage & Readonly<Record<"reroutedAt" | "right", number>>): ReactNode {
  const text = [timeLanesText.stillSends(), timeLanesText.stillRouted()];
  return (
    <>
      <Gap left={stage.xOf(reroutedAt)} right={right} y={BAND_Y} text={timeLanesText.sendsElsewhere()} />
      <Bar {...stage} from={0} to={reroutedAt} y={BAND_Y} ink={INK.act} text={text} />
    </>
  );
}

function Ledge(props: Stage & ExitPicture & { readonly right: number }): ReactNode {
  const { xOf, ledge, sigtermAt, exitAt, isKilled, right } = props;
  const seconds = Math.round(sigtermAt / 1000);
  const hook = [timeLanesText.pauseOf({ value: seconds }), "preStop"];
  const ending = isKilled ? timeLanesText.killedWithCode() : timeLanesText.exited();
  return (
    <>
      <Gap left={xOf(exitAt)} right={right} y={ledge} text={ending} />
      <Bar {...props} from={0} to={sigtermAt} y={ledge} ink={INK.good} text={hook} />
      <Bar {...props} from={sigtermAt} to={exitAt} y={ledge} ink={LEAVE} text={[timeLanesText.shutdown()]} />
    </>
  );
}

interface BarProps extends Stage, Span {
  readonly y: number;
  readonly ink: string;
  /** From the longest wording to the shortest. */
  readonly text: readonly string[];
}

function Bar({ xOf, from, to, y, ink, text }: BarProps): ReactNode {
  const width = xOf(to) - xOf(from);
  const fill = `color-mix(in srgb, ${ink} 24%, var(--surface))`;
  return (
    <>
      <rect className="handle-glide" x={xOf(from)} y={y} width={width} height={BAR_HEIGHT} rx={5} fill={fill} />
      <Label x={xOf(from) + width / 2} y={y + BAR_HEIGHT / 2} ink={INK.plain} font="bold" room={width}>
        {text.find((wording) => fit([wording], width * 1.15, "bold") === wording) ?? ""}
      </Label>
    </>
  );
}

/** The dashed place of something that has ended. */
function Gap({ left, right, y, text }: Readonly<Record<"left" | "right" | "y", number>> & { text: string }): ReactNode {
  return (
    <>
      <rect
        className="handle-glide sheet-dashed"
        x={left + 3}
        y={y + 0.5}
        width={right - left - 3}
        height={BAR_HEIGHT - 1}
        rx={5}
        fill="none"
      />
      <Label x={right - 8} y={y + BAR_HEIGHT / 2} anchor="end" ink={INK.quiet}>
        {text}
      </Label>
    </>
  );
}

/** Requests drop from kube-proxy's band, and stack up in columns. SIGTERM lies between two of those. */
function Requests({ requests, sigtermAt, xOf, ledge, floor, sizes }: Stage & ExitPicture): ReactNode {
  const { face: radius, columnMillis } = sizes;
  const columns = requests.map(({ at }) => Math.floor((at - sigtermAt) / columnMillis));
  const faces = requests.map(({ isOk }, index) => {
    const column = columns[index] ?? 0;
    const below = requests
      .slice(0, index)
      .filter((other, place) => other.isOk === isOk && columns[place] === column).length;
    const y = (isOk ? ledge : floor) - (2 * radius + 2) * (below + 0.5);
    return { x: xOf(sigtermAt + (column + 0.5) * columnMillis), y, isOk, isLowest: below === 0 };
  });
  const top = BAND_Y + BAR_HEIGHT + 4;
  return (
    <>
      {faces
        .filter(({ isLowest }) => isLowest)
        .map(({ x, y, isOk }, index) => (
          <path
            key={index}
            d={`M${x} ${top}V${y}`}
            stroke={isOk ? INK.act : INK.bad}
            strokeWidth={1.5}
            strokeDasharray="0.5 6"
          />
        ))}
      {faces.map(({ x, y, isOk }, index) => (
        <g key={index} className="handle-glide" transform={placeAt({ x, y })}>
          <Face x={0} y={0} radius={radius} mood={isOk ? "happy" : "angry"} />
        </g>
      ))}
    </>
  );
}
