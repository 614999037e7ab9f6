// Two nodes with their devices. The newest Pod is plugged in, and then a ping and its reply follow the wires.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import type { Point } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Icon, Named } from "../kit/icons.tsx";
import { LabeledPod } from "../kit/labeled-pod.tsx";
import { during, progress } from "../kit/motion.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { ResultBadge } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { Cable, INK, Label } from "../kit/strokes.tsx";
import { Trail } from "../kit/trail.tsx";
import { COMPACT, FULL, layOut, type PlacedNode, type PlacedPod, type Rows } from "./layout.ts";
import { RouteSigns } from "./route-signs.tsx";
import type { WiringPicture } from "./wiring.ts";

const PLUGGED_IN = 0.3;
const ARRIVED = 0.92;
/** A compact figure has nothing to plug in, so its ping starts this early. */
const COMPACT_START = 0.05;
/** Shares of the time in which a Pod is plugged in. */
const PLUGGING = { cable: [0.2, 0.7], kind: [0.4, 0.6], address: [0.75, 0.9], done: 0.8 } as const;
const SWITCH_WIDTH = 64;
const TRAY_TOP = 22;
/** How far a device reaches beyond its outer sockets. */
const STRIP_OVERHANG = 22;

interface Options {
  /** For a figure in the text, with one Pod on each node that is already plugged in. */
  readonly compact?: boolean;
}

export function Drawing({
  data,
  options: { compact = false },
  share,
}: DrawingProps<WiringPicture, Options>): ReactNode {
  const rows = compact ? COMPACT : FULL;
  const travel = progress(share, compact ? COMPACT_START : PLUGGED_IN, ARRIVED) * data.packets.length;
  const draw = (width: number): ReactNode => {
    const { nodes, router, linkSwitch, paths } = layOut(data, width, rows);
    const hasRouter = nodes.some(({ route }) => route !== undefined);
    const newest = compact ? undefined : nodes[0]?.pods.at(-1);
    const builtOf = (pod: PlacedPod): number => (pod === newest ? progress(share, 0, PLUGGED_IN) : 1);
    return (
      <>
        <Cable points={[...nodes.map(({ outlet }) => outlet), ...(hasRouter ? [router] : [])]} />
        {nodes.map((node) => {
          const sent = data.packets.findIndex(({ stops }) => stops[0]?.node === node.name);
          const hasSigns = node.route !== undefined && (sent !== -1 || compact);
          const ink = travel > sent ? [INK.act, INK.good][sent] : undefined;
          return (
            <g key={node.name}>
              <Devices
                node={node}
                rows={rows}
                builtOf={builtOf}
                hasFailed={travel > 0 && data.packets[0]?.isDelivered === false}
              />
              {hasSigns ? <RouteSigns node={node} rows={rows} ink={ink} /> : <RoutingLabel node={node} rows={rows} />}
            </g>
          );
        })}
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
            <Icon kind="port" x={node.spine} y={rows.uplink} look="outline" />
            {node.pods.map((pod) => (
              <AddressedPod key={pod.name} pod={pod} node={node} rows={rows} built={builtOf(pod)} />
            ))}
          </g>
        ))}
        {nodes.some(({ bypass }) => bypass !== undefined) ? <LinkSwitch {...linkSwitch} /> : null}
        <Exchange data={data} travel={travel} x={width / 2 - 24} y={rows.height - 9} />
        {share >= ARRIVED ? <Outcome data={data} path={paths.at(-1) ?? []} linkSwitch={linkSwitch} /> : null}
      </>
    );
  };
  return <Sheet height={rows.height}>{draw}</Sheet>;
}

interface NodeProps {
  readonly node: PlacedNode;
  readonly rows: Rows;
}

interface DevicesProps extends NodeProps {
  readonly builtOf: (pod: PlacedPod) => number;
  readonly hasFailed: boolean;
}

function Devices({ node, rows, builtOf, hasFailed }: DevicesProps): ReactNode {
  const { name, left, width, spine, pods, bridge, bypass, outlet } = node;
  return (
    <>
      <Label x={left + 6} y={9} anchor="start" font="bold">
        {placesText.node({ name })}
      </Label>
      <NodeTray x={left} y={TRAY_TOP} width={width} height={rows.uplink - TRAY_TOP} />
      <Cable points={[{ x: spine, y: bridge === undefined ? rows.routing : rows.bridge }, outlet]} />
      {pods.map((pod) => (
        <Cable
          key={pod.name}
          points={pod.end === "routing" ? pod.cable : pod.cable.slice(0, 2)}
          share={during(builtOf(pod), ...PLUGGING.cable)}
        />
      ))}
      {bridge === undefined ? null : <Bridge node={node} rows={rows} />}
      {bypass === undefined ? null : <Bypass node={node} rows={rows} points={bypass} isAtFault={hasFailed} />}
      <Label
        x={spine + (pods.length === 1 ? 19 : -19)}
        y={rows.uplink + 14}
        anchor={pods.length === 1 ? "start" : "end"}
        ink={INK.quiet}
      >
        eth0
      </Label>
    </>
  );
}

