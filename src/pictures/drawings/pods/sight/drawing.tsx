// A process looks at its node. Each namespace is a wall in one line of sight.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { type Box, interpolate, type Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { Beam, Icon, Named, Wall } from "../../kit/shapes/icons.tsx";
import { during, mix } from "../../kit/layout/motion.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { grown } from "../../kit/layout/seats.ts";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { INK, Label, Switch } from "../../kit/shapes/strokes.tsx";
import type { SightOptions, SightPicture } from "./reader.ts";

type Props = DrawingProps<SightPicture, SightOptions>;

/** The rows take turns within this part of the run. The two parts of a look count from the start of its turn. */
const TURNS = { first: 0.16, spread: 0.75 };
const LOOK = { approach: [0, 0.1], reach: [0.09, 0.2] } as const;
const HEIGHT = 336;
const NODE_NAME = { x: 12, y: 318 };
const EYE = { x: 64, narrowX: 36, y: 176, scale: 1.05, gearScale: 1.8, gearDegrees: 180, nameDrop: 46 };
/** All but its height count from its middle. */
const ROW = { height: 106, title: -48, wall: -36, beam: 2, icon: -8, name: 23 };
/** A beam turns horizontal at its bend. The shares are of the width. */
const BEAM = { bendShare: 0.28, spread: 36, endInset: 10 };
const WALL = { share: 0.45, width: 24, height: 76, clickMargin: 10, noteOverhang: 6 };
const THINGS = { afterWall: 42, endInset: 2 };
/** With less room before the wall, the process's own thing has only its name. */
const LONG_LABEL_FROM = 116;

export function Drawing(props: Props): ReactNode {
  return <Sheet height={HEIGHT}>{(width) => <Scene {...props} width={width} />}</Sheet>;
}

function Scene({ data, options, share, settings, onSet, width }: Props & { readonly width: number }): ReactNode {
  const eye = { x: width < NARROW ? EYE.narrowX : EYE.x, y: EYE.y };
  return (
    <>
      <NodeTray x={1} y={1} width={width - 2} height={HEIGHT - 2} />
      <Label {...NODE_NAME} anchor="start" font="bold">
        {options.node}
      </Label>
      {options.rows.map((row, index, { length }) => {
        const y = eye.y + (index - (length - 1) / 2) * ROW.height;
        const time = share - (TURNS.first + (index * TURNS.spread) / length);
        const wall = { x: width * WALL.share, y: y + ROW.wall, width: WALL.width, height: WALL.height };
        const isRaised = settings?.[row.control ?? ""] === true;
        return (
          <g key={row.label}>
            <LineOfSight row={row} sight={data[index]} eye={eye} wall={wall} y={y} width={width} time={time} />
            <Switch {...grown(wall, WALL.clickMargin, 0)} control={row.control} value={!isRaised} onSet={onSet} />
          </g>
        );
      })}
      <Named name="process">
        <Icon kind="process" {...eye} scale={EYE.gearScale} degrees={share * EYE.gearDegrees} />
        <Icon kind="eye" {...eye} look="outline" scale={EYE.scale} />
        <Label x={eye.x} y={eye.y + EYE.nameDrop} font="bold">
          {placesText.theProcess()}
        </Label>
      </Named>
    </>
  );
}

interface LineProps {
  readonly row: SightOptions["rows"][number];
  readonly sight: SightPicture[number] | undefined;
  readonly eye: Point;
  readonly wall: Box;
  readonly y: number;
  readonly width: number;
  /** The share of the run since its turn began. */
  readonly time: number;
}

function LineOfSight({ row: { label, note, icon }, sight, eye, wall, y, width, time }: LineProps): ReactNode {
  if (sight === undefined) return null;
  const { things, isSeen, own } = sight;
  const bend = { x: width * BEAM.bendShare, y: y + ROW.beam };
  const approach = during(time, ...LOOK.approach);
  const litUntil = mix(bend.x, isSeen ? width - BEAM.endInset : wall.x, during(time, ...LOOK.reach));
  const ownX = (bend.x + wall.x) / 2;
  const behindWall = (share: number): number => mix(wall.x + THINGS.afterWall, width - THINGS.endInset, share);
  const title = { y: y + ROW.title, font: "bold" } as const;
  return (
    <>
      <Beam from={eye} to={interpolate(eye, bend, approach)} spread={BEAM.spread * approach} />
      <path
        d={`M${bend.x} ${bend.y - BEAM.spread}H${litUntil}v${2 * BEAM.spread}H${bend.x}Z`}
        className="sheet-light"
      />
      {note === undefined ? null : <Wall {...wall} share={isSeen ? 0 : 1} />}
      {isSeen ? null : (
        <Label x={bend.x - WALL.noteOverhang} {...title} anchor="start" ink="var(--sheet-blue)">
          {note}
        </Label>
      )}
      {isSeen || width >= NARROW ? (
        <Label x={behindWall(0.5)} {...title} ink={isSeen ? INK.plain : INK.quiet}>
          {label}
        </Label>
      ) : null}
      {own === undefined ? null : (
        <Named name="process">
          <Icon kind={icon} x={ownX} y={y + ROW.icon} />
          <Label x={ownX} y={y + ROW.name} ink={INK.plain}>
            {wall.x - bend.x < LONG_LABEL_FROM ? own : placesText.own({ name: own })}
          </Label>
        </Named>
      )}
      {things.map((thing, index) => {
        const x = behindWall((index + 0.5) / things.length);
        const isLit = litUntil > x;
        return (
          <g key={thing} color={isLit ? INK.plain : INK.quiet}>
            <Icon
              kind={icon}
              x={x}
              y={y + ROW.icon}
              ink={isLit ? INK.cable : INK.edge}
              look={isLit ? "solid" : "outline"}
            />
            <Label x={x} y={y + ROW.name}>
              {thing}
            </Label>
          </g>
        );
      })}
    </>
  );
}
