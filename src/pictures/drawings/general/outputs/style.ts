import type { BarStyle } from "./reader.ts";

export function styleOf(output: string, styles: readonly BarStyle[]): BarStyle | undefined {
  return styles.find(({ matches }) => new RegExp(matches).test(output));
}
