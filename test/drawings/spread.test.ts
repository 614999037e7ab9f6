import { expect, test } from "vitest";
import type { SpreadPicture } from "../../src/pictures/drawings/traffic/spread/spread.ts";
import { play } from "./play.ts";
import { CONNECTION_EACH, PROXY_BEFORE_SERVICE } from "./spread-specs.ts";

test("each request is drawn to the Pod that responded", () => {
  const { pictures, commands } = play(CONNECTION_EACH);
  const { requests } = pictures[0] as SpreadPicture;
  expect(requests.map(({ server }) => server)).toEqual(commands[0]!.output.match(/(?<=Hostname: ).*/g));
  expect(new Set(requests.map(({ connection }) => connection)).size).toBe(12);
});

test("a proxy in front of a Service spreads the requests of one connection", () => {
  expect(play(PROXY_BEFORE_SERVICE).values).toMatchObject({ connections: 1, servers: 3, failed: 0 });
});
