// Two containers with three walls between them. The left one tries each wall in turn.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import type { Side, WallsPicture } from "../../worker/explorable/places/walls.ts";
import { NARROW } from "../drawing/canvas.tsx";
import { during, mix, progress } from "../drawing/motion.ts";
import { ResultBadge } from "../drawing/shapes.tsx";
import type { PictureProps } from "../explorable/picture-props.ts";
import { Dot, INK, Label, PlacesCanvas, Switch, Wire } from "./canvas.tsx";
import { Beam, Icon, Named, PodOutline, Wall } from "./shapes.tsx";

const HEIGHT = 340;
const ROOM_TOP = 42;
const LANES_TOP = 72;
const LANE_HEIGHT = 78;
const WALL_WIDTH = 24;
const LANES = [
  { kind: "network", Lane: Network },
  { kind: "processes", Lane: Processes },
  { kind: "files", Lane: Files },
] as const;

interface Options {
  /** The switch that removes each wall. */
  readonly switches?: Readonly<Record<string, string>>;
}

export function Walls({ data, options, share, settings, onSet }: PictureProps<WallsPicture, Options>): ReactNode {
  const isOnePod = data.from.pod === data.to.pod;
  const draw = (width: number): ReactNode => {
    const middle = width / 2;
    const roomWidth = middle - (isOnePod ? 24 : 38);
    const podWidth = isOnePod ? width - 4 : middle - 18;
    const inset = width < NARROW ? 68 : width * 0.17;
    const pods = isOnePod ? [data.to] : [data.from, data.to];
    return (
      <>
        {pods.map(({ pod }, index) => (
          <g key={pod} transform={`translate(${index === 0 ? 2 : middle + 16})`}>
            <PodOutline x={0} y={2} width={podWidth} height={HEIGHT - 4} />
            <Label x={podWidth / 2} y={26} font="bold">{`Pod ${pod}`}</Label>
          </g>
        ))}
        <Room side={data.from} x={12} width={roomWidth} />
        <Room side={data.to} x={width - 12 - roomWidth} width={roomWidth} />
        {isOnePod ? (
          <Wall x={middle - WALL_WIDTH / 2} y={ROOM_TOP} width={WALL_WIDTH} height={LANES_TOP - ROOM_TOP} />
        ) : null}
        {LANES.map(({ kind, Lane }, index) => {
          const step = progress(share, 0.03 + index * 0.29, 0.32 + index * 0.29);
          const opening = data.open[kind] ? during(step, 0, 0.25) : 0;
          const wall = { x: middle - WALL_WIDTH / 2, y: -30, width: WALL_WIDTH, height: LANE_HEIGHT - 2 };
          const control = options.switches?.[kind];
          return (
            <g key={kind} transform={`translate(0 ${LANES_TOP + index * LANE_HEIGHT + 32})`}>
              <Wall {...wall} share={1 - opening} />
              <rect
                x={16}
                y={-28}
                width={width - 32}
                height={LANE_HEIGHT - 6}
                rx={10}
                fill={INK.paper}
                opacity={opening * 0.9}
              />
              <Lane
                data={data}
                left={inset}
                right={width - inset}
                middle={middle}
                stop={roomWidth}
                step={step}
                share={share}
              />
              <Label x={middle} y={32} font="bold" ink={INK.good} opacity={opening}>
                {placesText[kind]()}
              </Label>
              <Switch
                {...wall}
                x={middle - 22}
                width={44}
                control={control}
                value={settings?.[control ?? ""] !== true}
                onSet={onSet}
              />
            </g>
          );
        })}
      </>
    );
  };
  return <PlacesCanvas height={HEIGHT} draw={draw} />;
}

function Room({ side, x, width }: { readonly side: Side; readonly x: number; readonly width: number }): ReactNode {
  return (
    <Named name={side.container}>
      <rect
        className="places-tint"
        x={x}
        y={ROOM_TOP}
        width={width}
        height={LANES_TOP - ROOM_TOP + 3 * LANE_HEIGHT + 2}
        rx={8}
      />
      <Label x={x + width / 2} y={ROOM_TOP + 17} font="bold">
        {placesText.container({ name: side.container })}
      </Label>
    </Named>
  );
}

