// Two nodes with their devices. The newest Pod is plugged in, and then a ping and its reply follow the wires.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import type { WiringPicture } from "../../worker/explorable/wiring/wiring.ts";
import { during, progress } from "../drawing/motion.ts";
import { ResultBadge, Tray } from "../drawing/shapes.tsx";
import type { PictureProps } from "../explorable/picture-props.ts";
import { interpolate, type Point } from "../geometry.ts";
import { INK, Label, leadingPart, PlacesCanvas, Switch, Wire } from "../places/canvas.tsx";
import { Icon, Named, Wall } from "../places/shapes.tsx";
import { COMPACT, FULL, layOut, type PlacedNode, type PlacedPod, type Rows } from "./layout.ts";

const PLUGGED_IN = 0.3;
const ARRIVED = 0.92;
const PING = "var(--places-ping)";

interface Options {
  /** For a figure in the text, with one Pod on each node that is already plugged in. */
  readonly compact?: boolean;
  /** The switch that adds the missing route. */
  readonly control?: string;
}

export function Wiring({
  data,
  options: { compact = false, control },
  share,
  onSet,
}: PictureProps<WiringPicture, Options>): ReactNode {
  const rows = compact ? COMPACT : FULL;
  const travel = progress(share, compact ? 0.05 : PLUGGED_IN, ARRIVED) * data.packets.length;
  const draw = (width: number): ReactNode => {
    const { nodes, router, paths } = layOut(data, width, rows);
    const newest = compact ? undefined : nodes[0]?.pods.at(-1);
    const builtOf = (pod: PlacedPod): number => (pod === newest ? progress(share, 0, PLUGGED_IN) : 1);
    const lost = share >= ARRIVED ? data.packets.find(({ isDelivered }) => !isDelivered) : undefined;
    const flights = paths.map((points, index) => ({ points, share: during(travel, index + 0.04, index + 0.98) }));
    return (
      <>
        {nodes.map((node) => (
          <Cables key={node.name} node={node} rows={rows} builtOf={builtOf} />
        ))}
        <Wire points={[router, ...nodes.map(({ spine }) => ({ x: spine, y: rows.link }))]} ink={INK.edge} />
        {flights.map((flight, index) => (
          <Trail key={index} {...flight} isReply={index > 0} />
        ))}
        <Icon kind="router" {...router} ink={INK.quiet} />
        <Label
          x={compact ? router.x + 26 : router.x - 2}
          y={compact ? router.y : router.y - 31}
          anchor={compact ? "start" : "middle"}
          ink={INK.quiet}
        >
          {placesText.router()}
        </Label>
        {nodes.map((node) => (
          <g key={node.name}>
            <Icon kind="router" x={node.spine} y={rows.routing} look="outline" />
            <Icon kind="port" x={node.spine} y={rows.uplink} look="outline" scale={0.85} />
            {node.pods.map((pod) => (
              <Pod key={pod.name} pod={pod} node={node} rows={rows} built={builtOf(pod)} />
            ))}
            {lost?.stops.at(-1)?.at === "uplink" && node.pods[0]?.end === "uplink" ? (
              <>
                {[-38, 24].map((offset) => (
                  <Wall key={offset} x={node.spine + offset} y={rows.uplink - 26} width={14} height={34} />
                ))}
                <Label x={node.spine + 8} y={rows.link + 13} anchor="start" ink={INK.bad}>
                  {placesText.outwardOnly()}
                </Label>
              </>
            ) : null}
            <RouteSign
              node={node}
              rows={rows}
              isAtFault={lost?.stops[0]?.node === node.name}
              control={control}
              onSet={onSet}
            />
          </g>
        ))}
        {flights.map((flight, index) => (
          <Packet key={index} {...flight} isReply={index > 0} isDelivered={data.packets[index]?.isDelivered === true} />
        ))}
      </>
    );
  };
  return <PlacesCanvas height={rows.height} draw={draw} />;
}

interface NodeProps {
  readonly node: PlacedNode;
  readonly rows: Rows;
}

function Cables({ node, rows, builtOf }: NodeProps & { readonly builtOf: (pod: PlacedPod) => number }): ReactNode {
  const { name, left, width, spine, pods, bridge, route } = node;
  const first = (pods[0]?.x ?? spine) - 22;
  const last = (pods.at(-1)?.x ?? spine) + 22;
  const isLabelAbove = pods.every(({ end }) => end === "uplink");
  return (
    <>
      <Label x={left + 6} y={9} anchor="start" font="bold">
        {placesText.node({ name })}
      </Label>
      <Tray x={left} y={22} width={width} height={rows.uplink - 22} />
      <Wire
        points={[
          { x: spine, y: bridge === undefined ? rows.routing : rows.bridge },
          { x: spine, y: rows.link },
        ]}
        ink={INK.edge}
      />
      <g color={INK.cable}>
        {pods.map((pod) => (
          <Wire
            key={pod.name}
            points={pod.end === "bridge" ? pod.cable.slice(0, 2) : pod.cable}
            share={during(builtOf(pod), 0.2, 0.7)}
            width={3.5}
          />
        ))}
        {bridge === undefined ? null : (
          <>
            <rect x={first} y={rows.bridge - 11} width={last - first} height={22} rx={5} fill="currentColor" />
            {pods.map(({ x }) => (
              <rect key={x} x={x - 7} y={rows.bridge - 6} width={14} height={12} rx={2} fill={INK.paper} />
            ))}
            <Label
              x={pods.length === 1 ? last + 8 : last}
              y={rows.bridge + (pods.length === 1 ? 0 : 28)}
              anchor={pods.length === 1 ? "start" : "end"}
              font="bold"
            >
              {placesText.bridge()}
            </Label>
          </>
        )}
      </g>
      {route === undefined ? (
        <Label
          x={spine + (isLabelAbove ? 0 : 24)}
          y={rows.routing - (isLabelAbove ? 29 : 0)}
          anchor={isLabelAbove ? "middle" : "start"}
          ink={INK.quiet}
        >
          {placesText.routing()}
        </Label>
      ) : null}
      <Label x={spine + 19} y={rows.uplink + 17} anchor="start" font="code" ink={INK.quiet}>
        eth0
      </Label>
    </>
  );
}

