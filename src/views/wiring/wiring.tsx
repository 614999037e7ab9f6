// Two nodes with their devices. The newest Pod is plugged in, and then a ping and its reply follow the wires.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import type { WiringPicture } from "../../worker/explorable/wiring/wiring.ts";
import { during, progress } from "../drawing/motion.ts";
import { ResultBadge, Tray } from "../drawing/shapes.tsx";
import type { PictureProps } from "../explorable/picture-props.ts";
import type { Point } from "../geometry.ts";
import { INK, Label, PlacesCanvas, Wire } from "../places/canvas.tsx";
import { Icon, Named, Wall } from "../places/shapes.tsx";
import { Trail } from "../places/trail.tsx";
import { COMPACT, FULL, layOut, outletFrom, type PlacedNode, type PlacedPod, type Rows } from "./layout.ts";
import { RouteSigns } from "./route-signs.tsx";

const PLUGGED_IN = 0.3;
const ARRIVED = 0.92;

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
    const hasRouter = nodes.some(({ route }) => route !== undefined);
    const newest = compact ? undefined : nodes[0]?.pods.at(-1);
    const builtOf = (pod: PlacedPod): number => (pod === newest ? progress(share, 0, PLUGGED_IN) : 1);
    return (
      <>
        {nodes.map((node) => {
          const sent = data.packets.findIndex(({ stops }) => stops[0]?.node === node.name);
          const hasSigns = node.route !== undefined && (sent !== -1 || compact || control !== undefined);
          const ink = travel > sent ? [INK.act, INK.good][sent] : undefined;
          return (
            <g key={node.name}>
              <Devices node={node} rows={rows} builtOf={builtOf} />
              {hasSigns ? (
                <RouteSigns node={node} rows={rows} ink={ink} control={control} onSet={onSet} />
              ) : (
                <RoutingLabel node={node} rows={rows} />
              )}
            </g>
          );
        })}
        <Wire
          points={[...(hasRouter ? [router] : []), ...nodes.flatMap(({ outlet }) => outlet.slice(-1))]}
          ink={INK.edge}
        />
        {paths.map((points, index) => (
          <Trail key={index} points={points} share={progress(travel, index, index + 1)} isReply={index > 0} />
        ))}
        <Icon kind="router" {...router} ink={INK.quiet} scale={hasRouter ? 0.9 : 0} />
        <Label
          opacity={Number(hasRouter)}
          x={compact ? router.x + 22 : router.x}
          y={compact ? router.y : router.y - 25}
          anchor={compact ? "start" : "middle"}
          ink={INK.quiet}
        >
          {placesText.router()}
        </Label>
        {nodes.map((node) => (
          <g key={node.name}>
            <Icon kind="router" x={node.spine} y={rows.routing} look="outline" />
            {node.isShared ? (
              <LinkSwitch node={node} rows={rows} />
            ) : (
              <Icon kind="port" x={node.spine} y={rows.uplink} look="outline" />
            )}
            {node.pods.map((pod) => (
              <Pod key={pod.name} pod={pod} node={node} rows={rows} built={builtOf(pod)} />
            ))}
          </g>
        ))}
        <Exchange data={data} travel={travel} x={width / 2 - 24} y={rows.height - 9} />
        {share >= ARRIVED ? <Outcome data={data} path={paths.at(-1) ?? []} /> : null}
      </>
    );
  };
  return <PlacesCanvas height={rows.height} draw={draw} />;
}

interface NodeProps {
  readonly node: PlacedNode;
  readonly rows: Rows;
}

function Devices({ node, rows, builtOf }: NodeProps & { readonly builtOf: (pod: PlacedPod) => number }): ReactNode {
  const { name, left, width, spine, pods, bridge, isShared } = node;
  const top = bridge === undefined ? rows.routing : rows.bridge;
  return (
    <>
      <Label x={left + 6} y={9} anchor="start" font="bold">
        {placesText.node({ name })}
      </Label>
      <Tray x={left} y={22} width={width} height={rows.uplink - 22} />
      <Wire points={[{ x: spine, y: top }, { x: spine, y: rows.uplink }, ...outletFrom(node, spine)]} ink={INK.edge} />
      {pods.map((pod) => (
        <Wire
          key={pod.name}
          points={pod.end === "routing" ? pod.cable : pod.cable.slice(0, 2)}
          share={during(builtOf(pod), 0.2, 0.7)}
          ink={INK.edge}
        />
      ))}
      {bridge === undefined ? null : <Bridge node={node} rows={rows} />}
      {isShared ? (
        <SharedUplink node={node} rows={rows} />
      ) : (
        <Label x={spine + 19} y={rows.uplink + 13} anchor="start" ink={INK.quiet}>
          eth0
        </Label>
      )}
    </>
  );
}

/** A device with a socket at each of `sockets`. */
function Strip({ sockets, y }: { readonly sockets: readonly number[]; readonly y: number }): ReactNode {
  const left = Math.min(...sockets) - 22;
  return (
    <g color={INK.cable}>
      <rect
        x={left}
        y={y - 14}
        width={Math.max(...sockets) + 22 - left}
        height={28}
        rx={7}
        className="places-tint"
        stroke="currentColor"
        strokeWidth={1.8}
      />
      {sockets.map((x) => (
        <rect key={x} x={x - 11} y={y - 17} width={22} height={7} rx={2} fill="currentColor" />
      ))}
    </g>
  );
}

