/** Whether a file of the simulated laptop is not text. A byte that is not UTF-8 is held as a lone surrogate. */
export function isBinary(content: string): boolean {
  return !content.isWellFormed() || content.includes("\0");
}
