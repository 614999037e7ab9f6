// Converts the worker's drawing of a test run into the picture that the page keeps.
import type { CheckedDrawing } from "../../../../runtime/protocol/lab-picture.ts";
import type { ResultPicture } from "../grade/state.ts";

/**
 * `key` identifies the request that the worker has answered, and `clueCount` is how many hints and outputs the learner
 * had seen by then. Both tell later whether the picture is out of date.
 */
export function toPicture(key: string, reply: CheckedDrawing | undefined, clueCount: number): ResultPicture {
  if (reply === undefined || reply.kind === "error") return { key, clueCount, error: reply?.message };
  // A run that has passed is drawn twice: before the learner's repair, and after it.
  const drawing = reply.kind === "passed" ? reply.after : reply.drawing;
  const before = reply.kind === "passed" ? reply.before : undefined;
  return { key, clueCount, run: { clip: { kind: "picture", drawing }, before } };
}
