import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf } from "../../views/geometry.ts";
import { LINE, widthOf } from "../kit/fit.ts";
import { Wall } from "../kit/icons.tsx";
import { Ring } from "../kit/marks.tsx";
import { mix } from "../kit/motion.ts";
import { Hatch, inkOf, Pill, PodInState, podTexts } from "../kit/parts.tsx";
import { around } from "../kit/seats.ts";
import { placeAt } from "../kit/shapes.tsx";
import type { Frame } from "../kit/stage.tsx";
import { INK } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Limits as State, Tank } from "./reader.ts";
import { limitText, mebibytes } from "./words.ts";

interface Props {
  readonly tank: Tank;
  readonly box: Box;
  /** The amount at the top of the box. */
  readonly top: number;
  readonly frame: Frame<State>;
}

/** A tank's place, and those of the labels on each side of it. */
interface Layout {
  readonly between: (low: number, high: number) => Box;
  readonly right: { readonly x: number; readonly room: number; readonly anchor: "start" };
  /** Only a single tank has room on its left. */
  readonly left: { readonly x: number; readonly room: number; readonly anchor: "end" } | undefined;
}

interface PartProps extends Props {
  readonly layout: Layout;
  readonly ring: number;
}

const FOOT_HEIGHT = 42;
const LID_HEIGHT = 9;
const WIDTH = { single: 130, max: 104, labelGap: 16 };
const BURST = "M-26 0l-5-13 13 6 1-16 10 12 7-17 7 17 10-12 1 16 13-6-5 13Z";

function layOut({ box, top, frame: { state, isFlat } }: Props): Layout {
  const isSingle = state.tanks.length === 1;
  const height = box.height - (isFlat ? LINE : FOOT_HEIGHT);
  const yOf = (amount: number): number => box.y + height * (1 - Math.min(1, amount / top));
  const width = isSingle ? Math.min(WIDTH.single, box.width * 0.28) : Math.min(WIDTH.max, box.width * 0.42);
  const x = isSingle ? centerOf(box).x - width / 2 : box.x + box.width * 0.07;
  return {
    between: (low, high) => ({ x, y: yOf(high), width, height: Math.max(0, yOf(low) - yOf(high)) }),
    right: { x: x + width + WIDTH.labelGap, room: box.x + box.width - x - width - 10, anchor: "start" },
    left: isSingle ? { x: x - WIDTH.labelGap, room: x - box.x - 10, anchor: "end" } : undefined,
  };
}

function isTooHigh({ limit = Infinity, limitMax = Infinity }: Tank): boolean {
  return limit > limitMax;
}

function culpritOf(tank: Tank): "limit" | "request" | "foot" | undefined {
  if (tank.isGood) return undefined;
  if (tank.end === "OOMKilled" || isTooHigh(tank)) return "limit";
  return tank.used > tank.request && tank.qosClass === undefined ? "request" : "foot";
}

export function PodTank(props: Props): ReactNode {
  const { tank, top, frame } = props;
  const { app, limitedBy, limitMax, end, isSealed } = tank;
  const layout = layOut(props);
  const { between } = layout;
  const isShown = limitedBy !== "hidden" && !isSealed && tank.state !== "missing";
  const used = mix(frame.previous.tanks.find((one) => one.app === app)?.used ?? 0, tank.used, frame.step);
  const covered = between(0, isShown ? Math.min(used, tank.request) : used);
  const excess = between(isShown ? tank.request : used, used);
  const whole = between(0, top);
  const partOf = (part: ReturnType<typeof culpritOf>): PartProps => ({
    ...props,
    layout,
    ring: culpritOf(tank) === part ? frame.ring : 0,
  });
  return (
    <>
      <rect {...whole} rx={4} fill={INK.paper} />
      {limitMax === undefined ? null : <rect {...between(used, limitMax)} fill="var(--good-soft)" />}
      <g opacity={end === "Evicted" ? 0.45 : 1} fill="currentColor">
        <rect {...covered} />
        <rect {...excess} fillOpacity={0.2} />
      </g>
      <Hatch {...excess} />
      <path
        d={`M${whole.x} ${whole.y}v${whole.height}h${whole.width}V${whole.y}`}
        className="sheet-stroke"
        strokeWidth={2.5}
        strokeDasharray={tank.state === "ready" ? undefined : "5 6"}
      />
      {limitedBy === "hidden" ? null : <Level tank={tank} excess={excess} covered={covered} />}
      {isSealed ? (
        <Text
          {...layout.right}
          y={centerOf(covered).y}
          text={labClusterText.request({ amount: "?" })}
          ink={INK.quiet}
        />
      ) : null}
      {isShown ? <RequestLine {...partOf("request")} /> : null}
      <Lid {...partOf("limit")} />
      <Foot {...partOf("foot")} />
    </>
  );
}

function Level({
  tank,
  excess,
  covered,
}: {
  readonly tank: Tank;
  readonly excess: Box;
  readonly covered: Box;
}): ReactNode {
  const { used, request, end, isGood } = tank;
  const texts = [labClusterText.used(mebibytes(used)), `${used}Mi`];
  if (excess.height < LINE + 4)
    return covered.height < LINE ? null : (
      <Text
        {...centerOf(covered)}
        text={texts}
        room={covered.width}
        font="bold"
        ink={end === "Evicted" ? INK.plain : INK.paper}
      />
    );
  const { x, y } = centerOf(excess);
  const isHigh = excess.height >= 4 * LINE;
  return (
    <>
      {isHigh ? <Pill x={x} y={excess.y + 12} text={texts} room={excess.width} /> : null}
      <Pill
        x={x}
        y={isHigh ? y + 4 : y}
        font="bold"
        text={[labClusterText.aboveRequest(mebibytes(used - request)), `+${used - request}Mi`]}
        room={excess.width}
        ink={isGood ? INK.plain : INK.bad}
      />
    </>
  );
}

