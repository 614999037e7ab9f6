// The inside of a Pod. Its containers are rooms, and the ports and volumes below them belong to the Pod.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import type { DrawingProps } from "../contract.ts";
import { NARROW } from "../kit/canvas.tsx";
import { Icon, Named, PodOutline, Wall } from "../kit/icons.tsx";
import { horizontal } from "../kit/lines.ts";
import { during } from "../kit/motion.ts";
import { ResultBadge } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { INK, Label, leadingPart, sceneAt, Wire } from "../kit/strokes.tsx";
import { fit } from "../kit/fit.ts";
import type { Room, RoomsScene } from "./reader.ts";

const HEIGHT = 256;
const POD_WIDTH_MAX = 520;
const ROWS = { top: 46, icon: 100, note: 133, bottom: 148, floor: 196, floorLabel: 231 } as const;
const TEXT_ROWS = { heading: 30, title: ROWS.top + 17, port: ROWS.floor + 23 } as const;
const SOCKET = { y: ROWS.floor - 6, pitch: 66, refusalGap: 30 } as const;
const ORDER = { y: ROWS.floor - 18, labelGap: 32, badgeGap: 22 } as const;

/** Shares of one change between two scenes. */
const STEP = {
  middle: 0.5,
  fadeOut: [0.15, 0.45],
  fadeIn: [0.55, 0.85],
  connected: 0.7,
  written: 0.05,
  sink: [0.15, 0.5],
  rise: [0.6, 0.95],
} as const;
/** Shares of the whole run, in which the verdicts appear. */
const VERDICTS = { files: [0.85, 0.9], order: [0.88, 0.92] } as const;
/** A wall opens while the kubelet covers this share of its way to the next container. */
const WALL_OPENS = 0.4;
const SWAP_SHIFT = 14;
const GEAR_DEGREES = 540;

interface Stage {
  readonly first: RoomsScene;
  readonly before: RoomsScene;
  readonly scene: RoomsScene;
  readonly step: number;
  readonly share: number;
  readonly middle: number;
  readonly roomWidth: number;
  readonly centerOf: (container: string) => number;
}

export function Drawing({ data, share }: DrawingProps<readonly RoomsScene[]>): ReactNode {
  const draw = (width: number): ReactNode => {
    const [first] = data;
    const { before, scene: next, step } = sceneAt(data, share);
    if (first === undefined || before === undefined || next === undefined) return null;
    // What is replaced fades out in the first half of the change, and its successor fades in.
    const isReplaced = before.uid !== next.uid;
    const isRestarted = (index: number): boolean =>
      before.rooms[index]?.state === "running" && before.rooms[index].restarts !== next.rooms[index]?.restarts;
    const isSwap = isReplaced || next.rooms.some((_, index) => isRestarted(index));
    const scene = isSwap && step < STEP.middle ? before : next;
    const presence = 1 - during(step, ...STEP.fadeOut) + during(step, ...STEP.fadeIn);
    const swap = {
      opacity: presence,
      transform: `translate(0 ${(1 - presence) * (step < STEP.middle ? SWAP_SHIFT : -SWAP_SHIFT)})`,
    };
    const podWidth = Math.min(POD_WIDTH_MAX, width - 4);
    const left = (width - podWidth) / 2;
    const pitch = (podWidth - 12) / scene.rooms.length;
    const centerOf = (container: string): number =>
      left + 6 + pitch * (scene.rooms.findIndex(({ name }) => name === container) + 0.5);
    const stage = {
      first,
      before,
      scene,
      step,
      share,
      centerOf,
      middle: width / 2,
      roomWidth: pitch - (width < NARROW ? 6 : 16),
    };
    const hasOrder = scene.rooms.some(({ role }) => role !== "app");
    const ports = [...new Set(data.flatMap((each) => each.ports.map(({ port }) => port)))];
    return (
      <g {...(isReplaced ? swap : {})}>
        <PodOutline x={left} y={2} width={podWidth} height={HEIGHT - 4} />
        <Heading stage={stage} />
        {hasOrder && ports.length === 0 ? <StartOrder stage={stage} /> : null}
        {ports.map((port) => (
          <Port key={port} port={port} scenes={data} stage={stage} />
        ))}
        <Volume stage={stage} />
        {scene.rooms.map((room, index) => (
          <g key={room.name} {...(isRestarted(index) ? swap : {})}>
            <Container room={room} stage={stage} />
          </g>
        ))}
      </g>
    );
  };
  return <Sheet height={HEIGHT}>{draw}</Sheet>;
}

