import { editorOf, type World } from "@workbook/engine";
import type { OpenEditor } from "../protocol/session.ts";

/** A cheap filter for lines that may open an editor. */
const MAY_EDIT = /(?:^|[\s;&|])(?:vi|vim|nano) |\b(?:kubectl|k) .*\bedit\b/;

/** The text that a line opens in the learner's editor, or undefined when it opens none. */
export function editingOf(world: World, line: string): OpenEditor | undefined {
  const opened = MAY_EDIT.test(line) ? editorOf(world, line) : undefined;
  return opened === undefined ? undefined : { ...opened, line };
}
