// An offer is a line that the page has left at the prompt, such as a level's first command or an example. Until the
// learner edits it, another command takes its place instead of being appended to it.

/** A range of a line. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

// oxlint-disable-next-line no-control-regex
const OFFER_KEY = /^\x1b\[900;(\d+);(\d+)~$/;

/** Makes the line an offer, and selects a part of it. It is a key, so that it waits its turn while a command runs. */
export function offerKey(line: string, { start, end }: Span = { start: line.length, end: line.length }): string {
  return `\x1b[900;${start};${end}~`;
}

/** What an `offerKey` selects. Undefined for any other key. */
export function selectionOf(key: string): Span | undefined {
  const [, start, end] = OFFER_KEY.exec(key) ?? [];
  return start === undefined ? undefined : { start: Number(start), end: Number(end) };
}

/** A pasted command, or a paste of several lines. */
const COMMANDS = /^\s*(?:kubectl|etcdctl|helm|flux|git|ssh|sh|curl|cat|sleep) |^[^\r\n]+[\r\n]+\w/;

/** Whether typed or pasted text begins another command. `before` is the part of the offer that it would follow. */
export function replacesOffer(before: string, input: string): boolean {
  const wouldJoinWords = /[\w'"]$/.test(before) && /^[a-z]/i.test(input);
  return wouldJoinWords || (COMMANDS.test(input) && !/(?:--|[;&|]) $/.test(before));
}
