// The shapes that the drawings about the cluster share.
import type { ReactNode } from "react";
import { labClusterText } from "../../../text/lab-cluster.ts";
import type { Box, Point } from "../../../views/geometry.ts";
import type { DrawnNode, DrawnPod, NodeState, PodState } from "../../reading/objects.ts";
import type { Cover } from "../../reading/sight.ts";
import { CoverBadge } from "../controls/covered.tsx";
import { fit, fitTightly, widthOf } from "../layout/fit.ts";
import { HEXAGON_RADIUS } from "../shapes/hexagon.ts";
import { Warning } from "../shapes/marks.tsx";
import { NAMEPLATE, NodeTray } from "./node-tray.tsx";
import { Badge, placeAt, Pod, type PodLook } from "../shapes/shapes.tsx";
import { INK, Label } from "../shapes/strokes.tsx";
import { Text, type TextProps } from "../shapes/text.tsx";

export function inkOf(isGood: boolean): string {
  return isGood ? INK.good : INK.bad;
}

const PILL = { height: 18, padding: 6 };

/** A label in a frame, centered on its point. */
export function Pill({
  text,
  room,
  ink,
  font,
  isDashed = false,
  ...point
}: TextProps & { readonly isDashed?: boolean }): ReactNode {
  const shown = fitTightly([text].flat(), room - PILL.padding, font);
  const width = Math.min(room, widthOf(shown, font) + 2 * PILL.padding);
  return shown === "" ? null : (
    <g color={ink}>
      <rect
        x={point.x - width / 2}
        y={point.y - PILL.height / 2}
        width={width}
        height={PILL.height}
        rx={6}
        fill={INK.paper}
        stroke="currentColor"
        strokeWidth={1.25}
        strokeDasharray={isDashed ? "3 3" : undefined}
      />
      <Text x={point.x} y={point.y - 0.5} text={shown} room={room - PILL.padding} font={font} />
    </g>
  );
}

export function nodeText(state: NodeState): string {
  if (state === "cordoned" || state === "off") return labClusterText[`node.${state}`]();
  return state === "ready" ? "Ready" : "NotReady";
}

const NODE_INKS: Readonly<Record<NodeState, string>> = {
  ready: INK.quiet,
  cordoned: INK.wait,
  notReady: INK.bad,
  off: INK.plain,
};

const NAME = { padding: 8, stateGap: 7 };
/** The badge of a node that is off takes room on the nameplate, and pushes the name aside. */
const POWER = { x: 13, room: 30, nameShift: 8 };

type MachineProps = Box & Pick<DrawnNode, "name"> & Partial<DrawnNode> & { readonly cover?: Cover | undefined };

/** A node's tray. Without a state, its nameplate has only the name. */
export function Machine({ name, state, cover, ...box }: MachineProps): ReactNode {
  const { x, y, width, height } = box;
  const plate = y + height - NAMEPLATE;
  const word = state === undefined || state === "ready" ? "" : nodeText(state);
  const ink = NODE_INKS[state ?? "ready"];
  const hasRoomForCover = widthOf(name, "bold") + widthOf(word) + 2 * NAMEPLATE < width;
  const hasRoom = widthOf(name, "bold") + widthOf(word) + (state === "off" ? POWER.room : NAME.padding) < width;
  return (
    <>
      <NodeTray {...box} hasNameplate />
      {state === "off" ? <rect {...box} rx={10} fill={INK.edge} fillOpacity={0.3} /> : null}
      {state === "notReady" ? <rect {...box} rx={10} fill="none" stroke={ink} strokeDasharray="5 4" /> : null}
      {state === "cordoned" ? (
        <>
          <rect {...box} rx={10} fill="var(--wait-line)" fillOpacity={0.25} stroke="var(--wait-line)" />
          <path d={`M${x} ${plate}h${width}`} stroke={ink} strokeWidth={4} strokeDasharray="8 6" strokeLinecap="butt" />
        </>
      ) : null}
      {state === "off" ? (
        <Badge kind="power" x={x + POWER.x} y={plate + NAMEPLATE / 2} scale={0.85} color={INK.plain} />
      ) : null}
      <CoverBadge
        x={x + width - NAMEPLATE / 2}
        y={hasRoomForCover ? plate + NAMEPLATE / 2 : plate - NAMEPLATE / 4}
        cover={cover}
      />
      <Label x={x + width / 2 + (state === "off" ? POWER.nameShift : 0)} y={plate + NAMEPLATE / 2}>
        <tspan className="drawing-bold" fill={word === "" || hasRoom ? INK.plain : ink}>
          {fit([name], width, "bold")}
        </tspan>
        {hasRoom && word !== "" ? (
          <tspan dx={NAME.stateGap} fill={ink}>
            {word}
          </tspan>
        ) : null}
      </Label>
    </>
  );
}

