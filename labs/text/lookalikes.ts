import { type Fact, phrase } from "../model/phrase.ts";

const DASHES = phrase("either", { one: "-", other: "--" });

/** Characters that word processors and input methods substitute for the ASCII punctuation of YAML and the shell. */
const LOOKALIKES: readonly (readonly [pattern: RegExp, name: Fact, plain: Fact])[] = [
  [/[“”„]/, phrase("character-curly-quote"), '"'],
  [/[‘’‚]/, phrase("character-curly-quote"), "'"],
  [/–/, phrase("character-en-dash"), DASHES],
  [/—/, phrase("character-em-dash"), DASHES],
  [/[−‐‑‒―－]/, phrase("character-dash"), "-"],
  [/：/, phrase("character-colon"), ":"],
  [/[，、]/, phrase("character-comma"), ","],
  [/。/, phrase("character-full-stop"), "."],
  [/[\uff01-\uff5e【】]/, phrase("character-full-width"), phrase("character-half-width")],
  [/[\u00a0\u2000-\u200b\u202f\u3000]/, phrase("character-space"), phrase("character-plain-space")],
];

export interface Lookalike<Name> {
  readonly line: number;
  readonly name: Name;
  readonly character: string;
  readonly plain: Name;
}

/** The first typographic character outside comments, in a line that the starter does not have. */
export function findLookalike(text: string, starter = ""): Lookalike<Fact> | undefined {
  const starterLines = new Set(starter.split("\n"));
  for (const [index, line] of text.split("\n").entries()) {
    const code = starterLines.has(line) ? "" : line.replace(/(?:^|\s)(?:#|\/\/).*/, "");
    for (const [pattern, name, plain] of LOOKALIKES) {
      const [character] = pattern.exec(code) ?? [];
      if (character !== undefined) return { line: index + 1, name, character, plain };
    }
  }
  return undefined;
}
