// Two nodes with their devices. The newest Pod is plugged in, and then a ping and its reply follow the wires.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { around } from "../../kit/layout/seats.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { Cable, INK, Label } from "../../kit/shapes/strokes.tsx";
import { Trail } from "../../kit/shapes/trail.tsx";
import { FULL, type WiringLayout, layOut, type PlacedWiringPod } from "./layout.ts";
import { AddressedPod, Devices, RoutingLabel } from "./node.tsx";
import { RouteSigns } from "./route-signs.tsx";
import type { WiringPicture } from "./wiring.ts";

/** Shares of the run. */
const PLUGGED_IN = 0.3;
const ARRIVED = 0.92;
const SWITCH = { width: 64, height: 30 };
const ROUTER_LABEL_RISE = 25;
/** Its two halves meet left of the middle, because the second is the longer one. */
const CAPTION = { shift: 24, rise: 9, gap: 8 };
/** From the end of the last packet's path. */
const CHECK = { atPod: -23, atNode: 22, drop: 19, xMin: 11 };
const CROSS = { beforeDevice: 24, beforeSwitch: SWITCH.width / 2 + 10 };

type Props = DrawingProps<WiringPicture>;

export function Drawing(props: Props): ReactNode {
  return <Sheet height={FULL.height}>{(width) => <Scene {...props} width={width} />}</Sheet>;
}

function Scene({ data, share, width }: Props & { readonly width: number }): ReactNode {
  const rows = FULL;
  const layout = layOut(data, width, rows);
  const { nodes, router, linkSwitch, paths } = layout;
  // The request travels from 0 to 1, and the reply from 1 to 2.
  const travel = progress(share, PLUGGED_IN, ARRIVED) * data.packets.length;
  const hasFailed = travel > 0 && data.packets[0]?.isDelivered === false;
  const senders = data.packets.map(({ stops }) => stops[0]?.node);
  const hasRouter = nodes.some(({ route }) => route !== undefined);
  const newest = nodes[0]?.pods.at(-1);
  const builtOf = (pod: PlacedWiringPod): number => (pod === newest ? progress(share, 0, PLUGGED_IN) : 1);
  return (
    <>
      <Cable points={[...nodes.map(({ outlet }) => outlet), ...(hasRouter ? [router] : [])]} />
      {nodes.map((node) => (
        <g key={node.name}>
          <Devices node={node} rows={rows} builtOf={builtOf} hasFailed={hasFailed} />
          {node.route !== undefined && senders.includes(node.name) ? (
            <RouteSigns node={node} rows={rows} ink={sentInk(node.name, data, travel)} />
          ) : (
            <RoutingLabel node={node} rows={rows} />
          )}
        </g>
      ))}
      {paths.map((points, index) => (
        <Trail key={index} points={points} share={progress(travel, index, index + 1)} isReply={index > 0} />
      ))}
      {hasRouter ? <Router {...router} /> : null}
      {nodes.map((node) => (
        <g key={node.name}>
          <Icon kind="router" x={node.spine} y={rows.routing} look="outline" />
          <Icon kind="port" x={node.spine} y={rows.uplink} look="outline" />
          {node.pods.map((pod) => (
            <AddressedPod key={pod.name} pod={pod} node={node} rows={rows} built={builtOf(pod)} />
          ))}
        </g>
      ))}
      {nodes.some(({ bypass }) => bypass !== undefined) ? <LinkSwitch {...linkSwitch} /> : null}
      <Caption data={data} travel={travel} x={width / 2 - CAPTION.shift} y={rows.height - CAPTION.rise} />
      {share >= ARRIVED ? <Outcome data={data} layout={layout} /> : null}
    </>
  );
}

/** The color of the packet that a node has sent by now. */
function sentInk(node: string, { packets: [request, reply] }: WiringPicture, travel: number): string | undefined {
  if (travel > 0 && request?.stops[0]?.node === node) return INK.act;
  return travel > 1 && reply?.stops[0]?.node === node ? INK.good : undefined;
}

function Router({ x, y }: Point): ReactNode {
  return (
    <>
      <Icon kind="router" x={x} y={y} ink={INK.quiet} scale={0.9} />
      <Label x={x} y={y - ROUTER_LABEL_RISE} ink={INK.quiet}>
        {placesText.router()}
      </Label>
    </>
  );
}

/** A switch never returns a frame to the port that it came from. */
function LinkSwitch(center: Point): ReactNode {
  return (
    <>
      <rect
        {...around(center, SWITCH.width, SWITCH.height)}
        rx={7}
        fill={INK.paper}
        stroke={INK.edge}
        strokeWidth={1.8}
      />
      <Label {...center}>{placesText.linkSwitch()}</Label>
    </>
  );
}

/** Names the two trails, or says why one of them ends. */
function Caption({ data, travel, x, y }: Point & { readonly data: WiringPicture; readonly travel: number }): ReactNode {
  const loss = travel === data.packets.length ? lossText(data) : undefined;
  return (
    <>
      <Label x={x - CAPTION.gap} y={y} anchor="end" font="bold" ink={INK.act} opacity={Number(travel > 0)}>
        {`ping ${data.destination}`}
      </Label>
      {loss !== undefined || travel > 1 ? (
        <Label x={x + CAPTION.gap} y={y} anchor="start" font="bold" ink={loss === undefined ? INK.good : INK.bad}>
          {loss ?? placesText.reply()}
        </Label>
      ) : null}
    </>
  );
}

function lossText({ destination, packets, nodes }: WiringPicture): string | undefined {
  const lost = packets.find(({ isDelivered }) => !isDelivered);
  if (lost === undefined) return undefined;
  const last = lost.stops.at(-1);
  if (last?.at === "router") return placesText.unknownToRouter();
  const pods = nodes.find(({ name }) => name === last?.node)?.pods ?? [];
  const isBehindSamePort = pods.some(({ end, address }) => end === "uplink" && address === destination);
  return isBehindSamePort ? placesText.noUTurn() : placesText.unanswered();
}

/** A badge beside the place where the last packet ends. A cross is on the side from which it came. */
function Outcome({
  data: { packets },
  layout,
}: {
  readonly data: WiringPicture;
  readonly layout: WiringLayout;
}): ReactNode {
  const [end, previous] = layout.paths.at(-1)?.toReversed() ?? [];
  if (end === undefined) return null;
  const lastStop = packets.at(-1)?.stops.at(-1)?.at;
  if (packets.every(({ isDelivered }) => isDelivered)) {
    const x = end.x + (lastStop === "pod" ? CHECK.atPod : CHECK.atNode);
    return <ResultBadge x={Math.max(CHECK.xMin, x)} y={end.y + CHECK.drop} isGood />;
  }
  const distance = lastStop === "uplink" ? CROSS.beforeSwitch : CROSS.beforeDevice;
  return <ResultBadge x={end.x + distance * Math.sign((previous ?? end).x - end.x)} y={end.y} isGood={false} />;
}