const LOOKS: Readonly<Record<PodState, PodLook>> = {
  ready: "solid",
  done: "outline",
  pending: "dashed",
  starting: "outline",
  notReady: "outline",
  failing: "failing",
  stopping: "dashed",
  lost: "solid",
  missing: "dashed",
};

const INSIDE: Readonly<Partial<Record<PodState, string>>> = {
  done: "M-7 0-2 6 8-6",
  lost: "M-6-6 6 6M6-6-6 6",
  pending: "M-3.5-5v10M3.5-5v10",
  starting: "M-7 0h.1M0 0h.1M7 0h.1",
};
const LOWER_HALF = "M-17.3 0V6.5Q-17.3 10-14.3 11.7L-3 18.3Q0 20 3 18.3L14.3 11.7Q17.3 10 17.3 6.5V0Z";

/** A Pod in the current color. */
export function PodInState({
  state,
  radius,
  ...point
}: Point & { readonly state: PodState; readonly radius: number }): ReactNode {
  const isLost = state === "lost";
  return (
    <g opacity={state === "stopping" ? 0.5 : 1}>
      <Pod
        {...point}
        radius={radius}
        look={LOOKS[state]}
        color={isLost ? INK.edge : "currentColor"}
        isLabeled={isLost}
      />
      <g transform={placeAt(point, radius / HEXAGON_RADIUS)}>
        {state === "notReady" ? <path d={LOWER_HALF} fill="currentColor" /> : null}
        <path d={INSIDE[state]} fill="none" stroke={isLost ? INK.paper : "currentColor"} strokeWidth={3} />
      </g>
    </g>
  );
}

/** From the longest wording to the shortest. */
export function podTexts({ state, status }: Pick<DrawnPod, "state" | "status">): readonly string[] {
  const word = labClusterText[`pod.${state}`]();
  return /^(?:pending|failing)$/.test(state) ? [status, word] : [word];
}

const HATCH_SPACING = 7;

/** Diagonal stripes in the current color. */
export function Hatch({ x, y, width, height }: Box): ReactNode {
  const stripes = Array.from({ length: Math.max(0, Math.floor((width + height) / HATCH_SPACING)) }, (_, index) => {
    const offset = (index + 1) * HATCH_SPACING;
    const from = `${x + Math.max(0, offset - height)} ${y + Math.min(offset, height)}`;
    return `M${from}L${x + Math.min(offset, width)} ${y + Math.max(0, offset - width)}`;
  });
  return <path d={stripes.join("")} stroke="currentColor" strokeWidth={1.5} strokeLinecap="butt" opacity={0.55} />;
}

/** In radii from the shape's middle. */
const SHOULDER = { x: 0.85, y: -0.6 };
const FULL_ALERT_RADIUS = 16;

/** The warning on the shoulder of a shape that is not as the task wants it. */
export function Alert({ x, y, radius }: Point & { readonly radius: number }): ReactNode {
  return (
    <Warning x={x + radius * SHOULDER.x} y={y + radius * SHOULDER.y} scale={Math.min(1, radius / FULL_ALERT_RADIUS)} />
  );
}