function Pod({
  pod: { name, x, address, kind },
  node,
  rows,
  built,
}: NodeProps & { readonly pod: PlacedPod; readonly built: number }): ReactNode {
  const isAlone = node.pods.length === 1;
  const room = node.width / node.pods.length;
  const isLast = node.pods.at(-1)?.name === name;
  const hasAddress = built > 0.8;
  const isCrowded = room / 2 < kind.length * 7 + 12;
  return (
    <Named name={name}>
      <Icon
        kind="pod"
        isLabeled
        x={x}
        y={rows.pod}
        scale={isAlone ? 1.15 : 1.55}
        look={hasAddress ? "solid" : "dashed"}
      />
      <Label x={x} y={rows.pod} font="bold" ink={hasAddress ? INK.paper : undefined}>
        {name}
      </Label>
      <Label
        x={isAlone ? x + 32 : x}
        y={isAlone ? rows.pod : rows.pod - 44}
        anchor={isAlone ? "start" : "middle"}
        font="code"
        opacity={during(built, 0.75, 0.9)}
      >
        {room < address.length * 7.8 + 4 ? `…${address.split(".").slice(2).join(".")}` : address}
      </Label>
      <Label
        x={x + 11}
        y={rows.cable}
        anchor="start"
        ink={INK.cable}
        opacity={isLast && isCrowded ? 0 : during(built, 0.4, 0.6)}
      >
        {kind}
      </Label>
    </Named>
  );
}

interface SignProps extends NodeProps, Pick<PictureProps<unknown>, "onSet"> {
  readonly isAtFault: boolean;
  readonly control: string | undefined;
}

/** A signpost that points at the other node. */
function RouteSign({ node: { route, spine, pods, left }, rows, isAtFault, control, onSet }: SignProps): ReactNode {
  if (route === undefined) return null;
  const center = pods.length === 0 ? { x: spine, y: rows.routing - 64 } : { x: spine + 78, y: rows.routing };
  const absentInk = isAtFault ? INK.bad : INK.quiet;
  const direction = left > 1 ? -1 : 1;
  return (
    <g color={route.exists ? INK.good : absentInk}>
      <Wire
        points={[center, pods.length === 0 ? { x: spine, y: rows.routing - 17 } : { x: spine + 17, y: rows.routing }]}
      />
      <path
        className="places-tint"
        d="M-53-22H44L55 0 44 22H-53Z"
        transform={`translate(${center.x} ${center.y}) scale(${direction} 1)`}
        stroke="currentColor"
        strokeWidth={1.5}
        strokeDasharray={route.exists ? undefined : "3 4"}
      />
      <Label x={center.x - 2 * direction} y={center.y - 9}>
        {route.cidr}
      </Label>
      <Label x={center.x - 2 * direction} y={center.y + 9} font="bold">
        {route.exists ? placesText.via({ name: route.to }) : placesText.noRoute()}
      </Label>
      <Switch
        x={center.x - 56}
        y={center.y - 25}
        width={112}
        height={50}
        control={control}
        value={!route.exists}
        onSet={onSet}
      />
    </g>
  );
}

/** The reply has a lane of its own beside the wire. Arrowheads show the direction in a still. */
function Trail({ points, share, isReply }: Omit<PacketProps, "isDelivered">): ReactNode {
  const passed = share === 1 ? points : leadingPart(points, share).slice(0, -1);
  return (
    <g color={isReply ? INK.act : PING} transform={isReply ? "translate(-11 15)" : undefined}>
      <Wire points={points} share={share} width={isReply ? 2.5 : 6} />
      {passed.map((to, index) => {
        const from = passed[index - 1] ?? to;
        if (Math.hypot(to.x - from.x, to.y - from.y) < 60) return null;
        const { x, y } = interpolate(from, to, 0.55);
        const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
        return (
          <path
            key={index}
            d="M-6-8 9 0-6 8Z"
            fill="currentColor"
            transform={`translate(${x} ${y}) rotate(${degrees}) scale(${isReply ? 0.7 : 1})`}
          />
        );
      })}
    </g>
  );
}

interface PacketProps {
  readonly points: readonly Point[];
  readonly share: number;
  readonly isReply: boolean;
  readonly isDelivered: boolean;
}

function Packet({ points, share, isReply, isDelivered }: PacketProps): ReactNode {
  const at = leadingPart(points, share).at(-1);
  if (at === undefined || share === 0) return null;
  if (share === 1 && isDelivered) return <ResultBadge x={at.x - 21} y={at.y + 19} isGood />;
  return (
    <>
      <rect
        x={at.x - 20}
        y={at.y - 20}
        width={40}
        height={40}
        rx={20}
        fill={isReply ? INK.act : PING}
        stroke={INK.paper}
        strokeWidth={2.5}
      />
      <Label {...at} font="bold" ink={isReply ? INK.paper : "var(--machine)"}>
        {isReply ? placesText.reply() : "ping"}
      </Label>
      {share === 1 ? <ResultBadge x={at.x + 23} y={at.y - 17} isGood={false} /> : null}
    </>
  );
}
