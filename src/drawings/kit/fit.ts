// Fits text of 12 px in the site's own font. It rests on text-fit.ts, whose widths also allow for the 13 px of a wide
// figure, and for the fallback font in which a page's HTML may first appear.
import { fitText, type Font, textWidth } from "./text-fit.ts";

/** The height of a line. */
export const LINE = 15;
/** About 12 to 13. A Chinese character is 12 px wide in every font. */
const LATIN_SCALE = 0.93;

function scaleOf(text: string): number {
  return /^[ -~…→]*$/.test(text) ? LATIN_SCALE : 1;
}

export function widthOf(text: string, font?: Font): number {
  return textWidth(text, font) * scaleOf(text);
}

/** The first wording that fits, or else a part of the last. */
export function fit(wordings: readonly string[], width: number, font?: Font): string {
  const last = wordings.at(-1) ?? "";
  return wordings.find((text) => widthOf(text, font) <= width) ?? fitText([last], width / scaleOf(last), font);
}

const WORD = /[\u3000-\uffff]\s*|[^\s\u3000-\uffff]+\s*/g;
/** After the punctuation in a name, and before a capital as in `CrashLoopBackOff`. */
const JOINT = /(?<=\w[_./:=-])(?=\w)|(?<=[a-z])(?=[A-Z])/;

/** Breaks a text between words or Chinese characters, and a name that is too long at its joints. The last line is shortened if the rest does not fit. */
export function wrap(text: string, width: number, linesMax: number, font?: Font): readonly string[] {
  const fits = (line: string): boolean => widthOf(line.trim(), font) <= width;
  const pieces = (text.match(WORD) ?? []).flatMap((word) => (fits(word) ? word : word.split(JOINT)));
  const lines: string[] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    if (last === undefined || (lines.length < linesMax && !fits(last + piece))) lines.push(piece);
    else lines[lines.length - 1] = last + piece;
  }
  return lines.map((line) => fit([line.trim()], width, font));
}
