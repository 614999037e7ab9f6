// What the bakery sells. A missing one is a dashed outline, and a burnt one smokes.
import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import type { Order } from "./model.ts";

const GOODS = {
  bread: {
    fill: "#e9ab52",
    outline: "M-17 12Q-21 12-21 5C-21-15 21-15 21 5Q21 12 17 12Z",
    detail: "M-8-4l-4 7M2-5l-4 8M12-3l-4 6",
  },
  cake: {
    fill: "#f7b3c8",
    outline: "M-17 12V-3q0-5 5-5h24q5 0 5 5V12ZM0-16a4 4 0 1 0 .01 0Z",
    detail: "M-17 0q4.25 6 8.5 0q4.25 6 8.5 0q4.25 6 8.5 0q4.25 6 8.5 0",
  },
  coffee: {
    fill: "#f3e3c8",
    outline: "M-14-7H10V3q0 9-9 9h-6q-9 0-9-9Z",
    detail: "M10-4c10-1 10 11 0 10M-14-3H10M-6-11q-2-3 1-6M2-11q-2-3 1-6",
  },
};
const CRUST = "#96602a";
const CHARCOAL = "#2b2523";
const SMOKE = "M-10-12q-4-3 0-6t0-6M0-14q-4-3 0-6t0-6M10-12q-4-3 0-6t0-6";

export function Goods({ good, quality, scale = 1, ...center }: Order & Point & { readonly scale?: number }): ReactNode {
  const { fill, outline, detail } = GOODS[good];
  const look = {
    fresh: { fill, stroke: CRUST },
    burnt: { fill: CHARCOAL, stroke: INK.edge },
    missing: { fill: INK.paper, stroke: INK.quiet, strokeDasharray: "3 3.5" },
  }[quality];
  return (
    <g transform={placeAt(center, scale)} strokeWidth={1.6} {...look}>
      <path d={outline} />
      <path d={quality === "burnt" ? detail + SMOKE : detail} fill="none" />
    </g>
  );
}
