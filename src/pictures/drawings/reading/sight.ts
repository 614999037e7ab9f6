// A fact that the learner must find is covered until a command has printed it, or a hint has given it.
// A reader lists the clues that would tell the fact, and one of them is enough.
import type { Sighting } from "../../../runtime/protocol/lab-picture.ts";

/** A kind of sighting. A string in `shows` or `lacks` counts only as a whole word, so `80` is not found in `8080`. */
export interface Clue {
  readonly command: RegExp;
  /** All of these are in the output. */
  readonly shows?: readonly (string | RegExp)[];
  /** An absence is shown by a listing without this. */
  readonly lacks?: string | RegExp;
}

/** Whether the learner has seen any of the clues. */
export type Sight = (clues: readonly Clue[]) => boolean;

/** A "?" in a drawing. */
export interface Cover {
  /** The command that it offers, which must not name the cause. */
  readonly uncoveredBy: string;
}

export const SEES_ALL: Sight = () => true;

/** A lab's hints lead up to this one, which gives the answer. */
const ANSWER_HINT = 3;

export function createSight(seen: readonly Sighting[]): Sight {
  if (seen.filter(({ command }) => command === "").length >= ANSWER_HINT) return SEES_ALL;
  const looks = seen.filter(isAboutCluster);
  return (clues) => clues.some((clue) => looks.some((sighting) => isMatch(clue, sighting)));
}

/** Undefined once the fact is uncovered. */
export function coverOf(hasSeen: Sight, command: string, clues: readonly Clue[]): Cover | undefined {
  return hasSeen(clues) ? undefined : { uncoveredBy: command };
}

/** Whether a drawing's content has a `Cover` at any depth. */
export function hasCover(content: unknown): boolean {
  return countCovers(content).size > 0;
}

/** How many covers in a drawing's content offer each command. */
export function countCovers(content: unknown): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  JSON.stringify(content, (key, value: unknown) => {
    if (key === "uncoveredBy" && typeof value === "string") counts.set(value, (counts.get(value) ?? 0) + 1);
    return value;
  });
  return counts;
}

const ECHO = /\b(?:echo|printf)\b(?:"[^"$]*"|'[^'$]*'|[^;|&\n$"'])*/g;
const MANUAL = /\s--help\b|^man\s|\bexplain\s|^history\b|--dry-run=client/;

/** What the learner has only echoed, or read in a manual, says nothing about the cluster. */
function isAboutCluster({ command, output }: Sighting): boolean {
  const echoed = command.match(ECHO)?.join(" ") ?? "";
  const isOnlyEcho = echoed !== "" && output.split(/\s+/).every((word) => echoed.includes(word));
  return !isOnlyEcho && !MANUAL.test(command);
}

const REFUSAL =
  /^(?:error:|Error from server|The connection to|Unable to connect|ssh:|usage:|NAME:\n[^]*\nUSAGE:|.*(?:: (?:command )?not found|not simulated))/i;

function isMatch({ command, shows = [], lacks }: Clue, sighting: Sighting): boolean {
  if (!command.test(sighting.command)) return false;
  if (shows.length === 0 && REFUSAL.test(sighting.output)) return false;
  const isPrinted = (text: string | RegExp): boolean =>
    (typeof text === "string" ? wordPattern(text) : text).test(sighting.output);
  return shows.every(isPrinted) && (lacks === undefined || !isPrinted(lacks));
}

export function wordPattern(text: string): RegExp {
  const escaped = text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`).replaceAll(" ", String.raw`\s+`);
  return new RegExp(String.raw`(?<!\w)${escaped}(?!\w)`);
}
