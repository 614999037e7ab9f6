import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { Point } from "../../views/geometry.ts";
import { Chip } from "../kit/chip.tsx";
import { fit, LINE, wrap } from "../kit/fit.ts";
import { Arrowhead, curveOf, Flow, Person } from "../kit/flow.tsx";
import { legOf } from "../kit/phases.ts";
import { Laptop, Pod, ResultBadge } from "../kit/shapes.tsx";
import { INK, Label } from "../kit/strokes.tsx";
import type { Layout } from "./layout.ts";
import type { Lane } from "./model.ts";
import { LEGS, type SceneProps, yOf } from "./scene-props.ts";
import { replyText } from "./words.ts";

const ICON_X = 16;
const TEXT_OFFSET = 22;
const TWO_LINES_ROOM = 76;
const TWO_LINES_LANES = 4;
const BADGE_ROOM = 18;
/** How far a text may reach into the gap after its column. */
const OVERHANG = 12;

/** Each client has its request above its road, and the reply below it. */
export function Clients({ layout, phases, isLow }: SceneProps & { readonly isLow: boolean }): ReactNode {
  const { x, width } = layout.columns.lanes;
  const hasRoom = (y: number): boolean =>
    layout.lanes.length < TWO_LINES_LANES &&
    y + TEXT_OFFSET + LINE <= layout.bottom &&
    layout.lanes.every((other) => other.y <= y || other.y - y >= TWO_LINES_ROOM);
  return layout.lanes.map(({ item: lane, y }, index) => {
    const { from, label, header, reply, mustFail, isGood } = lane;
    const icon = { x: x + ICON_X, y };
    const { end, bendX } = endOf(lane, y, layout);
    const chooses = isGood && !mustFail && lane.router !== undefined && layout.rules.length > layout.routers.length;
    const result = chooses
      ? `${reply?.text.slice(0, 3) ?? ""} ${lane.services.join(", ")}`
      : reply === undefined
        ? ""
        : replyText(lane);
    return (
      <g key={index}>
        <Flow points={curveOf(icon, end, bendX)} share={legOf(phases.travel, 0, LEGS)} />
        <Arrowhead {...end} ink={INK.act} scale={phases.result * 0.8} />
        <Client lane={lane} {...icon} />
        <Chip
          x={x}
          y={y - TEXT_OFFSET}
          text={fit([reply === undefined || /\s/.test(label) ? label : `http://${label}`, label], width + OVERHANG)}
          tone="act"
          anchor="start"
        />
        <Chip
          x={x + 2 * ICON_X + 2}
          y={y}
          text={header ?? (mustFail ? pathsPictureText.mustFail() : (from ?? ""))}
          anchor="start"
          widthMax={width + OVERHANG - 2 * ICON_X + 2}
        />
        <ResultBadge
          x={x + BADGE_ROOM / 2}
          y={y + TEXT_OFFSET}
          isGood={isGood}
          scale={result === "" ? 0 : 0.7 * phases.result}
        />
        {linesOf(result, width + OVERHANG - BADGE_ROOM, !isLow && hasRoom(y)).map((line, row) => (
          <Label
            key={row}
            x={x + BADGE_ROOM}
            y={y + TEXT_OFFSET + row * LINE}
            anchor="start"
            ink={isGood ? INK.good : INK.bad}
            opacity={phases.result}
          >
            {line}
          </Label>
        ))}
      </g>
    );
  });
}

function linesOf(reply: string, width: number, hasRoom: boolean): readonly string[] {
  const short = reply.replace(/^(\d{3}) Service /, "$1 ");
  return hasRoom ? wrap(short, width, 2) : [fit([short, short.replace(/^Connection | certificate$/, "")], width)];
}

function Client({ lane: { from, reply }, ...point }: Point & { readonly lane: Lane }): ReactNode {
  if (from !== undefined) return <Pod {...point} radius={13} color={INK.quiet} />;
  if (reply !== undefined) return <Laptop {...point} scale={0.6} color={INK.plain} />;
  return (
    <g color={INK.quiet}>
      <Person {...point} scale={0.9} />
    </g>
  );
}

function endOf(
  lane: Lane,
  y: number,
  { columns, rules, services }: Layout,
): { readonly end: Point; readonly bendX: number } {
  const bendX = columns.lanes.x + columns.lanes.width - OVERHANG;
  if (lane.router !== undefined)
    return { end: { x: columns.routers.x + 4, y: yOf(rules, ({ id }) => id === lane.rule) ?? y }, bendX };
  const end = { x: columns.services.x, y: yOf(services, ({ name }) => lane.services.includes(name)) ?? y };
  return { end, bendX: Math.max(bendX, columns.routers.x + columns.routers.width - OVERHANG) };
}
