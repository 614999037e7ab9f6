// How long each container takes until it asks for its port.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import { clamp } from "../../../views/geometry.ts";
import { Grip, Knob, knobWidth } from "../../kit/controls/grip.tsx";
import { Named } from "../../kit/shapes/icons.tsx";
import { sliderOf } from "../../kit/controls/slider.ts";
import { Cable, Label, Wire } from "../../kit/shapes/strokes.tsx";
import type { BakeryPartProps } from "./layout.ts";
import { CONTAINER_NAMES } from "./model.ts";

const SECONDS_MAX = 5;
const MARGIN = 24;

export function Race({ data, stage: { heads, room, shelfY: y }, handles }: BakeryPartProps): ReactNode {
  const length = room - 2 * MARGIN;
  return CONTAINER_NAMES.map((side) => {
    const slider = side === "baker" ? sliderOf(handles, "start") : undefined;
    const seconds = slider?.value ?? data[side].startSeconds;
    const start = { x: heads[side].x - length / 2, y };
    const end = { x: start.x + length * clamp(seconds / SECONDS_MAX, 0, 1), y };
    return (
      <Named key={side} name={data[side].name}>
        <Cable points={[start, { x: start.x + length, y }]} width={10} />
        <Wire points={[start, end]} width={10} />
        <Label x={heads[side].x} y={y + 23}>
          {bakeryText.startsAfter({ seconds })}
        </Label>
        {slider === undefined ? null : (
          <Grip slider={slider} axis="x" {...end} valueAt={(x) => ((x - start.x) / length) * SECONDS_MAX}>
            <Knob x={-knobWidth("") / 2} y={0} axis="x" />
          </Grip>
        )}
      </Named>
    );
  });
}
