// Where the parts of a chain go, with or without the EndpointSlice to its left.
import { NARROW } from "../../kit/canvas/canvas.tsx";

export interface ChainLayout {
  readonly width: number;
  readonly height: number;
  /** The width of the EndpointSlice, and the left edge and width of the rules. */
  readonly slice: number;
  readonly left: number;
  readonly rule: number;
  /** The horizontal positions of the falling connections, the Pods, their piles and their counts. */
  readonly trunk: number;
  readonly pod: number;
  readonly pile: number;
  readonly count: number;
  readonly pileColumns: number;
  readonly pilePitch: number;
  /** Where the connections enter. */
  readonly entryY: number;
  readonly yOf: (row: number) => number;
}

export const RULE_HEIGHT = 34;

const ALONE = { height: 316, slice: 0, left: 0, pileColumns: 10, entryY: 12, yOf: (row: number) => 66 + 72 * row };
const BESIDE = { height: 346, entryY: 74, yOf: (row: number) => 116 + 64 * row };

type Placing = "alone" | "beside";

const LAYOUTS: Readonly<Record<Placing, Readonly<Record<"wide" | "phone", ChainLayout>>>> = {
  alone: {
    wide: { ...ALONE, width: 500, rule: 170, trunk: 42, pod: 280, pile: 322, pilePitch: 12, count: 454 },
    phone: { ...ALONE, width: 330, rule: 132, trunk: 28, pod: 176, pile: 208, pilePitch: 10, count: 310 },
  },
  beside: {
    wide: {
      ...BESIDE,
      width: 680,
      slice: 140,
      left: 220,
      rule: 160,
      trunk: 250,
      pod: 460,
      pile: 502,
      pileColumns: 10,
      pilePitch: 12,
      count: 634,
    },
    phone: {
      ...BESIDE,
      width: 330,
      slice: 100,
      left: 110,
      rule: 116,
      trunk: 126,
      pod: 254,
      pile: 282,
      pileColumns: 3,
      pilePitch: 9.5,
      count: 311,
    },
  },
};

export function layOutChain(width: number, placing: Placing): ChainLayout {
  const { wide, phone } = LAYOUTS[placing];
  return width < Math.max(NARROW, wide.width) ? phone : wide;
}
