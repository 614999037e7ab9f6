// After Go's path/filepath Glob, as cli-runtime pkg/resource/builder.go expands file names.
import { goQuote } from "../../api/go/quote.ts";
import { matches } from "../../formats/glob.ts";
import { refusal } from "../failure.ts";
import { readFile, type Session, type Talk } from "../talk.ts";

/** Letters, escaped ones, and classes of at least one of them. Source: path/filepath/match.go. */
const WELL_FORMED = /^(?:[^[\\]|\\.|\[\^?(?:(?:[^\]\\-]|\\.)(?:-(?:[^\]\\-]|\\.))?)+\])*$/s;

/** Go negates a class only with `^`, whereas the shell's matcher also takes `!`. */
function isMatch(part: string, name: string): boolean {
  return matches(
    part.replaceAll(/\\.|\[((?:[^\]\\]|\\.)+)\]/g, (piece, inside?: string) => {
      if (inside === undefined) return piece;
      const plain = inside.replaceAll(/\\([^\]])/g, "$1");
      return plain === "!" ? "!" : `[${plain.startsWith("!") ? `${plain.slice(1)}!` : plain}]`;
    }),
    name,
  );
}

/** The files that a pattern means: `manifests/*.yaml`. */
export function* filesLike(session: Session, pattern: string): Talk<readonly string[]> {
  if (!/[*?[\\]/.test(pattern)) return [];
  if (!WELL_FORMED.test(pattern)) throw refusal(`pattern ${goQuote(pattern)} is not valid: syntax error in pattern`);
  let places = [pattern.startsWith("/") ? "/" : ""];
  for (const part of pattern.split("/").filter((each) => each !== "")) {
    const found: string[] = [];
    for (const place of places) {
      const { entries = [] } = (yield* readFile(session, place || ".")) ?? {};
      const names = entries.filter((name) => isMatch(part, name)).toSorted();
      found.push(...names.map((name) => (place === "" || place === "/" ? place + name : `${place}/${name}`)));
    }
    places = found;
  }
  return places;
}