interface StripProps {
  readonly sockets: readonly number[];
  readonly y: number;
  /** A further x that it extends to. */
  readonly reach?: number;
}

/** A device with a socket at each of `sockets`. */
function Strip({ sockets, y, reach = 0 }: StripProps): ReactNode {
  const left = Math.min(...sockets) - STRIP_OVERHANG;
  return (
    <g color={INK.cable}>
      <rect
        x={left}
        y={y - 14}
        width={Math.max(reach, ...sockets) + STRIP_OVERHANG - left}
        height={28}
        rx={7}
        className="sheet-tint"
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
  const right = Math.max(...sockets) + STRIP_OVERHANG;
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

/** The Pods' cable leads around the node's routing, and a gap remains where a bridge would join the two. */
function Bypass({
  node: { spine, pods },
  rows,
  points,
  isAtFault,
}: NodeProps & { readonly points: readonly Point[]; readonly isAtFault: boolean }): ReactNode {
  const side = points[0]?.x ?? spine;
  const ink = isAtFault ? INK.bad : INK.quiet;
  const gap = (rows.bridge + rows.routing) / 2 - 1;
  return (
    <>
      <Cable points={points} />
      <Strip sockets={pods.map(({ x }) => x)} y={rows.bridge} reach={side} />
      <path
        d={`M${spine - 10} ${gap - 14}v28m20 0v-28M${spine - 5} ${gap - 5}l10 10m0-10-10 10`}
        stroke={ink}
        strokeWidth={1.5}
      />
      <Label x={spine - 17} y={gap} anchor="end" font="bold" ink={ink}>
        {placesText.notConnected()}
      </Label>
      <Label x={side + 15} y={rows.routing} anchor="start" ink={INK.quiet}>
        {placesText.bypass()}
      </Label>
    </>
  );
}

/** A switch never returns a frame to the port that it came from. */
function LinkSwitch({ x, y }: Point): ReactNode {
  return (
    <>
      <rect
        x={x - SWITCH_WIDTH / 2}
        y={y - 15}
        width={SWITCH_WIDTH}
        height={30}
        rx={7}
        fill={INK.paper}
        stroke={INK.edge}
        strokeWidth={1.8}
      />
      <Label x={x} y={y}>
        {placesText.linkSwitch()}
      </Label>
    </>
  );
}

function RoutingLabel({ node: { spine, pods, bypass }, rows }: NodeProps): ReactNode {
  if (pods.length === 0)
    return (
      <Label x={spine} y={rows.routing - 29} ink={INK.quiet}>
        {placesText.routing()}
      </Label>
    );
  const isLeft = pods.length > 1 || bypass !== undefined;
  return (
    <Label x={spine + (isLeft ? -24 : 24)} y={rows.routing + 6} anchor={isLeft ? "end" : "start"} ink={INK.quiet}>
      {placesText.routing()}
    </Label>
  );
}

function AddressedPod({
  pod: { name, x, address, kind },
  node,
  rows,
  built,
}: NodeProps & { readonly pod: PlacedPod; readonly built: number }): ReactNode {
  const isAlone = node.pods.length === 1;
  const room = node.podPitch;
  const isLast = node.pods.at(-1)?.name === name;
  const radius = isAlone ? 23 : Math.min(31, room / 1.9);
  const hasAddress = built > PLUGGING.done;
  const hasRoomForKind = (isLast ? room / 2 : room) >= kind.length * 7 + 16;
  return (
    <Named name={name}>
      <LabeledPod x={x} y={rows.pod} name={name} radius={radius} look={hasAddress ? "solid" : "dashed"} />
      <Label
        x={isAlone ? x + 32 : x}
        y={isAlone ? rows.pod : rows.pod - 44}
        anchor={isAlone ? "start" : "middle"}
        font="code"
        opacity={during(built, ...PLUGGING.address)}
      >
        {room < address.length * 7.8 + 4 ? `…${address.split(".").slice(2).join(".")}` : address}
      </Label>
      <Label
        x={x + 16}
        y={rows.cable}
        anchor="start"
        ink={INK.quiet}
        opacity={hasRoomForKind ? during(built, ...PLUGGING.kind) : 0}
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
  linkSwitch,
}: {
  readonly data: WiringPicture;
  readonly path: readonly Point[];
  readonly linkSwitch: Point;
}): ReactNode {
  const end = path.at(-1);
  if (end === undefined) return null;
  const isAtPod = packets.at(-1)?.stops.at(-1)?.at === "pod";
  if (packets.every(({ isDelivered }) => isDelivered))
    return <ResultBadge x={Math.max(11, end.x + (isAtPod ? -23 : 22))} y={end.y + 19} isGood />;
  const distance = end === linkSwitch ? SWITCH_WIDTH / 2 + 10 : 24;
  return <ResultBadge x={end.x + distance * Math.sign((path.at(-2)?.x ?? end.x) - end.x)} y={end.y} isGood={false} />;
}
