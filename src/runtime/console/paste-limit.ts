/** The longest text that can be pasted. It matches the longest command that `workbook grade` reads. */
export const PASTE_MAX = 65_536;
