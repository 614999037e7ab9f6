// A trip as the places that it reaches, each with what happens there. The page and the terminal list them.
import type { journeyText } from "../../../text/journey.ts";
import type { Addresses, Beat, Place, Trip } from "./journey.ts";

type Words = typeof journeyText;

export interface TripStop {
  readonly name: string;
  readonly notes: readonly string[];
}

export function stopsOf({ start, beats }: Trip, places: readonly Place[], words: Words): readonly TripStop[] {
  const nameOf = (id: string): string => {
    const place = places.find((candidate) => candidate.id === id);
    return place?.label ?? place?.name ?? id;
  };
  const stops: { name: string; notes: string[] }[] = [{ name: nameOf(start), notes: [] }];
  for (const beat of beats) {
    if (beat.kind === "move") stops.push({ name: nameOf(beat.at), notes: [] });
    else if (beat.kind !== "read") stops.at(-1)?.notes.push(describe(beat, words));
  }
  return stops;
}

export function titleOf({ kind, destination, says }: Trip, words: Words): string {
  const name = words[`packet.${kind}`]({ address: destination });
  return says === undefined ? name : `${name} · ${says}`;
}

export function arrowOf({ source, destination }: Addresses): string {
  return `${source} → ${destination}`;
}

function describe(beat: Exclude<Beat, { kind: "move" | "read" }>, words: Words): string {
  switch (beat.kind) {
    case "rewrite":
      return `${words[`tag.${beat.side}`]()} ${beat.value}`;
    case "wrap":
      return `${words["tag.wrap"]()} ${arrowOf(beat.outer)}`;
    case "unwrap":
      return words["tag.unwrap"]();
    case "ask":
      return words["tag.ask"]({ neighbor: beat.neighbor });
    case "end":
      return beat.outcome === "arrived" ? "✓" : `✗ ${words[`end.${beat.outcome}`]({ mtu: beat.mtu })}`;
  }
}