function Heading({ stage: { first, scene, middle } }: { readonly stage: Stage }): ReactNode {
  const isNew = first.uid !== scene.uid;
  return (
    <Label x={middle} y={TEXT_ROWS.heading}>
      <tspan className="drawing-bold">{isNew ? placesText.newPod() : `Pod ${scene.name}`}</tspan>
      {isNew && first.ip !== scene.ip ? (
        <tspan dx={8} fill={INK.bad} textDecoration="line-through">
          {first.ip}
        </tspan>
      ) : null}
      <tspan dx={8} fill={INK.quiet}>
        {scene.ip}
      </tspan>
    </Label>
  );
}

interface RoomProps {
  readonly room: Room;
  readonly stage: Stage;
}

function Container({ room, stage }: RoomProps): ReactNode {
  const { before, step, share, roomWidth, centerOf } = stage;
  const x = centerOf(room.name);
  const { state } =
    step < STEP.connected && room.state !== "completed"
      ? (before.rooms.find((each) => each.name === room.name) ?? room)
      : room;
  const isRunning = state === "running" || state === "unready";
  const idleInk = state === "crashed" ? INK.bad : INK.quiet;
  const name = room.role === "app" ? room.name : `${room.name} (${room.role})`;
  const title = room.restarts === 0 ? name : placesText.restarted({ name: room.name, count: room.restarts });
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
        <Label x={x} y={TEXT_ROWS.title} font="bold">
          {fit([title, room.name], roomWidth - 4, "sans", "large")}
        </Label>
        {room.files.length > 0 ? (
          <Files room={room} stage={stage} />
        ) : (
          <>
            <Icon
              kind="process"
              x={x}
              y={ROWS.icon}
              scale={1.25}
              look={isRunning ? "solid" : "outline"}
              degrees={isRunning ? share * GEAR_DEGREES : 0}
            />
            <Label x={x} y={ROWS.note}>
              {placesText[state]()}
            </Label>
            {state === "crashed" || state === "completed" ? (
              <ResultBadge x={x + 18} y={ROWS.icon - 12} isGood={state === "completed"} />
            ) : null}
          </>
        )}
      </g>
    </Named>
  );
}

/** A socket, between the containers that ever reach for it. */
function Port({
  port,
  scenes,
  stage,
}: {
  readonly port: number;
  readonly scenes: readonly RoomsScene[];
  readonly stage: Stage;
}): ReactNode {
  const { before, scene, step, centerOf } = stage;
  const usesIn = ({ ports }: RoomsScene): RoomsScene["ports"] => ports.filter((use) => use.port === port);
  const users = [...new Set(scenes.flatMap(usesIn).map(({ container }) => container))];
  const siblings = [
    ...new Set(
      scenes.flatMap(({ ports }) => ports.filter(({ container }) => container === users[0]).map((use) => use.port)),
    ),
  ];
  const x =
    users.reduce((sum, user) => sum + centerOf(user), 0) / users.length +
    (siblings.indexOf(port) - (siblings.length - 1) / 2) * SOCKET.pitch;
  return (
    <>
      <Icon kind="port" x={x} y={SOCKET.y} scale={1.15} look="outline" ink={INK.edge} />
      <Label x={x} y={TEXT_ROWS.port} font="bold">
        {placesText.port({ port })}
      </Label>
      {usesIn(scene).map(({ container, isRefused }) => {
        const start = centerOf(container);
        const end = { x: x + (isRefused ? Math.sign(start - x) * SOCKET.refusalGap : 0), y: SOCKET.y };
        const reach = usesIn(before).some((use) => use.container === container) ? 1 : during(step, 0, STEP.connected);
        return (
          <Named key={container} name={container}>
            <Wire
              points={[{ x: start, y: ROWS.bottom }, { x: start, y: end.y }, end]}
              share={reach}
              width={4}
              isDashed={isRefused && reach === 1}
            />
            {reach === 1 && !isRefused ? <Icon kind="port" {...end} scale={1.15} /> : null}
            {reach === 1 && isRefused ? (
              <>
                <ResultBadge {...end} isGood={false} />
                <Label x={start} y={end.y + 18} ink={INK.bad}>
                  {placesText.taken()}
                </Label>
              </>
            ) : null}
          </Named>
        );
      })}
    </>
  );
}

