// The inside of a Pod. Its containers are rooms, and the ports and volumes below them belong to the Pod.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { DrawingProps } from "../../contract.ts";
import { fit } from "../../kit/layout/fit.ts";
import { Icon, Named } from "../../kit/shapes/icons.tsx";
import { during } from "../../kit/layout/motion.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { INK, Label, sceneAt } from "../../kit/shapes/strokes.tsx";
import { PodFrame, titlePlaceOf } from "../bakery/pod-frame.tsx";
import { Volumes, WatchedFiles } from "./files.tsx";
import { HEIGHT, layOutRooms, type RoomsFrame, ROWS, STEP } from "./layout.ts";
import { PodPorts } from "./ports.tsx";
import type { Room, RoomsScene } from "./reader.ts";
import { StartOrder } from "./start-order.tsx";

const SWAP = { fadeOut: [0.15, 0.45], fadeIn: [0.55, 0.85], shift: 14 } as const;
const GEAR = { scale: 1.25, degrees: 540, badgeX: 18, badgeY: ROWS.icon - 12 };
const WORD_GAP = 8;
const TITLE_MARGIN = 4;

type Props = DrawingProps<readonly RoomsScene[]>;
type RoomProps = RoomsFrame & { readonly room: Room };

export function Drawing(props: Props): ReactNode {
  return <Sheet height={HEIGHT}>{(width) => <Rooms {...props} width={width} />}</Sheet>;
}

function Rooms({ data: scenes, share, width }: Props & { readonly width: number }): ReactNode {
  const [first] = scenes;
  const { before, scene: next, step } = sceneAt(scenes, share);
  if (first === undefined || before === undefined || next === undefined) return null;
  const isReplaced = before.uid !== next.uid;
  const restarted = before.rooms
    .filter(({ state, restarts }, index) => state === "running" && restarts !== next.rooms[index]?.restarts)
    .map(({ name }) => name);
  const isFadingOut = (isReplaced || restarted.length > 0) && step < STEP.middle;
  const scene = isFadingOut ? before : next;
  const frame = { ...layOutRooms(scene, width), first, before, scene, step, share };
  const uses = scenes.flatMap(({ ports }) => ports);
  const hasOrder = scene.rooms.some(({ role }) => role !== "app");
  return (
    <g {...(isReplaced && swapAt(step))}>
      <PodFrame {...frame.outline} />
      <Heading {...frame} />
      {hasOrder && uses.length === 0 && <StartOrder {...frame} />}
      <PodPorts uses={uses} frame={frame} />
      <Volumes {...frame} />
      {scene.rooms.map((room) => (
        <g key={room.name} {...(restarted.includes(room.name) && swapAt(step))}>
          <Container {...frame} room={room} />
        </g>
      ))}
    </g>
  );
}

/** What is replaced sinks and fades out in the first half of a change, and its successor then fades in from above. */
function swapAt(step: number): { readonly opacity: number; readonly transform: string } {
  const opacity = 1 - during(step, ...SWAP.fadeOut) + during(step, ...SWAP.fadeIn);
  const shift = step < STEP.middle ? SWAP.shift : -SWAP.shift;
  return { opacity, transform: `translate(0 ${(1 - opacity) * shift})` };
}

function Heading({ first, scene, outline }: RoomsFrame): ReactNode {
  const isNew = first.uid !== scene.uid;
  return (
    <Label {...titlePlaceOf(outline)}>
      <tspan className="drawing-bold">{isNew ? placesText.newPod() : `Pod ${scene.name}`}</tspan>
      {isNew && first.ip !== scene.ip && (
        <tspan dx={WORD_GAP} fill={INK.bad} textDecoration="line-through">
          {first.ip}
        </tspan>
      )}
      <tspan dx={WORD_GAP} fill={INK.quiet}>
        {scene.ip}
      </tspan>
    </Label>
  );
}

function Container(props: RoomProps): ReactNode {
  const { room, share, roomWidth, xOf } = props;
  const x = xOf(room.name);
  const state = shownState(props);
  const isRunning = state === "running" || state === "unready";
  const hasExited = state === "crashed" || state === "completed";
  const idleInk = state === "crashed" ? INK.bad : INK.quiet;
  return (
    <Named name={room.name}>
      <g color={isRunning ? undefined : idleInk}>
        <rect
          className="sheet-tint"
          x={x - roomWidth / 2}
          y={ROWS.top}
          width={roomWidth}
          height={ROWS.bottom - ROWS.top}
          rx={8}
          stroke="currentColor"
          strokeOpacity={0.5}
          strokeDasharray={state === "waiting" ? "3 5" : undefined}
          fillOpacity={state === "waiting" ? 0 : 1}
        />
        <Label x={x} y={ROWS.title} font="bold">
          {fit([titleOf(room), room.name], roomWidth - TITLE_MARGIN, "sans", "large")}
        </Label>
        {room.files.length > 0 ? (
          <WatchedFiles {...props} />
        ) : (
          <>
            <Icon
              kind="process"
              x={x}
              y={ROWS.icon}
              scale={GEAR.scale}
              look={isRunning ? "solid" : "outline"}
              degrees={isRunning ? share * GEAR.degrees : 0}
            />
            <Label x={x} y={ROWS.note}>
              {placesText[state]()}
            </Label>
            {hasExited && <ResultBadge x={x + GEAR.badgeX} y={GEAR.badgeY} isGood={state === "completed"} />}
          </>
        )}
      </g>
    </Named>
  );
}

/** A container changes once the wires have arrived. One that completes does so at once, because the next waits for it. */
function shownState({ room, before, step }: RoomProps): Room["state"] {
  if (step >= STEP.connected || room.state === "completed") return room.state;
  return (before.rooms.find(({ name }) => name === room.name) ?? room).state;
}

function titleOf({ name, role, restarts }: Room): string {
  if (restarts > 0) return placesText.restarted({ name, count: restarts });
  return role === "app" ? placesText.container({ name }) : `${name} (${role})`;
}
