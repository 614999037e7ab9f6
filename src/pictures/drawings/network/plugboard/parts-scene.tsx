// The handle gives a Pod the parts of its network, one after another, and the ping gets further with each.
import type { ReactNode } from "react";
import { podPartsText } from "../../../text/pod-parts.ts";
import { plugboardText } from "../../../text/plugboard.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { LINE, wrap } from "../../kit/layout/fit.ts";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { layOut } from "./layout.ts";
import type { NetworkPart, Plugboard } from "./model.ts";
import { Nodes } from "./nodes.tsx";
import { PartPlaces } from "./parts.tsx";
import { Losses, Pings } from "./pings.tsx";
import { Pods } from "./pods.tsx";

/** The handle counts how many of these the Pod has. */
const PARTS: readonly NetworkPart[] = ["veth", "address", "gateway"];
const RAIL = { above: 46, nameDrop: 19, gap: 4 };
const WIDE = { linesMax: 1, prefix: "+ " };
const PHONE = { linesMax: 2, prefix: "" };
const VERDICT = { inset: 12, drop: 22 };

export function PartsScene(props: HandleProps<Plugboard>): ReactNode {
  const { data, size, handle } = props;
  const { linesMax, prefix } = size.width < NARROW ? PHONE : WIDE;
  const y = size.height - RAIL.nameDrop - (linesMax + 1) * LINE;
  // With `earlier`, it is laid out as the other figures are, without a level's shelf and words.
  const board = { ...data, earlier: [] };
  const layout = layOut(board, { ...size, height: y - RAIL.above });
  const scene = { board, layout };
  const seat = layout.seats.find(({ side }) => side === "home");
  const names = [podPartsText.nothing(), ...PARTS.map((part) => prefix + plugboardText[`part.${part}`]())];
  const pitch = size.width / names.length;
  const xOf = (count: number): number => (count + 0.5) * pitch;
  return (
    <HandleSheet {...props} rail={{ y, xOf, names, text: podPartsText.knob(), stemTo: y - RAIL.above / 2 }}>
      <Nodes {...scene} />
      <Pods {...scene} isPinging={false} />
      {seat && <PartPlaces {...scene} seat={seat} settings={undefined} />}
      <Pings {...scene} share={1} repeats />
      <Losses {...scene} />
      <HandleVerdict
        handle={handle}
        x={VERDICT.inset}
        y={layout.rows.link + VERDICT.drop}
        room={layout.trays.home.width - VERDICT.inset}
      />
      {handle.stops.map(({ value, text, tone = "wait" }) => (
        <g key={value}>
          <Text x={xOf(value)} y={y + RAIL.nameDrop} text={names[value] ?? ""} room={pitch} font="bold" />
          {wrap(text, pitch - RAIL.gap, linesMax).map((line, index) => (
            <Label key={index} x={xOf(value)} y={y + RAIL.nameDrop + (index + 1) * LINE} ink={INK[tone]}>
              {line}
            </Label>
          ))}
        </g>
      ))}
    </HandleSheet>
  );
}
