import type { Translation } from "../../text/translation.ts";
import { examTextIn } from "./text/catalog.ts";

/** The time spent on a task or a paper. */
export function durationText(seconds: number, translation?: Translation): string {
  const examText = examTextIn(translation);
  return examText.duration({ minutes: Math.floor(seconds / 60), seconds: seconds % 60 });
}
