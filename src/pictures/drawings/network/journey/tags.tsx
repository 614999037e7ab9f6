// A few words for each place that did something to a request, or to a reply that is still on its way.
import type { ReactNode } from "react";
import { journeyText } from "../../../text/journey.ts";
import type { Point } from "../../../views/geometry.ts";
import { type JourneyLayout, type JourneySpot, spotOf } from "./layout.ts";
import { clashOf, hasEnded, type JourneyLane, type Packet } from "./scene.ts";
import { Pill } from "./shapes.tsx";

interface Tag {
  readonly at: string;
  readonly text: string;
  readonly lane: JourneyLane;
  readonly shift?: number;
}

/** From the middle of the place, on the side that its name leaves free. */
const OFFSET = { above: -32, below: 31 };
/** A long tag leaves room for the trail that arrives from the left. */
const LONG_SHIFT = 66;

export interface PlacedTag extends Point {
  readonly text: string;
}

/** Chooses the middle of a place's tag, or leaves the tag out. */
export type PlaceTag = (spot: JourneySpot, text: string, earlier: readonly PlacedTag[]) => Point | undefined;

interface Props {
  readonly packets: readonly Packet[];
  readonly layout: JourneyLayout;
  readonly placeTag: PlaceTag | undefined;
  /** The ids of the places with a table for the reply, whose change to it stays tagged. */
  readonly replyPlaces: readonly string[];
}

/** A place shows only its latest tag. */
export function Tags({ packets, layout, placeTag, replyPlaces }: Props): ReactNode {
  // Where a reply can bypass netfilter, its way is the subject.
  const keepsReplies = layout.spots.some(({ isBypass }) => isBypass);
  const actions = packets.flatMap((packet) => {
    const keepsAll = keepsReplies || !packet.isReturn || !hasEnded(packet);
    return packet.beats
      .filter(({ kind, at }) => keepsAll || (kind === "rewrite" && replyPlaces.includes(at)))
      .flatMap((beat) => tagsOf(beat, packet, layout));
  });
  const clashes = packets
    .flatMap((packet) => clashOf(packet, layout) ?? [])
    .map(({ id }): Tag => ({ at: id, text: journeyText["tag.clash"](), lane: "error" }));
  const latest = new Map([...actions, ...clashes].map((tag) => [tag.at, tag]));
  const placed: (Tag & PlacedTag)[] = [];
  for (const tag of latest.values()) {
    const spot = spotOf(layout, tag.at);
    const usual = { x: spot.x + (tag.shift ?? 0), y: spot.y + (spot.isFlipped ? OFFSET.below : OFFSET.above) };
    const point = placeTag === undefined ? usual : placeTag(spot, tag.text, placed);
    if (point !== undefined) placed.push({ ...tag, ...point });
  }
  return placed.map(({ at, text, lane, x, y }) => (
    <g key={at} data-lane={lane}>
      <Pill x={x} y={y} text={text} kind="tag" limit={layout.width} />
    </g>
  ));
}

function tagsOf(beat: Packet["beats"][number], { beats, kind, lane }: Packet, layout: JourneyLayout): readonly Tag[] {
  const { at } = beat;
  const { isTight } = layout;
  const { note } = spotOf(layout, at);
  switch (beat.kind) {
    case "read":
    case "end":
      return [];
    case "wrap":
    case "unwrap":
      return [{ at, lane, text: journeyText[`tag.${beat.kind}`]() }];
    case "ask":
      return [{ at, lane, text: journeyText["tag.ask"]({ neighbor: beat.neighbor }) }];
    case "rewrite": {
      const isBoth = beats.some((other) => other.kind === "rewrite" && other.at === at && other.side !== beat.side);
      if (isBoth && note === "snat" && !layout.isNarrow)
        return [{ at, lane, text: journeyText["tag.snat"](), shift: LONG_SHIFT }];
      return [{ at, lane, text: journeyText[`${isTight ? "shortTag" : "tag"}.${isBoth ? "both" : beat.side}`]() }];
    }
    case "move": {
      if (note === "oneWay") return [{ at, lane, text: journeyText["tag.oneWay"]() }];
      const skipsNode = beats.every((other) => spotOf(layout, other.at).icon !== "server");
      if (spotOf(layout, beat.from).isBypass && skipsNode)
        return [{ at: beat.from, lane, text: journeyText["tag.bypass"]() }];
      if (beat.copies.length === 0) return [];
      const sent = kind === "arp" ? journeyText["tag.broadcast"]() : journeyText["tag.flood"]();
      const heard = kind === "arp" ? journeyText["tag.hearsArp"]() : journeyText["tag.getsCopy"]();
      const reached = beat.done === 1 ? beat.copies : [];
      return [{ at: beat.from, lane, text: sent }, ...reached.map((place) => ({ at: place, lane, text: heard }))];
    }
  }
}