interface LaneProps {
  readonly data: WallsPicture;
  readonly left: number;
  readonly middle: number;
  readonly right: number;
  /** Where a wall stops the attempt. */
  readonly stop: number;
  readonly step: number;
  readonly share: number;
}

function Network({ data: { from, to, open }, left, right, stop, step }: LaneProps): ReactNode {
  const end = open.network ? right - 28 : stop;
  const way = {
    points: [
      { x: left, y: 0 },
      { x: end, y: 0 },
    ],
    share: during(step, 0.25, 0.85),
  };
  return (
    <>
      <Named name={to.container}>
        <Icon kind="port" x={right} y={0} scale={1.1} look={open.network && way.share === 1 ? "solid" : "outline"} />
        <Label x={right} y={32}>
          {placesText.port({ port: 80 })}
        </Label>
      </Named>
      <Named name={from.container}>
        <Wire {...way} width={4} />
        <Icon kind="program" x={left} y={0} />
        <Label x={left} y={32} font="code">
          wget localhost
        </Label>
        <Dot {...way} />
      </Named>
      <ResultBadge x={end} y={0} isGood={open.network} scale={during(step, 0.82, 0.92)} />
    </>
  );
}

function Processes({ data: { from, to, open }, left, right, stop, step, share }: LaneProps): ReactNode {
  const reach = mix(left, open.processes ? right + 30 : stop + 12, during(step, 0.25, 0.85));
  const own = mix(left, stop, 0.55);
  return (
    <>
      <Beam from={{ x: left, y: 0 }} to={{ x: reach, y: 0 }} spread={Math.min(24, (reach - left) / 3)} />
      <Named name={to.container}>
        <Icon
          kind="process"
          x={right}
          y={0}
          scale={1.1}
          degrees={share * 360}
          look={reach > right ? "solid" : "outline"}
        />
        <Label x={right} y={32}>
          {placesText.process({ name: to.process })}
        </Label>
      </Named>
      <Named name={from.container}>
        <Icon kind="eye" x={left} y={0} />
        <Label x={left} y={32} font="code">
          ps
        </Label>
        {stop - left < 120 ? null : (
          <>
            <Icon
              kind="process"
              x={own}
              y={0}
              scale={0.75}
              degrees={share * 360}
              look={reach > own ? "solid" : "outline"}
            />
            <Label x={own} y={32}>
              {from.process}
            </Label>
          </>
        )}
      </Named>
      <ResultBadge
        x={open.processes ? right - 28 : stop}
        y={0}
        isGood={open.processes}
        scale={during(step, 0.82, 0.92)}
      />
    </>
  );
}

function Files({ data: { from, to, open, path, file }, left, middle, right, stop, step }: LaneProps): ReactNode {
  const end = open.files ? right - 28 : stop;
  const way = {
    points: [
      { x: left, y: 0 },
      { x: end, y: 0 },
    ],
    share: during(step, 0.25, 0.85),
  };
  const own = mix(left, stop, 0.55);
  return (
    <>
      <Named name={to.container}>
        {to.hasVolume && !open.files ? <Icon kind="disk" x={right} y={-2} look="outline" /> : null}
        <Icon
          kind="file"
          x={right}
          y={0}
          scale={to.hasVolume && !open.files ? 0.8 : 1.1}
          look={open.files && way.share === 1 ? "solid" : "outline"}
        />
        <Label x={right} y={32}>
          {file}
        </Label>
      </Named>
      <Named name={from.container}>
        <Wire {...way} width={4} />
        <Icon kind="program" x={left} y={0} />
        <Label x={left} y={32} font="code">{`ls ${path}`}</Label>
        {open.files ? (
          <Icon kind="disk" x={middle} y={0} ink={INK.cable} scale={0.85 * during(step, 0.1, 0.3)} />
        ) : null}
        {from.hasVolume && !open.files ? <Icon kind="disk" x={own} y={0} look="outline" scale={0.6} /> : null}
        <Dot {...way} />
      </Named>
      <ResultBadge x={end} y={0} isGood={open.files} scale={during(step, 0.82, 0.92)} />
    </>
  );
}