function RequestLine({ tank: { request, limit }, layout: { between, left, right }, ring }: PartProps): ReactNode {
  const { x, y, width, height } = between(0, request);
  const text = [labClusterText.request(mebibytes(request)), `${request}Mi`];
  // On the same side, it makes way for the limit's label.
  const textY =
    left !== undefined || limit === undefined ? y : Math.max(y, between(0, limit).y + LINE - LID_HEIGHT / 2);
  const side = left ?? right;
  const reach = Math.min(side.room, widthOf(text[0] ?? "")) + WIDTH.labelGap + 4;
  return (
    <>
      <path d={`M${x - 6} ${y}h${width + 12}`} stroke={INK.plain} strokeWidth={2} strokeDasharray="6 5" />
      <Text {...side} y={Math.min(textY, y + height - 6)} text={text} ink={ring > 0 ? INK.bad : INK.plain} />
      <Ring
        x={left === undefined ? x - 10 : x - reach}
        y={y - 10}
        width={width + 10 + reach}
        height={20}
        share={ring}
      />
    </>
  );
}

function Lid({ tank, layout: { between, right }, frame: { isFlat }, top, ring }: PartProps): ReactNode {
  const { limit, limitedBy, limitMax = 0, end } = tank;
  const { x, y: level, width } = between(0, limit ?? top);
  const y = level - LID_HEIGHT / 2;
  const isKilled = end === "OOMKilled";
  const text = limitText(tank);
  const ink = isKilled || isTooHigh(tank) ? INK.bad : INK.plain;
  return (
    <>
      {isKilled ? (
        <>
          <path
            d={BURST}
            transform={placeAt(
              { x: x + width / 2, y: text === undefined ? level + 1 : y - 4 },
              width / (isFlat ? 130 : 65),
            )}
            fill={INK.bad}
          />
          <Text
            x={x + width / 2}
            y={text === undefined ? level - 9 : y - 13}
            text={isFlat ? "" : labClusterText.needsMore()}
            room={width}
            font="bold"
            ink={INK.paper}
          />
        </>
      ) : null}
      {text === undefined ? null : <Wall x={x - 6} y={level - LID_HEIGHT} width={width + 12} height={LID_HEIGHT} />}
      <Text {...right} y={y} text={text === undefined ? "" : [text, `${limit}Mi`]} font="bold" ink={ink} />
      {limitedBy === "LimitRange" ? (
        <Text {...right} y={y - LINE} text={labClusterText.fromLimitRange()} ink={ink} />
      ) : null}
      {limitMax > 0 && (!isFlat || isTooHigh(tank)) ? (
        <Text
          {...right}
          y={Math.max(between(0, limitMax).y + 8, y + LINE)}
          text={labClusterText.atMost(mebibytes(limitMax))}
          ink={INK.good}
        />
      ) : null}
      <Ring x={x - 11} y={y - 5} width={width + 22} height={15} share={ring} />
    </>
  );
}

function stateTexts(tank: Tank): readonly string[] {
  const { end, isSealed, used, request, state } = tank;
  if (end === "Evicted" && !isSealed && used > request) return [`${end}: ${labClusterText.mostOver()}`, end];
  if (state === "missing") return [labClusterText.notApplied()];
  return end === undefined ? podTexts(tank) : [end];
}

/** The Pod below its tank, and its QoS class beside it. */
function Foot({ tank, box, layout: { between, right }, frame: { isFlat }, ring }: PartProps): ReactNode {
  const { app, end, qosClass, unequal, isOwn } = tank;
  const { x, y: top } = between(0, 0);
  const radius = isFlat ? 6 : 16;
  const y = (top + box.y + box.height) / 2 + 3;
  const text = { x: x + 2 * radius + 6, room: box.x + box.width - x - 2 * radius - 6, anchor: "start" } as const;
  const ink = isOwn ? inkOf(tank.state === "ready") : INK.quiet;
  const qos = {
    x: isFlat ? box.x + right.room / 2 - 6 : right.x + right.room / 2,
    y: y - (isFlat ? 3 : 6),
    room: right.room,
  };
  const indent = isFlat ? widthOf(app, "bold") : 0;
  const spread = isFlat ? 0 : LINE / 2;
  const marked = qosClass === undefined ? around({ x: x + 60, y }, 132, 2 * radius + 8) : around(qos, qos.room, 26);
  return (
    <>
      <PodInState x={x + radius} y={y} radius={radius} state={isOwn || end === undefined ? tank.state : "lost"} />
      <Text {...text} y={y - spread} text={app} font="bold" />
      <Text {...text} x={text.x + indent} room={text.room - indent} y={y + spread} text={stateTexts(tank)} ink={ink} />
      {qosClass && <Pill {...qos} text={[`QoS ${qosClass.name}`, qosClass.name]} ink={inkOf(qosClass.isGood)} />}
      {unequal && !isFlat ? <Text {...qos} y={qos.y + LINE + 6} text={unequalTexts(unequal)} ink={INK.bad} /> : null}
      <Ring {...marked} share={ring} />
    </>
  );
}

function unequalTexts(resource: string): readonly string[] {
  const text = labClusterText.unequal({ resource });
  return [text, text.replace(/.*: /, "")];
}
