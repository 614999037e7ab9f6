import { type ComponentProps, createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Drawing } from "./drawing.tsx";

test("a threshold that no failure exceeds gets one tick", () => {
  const data = { length: 600_000, actual: [], measured: [], threshold: 0.05, window: 60_000, failures: [], alerts: [] };
  const props = { data, share: 1 } as unknown as ComponentProps<typeof Drawing>;
  expect(renderToStaticMarkup(createElement(Drawing, props)).match(/>5%</g)).toHaveLength(1);
});
