import { expect, test } from "vitest";
import type { ReachPicture } from "../../src/pictures/drawings/security/reach/reader.ts";
import { play, run, specs } from "./play.ts";

const marksOf = ({ reached }: ReachPicture): string =>
  reached.map((place) => place.map((isReached) => (isReached ? "x" : "-")).join("")).join(" ");

test.each([
  ["nothing", "xxx x xx xx"],
  ["node", "--- x xx xx"],
  ["token", "--- - xx xx"],
  ["network", "--- - -- xx"],
  ["kernel", "--- - -- --"],
])("closing up to %s leaves %s within reach, and the shop serves", (closed, marks) => {
  const picture = run("shrink-the-reach", { closed }).pictures[0] as ReachPicture;
  expect([marksOf(picture), picture.isServing]).toEqual([marks, true]);
});

test.each([
  ["path", "--x"],
  ["pids", "-xx"],
  ["user", "---"],
  ["all", "xxx"],
])("the setting %s exposes %s of the node", (setting, marks) => {
  expect(marksOf(run("ways-to-the-node", { setting }).pictures[0] as ReachPicture)).toBe(marks);
});

test.each([
  ["shop", "no-such-program", "cannot try"],
  ["shop", "unshare -r true", "not simulated"],
  ["absent", "true", "cannot enter"],
])("an attempt in %s that cannot run (%s) is not drawn as refused", (deployment, command, message) => {
  const places = [{ label: "Node", targets: [{ label: "test", icon: "file", command }] }];
  const spec = { ...specs.get("ways-to-the-node")!, pictures: [{ view: "reach", deployment, places }] };
  expect(() => play(spec)).toThrow(message);
});
