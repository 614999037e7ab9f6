// Two containers with a wall between them, plugged into their Pod's network. The left one sends a request, and then looks around.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import { type Box, interpolate, type Point } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { NARROW } from "../kit/canvas.tsx";
import { Beam, Icon, Named, PodOutline, Wall } from "../kit/icons.tsx";
import { during, mix, progress } from "../kit/motion.ts";
import { ResultBadge } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { INK, Label, Switch } from "../kit/strokes.tsx";
import { widthOf } from "../kit/fit.ts";
import type { Side, WallsPicture } from "./reader.ts";
import { Network, SOCKET } from "./socket.tsx";

const HEIGHT = 410;
const ROWS = {
  title: 25,
  top: 46,
  name: 70,
  process: 110,
  wallJoint: 152,
  viewer: 152,
  file: 196,
  floor: 250,
} as const;
const WALL_WIDTH = 26;
const WALL_GAP = 4;
const ROOM_MARGIN = 12;
const POD_GAP = 12;
/** From an icon's middle to its label. */
const LABEL_DROP = 33;
const BEAM_SPREAD = 24;
/** Half the width of a shared volume. */
const VOLUME_REACH = 41;
/** Where a command stands on its beam, as a share of the way to the wall. */
const LABEL_SHARE = 0.56;
const TAB = { padding: 7, height: 20, processes: 50, files: 246 } as const;
/** The shares of the run in which each attempt is made. */
const TURNS = { network: [0.03, 0.45], processes: [0.48, 0.68], files: [0.7, 0.9] } as const;
/** The share of an attempt after which its result shows. */
const RESULT_FROM = 0.85;

type Kind = keyof WallsPicture["open"];

interface Options {
  /** The switch that shares each of the three. */
  readonly switches?: Readonly<Partial<Record<Kind, string>>>;
}

interface Stage {
  readonly data: WallsPicture;
  readonly share: number;
  readonly middle: number;
  readonly rooms: Readonly<Record<"from" | "to", Box>>;
  readonly viewer: Point;
  /** The horizontal position of the server's process and file. */
  readonly targetX: number;
}

export function Drawing({ data, options, share, settings, onSet }: DrawingProps<WallsPicture, Options>): ReactNode {
  const isOnePod = data.from.pod === data.to.pod;
  const draw = (width: number): ReactNode => {
    const middle = width / 2;
    const podWidth = isOnePod ? width - 4 : middle - 2 - POD_GAP / 2;
    const roomWidth = middle - ROOM_MARGIN - (isOnePod ? WALL_WIDTH / 2 : POD_GAP / 2 + WALL_WIDTH * 0.8);
    const room = { y: ROWS.top, width: roomWidth, height: ROWS.floor - ROWS.top };
    const rooms = { from: { ...room, x: ROOM_MARGIN }, to: { ...room, x: width - ROOM_MARGIN - roomWidth } };
    const inset = width < NARROW ? 44 : width * 0.12;
    const targetX = width - Math.max(inset, 68);
    const stage = { data, share, middle, rooms, viewer: { x: inset, y: ROWS.viewer }, targetX };
    const areas: Readonly<Record<Kind, Box>> = {
      network: { x: middle - SOCKET.width / 2, y: SOCKET.top, width: SOCKET.width, height: SOCKET.height },
      processes: { x: middle - WALL_WIDTH, y: ROWS.top, width: 2 * WALL_WIDTH, height: ROWS.wallJoint - ROWS.top },
      files: { x: middle - WALL_WIDTH, y: ROWS.wallJoint, width: 2 * WALL_WIDTH, height: ROWS.floor - ROWS.wallJoint },
    };
    return (
      <>
        {(isOnePod ? [data.to] : [data.from, data.to]).map(({ pod }, index) => (
          <g key={pod} transform={`translate(${index === 0 ? 2 : middle + POD_GAP / 2})`}>
            <PodOutline x={0} y={2} width={podWidth} height={HEIGHT - 4} />
            <Label x={podWidth / 2} y={ROWS.title}>
              Pod <tspan className="drawing-bold drawing-code">{pod}</tspan>
            </Label>
          </g>
        ))}
        <Room side={data.from} box={rooms.from} />
        <Room side={data.to} box={rooms.to} />
        <Network
          data={data}
          width={width}
          clientX={inset}
          serverX={width - inset}
          floor={ROWS.floor}
          step={progress(share, ...TURNS.network)}
        />
        <Partition {...stage} />
        {isOnePod ? <WallTabs {...stage} /> : null}
        <Processes {...stage} />
        <Files {...stage} />
        <Named name={data.from.container}>
          <Icon kind="program" {...stage.viewer} scale={1.4} />
        </Named>
        {(["network", "processes", "files"] as const).map((kind) => {
          const control = options.switches?.[kind];
          const value = settings?.[control ?? ""] !== true;
          return <Switch key={kind} {...areas[kind]} control={control} value={value} onSet={onSet} />;
        })}
      </>
    );
  };
  return <Sheet height={HEIGHT}>{draw}</Sheet>;
}

function Room({ side, box }: { readonly side: Side; readonly box: Box }): ReactNode {
  return (
    <Named name={side.container}>
      <rect className="sheet-tint" {...box} rx={8} stroke="currentColor" strokeOpacity={0.4} />
      <Label x={box.x + box.width / 2} y={ROWS.name} font="bold">
        {placesText.container({ name: side.container })}
      </Label>
    </Named>
  );
}

