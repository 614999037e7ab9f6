import type { ExplorableCard } from "../../runtime/protocol/explorable.ts";
import type { FigureHandle } from "../drawings/contract.ts";
import type { DriverState } from "./explorable-driver.ts";
import { resultOf } from "./explorable-rules.ts";

/** What a drawing needs for its figure's handle, from the recorded runs. Undefined if the figure has none. */
export function handleOf(
  { spec, first, otherRuns = [] }: ExplorableCard,
  { snapshot, hasActed }: Pick<DriverState, "snapshot" | "hasActed">,
): FigureHandle | undefined {
  const { handle: name } = spec;
  if (name === undefined) return undefined;
  const stops = [first, ...otherRuns]
    .map(({ values }) => ({ ...resultOf(spec, values), value: Number(values[name]) }))
    .toSorted((one, other) => one.value - other.value);
  return { name, stops, result: resultOf(spec, snapshot.values), isTouched: hasActed };
}
