// The token that stands for the change, and the trail that it leaves.
import type { ReactNode } from "react";
import { switchboardText } from "../../../text/switchboard.ts";
import { clamp, type Point } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { during, mix, progress } from "../../kit/layout/motion.ts";
import { Chip, chipWidth } from "../../kit/shapes/chip.tsx";
import { Badge, placeAt, Request } from "../../kit/shapes/shapes.tsx";
import { INK, leadingPart, Wire } from "../../kit/shapes/strokes.tsx";
import { PodFigure } from "../switchboard/pods.tsx";
import { type RelayLayout, type RelayStation, wireFromDoor, wireTo } from "./layout.ts";
import type { Deed, RelayVisit } from "./model.ts";
import { isDone, isParking, nodeOfNewPod, parkedUntil, reaches, type RelayMoment, RESULT_BEATS } from "./status.ts";

const TOKEN = { radius: 9, podRadius: 13, kubectlGap: 22 };
/** From the token to its label, which stays above the bar while the token is on it. */
const TAG = { gap: 16, rise: 27 };
/** From the ends of the bar to a change that waits in it, clear of the API server's name and switch. */
const PARKING = { left: 124, right: 46 };

/** What the change is called after each deed. */
const NAMES: Readonly<Partial<Record<Deed, (node: string) => string>>> = {
  createdSet: () => "ReplicaSet",
  created: () => switchboardText.podWithoutNode(),
  scheduled: (node) => switchboardText.podFor({ node }),
  started: () => switchboardText.podReady(),
  listed: () => switchboardText.podAddresses(),
};

/** Undefined while the change is still what kubectl has sent. */
export function nameAfter(deed: Deed, node: string): string | undefined {
  return NAMES[deed]?.(node);
}

/** The way that the change has covered to each station of a visit. It always leads through the API server. */
function waysOf({ data, layout, now }: RelayMoment, visit: RelayVisit): readonly (readonly Point[])[] {
  const stationsOf = (wanted: RelayVisit): readonly RelayStation[] =>
    layout.stations.filter((station) => reaches(data, wanted, station));
  const earlier = data.visits.slice(0, data.visits.indexOf(visit));
  const previous = earlier.flatMap(stationsOf).at(-1)?.door ?? {
    x: layout.kubectl.x + TOKEN.kubectlGap,
    y: layout.kubectl.y,
  };
  // The result of steps that are not played is already in the API server.
  const [inBar = previous] = wireTo(layout, previous);
  const from = earlier.some(({ isPlayed }) => isPlayed) ? previous : inBar;
  const toBar = wireTo(layout, from).toReversed();
  const ways = stationsOf(visit).map(({ door }) => wireTo(layout, door));
  const share = during(now, visit.start, visit.arrival);
  const until = parkedUntil(data, visit);
  if (until === undefined) return ways.map((way) => leadingPart([...toBar, ...way], share));
  const { bar, kubectl } = layout;
  const x = clamp(ways[0]?.[0]?.x ?? 0, bar.x + PARKING.left, bar.x + bar.width - PARKING.right);
  const spot = { x, y: kubectl.y };
  if (now <= until) return [leadingPart([...toBar, spot], share)];
  return ways.map((way) => [...toBar, ...leadingPart([spot, ...way], during(now, until, visit.end - RESULT_BEATS))]);
}

export function Trail(moment: RelayMoment): ReactNode {
  const { data, layout, now } = moment;
  const played = data.visits.filter(({ isPlayed, start }) => isPlayed && start <= now);
  const entered = layout.stations.filter((station) =>
    played.some((visit) => reaches(data, visit, station) && isDone(moment, visit.deed)),
  );
  const lines = [...played.flatMap((visit) => waysOf(moment, visit)), ...entered.map(wireFromDoor)];
  return lines.map((points, index) => <Wire key={index} points={points} ink={INK.act} width={3} />);
}

export function Change({ label, ...moment }: RelayMoment & { readonly label: string }): ReactNode {
  const { data, layout, now } = moment;
  const played = data.visits.filter(({ isPlayed }) => isPlayed);
  const visit = played.findLast(({ start }) => start <= now) ?? played[0];
  if (visit === undefined || (visit === played.at(-1) && isDone(moment, visit.deed))) return null;
  const latest = data.visits.findLast(({ deed }) => isDone(moment, deed))?.deed ?? "checked";
  // A controller sees that a Pod is gone, and is not told to delete one.
  const isDeletion = latest === "stored" && data.reply === "deleted";
  const name = isDeletion ? switchboardText.podDeleted() : (nameAfter(latest, nodeOfNewPod(data)) ?? label);
  const { text, tone } = tagOf(moment, visit, name);
  const isParked = isParking(moment) && now >= visit.arrival;
  // kubectl's own error says that the API server is unreachable.
  const hasTag = visit.deed !== "checked" || tone !== "bad";
  const isPod = latest === "created" || latest === "scheduled";
  return waysOf(moment, visit).map((way, index) => {
    const token = way.at(-1) ?? layout.kubectl;
    return (
      <g key={index}>
        {index === 0 && hasTag && <Chip {...tagPlaceOf(layout, token, { text, isParked })} text={text} tone={tone} />}
        <g transform={placeAt(token)}>
          {isPod && <PodFigure stage="unscheduled" radius={TOKEN.podRadius} />}
          {!isPod && tone === "act" && <Request x={0} y={0} radius={TOKEN.radius} color={INK.act} />}
          {!isPod && tone !== "act" && <Badge x={0} y={0} kind={tone === "bad" ? "cross" : "pause"} />}
        </g>
      </g>
    );
  });
}

function tagOf(
  { data: { outage }, now }: RelayMoment,
  { component, deed, arrival, end, outcome }: RelayVisit,
  name: string,
): { readonly text: string; readonly tone: "act" | "wait" | "bad" } {
  const isAway = component === outage?.component && now < (outage.until ?? -Infinity);
  const isHeld = isAway ? now >= arrival : outcome !== "done" && now >= end;
  if (!isHeld) return { text: name, tone: "act" };
  // A controller is refused the Pod that it asks for, and not the change.
  if (outcome === "refused")
    return { text: switchboardText.rejected({ name: deed === "created" ? "Pod" : name }), tone: "bad" };
  return { text: switchboardText.waiting({ name }), tone: "wait" };
}

function tagPlaceOf(
  { kubectl, width }: RelayLayout,
  token: Point,
  { text, isParked }: { readonly text: string; readonly isParked: boolean },
): Point {
  const half = chipWidth(text) / 2;
  if (isParked && width < NARROW)
    return { x: Math.min(token.x + half / 2, width - half - 2), y: token.y + TAG.rise + 2 };
  const side = token.x + TAG.gap + 2 * half < width ? 1 : -1;
  return {
    x: token.x + side * (half + TAG.gap),
    y: isParked
      ? token.y
      : mix(Math.min(token.y, kubectl.y - TAG.rise), token.y, progress(token.y - kubectl.y, 0, TAG.rise)),
  };
}
