import { expect, test } from "vitest";
import { choosePlaying } from "./playing.ts";

const run = { playMillis: undefined, isRun: true, hasMoved: true, isDragging: false, isWinning: false };
const packet = { ...run, isRun: false, playMillis: 6400 };

test.each([
  ["an untouched run plays", { ...run, hasMoved: false }, "played", 3500],
  ["a move shows its outcome at once", run, "held", 0],
  ["a winning move plays its run quickly", { ...run, isWinning: true }, "played", 1600],
  ["a winning drag keeps its grip in place", { ...run, isWinning: true, isDragging: true }, "held", 0],
  ["a packet takes its time", packet, "played", 6400],
  ["a repaired packet arrives in under two seconds", { ...packet, isWinning: true }, "played", 1600],
  ["a short run is not stretched", { ...packet, playMillis: 1300, isWinning: true }, "played", 1300],
  ["a cluster only settles", { ...run, isRun: false, isWinning: true }, "live", 700],
])("%s", (_, scene, kind, millis) => {
  expect(choosePlaying(scene)).toEqual({ kind, millis });
});
