// What each packet has done by the displayed time.
import { journeyText } from "../../text/journey.ts";
import type { Beat, Trip } from "../../worker/explorable/journey/journey.ts";
import { timeTrips } from "../../worker/explorable/journey/timing.ts";
import { during } from "../drawing/motion.ts";
import type { Curve, Point } from "../geometry.ts";
import { curveUntil, doorOf, laneBetween, type Layout, spotOf } from "./layout.ts";

export type Lane = "request" | "reply" | "arp" | "error";

export interface Leg {
  readonly curve: Curve;
  readonly done: number;
  readonly isWrapped: boolean;
}

export interface Packet extends Trip {
  readonly lane: Lane;
  /** The beats that have begun, each with its progress from 0 to 1. */
  readonly beats: readonly (Beat & { readonly done: number })[];
  readonly legs: readonly Leg[];
  readonly position: Point;
}

function laneOf({ kind, isReturn }: Trip): Lane {
  if (kind === "arp" || kind === "arpReply") return "arp";
  if (kind === "refusal" || kind === "error") return "error";
  return isReturn ? "reply" : "request";
}

export function packetsAt(trips: readonly Trip[], layout: Layout, share: number): readonly Packet[] {
  const started = timeTrips(trips).filter(({ begins }) => begins <= share);
  return started.map((trip) => {
    const lane = laneOf(trip);
    const beats = trip.beats
      .filter(({ begins }) => begins < share)
      .map((beat) => ({ ...beat, done: during(share, beat.begins, beat.ends) }));
    const moves = beats.filter((beat) => beat.kind === "move");
    const legs = moves.flatMap(({ from, at, copies, done, isWrapped }, index) => {
      const turnsBack = moves.slice(0, index).some((earlier) => earlier.from === at && earlier.at === from);
      const outward = turnsBack || lane === "arp" || trip.kind === "data" ? 1 : 0;
      return [...copies, at].map((to) => ({
        curve: laneBetween(spotOf(layout, from), spotOf(layout, to), trip, outward),
        done,
        isWrapped,
      }));
    });
    const last = legs.at(-1);
    const position =
      last === undefined ? doorOf(spotOf(layout, trip.start), !trip.isReturn) : curveUntil(last.curve, last.done)[3];
    return { ...trip, lane, beats, legs, position };
  });
}

/** A few words for each place that did something to a request. */
export function tagsOf(packets: readonly Packet[], { isTight }: Layout): ReadonlyMap<string, string> {
  const tags = new Map<string, string>();
  for (const packet of packets.filter(({ isReturn }) => !isReturn))
    for (const beat of packet.beats) for (const [place, text] of tagsAt(beat, packet, isTight)) tags.set(place, text);
  return tags;
}

function tagsAt(
  beat: Packet["beats"][number],
  { beats, kind }: Packet,
  isTight: boolean,
): readonly (readonly [string, string])[] {
  if (beat.kind === "end") return [];
  if (beat.kind === "ask") return [[beat.at, journeyText["tag.ask"]({ neighbor: beat.neighbor })]];
  if (beat.kind === "rewrite") {
    const isBoth = beats.some((other) => other.kind === "rewrite" && other.at === beat.at && other.side !== beat.side);
    return [[beat.at, journeyText[`${isTight ? "shortTag" : "tag"}.${isBoth ? "both" : beat.side}`]()]];
  }
  if (beat.kind !== "move") return [[beat.at, journeyText[`tag.${beat.kind}`]()]];
  if (beat.copies.length === 0) return [];
  const heard = kind === "arp" ? journeyText["tag.hearsArp"]() : journeyText["tag.getsCopy"]();
  const flood = kind === "arp" ? journeyText["tag.broadcast"]() : journeyText["tag.flood"]();
  const reached = beat.done === 1 ? beat.copies : [];
  return [[beat.from, flood], ...reached.map((place) => [place, heard] as const)];
}
