// A process looks at its node. Each namespace is a wall in one line of sight.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import { interpolate } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { NARROW } from "../kit/canvas.tsx";
import { Beam, Icon, Named, Wall } from "../kit/icons.tsx";
import { during, mix } from "../kit/motion.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { INK, Label, Switch } from "../kit/strokes.tsx";
import type { SightOptions, SightPicture } from "./reader.ts";

/** The rows take turns within this part of the run. The two parts of a look count from the start of its turn. */
const TURNS = { first: 0.16, spread: 0.75 } as const;
const LOOK = { approach: [0, 0.1], reach: [0.09, 0.2] } as const;
const HEIGHT = 336;
const ROW_HEIGHT = 106;
/** Where a line of sight turns horizontal, and where its wall stands, as shares of the width. */
const COLUMNS = { bend: 0.28, wall: 0.45 } as const;
/** From the middle of a row. */
const OFFSETS = { title: -48, wall: -36, beam: 2, icon: -8, name: 23 } as const;
const BEAM_SPREAD = 36;
/** With less room before the wall, the process's own thing has only its name. */
const LONG_LABEL_FROM = 116;

export function Drawing({
  data,
  options,
  share,
  settings,
  onSet,
}: DrawingProps<SightPicture, SightOptions>): ReactNode {
  const draw = (width: number): ReactNode => {
    const eye = { x: width < NARROW ? 36 : 64, y: HEIGHT / 2 + 8 };
    const isNarrow = width < NARROW;
    const bend = width * COLUMNS.bend;
    const wallX = width * COLUMNS.wall;
    const middle = (wallX + 40 + width) / 2;
    return (
      <>
        <NodeTray x={1} y={1} width={width - 2} height={HEIGHT - 2} />
        <Label x={12} y={HEIGHT - 18} anchor="start" font="bold">
          {options.node}
        </Label>
        {options.rows.map(({ label, note, control, icon }, index) => {
          const { things = [], isSeen = false, own } = data[index] ?? {};
          const y = eye.y + (index - (data.length - 1) / 2) * ROW_HEIGHT;
          const start = TURNS.first + (index * TURNS.spread) / data.length;
          const approach = during(share - start, ...LOOK.approach);
          const reach = mix(bend, isSeen ? width - 10 : wallX, during(share - start, ...LOOK.reach));
          const wall = { x: wallX, y: y + OFFSETS.wall, width: 24, height: 76 };
          const corner = { x: bend, y: y + OFFSETS.beam };
          const beam = `M${bend} ${corner.y - BEAM_SPREAD}H${reach}v${2 * BEAM_SPREAD}H${bend}Z`;
          const title = { y: y + OFFSETS.title, font: "bold" } as const;
          return (
            <g key={label}>
              <Beam from={eye} to={interpolate(eye, corner, approach)} spread={BEAM_SPREAD * approach} />
              <path d={beam} className="sheet-light" />
              {note === undefined ? null : <Wall {...wall} share={isSeen ? 0 : 1} />}
              <Label x={bend - 6} {...title} anchor="start" ink="var(--sheet-blue)" opacity={isSeen ? 0 : 1}>
                {note}
              </Label>
              <Label x={middle} {...title} ink={isSeen ? INK.plain : INK.quiet} opacity={Number(isSeen || !isNarrow)}>
                {label}
              </Label>
              {own === undefined ? null : (
                <Named name="process">
                  <Icon kind={icon} x={(bend + wallX) / 2} y={y + OFFSETS.icon} />
                  <Label x={(bend + wallX) / 2} y={y + OFFSETS.name} ink={INK.plain}>
                    {wallX - bend < LONG_LABEL_FROM ? own : placesText.own({ name: own })}
                  </Label>
                </Named>
              )}
              {things.map((thing, place) => {
                const x = middle + ((place - (things.length - 1) / 2) * (width - wallX - 44)) / things.length;
                const isLit = reach > x;
                return (
                  <g key={thing} color={isLit ? INK.plain : INK.quiet}>
                    <Icon
                      kind={icon}
                      x={x}
                      y={y + OFFSETS.icon}
                      ink={isLit ? INK.cable : INK.edge}
                      look={isLit ? "solid" : "outline"}
                    />
                    <Label x={x} y={y + OFFSETS.name}>
                      {thing}
                    </Label>
                  </g>
                );
              })}
              <Switch
                {...wall}
                x={wallX - 10}
                width={44}
                control={control}
                value={settings?.[control ?? ""] !== true}
                onSet={onSet}
              />
            </g>
          );
        })}
        <Named name="process">
          <Icon kind="process" {...eye} scale={1.8} degrees={share * 180} />
          <Icon kind="eye" {...eye} look="outline" scale={1.05} />
          <Label x={eye.x} y={eye.y + 46} font="bold">
            {placesText.theProcess()}
          </Label>
        </Named>
      </>
    );
  };
  return <Sheet height={HEIGHT}>{draw}</Sheet>;
}
