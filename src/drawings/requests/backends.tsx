import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { Point } from "../../views/geometry.ts";
import { PartIcon, PartText } from "../kit/app-part.tsx";
import { Chip, type Tone } from "../kit/chip.tsx";
import { fit, LINE } from "../kit/fit.ts";
import { Wall } from "../kit/icons.tsx";
import { horizontal } from "../kit/lines.ts";
import { Barrier, Colored, colorOf } from "../kit/marks.tsx";
import { keep, MARGIN } from "../kit/phases.ts";
import { type Grid, Pods } from "../kit/pod-group.tsx";
import { INK, Label, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { type Layout, NAME, TAG } from "./layout.ts";
import type { Backend } from "./model.ts";
import { isFault, type SceneProps, socketsOf } from "./scene-props.ts";
import { stateText } from "./words.ts";

const WALL = { width: 14, height: 36, gap: 9 };

/** The middle of a backend's Pods, which begin at their socket. */
export function middleOf({ columns }: Layout, gridWidth: number): number {
  return columns.pods.x + gridWidth / 2;
}

/** The middle and the greatest width of the texts below a backend. */
export function captionOf(
  layout: Layout,
  gridWidth: number,
): {
  readonly x: number;
  readonly room: number;
} {
  const { sockets, pods, parts } = layout.columns;
  const [middle, right] = [middleOf(layout, gridWidth), pods.x + pods.width];
  if (parts.width > 0) return { x: middle, room: 2 * (right - middle) + 3 * MARGIN };
  const x = Math.min(middle, (sockets.x + right) / 2 - MARGIN);
  return { x, room: 2 * (right - x + MARGIN) };
}

/** Pods have their socket in front of them, and their labels below them. */
export function Backends(props: SceneProps): ReactNode {
  const { data, layout } = props;
  const { sockets, pods } = layout.columns;
  const names = data.backends.map(({ name }) => name);
  const right = pods.x + pods.width;
  return layout.backends.map(({ item: backend, y, grid }) => {
    const { name } = backend;
    const { isGood, isGone, width, halfHeight } = lookOf(backend, grid);
    const middle = middleOf(layout, width);
    const { x: textX, room } = captionOf(layout, width);
    const tags = sockets.width === 0 ? [] : tagsOf(backend, props);
    const ports = sockets.width === 0 ? [] : socketsOf(backend, layout);
    return (
      <Colored key={name} index={colorOf(name, names)}>
        <Wire points={horizontal(y, sockets.x, pods.x + grid.radius / 2)} width={ports.length === 1 ? 2 : 0} />
        {backend.pods.length > 1 ? (
          <path d={trayOf(middle, y, grid)} className="sheet-tint" stroke="currentColor" strokeOpacity={0.5} />
        ) : null}
        <Pods pods={backend.pods} grid={grid} x={middle} y={y} />
        {isGone ? <Gone x={middle} y={y} layout={layout} wasInUse={!isGood} /> : null}
        {ports.map(({ port, offset }) => (
          <Chip key={port} x={sockets.x} y={y + offset} text={data.hidesDetails ? ":?" : `:${port}`} anchor="start" />
        ))}
        <Text x={middle} y={y - halfHeight - NAME / 2} font="bold" text={name} room={2 * (right - middle) + NAME} />
        {isGood ? null : (
          <Label x={textX} y={y + halfHeight + 0.6 * TAG} ink={INK.bad}>
            {hasRoomBelow(layout, y + halfHeight) ? fit([stateText(backend)], room) : ""}
          </Label>
        )}
        {tags.slice(isGood ? 0 : 1).map(({ text, tone }, index) => (
          <Chip
            key={text}
            x={textX}
            y={y + grid.height / 2 + (index + (isGood ? 0.6 : 1.6)) * TAG}
            text={backend.labels.includes(text) ? text : pathsPictureText.lacks({ label: text })}
            tone={tone}
            widthMax={room}
            isTag
            isDashed={!backend.labels.includes(text)}
          />
        ))}
        {backend.admits === undefined ? null : (
          <Policy
            x={sockets.x - WALL.width - 2}
            y={y}
            isClosed={isFault(layout, name, "policy") && layout.culprit?.mustFail === false}
          />
        )}
        {layout.columns.parts.width === 0 ? null : (
          <Parts {...props} backend={backend} fromX={middle + grid.width / 2} y={y} />
        )}
      </Colored>
    );
  });
}

/** Whether a line of text fits between a backend that ends at `bottom` and the name of the next one. */
function hasRoomBelow({ backends, columns }: Layout, bottom: number): boolean {
  const tops = backends.filter(({ y }) => y > bottom).map(({ y, grid }) => y - grid.height / 2 - NAME / 2);
  return columns.sockets.width > 0 && tops.every((top) => top - (bottom + 0.6 * TAG) >= TEXT_HEIGHT);
}

const TEXT_HEIGHT = 12;
const GONE = { width: 72, height: 24 };

interface BackendLook {
  readonly isGood: boolean;
  readonly isGone: boolean;
  readonly width: number;
  readonly halfHeight: number;
}

function lookOf({ isGood, wasStoppedInUse = false, pods, wantedPods }: Backend, grid: Grid): BackendLook {
  const isGone = pods.length === 0 && wantedPods === 0;
  const { width, height } = isGone ? GONE : grid;
  return { isGood: isGood && !wasStoppedInUse, isGone, width, halfHeight: height / 2 };
}

interface GoneProps extends Point {
  readonly layout: Layout;
  readonly wasInUse: boolean;
}

/** An application that no longer exists, and the requests that were still on their way to it. */
function Gone({ x, y, layout, wasInUse }: GoneProps): ReactNode {
  const { services } = layout.columns;
  const [left, from] = [x - GONE.width / 2, { x: services.x + services.width, y: layout.services[0]?.y ?? y }];
  const bend = (from.x + left) / 2;
  const ink = wasInUse ? INK.bad : INK.quiet;
  return (
    <g fill="none" stroke={ink} strokeDasharray="4 4">
      <rect x={left} y={y - GONE.height / 2} {...GONE} rx={TRAY_CORNER} />
      {wasInUse ? (
        <path d={`M${from.x} ${from.y}C${bend} ${from.y} ${bend} ${y} ${left} ${y}`} strokeWidth={2.5} />
      ) : null}
      <g stroke="none">
        <Label x={x} y={y} ink={ink}>
          {pathsPictureText.deleted()}
        </Label>
      </g>
    </g>
  );
}

const TRAY_CORNER = 8;

function trayOf(x: number, y: number, { width, height }: Grid): string {
  const across = width - 2 * TRAY_CORNER + 2;
  const down = height - 2 * TRAY_CORNER;
  const corner = (dx: number, dy: number): string =>
    `a${TRAY_CORNER} ${TRAY_CORNER} 0 0 1 ${dx * TRAY_CORNER} ${dy * TRAY_CORNER}`;
  return `M${x - across / 2} ${y - height / 2}h${across}${corner(1, 1)}v${down}${corner(-1, 1)}h${-across}${corner(-1, -1)}v${-down}${corner(1, -1)}Z`;
}

/** A label is dark if a selector asks for it. Those that a selector is about come first. */
function tagsOf(
  { name, labels }: Backend,
  { data, layout }: SceneProps,
): readonly { readonly text: string; readonly tone: Tone }[] {
  if (data.hidesDetails) return [];
  const selected = data.services
    .filter(({ links }) => links.some(({ backend }) => backend === name))
    .flatMap(({ selector }) => selector);
  const suspect = data.services.find((service) => isFault(layout, service.name, "selector", "strays"));
  const keys = (suspect === undefined ? data.services : [suspect])
    .flatMap(({ selector }) => selector)
    .map((pair) => keyOf(pair));
  const isStray = suspect !== undefined && !(name in (layout.culprit?.wanted ?? {}));
  const toneOf = (pair: string): Tone => (isStray && suspect.selector.includes(pair) ? "bad" : "dark");
  const lacked = isStray
    ? []
    : (suspect?.selector ?? []).filter((pair) => !labels.some((label) => keyOf(label) === keyOf(pair)));
  const shown =
    layout.tagsMax > 0 ||
    (suspect !== undefined && !isStray && (layout.backends.length === 1 || layout.routers.length > 1))
      ? keep([...lacked, ...labels], layout.tagsMax, (pair) => Number(keys.includes(keyOf(pair))))
      : [];
  return shown.map((text) => {
    if (lacked.includes(text)) return { text, tone: "bad" };
    return { text, tone: selected.includes(text) ? toneOf(text) : "plain" };
  });
}

function keyOf(label: string): string {
  return label.replace(/=.*/, "");
}

function Policy({ x, y, isClosed }: { readonly x: number; readonly y: number; readonly isClosed: boolean }): ReactNode {
  return (
    <>
      <Wall x={x} y={y - WALL.gap - WALL.height} width={WALL.width} height={WALL.height} />
      <Wall x={x} y={y + WALL.gap} width={WALL.width} height={WALL.height} />
      {isClosed ? (
        <Barrier x={x + WALL.width / 2} y={y - WALL.gap - 3} length={3 * WALL.gap} degrees={0} ink={INK.bad} />
      ) : null}
    </>
  );
}

const PART_TEXT_OFFSET = 42;

function Parts({
  layout,
  phases,
  backend,
  fromX,
  y,
}: SceneProps & { readonly backend: Backend; readonly fromX: number; readonly y: number }): ReactNode {
  const { x, width } = layout.columns.parts;
  const [part] = keep(backend.parts, 1, ({ state }) => Number(state === "wrong"));
  const icon = { x: x + width / 2, y };
  const linesMax = layout.tagsMax + 1;
  return part === undefined ? null : (
    <>
      <Wire points={[{ x: fromX, y }, icon]} ink={INK.edge} width={1.5} isDashed={part.value === ""} />
      <PartIcon part={part} {...icon} scale={1} result={phases.result} />
      <PartText
        part={part}
        x={icon.x}
        y={y + PART_TEXT_OFFSET - ((3 - linesMax) * LINE) / 2}
        width={width}
        linesMax={linesMax}
        anchor="middle"
      />
    </>
  );
}
