import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Chip } from "../shapes/chip.tsx";
import { Pill } from "./parts.tsx";
import { Text } from "../shapes/text.tsx";

const PLACE = { x: 0, y: 0, text: "198.51.100.7" };

test.each([
  ["text", (room: number) => <Text {...PLACE} room={room} />],
  ["pill", (room: number) => <Pill {...PLACE} room={room} />],
  ["chip", (room: number) => <Chip {...PLACE} widthMax={room} />],
])("a %s is condensed if it nearly fits, and shortened otherwise", (_, labelIn) => {
  const condensed = /textLength="([\d.]+)"[^>]*>198\.51\.100\.7</.exec(renderToStaticMarkup(labelIn(72)));
  expect(Number(condensed?.[1])).toBeLessThan(72);
  expect(renderToStaticMarkup(labelIn(50))).toContain("…");
  expect(renderToStaticMarkup(labelIn(100))).not.toContain("textLength");
});