/** The kubelet's way through the containers, and what it waits for at each. */
function StartOrder({ stage: { before, scene, step, centerOf, share } }: { readonly stage: Stage }): ReactNode {
  const { y } = ORDER;
  return scene.rooms.map(({ name, role, state }, index) => {
    const x = centerOf(name);
    const next = scene.rooms[index + 1];
    const points = horizontal(y, x, centerOf(next?.name ?? name));
    const reachOf = (at: number): number =>
      before.rooms[at]?.state === "waiting" ? during(step, 0, STEP.connected) : 1;
    const reach = next?.state === "waiting" ? 0 : reachOf(index + 1);
    const between = (x + centerOf(next?.name ?? name)) / 2;
    const isReached = state !== "waiting" && reachOf(index) === 1;
    return (
      <g key={name}>
        <Wire points={points} ink={INK.edge} isDashed />
        <Wire points={points} share={reach} ink={INK.good} width={4} />
        <circle cx={x} cy={y} r={12} fill={isReached ? INK.good : INK.quiet} />
        <Label x={x} y={y} ink={INK.paper} font="bold">
          {index + 1}
        </Label>
        {role === "app" ? null : (
          <>
            <Wall x={between - 9} y={y - 18} width={18} height={36} share={1 - during(reach, 0, WALL_OPENS)} />
            <Label x={between} y={y + ORDER.labelGap}>
              {role === "init"
                ? placesText.afterExit({ number: index + 1 })
                : placesText.afterStart({ number: index + 1 })}
            </Label>
            {isReached && reach === 0 ? (
              <ResultBadge x={between - ORDER.badgeGap} y={y} isGood={false} scale={during(share, ...VERDICTS.order)} />
            ) : null}
          </>
        )}
      </g>
    );
  });
}

function fileX({ room, stage }: RoomProps, index: number): number {
  return stage.centerOf(room.name) + (index - (room.files.length - 1) / 2) * Math.min(110, stage.roomWidth / 2);
}

function hasFile({ rooms }: RoomsScene, room: Room, index: number): boolean {
  return rooms.find(({ name }) => name === room.name)?.files[index]?.exists === true;
}

/** A new file appears at its writer, sinks into the volume, and rises to those that mount it read-only. */
function Files({ room, stage }: RoomProps): ReactNode {
  const { first, before, step, share, middle } = stage;
  return room.files.map(({ name, exists, volume, isReadOnly }, index) => {
    const x = fileX({ room, stage }, index);
    const isNew = exists && !hasFile(before, room, index);
    const way = [
      { x, y: ROWS.icon },
      { x, y: ROWS.floor },
      { x: middle, y: ROWS.floor },
    ];
    const travel = isReadOnly ? 1 - during(step, ...STEP.rise) : during(step, ...STEP.sink);
    const copy =
      isNew && volume !== undefined && travel > 0 && travel < 1 ? leadingPart(way, travel).at(-1) : undefined;
    const isShown = exists && (!isNew || step >= (isReadOnly ? STEP.rise[1] : STEP.written));
    return (
      <g key={name}>
        <Icon
          kind="file"
          x={x}
          y={ROWS.icon}
          scale={1.2}
          look={isShown ? "solid" : "dashed"}
          ink={isShown && volume !== undefined ? INK.cable : undefined}
        />
        <Label x={x} y={ROWS.note} isStruck={!exists && hasFile(first, room, index)}>
          {name}
        </Label>
        {copy === undefined ? null : <Icon kind="file" {...copy} ink={INK.cable} />}
        <ResultBadge x={x + 19} y={ROWS.icon - 10} isGood={exists} scale={during(share, ...VERDICTS.files)} />
      </g>
    );
  });
}

/** The volume that holds the watched files. */
function Volume({ stage }: { readonly stage: Stage }): ReactNode {
  const { before, scene, step, middle } = stage;
  const mounts = scene.rooms.flatMap((room) =>
    room.files.flatMap(({ volume, exists }, index) =>
      volume === undefined
        ? []
        : [
            {
              volume,
              x: fileX({ room, stage }, index),
              isStored: exists && (step >= STEP.middle || hasFile(before, room, index)),
            },
          ],
    ),
  );
  return mounts[0] === undefined ? null : (
    <g color={INK.cable}>
      {mounts.map(({ x }) => (
        <Wire
          key={x}
          points={[
            { x, y: ROWS.bottom },
            { x, y: ROWS.floor },
            { x: middle, y: ROWS.floor },
          ]}
          width={4}
        />
      ))}
      <Icon kind="disk" x={middle} y={ROWS.floor - 5} scale={1.2} look="outline" />
      {mounts.some(({ isStored }) => isStored) ? <Icon kind="file" x={middle} y={ROWS.floor + 3} scale={0.85} /> : null}
      <Label x={middle} y={ROWS.floorLabel}>
        {placesText.volume({ name: mounts[0].volume })}
      </Label>
    </g>
  );
}
