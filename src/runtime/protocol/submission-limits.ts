// The limits of a submission. `workbook grade` refuses what is beyond them, and the page warns before that.

/** How many commands `commands.sh` may have, as `countCommands` counts them. */
export const COMMANDS_MAX = 2000;

/** The largest `commands.sh` of a download, which also has a copy of each edited file. */
export const SCRIPT_BYTES_MAX: number = 8 * 1024 * 1024;

/** How many documents one YAML file may hold. */
export const DOCUMENTS_MAX = 1000;

/** Whether a line is a pause as `commandLines` records it. */
export function isRecordedPause(line: string): boolean {
  return /^sleep \d+\.\d{1,3}$/.test(line);
}

/** The pause before a command is a part of that command. */
export function countCommands(lines: readonly string[]): number {
  return lines.filter((line, index) => isCounted(line, lines[index - 1])).length;
}

export function isCounted(line: string, previous: string = ""): boolean {
  return !isRecordedPause(line) || isRecordedPause(previous);
}
