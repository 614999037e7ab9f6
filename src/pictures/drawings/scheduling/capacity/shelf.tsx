// One resource of a node, which the Pods' requests fill from the left.
import type { ReactNode } from "react";
import { labClusterText } from "../../../text/lab-cluster.ts";
import { type Box, centerOf } from "../../../views/geometry.ts";
import { CoverBadge } from "../../kit/controls/covered.tsx";
import { LINE, widthOf } from "../../kit/layout/fit.ts";
import { Ring, Tint } from "../../kit/shapes/marks.tsx";
import { Hatch, Pill } from "../../kit/cluster/parts.tsx";
import { grown } from "../../kit/layout/seats.ts";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { sum } from "../../reading/objects.ts";
import { Block } from "./block.tsx";
import { layOutShelf, type ShelfLayout, type ShelfProps } from "./layout.ts";
import { podsOn, totalOf } from "./pods.ts";
import { amountText, requestedText } from "./words.ts";

type PartProps = ShelfProps & ShelfLayout;

const TITLE_Y = 8;
/** The line at the end of the shelf and the torn edge reach this far above and below it. */
const OVERHANG = 2;

export function Shelf(props: ShelfProps): ReactNode {
  const { node, resource, frame } = props;
  const layout = layOutShelf(props);
  const { shelf, scale, free, overflow } = layout;
  const isUnderstated = podsOn(node, frame.state).some((pod) => pod.understated === resource);
  const edge = grown(shelf, 0, OVERHANG);
  return (
    <>
      {layout.hasTitle && <Title {...props} />}
      <rect {...shelf} rx={4} fill={INK.paper} stroke={INK.edge} />
      {!isUnderstated && (
        <Text {...centerOf(free)} text={[labClusterText.free(), ""]} room={free.width} ink={INK.quiet} />
      )}
      {overflow && (
        <g color={INK.bad}>
          <Hatch {...overflow.box} />
        </g>
      )}
      {layout.blocks.map(({ pod, box, lacksRoom }) => (
        <Tint key={pod.name} color={pod.color}>
          <g color={lacksRoom ? INK.bad : undefined}>
            <Block box={box} pod={pod} resource={resource} scale={scale} frame={frame} />
          </g>
        </Tint>
      ))}
      {overflow && <Excess {...props} amount={overflow.amount} />}
      {layout.isCutOff && <path d={tornEdge(frame.width, edge)} fill={INK.paper} />}
      {resource === "cpu" && <CpuUse {...props} {...layout} />}
      <path d={`M${edge.x + edge.width} ${edge.y}v${edge.height}`} stroke={INK.plain} strokeWidth={3.5} />
      {isUnderstated && <Understated {...props} {...layout} />}
    </>
  );
}

export function CoveredShelf(props: ShelfProps): ReactNode {
  const { box, resource, frame } = props;
  const { shelf, hasTitle } = layOutShelf(props);
  const title = hasTitle ? labClusterText[`resource.${resource}`]() : "";
  return (
    <>
      <Text x={box.x} y={box.y + TITLE_Y} text={title} room={box.width} anchor="start" font="bold" />
      <rect {...shelf} rx={4} fill="none" stroke={INK.edge} strokeDasharray="4 5" />
      <CoverBadge {...centerOf(shelf)} cover={frame.last.shelfCover} />
    </>
  );
}

function Title({ box, node, resource, frame: { state } }: ShelfProps): ReactNode {
  const name = labClusterText[`resource.${resource}`]();
  const used = resource === "cpu" ? state.usedCpu : undefined;
  const title = used === undefined ? name : `${name} · ${labClusterText.used({ amount: amountText(resource, used) })}`;
  const fraction = `${totalOf(podsOn(node, state), resource)} / ${amountText(resource, node.allocatable[resource])}`;
  const y = box.y + TITLE_Y;
  return (
    <>
      <Text x={box.x} y={y} text={title} room={box.width} anchor="start" font="bold" />
      <Text
        x={box.x + box.width}
        y={y}
        text={[requestedText(state, node, resource), fraction]}
        room={box.width - widthOf(title, "bold")}
        anchor="end"
        ink={INK.quiet}
      />
    </>
  );
}

const EXCESS_RING = { gap: 3, margin: 4 };

function Excess({ box, resource, frame, amount }: ShelfProps & { readonly amount: number }): ReactNode {
  const end = box.x + box.width;
  const room = frame.width - end;
  const text = labClusterText.tooMuch({ amount: amountText(resource, amount) });
  const { gap, margin } = EXCESS_RING;
  return (
    <g color={INK.bad}>
      <Text x={frame.width} y={box.y + TITLE_Y} text={text} room={room} anchor="end" font="bold" />
      <Ring
        x={end + gap}
        y={box.y - OVERHANG}
        width={room - gap + margin}
        height={box.height + OVERHANG + margin}
        share={frame.ring}
      />
    </g>
  );
}

const TEAR = { teeth: 4, depth: 9, inset: 2, cover: 7 };

/** Says that the requests go on beyond the picture. */
function tornEdge(right: number, { y, height }: Box): string {
  const slope = height / TEAR.teeth / 2;
  const tooth = `l${-TEAR.depth} ${slope}l${TEAR.depth} ${slope}`;
  return `M${right - TEAR.inset} ${y}${tooth.repeat(TEAR.teeth)}h${TEAR.cover}v${-height}Z`;
}

const USE = { left: 2, bottom: 3, widthMin: 3 };

/** What all Pods use together, in the lower half of the shelf. */
function CpuUse({ shelf, scale, frame }: PartProps): ReactNode {
  const { usedCpu } = frame.state;
  const half = shelf.height / 2;
  if (usedCpu === undefined || half <= LINE) return null;
  const width = Math.max(USE.widthMin, usedCpu * scale);
  return (
    <Tint color={0}>
      <rect x={shelf.x + USE.left} y={shelf.y + half} width={width} height={half - USE.bottom} fill="currentColor" />
    </Tint>
  );
}

const UNDERSTATED = { labelShare: 0.72, ringX: 4, ringY: 3 };

/** The Pods use a resource that the scheduler takes to be free. */
function Understated({ shelf, node, resource, scale, frame }: PartProps): ReactNode {
  const pods = podsOn(node, frame.state);
  const requested = totalOf(pods, resource);
  const overuses = pods.map(({ usedMemory = 0, requests }) => Math.max(0, usedMemory - requests.memory));
  // CPU, and memory whose use is unknown, are understated only by a missing request.
  const overuse = resource === "memory" ? sum(overuses) : 0;
  const amount = amountText(resource, overuse);
  const text = overuse > 0 ? labClusterText.aboveRequest({ amount }) : labClusterText.noRequest();
  return (
    <g color={INK.bad}>
      <Hatch {...shelf} x={shelf.x + requested * scale} width={overuse * scale} />
      <Pill
        x={shelf.x + shelf.width * UNDERSTATED.labelShare}
        y={centerOf(shelf).y}
        text={text}
        room={shelf.width / 2}
      />
      <Ring {...grown(shelf, UNDERSTATED.ringX, UNDERSTATED.ringY)} share={frame.ring} />
    </g>
  );
}
