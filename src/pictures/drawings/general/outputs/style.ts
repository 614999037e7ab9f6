import type { LaneTone } from "../lanes/model.ts";

export interface BarStyle {
  readonly matches: string;
  readonly tone: LaneTone;
  readonly label?: string;
  readonly isHollow?: boolean;
}

export function styleOf(output: string, styles: readonly BarStyle[]): BarStyle | undefined {
  return styles.find(({ matches }) => new RegExp(matches).test(output));
}