function Bridge({ node: { pods }, rows }: NodeProps): ReactNode {
  const sockets = pods.map(({ x }) => x);
  const right = Math.max(...sockets) + 22;
  return (
    <>
      <Strip sockets={sockets} y={rows.bridge} />
      {pods.length === 1 ? (
        <Label x={right + 8} y={rows.bridge} anchor="start" font="bold">
          {placesText.bridge()}
        </Label>
      ) : (
        <Label x={right} y={rows.bridge + 26} anchor="end" font="bold">
          {placesText.bridge()}
        </Label>
      )}
    </>
  );
}

/** The node and its Pods both reach the link through it, but not each other. */
function SharedUplink({ node, rows }: NodeProps): ReactNode {
  const { spine, pods } = node;
  const sockets = pods.map(({ x }) => x);
  const hub = Math.min(...sockets);
  return (
    <>
      <Wire points={[{ x: hub, y: rows.uplink }, ...outletFrom(node, hub)]} ink={INK.edge} />
      <Strip sockets={[spine, ...sockets]} y={rows.uplink} />
      <Wall x={(spine + hub) / 2 - 8} y={rows.routing - 18} width={16} height={rows.link - rows.routing + 2} />
      <Label x={Math.max(...sockets) + 22} y={rows.uplink + 24} anchor="end" font="bold">
        {placesText.sharedUplink()}
      </Label>
    </>
  );
}

/** A switch never returns a frame to the port that it came from. */
function LinkSwitch({ node: { outlet }, rows }: NodeProps): ReactNode {
  return (
    <g transform={`translate(${outlet[0]?.x ?? 0} ${rows.link})`}>
      <rect x={-27} y={-16} width={96} height={31} rx={7} fill={INK.paper} stroke={INK.edge} strokeWidth={1.8} />
      <path d="M-5-7v9a4.5 4.5 0 0 0 9 0v-8m-3 3 3-3 3 3" fill="none" stroke="var(--ink)" strokeWidth={1.8} />
      <path d="M-9-9A12.7 12.7 0 0 0 9 9 12.7 12.7 0 0 0-9-9L9 9" fill="none" stroke={INK.bad} strokeWidth={1.8} />
      <Label x={41} y={0}>
        {placesText.linkSwitch()}
      </Label>
    </g>
  );
}

function RoutingLabel({ node: { spine, pods }, rows }: NodeProps): ReactNode {
  return pods.every(({ end }) => end === "uplink") ? (
    <Label x={spine} y={rows.routing - 29} ink={INK.quiet}>
      {placesText.routing()}
    </Label>
  ) : (
    <Label x={spine + 24} y={rows.routing + 6} anchor="start" ink={INK.quiet}>
      {placesText.routing()}
    </Label>
  );
}

function Pod({
  pod: { name, x, address, kind },
  node,
  rows,
  built,
}: NodeProps & { readonly pod: PlacedPod; readonly built: number }): ReactNode {
  const isAlone = node.pods.length === 1;
  const room = node.podPitch;
  const isLast = node.pods.at(-1)?.name === name;
  const hasAddress = built > 0.8;
  const hasRoomForKind = (isLast ? room / 2 : room) >= kind.length * 7 + 16;
  return (
    <Named name={name}>
      <Icon
        kind="pod"
        isLabeled
        x={x}
        y={rows.pod}
        scale={isAlone ? 1.15 : Math.min(1.55, room / 38)}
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
        x={x + 14}
        y={rows.cable}
        anchor="start"
        ink={INK.quiet}
        opacity={hasRoomForKind ? during(built, 0.4, 0.6) : 0}
      >
        {kind}
      </Label>
    </Named>
  );
}

/** Names the two trails, or says why one of them ends. */
function Exchange({
  data: { destination, packets, nodes },
  travel,
  x,
  y,
}: Point & { readonly data: WiringPicture; readonly travel: number }): ReactNode {
  const lost = travel === packets.length ? packets.find(({ isDelivered }) => !isDelivered) : undefined;
  const last = lost?.stops.at(-1);
  const isBehindSamePort = nodes.some(
    ({ name, pods }) =>
      name === last?.node && pods.some(({ end, address }) => end === "uplink" && address === destination),
  );
  const silence = isBehindSamePort ? placesText.noUTurn() : placesText.unanswered();
  const reason = last?.at === "router" ? placesText.unknownToRouter() : silence;
  return (
    <>
      <Label
        x={x - 8}
        y={y}
        anchor="end"
        font="bold"
        ink={INK.act}
        opacity={Number(travel > 0)}
      >{`ping ${destination}`}</Label>
      {lost === undefined ? (
        <Label x={x + 8} y={y} anchor="start" font="bold" ink={INK.good} opacity={Number(travel > 1)}>
          {placesText.reply()}
        </Label>
      ) : (
        <Label x={x + 8} y={y} anchor="start" font="bold" ink={INK.bad}>
          {reason}
        </Label>
      )}
    </>
  );
}

/** A badge beside the place where the last packet ends. */
function Outcome({
  data: { packets },
  path,
}: {
  readonly data: WiringPicture;
  readonly path: readonly Point[];
}): ReactNode {
  const end = path.at(-1);
  if (end === undefined) return null;
  if (packets.every(({ isDelivered }) => isDelivered)) return <ResultBadge x={end.x - 23} y={end.y + 20} isGood />;
  return <ResultBadge x={end.x + 26 * Math.sign((path.at(-2)?.x ?? end.x) - end.x)} y={end.y} isGood={false} />;
}
