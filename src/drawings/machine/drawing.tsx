// The machine twice, before and after a reboot. Its parts are a stack of blocks, whose top is plugged into the cluster.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Ring, Warning } from "../kit/marks.tsx";
import { NAMEPLATE } from "../kit/node-tray.tsx";
import { inkOf, Machine, nodeText } from "../kit/parts.tsx";
import { columnsOf, grown, rowsOf } from "../kit/seats.ts";
import { Badge, ResultBadge } from "../kit/shapes.tsx";
import { type Frame, sentence, Stage } from "../kit/stage.tsx";
import { INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { Arrowhead } from "../kit/trail.tsx";
import type { Film } from "../reading/film.ts";
import type { Setup, Stack } from "./reader.ts";

export function Drawing(props: DrawingProps<Film<Setup>>): ReactNode {
  return <Stage {...props} describe={describe} Scene={Scene} />;
}

function linkText({ state }: Stack): string {
  return state === undefined ? labClusterText.notJoined() : nodeText(state);
}

function describe({ node, now, rebooted }: Setup): readonly string[] {
  const partsOf = ({ parts }: Stack): readonly string[] =>
    parts.map(({ label, isGood }) => `${label} ${labClusterText[isGood ? "outcome.done" : "pod.missing"]()}`);
  return [
    sentence(node, linkText(now), ...partsOf(now)),
    ...(rebooted ? [sentence(labClusterText.afterReboot(), linkText(rebooted), ...partsOf(rebooted))] : []),
  ];
}

const BUS_HEIGHT = 26;
const LINK_HEIGHT = 36;
const GAP = 60;

function Scene({ state: { node, now, rebooted }, width, height, isFlat, travel, ring }: Frame<Setup>): ReactNode {
  const top = isFlat ? 0 : BUS_HEIGHT + LINK_HEIGHT;
  const floor = { x: 0, y: top, width, height: height - top };
  const [left = floor, right = floor] = columnsOf(floor, 2, isFlat ? GAP / 2 : GAP);
  const middle = centerOf(floor);
  const arrow = [left.width + 2, right.x - 8].map((x) => ({ x, y: middle.y }));
  const shared = { isFlat, travel };
  return (
    <>
      {isFlat ? null : (
        <>
          <rect width={width} height={BUS_HEIGHT} rx={9} fill="var(--act-soft)" stroke={INK.act} strokeWidth={1.5} />
          <Text
            x={width / 2}
            y={BUS_HEIGHT / 2}
            text={labClusterText.apiServer()}
            room={width}
            font="bold"
            ink={INK.act}
          />
          <Badge kind="restart" x={middle.x} y={middle.y - 22} scale={1.2} color={INK.quiet} />
          <Text x={middle.x} y={middle.y + 17} text="reboot" room={GAP} ink={INK.quiet} />
        </>
      )}
      <g color={INK.quiet}>
        <Wire points={arrow} />
        <Arrowhead from={middle} to={{ x: right.x - 8, y: middle.y }} share={1} />
      </g>
      <Blocks {...shared} box={left} name={node} stack={now} ring={ring} />
      <Blocks
        {...shared}
        box={right}
        name={labClusterText.afterReboot()}
        stack={rebooted}
        ring={now.isGood ? ring : 0}
      />
    </>
  );
}

interface BlocksProps {
  readonly box: Box;
  readonly name: string;
  readonly stack: Stack | undefined;
  readonly isFlat: boolean;
  readonly travel: number;
  readonly ring: number;
}

const BLOCK_INSET = 2;

function Blocks(props: BlocksProps): ReactNode {
  const { box, name, stack, isFlat, travel, ring } = props;
  const [above, below] = isFlat ? [2, 2] : [10, 6];
  const inner = {
    x: box.x + 10,
    y: box.y + above,
    width: box.width - 20,
    height: box.height - NAMEPLATE - above - below,
  };
  const parts = stack?.parts ?? [];
  const rows = rowsOf(inner, parts.length, isFlat ? 1 : 4).toReversed();
  const culprit = parts.find(({ isGood }) => !isGood);
  return (
    <>
      <Machine {...box} name={name} />
      {stack === undefined ? (
        <Text {...centerOf(inner)} text={labClusterText.untested()} room={box.width} ink={INK.quiet} />
      ) : null}
      {stack === undefined || isFlat ? null : (
        <Plug stack={stack} box={inner} ring={culprit === undefined ? ring : 0} />
      )}
      {parts.map((part, index) => {
        const row = rows[index] ?? inner;
        const block = grown(row, -index * BLOCK_INSET, 0);
        const isSet = part.isGood && travel >= index / parts.length;
        return (
          <g key={part.label} color={isSet ? INK.cable : INK.bad}>
            <rect
              {...block}
              rx={4}
              fill={isSet ? "currentColor" : INK.paper}
              stroke="currentColor"
              strokeWidth={1.25}
              strokeDasharray={isSet ? undefined : "4 4"}
            />
            <Text
              {...centerOf(block)}
              text={part.label}
              room={block.width}
              font="bold"
              ink={isSet ? INK.paper : undefined}
            />
            {isFlat || isSet ? null : <Warning x={block.x + 2} y={centerOf(block).y} />}
            <Ring {...grown(block, 4, 2)} share={part === culprit ? ring : 0} />
          </g>
        );
      })}
    </>
  );
}

/** The cable from the top of the stack to the API server. */
function Plug({ stack, box, ring }: { readonly stack: Stack; readonly box: Box; readonly ring: number }): ReactNode {
  const { x } = centerOf(box);
  const y = BUS_HEIGHT + LINK_HEIGHT / 2;
  const isLinked = stack.state === "ready" && stack.parts.at(-1)?.isGood === true;
  return (
    <>
      <Wire
        points={[box.y, BUS_HEIGHT].map((at) => ({ x, y: at }))}
        ink={isLinked ? INK.act : INK.edge}
        width={isLinked ? 4 : 2.5}
        isDashed={!isLinked}
      />
      <ResultBadge x={x} y={y} isGood={isLinked} />
      <Text
        x={x + 17}
        y={y}
        text={isLinked || stack.state !== "ready" ? linkText(stack) : ""}
        room={box.width / 2}
        anchor="start"
        font="bold"
        ink={inkOf(isLinked)}
      />
      <Ring x={x - 16} y={y - 15} width={box.width / 2 + 26} height={30} share={isLinked ? 0 : ring} />
    </>
  );
}
