import { InvalidInput } from "../invalid.ts";
import { cliText } from "../text.ts";

/** The largest seed: the engine draws from 32 bits. */
export const SEED_MAX = 4_294_967_295;

/** Parses an option as an integer within a range. */
export function integerOption(
  name: string,
  text: string | undefined,
  range: { readonly from: number; readonly to: number },
): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= range.from && value <= range.to) return value;
  throw new InvalidInput(cliText.notWholeNumber({ name, from: range.from, to: range.to, text }));
}
