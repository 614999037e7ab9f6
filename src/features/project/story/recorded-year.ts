// The year of the book's reference. It takes a minute to play, so test/tea-shop/year.slow.test.ts records it and keeps it current.
import type { YearSample } from "@workbook/labs";
import recording from "./recorded-year.json" with { type: "json" };
import type { YearOrigin, YearSide } from "../../../kinds/project/year-protocol.ts";

/** The first complete shop, and the finished one. */
export const RECORDED_YEAR = recording as unknown as readonly [YearSide, YearSide];

/** Undefined if this side has to be played. Only the book's project has a public reference. */
export function recordedSamplesOf({ source, stage }: YearOrigin): readonly YearSample[] | undefined {
  return RECORDED_YEAR.find((side) => side.source === source && side.stage === stage)?.samples;
}
