// The orders, on their way and in the cups.
import type { ReactNode } from "react";
import { interpolate, type Point, pointAlong } from "../../../views/geometry.ts";
import { Expression, Face, type Mood } from "../../kit/cluster/face.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { around } from "../../kit/layout/seats.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { legsOf, progressOn } from "./connections.tsx";
import { colorOf } from "./cups.tsx";
import { type LoadsScene, seatOf } from "./layout.ts";
import type { OrderMark } from "./model.ts";
import { DROP, type ShownOrder } from "./moment.ts";

const ORIGIN = { x: 0, y: 0 };
const LABEL_HEIGHT = 13;

interface Props extends LoadsScene {
  readonly shown: readonly ShownOrder[];
  readonly share: number;
}

export function Orders({ shown, share, ...scene }: Props): ReactNode {
  return shown.map(({ index, order, way }) => {
    if (way < 1 && scene.layout.isFlat) return null;
    const { x, y } = positionOf(scene, order, way);
    const isSeated = share === 1 && !scene.loads.isFigure;
    return (
      <g key={index} className={isSeated ? "loads-seated" : undefined} style={{ translate: `${x}px ${y}px` }}>
        <Order {...scene} order={order} way={way} />
      </g>
    );
  });
}

function positionOf(scene: LoadsScene, order: OrderMark, way: number): Point {
  const curves = legsOf(scene, order).map(({ curve }) => curve);
  return interpolate(pointAlong(curves, way / DROP), seatOf(scene, order), progress(way, DROP, 1));
}

interface OrderProps extends LoadsScene {
  readonly order: OrderMark;
  readonly way: number;
}

/** From outside, the path of an order shows only once a layer 7 proxy has read it, and no longer covers it. */
function showsPath({ order, way, ...scene }: OrderProps): boolean {
  if (scene.loads.unit !== "paths") return false;
  return (
    order.entry === undefined || progressOn(scene, { order, way }).some(({ isSplit, reach }) => isSplit && reach > 0.5)
  );
}

/** In a stream, an order in a cup still waits for its response. */
function moodOf({ loads, order, way }: OrderProps): Mood {
  if (way >= DROP && order.isBad) return "angry";
  return way === 1 && loads.stream === undefined ? "happy" : "waiting";
}

function Order(props: OrderProps): ReactNode {
  const { loads, layout, order, way } = props;
  const { cup } = layout;
  const { unit } = loads;
  const hasArrived = way === 1;
  const { path, work, pod } = order;
  const isBad = hasArrived && order.isBad;
  const mood = moodOf(props);
  const app = loads.pods.find(({ wantedPaths }) => wantedPaths.includes(path))?.app ?? "";
  const named = useNames();
  if (!hasArrived && !showsPath(props)) return <Face {...ORIGIN} radius={10} mood={mood} />;
  if (hasArrived && pod === "") return <Face {...ORIGIN} radius={10} mood="dead" />;
  if (unit === "orders") return <Face {...ORIGIN} radius={cup.pitch * 0.45} mood={mood} />;
  const block = around(ORIGIN, cup.width - 2, Math.max(1, work * cup.pitch - 1.5));
  if (unit === "seconds")
    return (
      <>
        <rect {...block} rx={3} fill={isBad ? INK.bad : INK.act} />
        {block.height >= LABEL_HEIGHT && (
          <Expression {...ORIGIN} radius={Math.min(14, 0.7 * block.height)} mood={mood} ink={INK.paper} />
        )}
      </>
    );
  return (
    <g data-color={colorOf(loads, app)} {...named(app)}>
      <rect {...block} rx={5} fill="var(--name-color)" stroke={isBad ? INK.bad : "none"} strokeWidth={3} />
      {cup.pitch >= LABEL_HEIGHT && <Text {...ORIGIN} text={path} room={block.width} font="code" ink={INK.paper} />}
    </g>
  );
}
