import { needsMoreInput } from "@workbook/engine";

/** For the page's terminal, `workbook shell` and `commands.sh` alike: whether a shell would run this, or ask for another line. */
export function isComplete(text: string): boolean {
  return !needsMoreInput(text);
}
