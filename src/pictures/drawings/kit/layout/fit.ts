// Measures, shortens and wraps the text of a drawing, without a browser.
export type Font = "sans" | "bold" | "code";
/** Text is 12 px. `large` allows for the 13 px of a wide figure, or for the fallback font in which a page first appears. */
type TextSize = "normal" | "large";

/** The height of a line. */
export const LINE = 15;

/** The widths of large characters. A Chinese character has the same width in every font. */
const CHARACTER = { usual: 7.6, code: 7.25, chinese: 12 };
const UNUSUAL_WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[iljI.,:;'|! /]/, 4],
  [/[ftr()-]/, 4.9],
  [/[mwMW…→@%+]|[^ -\u2fff]/, CHARACTER.chinese],
  [/[A-Z]/, 9],
];
const SCALE = { bold: 1.14, normal: 0.93 };
const SHORTENED_LENGTH_MIN = 3;

export function widthOf(text: string, font: Font = "sans", size: TextSize = "normal"): number {
  let width = 0;
  for (const character of text) width += characterWidth(character, font);
  if (font === "bold") width *= SCALE.bold;
  const isLatin = /^[ -~…→]*$/.test(text);
  return size === "normal" && isLatin ? width * SCALE.normal : width;
}

function characterWidth(character: string, font: Font): number {
  if (font === "code") return /[\u3000-\uffff]/.test(character) ? CHARACTER.chinese : CHARACTER.code;
  return UNUSUAL_WIDTHS.find(([pattern]) => pattern.test(character))?.[1] ?? CHARACTER.usual;
}

/** The first wording that fits. Otherwise the last one is shortened, or left out if too little would remain. */
export function fit(wordings: readonly string[], width: number, font?: Font, size?: TextSize): string {
  const fits = (text: string): boolean => widthOf(text, font, size) <= width;
  const whole = wordings.find(fits);
  if (whole !== undefined) return whole;
  const last = wordings.at(-1) ?? "";
  for (let length = last.length - 2; length >= SHORTENED_LENGTH_MIN; length--) {
    const shortened = `${last.slice(0, length)}…`;
    if (fits(shortened)) return shortened;
  }
  return "";
}

/** A text of up to this multiple of its room is still legible when condensed. */
const CONDENSED_MAX = 1.2;

/** Like `fit`, but keeps a last wording that nearly fits. Its `Label` needs the `room`, to condense it. */
export function fitTightly(wordings: readonly string[], width: number, font?: Font): string {
  const last = wordings.at(-1) ?? "";
  if (widthOf(last, font) > width * CONDENSED_MAX) return fit(wordings, width, font);
  return wordings.find((text) => widthOf(text, font) <= width) ?? last;
}

const WORD = /[\u3000-\uffff]\s*|[^\s\u3000-\uffff]+\s*/g;
/** After the punctuation in a name, and before a capital as in `CrashLoopBackOff`. */
const JOINT = /(?<=\w[_./:=-])(?=\w)|(?<=[a-z])(?=[A-Z])/;

/** Breaks a text between words or Chinese characters, and a name that is too long at its joints. The last line is shortened if the rest does not fit. */
export function wrap(text: string, width: number, linesMax: number, font?: Font): readonly string[] {
  return breakLines(text, width, linesMax, font).map((line) => fit([line], width, font));
}

/** Like `wrap`, for lines whose `Label` has the `room`. */
export function wrapTightly(text: string, width: number, linesMax: number, font?: Font): readonly string[] {
  return breakLines(text, width, linesMax, font).map((line) => fitTightly([line], width, font));
}

function breakLines(text: string, width: number, linesMax: number, font?: Font): readonly string[] {
  const fits = (line: string): boolean => widthOf(line.trim(), font) <= width;
  const pieces = (text.match(WORD) ?? []).flatMap((word) => (fits(word) ? word : word.split(JOINT)));
  const lines: string[] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    if (last === undefined || (lines.length < linesMax && !fits(last + piece))) lines.push(piece);
    else lines[lines.length - 1] = last + piece;
  }
  return lines.map((line) => line.trim());
}
