import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { Point } from "../../views/geometry.ts";
import { PartIcon, PartText } from "../kit/app-part.tsx";
import { Bubble } from "../kit/chip.tsx";
import { LINE } from "../kit/fit.ts";
import { curveOf } from "../kit/flow.tsx";
import type { Phases } from "../kit/phases.ts";
import { groupText, Pods } from "../kit/pod-group.tsx";
import { Badge, Pod } from "../kit/shapes.tsx";
import { INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { PodMark } from "../reading/marks.ts";
import { type Column, ICON_ROOM, type PartRow, STATUS, TEXT_OVERHANG, TITLE } from "./layout.ts";
import type { AppMark } from "./model.ts";

interface Props {
  readonly column: Column;
  /** Its Pods at the moment shown. */
  readonly pods: readonly PodMark[];
  readonly phases: Phases;
}

export function appText(app: AppMark): string {
  if (app.role === "wanted") return groupText(app);
  if (app.role === "misplaced") return pathsPictureText.misplaced();
  if (app.role === "misnamed") return pathsPictureText.misnamed();
  return app.isGood ? pathsPictureText.gone() : pathsPictureText.mustGo();
}

/** A smaller Pod has a smaller badge. */
const BADGE_RADIUS = 24;
const ICON_SIZE = 44;
const ICON_MARGIN = 10;
const SPINE_GAP = 7;
const ICON_SCALE_MAX = 1.25;

/** A workload is a frame around its Pods, and its parts are wired to it. */
export function AppColumn({ column, pods, phases }: Props): ReactNode {
  const { app, frame, middle, grid, rows, complaint, room } = column;
  const { kind, name, role, isGood } = app;
  const isGone = role === "absent" && pods.length === 0;
  const isFramed = kind === undefined ? app.wantedPods > 1 : kind !== "Pod";
  const isRunning =
    role === "wanted" && app.pods.length === app.wantedPods && app.pods.every(({ state }) => state === "ready");
  const corner = { x: middle.x + grid.width / 2 - grid.radius / 5, y: middle.y - grid.height / 2 + grid.radius / 3 };
  return (
    <>
      {rows.map((row, index) => (
        <Wire
          key={index}
          points={wireOf(column, row, isFramed)}
          ink={INK.edge}
          width={1.5}
          isDashed={row.part.value === ""}
        />
      ))}
      {isFramed ? (
        <rect
          {...frame}
          rx={12}
          className="sheet-tint"
          stroke="currentColor"
          strokeWidth={1.5}
          strokeDasharray={kind === undefined ? "4 5" : undefined}
        />
      ) : null}
      <Text
        x={middle.x}
        y={frame.y + TITLE / 2}
        font="bold"
        text={[`${kind ?? ""} ${name}`.trim(), name]}
        room={isFramed ? frame.width : room}
      />
      {isGone ? (
        <Pod {...middle} radius={grid.radius} look="dashed" color={INK.edge} />
      ) : (
        <Pods pods={pods} grid={grid} {...middle} />
      )}
      <Badge
        {...corner}
        kind={isGood ? "check" : "trash"}
        color={isGood ? INK.good : INK.bad}
        scale={role === "wanted" ? 0 : phases.result * Math.min(1, grid.radius / BADGE_RADIUS)}
      />
      <Text
        x={middle.x}
        y={frame.y + frame.height - STATUS / 2}
        ink={isGood || isRunning ? INK.good : INK.bad}
        opacity={phases.result}
        text={[appText(app), appText(app).replace(/^replicas: /, "")]}
        room={isFramed ? frame.width : room}
      />
      <Bubble
        x={middle.x - room / 2}
        y={frame.y + frame.height}
        width={room}
        lines={complaint}
        tipX={middle.x}
        opacity={phases.ring}
      />
      {rows.map((row, index) => (
        <g key={index}>
          <PartIcon
            part={row.part}
            {...iconOf(row)}
            scale={Math.min(ICON_SCALE_MAX, row.height / ICON_SIZE)}
            result={phases.result}
          />
          <PartText
            part={row.part}
            x={row.x + iconRoomOf(row)}
            y={iconOf(row).y}
            width={row.width - iconRoomOf(row) + TEXT_OVERHANG}
            linesMax={Math.floor(row.height / LINE)}
            anchor="start"
          />
        </g>
      ))}
    </>
  );
}

/** A low row has a small icon, which leaves more room for the text. */
function iconRoomOf({ height }: PartRow): number {
  return Math.min(ICON_ROOM, height + ICON_MARGIN);
}

function iconOf(row: PartRow): Point {
  return { x: row.x + iconRoomOf(row) / 2 - 1, y: row.y + row.height / 2 };
}

function wireOf({ frame, middle, grid, isWide }: Column, row: PartRow, isFramed: boolean): readonly Point[] {
  const icon = iconOf(row);
  const reach = isFramed ? frame.width / 2 : grid.radius * 0.85;
  if (isWide) return [...curveOf({ x: middle.x + reach, y: middle.y }, { x: row.x, y: icon.y }), icon];
  const spineX = row.x - SPINE_GAP;
  const top =
    spineX > middle.x - reach
      ? [{ x: spineX, y: middle.y }]
      : [
          { x: middle.x - reach, y: middle.y },
          { x: spineX, y: middle.y },
        ];
  return [...top, { x: spineX, y: icon.y }, icon];
}
