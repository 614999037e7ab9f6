// The calls that set up a Pod pass along the shelf, from the kubelet to the plugins, and their result returns.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { plugboardText } from "../../../text/plugboard.ts";
import { horizontal } from "../../kit/layout/lines.ts";
import { progress } from "../../kit/layout/motion.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { Badge } from "../../kit/shapes/shapes.tsx";
import { Dot, INK, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { Arrowhead } from "../../kit/shapes/trail.tsx";
import type { PlugboardScene } from "./layout.ts";
import type { NodeFile, Plugboard } from "./model.ts";

const DAEMONS: readonly NodeFile[] = [
  { name: "kubelet", exists: true },
  { name: "containerd", exists: true },
];
/** Each of the three calls takes a quarter of the time, and the result the last one. */
const TURNS = 4;
const LABEL_OFFSET = 25;
const LANE = 6;
const ICON_RADIUS = 16;
/** Two programs that are closer than this have no room for the word between them, unless their own words move up. */
const WORD_PITCH_MIN = 90;

/** The newest Pod has only the parts that the calls have made by this `share` of them. */
export function whileCalling(board: Plugboard, share: number): Plugboard {
  const pod = board.pods.at(-1);
  if (pod === undefined || share === 1) return board;
  const turn = share * TURNS;
  const has = { veth: pod.has.veth && turn >= 2, address: pod.has.address && turn >= 3, gateway: false };
  return {
    ...board,
    pods: board.pods.with(board.pods.length - 1, { ...pod, has, address: has.address ? pod.address : undefined }),
  };
}

export function Calls({ board, layout, share }: PlugboardScene & { readonly share: number }): ReactNode {
  if (!layout.show.includes("calls")) return null;
  const { x: left, width } = layout.trays.home;
  const y = layout.rows.shelf;
  const programs = [...DAEMONS, ...board.installation.chain.slice(1)];
  const works = ["", placesText.sandbox(), plugboardText["part.veth"](), plugboardText["part.address"]()];
  const pitch = width / programs.length;
  const xOf = (index: number): number => left + (index + 0.5) * pitch;
  const missing = programs.findIndex(({ exists, cannotRun }) => !exists || cannotRun === true);
  const last = missing < 0 ? programs.length - 1 : missing;
  const turn = share * TURNS;
  const result = {
    points: horizontal(y + LANE, xOf(last), xOf(0) + ICON_RADIUS),
    share: progress(turn, TURNS - 1, TURNS),
    ink: missing < 0 ? INK.good : INK.bad,
  };
  return (
    <>
      <Wire {...result} />
      {result.share === 1 && (
        <Arrowhead from={{ x: xOf(1), y: y + LANE }} to={{ x: xOf(0) + ICON_RADIUS, y: y + LANE }} ink={result.ink} />
      )}
      {programs.slice(1, last + 1).map(({ name }, index) => {
        const to = { x: xOf(index + 1) - ICON_RADIUS, y: y - LANE };
        const call = {
          points: [{ x: xOf(index), y: to.y }, to],
          share: progress(turn, index, index + 1),
          ink: INK.act,
        };
        return (
          <g key={name}>
            <Wire {...call} />
            <Dot {...call} />
            {call.share === 1 && <Arrowhead to={to} ink={INK.act} />}
            {index > 0 && call.share > 0 && (
              <Text x={xOf(index + 0.5)} y={y - 3 * LANE} text="ADD" room={pitch} font="bold" ink={INK.act} />
            )}
          </g>
        );
      })}
      <Dot {...result} />
      {programs.map(({ name, exists }, index) => {
        const x = xOf(index);
        const hasFailed = index === missing;
        const hasWorked = index <= last && turn >= index;
        return (
          <g key={name}>
            <Icon
              kind="process"
              x={x}
              y={y}
              look={exists ? "solid" : "dashed"}
              ink={index < DAEMONS.length ? INK.quiet : INK.cable}
            />
            <Text
              x={x}
              y={y + LABEL_OFFSET}
              text={index < DAEMONS.length ? name : [plugboardText["plugin.named"]({ name }), name]}
              room={pitch}
            />
            {hasWorked && (
              <Text
                x={x}
                y={y - LABEL_OFFSET - (pitch < WORD_PITCH_MIN ? LANE : 0)}
                text={hasFailed ? plugboardText.missing() : (works[index] ?? "")}
                room={pitch}
                ink={hasFailed ? INK.bad : INK.cable}
              />
            )}
            {hasWorked && hasFailed && <Badge kind="cross" x={x} y={y} />}
          </g>
        );
      })}
    </>
  );
}
