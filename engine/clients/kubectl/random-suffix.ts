// After apimachinery pkg/util/rand String.
import { sha256 } from "../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../foundations/formats/encoding/utf8.ts";
import { now, type CommandSteps } from "./session.ts";

/** Returns five pseudo-random characters, derived from the seed and the current time. */
export function* randomSuffix(seed: string): CommandSteps<string> {
  const letters = "bcdfghjklmnpqrstvwxz2456789";
  const digits = sha256(utf8(`${seed}${yield* now()}`));
  return Array.from({ length: 5 }, (_, index) =>
    letters.charAt(Number.parseInt(digits.slice(index * 4, index * 4 + 4), 16) % letters.length),
  ).join("");
}
