import type { ReactNode } from "react";
import { Hops } from "../../../pictures/drawings/network/wiring/hops.tsx";
import type { WiringPicture } from "../../../pictures/drawings/network/wiring/wiring.ts";
import { usePlayback } from "../../../ui/player/use-playback.ts";
import type { RunningLab } from "../state/use-loop.ts";
import { type HopProps, HopTable } from "./hop-table.tsx";

const HOP_MILLIS = 1400;

/** The picture of `pod-to-pod-cross-node/six-hops`. */
export function PacketHops({ lab }: { readonly lab: RunningLab }): ReactNode {
  return <HopTable lab={lab} Hop={LastHop} />;
}

function LastHop({ data, crossed, marked }: HopProps): ReactNode {
  const { share } = usePlayback(HOP_MILLIS);
  return <Hops data={data as WiringPicture} crossed={crossed - 1 + share} marked={marked} />;
}
