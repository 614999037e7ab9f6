import { expect, test } from "vitest";
import { LINE, widthOf } from "../../pictures/drawings/kit/layout/fit.ts";
import { framesOf, heightOf, type Replay } from "./diagram-layout.ts";

const diagram = {
  tiers: [{ tier: "worker", namespace: "imaging" }],
  places: [{ part: "worker", column: 0, row: 1, from: "api" }],
} as unknown as Replay["diagram"];

test.each([320, 460, 640])("at %i px, a namespace's whole label fits a frame of one column", (width) => {
  const { lines, box, label } = framesOf({ diagram, width })[0]!;
  expect(lines.join(" ")).toBe("namespace imaging");
  for (const line of lines) expect(widthOf(line)).toBeLessThan(box.width);
  expect(label.y + (lines.length - 0.5) * LINE).toBeLessThan(heightOf({ diagram, width }));
});