/** Its upper half hides processes. The lower half always stays, because a volume is only an opening in it. */
function Partition({ data, middle, rooms }: Stage): ReactNode {
  const isOnePod = data.from.pod === data.to.pod;
  const width = isOnePod ? WALL_WIDTH : WALL_WIDTH / 2;
  const lefts = isOnePod ? [middle - width / 2] : [rooms.from.x + rooms.from.width, rooms.to.x - width];
  return lefts.map((x) => (
    <g key={x}>
      <Wall
        x={x}
        y={ROWS.top}
        width={width}
        height={ROWS.wallJoint - ROWS.top - WALL_GAP}
        share={Number(!data.open.processes)}
      />
      <Wall x={x} y={ROWS.wallJoint} width={width} height={ROWS.floor - ROWS.wallJoint} />
    </g>
  ));
}

/** They say what each half of the wall hides, and that it can be clicked. */
function WallTabs({ middle }: Stage): ReactNode {
  return (["processes", "files"] as const).map((kind) => {
    const text = placesText[`wall.${kind}`]();
    const width = widthOf(text, "sans", "large") + 2 * TAB.padding;
    const { height } = TAB;
    return (
      <g key={kind} color={INK.act}>
        <rect
          x={middle - width / 2}
          y={TAB[kind] - height / 2}
          width={width}
          height={height}
          rx={height / 2}
          fill={INK.paper}
          stroke="currentColor"
        />
        <Label x={middle} y={TAB[kind]}>
          {text}
        </Label>
      </g>
    );
  });
}

interface LookProps {
  readonly stage: Stage;
  readonly kind: "processes" | "files";
  readonly target: Point;
  readonly command: string;
}

/** A command's view, which reaches its target or ends at the wall. */
function Look({ stage: { data, share, viewer, rooms }, kind, target, command }: LookProps): ReactNode {
  const isOpen = data.open[kind];
  const step = progress(share, TURNS[kind][0], TURNS[kind][1]);
  const wallX = rooms.from.x + rooms.from.width;
  const end = isOpen ? target : { x: wallX, y: target.y };
  const labelX = Math.min(
    mix(viewer.x, wallX, LABEL_SHARE),
    target.x - VOLUME_REACH - widthOf(command, "code", "large") / 2,
  );
  const reach = during(step, 0, RESULT_FROM);

  return (
    <>
      <Beam from={viewer} to={interpolate(viewer, end, reach)} spread={BEAM_SPREAD * reach} />
      <Label
        x={labelX}
        y={mix(viewer.y, target.y, isOpen ? (labelX - viewer.x) / (target.x - viewer.x) : LABEL_SHARE)}
        font="code"
        opacity={Number(step > 0)}
      >
        {command}
      </Label>
      {isOpen ? null : <ResultBadge {...end} isGood={false} scale={during(step, RESULT_FROM, 1)} />}
    </>
  );
}

function hasFound({ data, share }: Stage, kind: Kind): boolean {
  return data.open[kind] && progress(share, TURNS[kind][0], TURNS[kind][1]) > RESULT_FROM;
}

function Processes(stage: Stage): ReactNode {
  const { data, share, targetX } = stage;
  const target = { x: targetX, y: ROWS.process };
  const isFound = hasFound(stage, "processes");
  return (
    <>
      <Look stage={stage} kind="processes" target={target} command="ps" />
      <Named name={data.to.container}>
        <Icon kind="process" {...target} scale={1.3} degrees={share * 360} look={isFound ? "solid" : "outline"} />
        <Label x={target.x} y={target.y + LABEL_DROP}>
          {placesText.process({ name: data.to.process })}
        </Label>
      </Named>
      <ResultBadge x={target.x + 26} y={target.y - 12} isGood scale={Number(isFound)} />
    </>
  );
}

/** A shared volume sits in the wall, and holds the file. */
function Files(stage: Stage): ReactNode {
  const { data, middle, targetX, viewer } = stage;
  const { from, to, open, path, file } = data;
  const target = { x: open.files ? middle : targetX, y: ROWS.file };
  const isFound = hasFound(stage, "files");
  const volume = { kind: "disk", y: ROWS.file, look: "outline", ink: INK.cable } as const;
  return (
    <>
      <Look stage={stage} kind="files" target={target} command={`ls ${path}`} />
      {from.hasVolume && !open.files ? <Icon {...volume} x={viewer.x} y={ROWS.floor - 30} scale={0.7} /> : null}
      {to.hasVolume ? <Icon {...volume} x={target.x} scale={open.files ? 1.5 : 1.05} /> : null}
      <Named name={to.container}>
        <Icon
          kind="file"
          x={target.x}
          y={target.y + (to.hasVolume ? 8 : 0)}
          scale={to.hasVolume ? 0.85 : 1.3}
          look={isFound ? "solid" : "outline"}
        />
        <Label
          x={open.files ? middle + 46 : target.x}
          y={target.y + (open.files ? 9 : LABEL_DROP + 2)}
          anchor={open.files ? "start" : "middle"}
        >
          {file}
        </Label>
      </Named>
      <Label x={middle + 46} y={target.y - 9} anchor="start" font="bold" ink={INK.cable} opacity={Number(open.files)}>
        {placesText.files()}
      </Label>
      <ResultBadge x={target.x + 32} y={target.y - 28} isGood scale={Number(isFound)} />
    </>
  );
}
