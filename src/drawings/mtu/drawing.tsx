// Each MTU is the height of a pipe, and a large packet is as high as its sender's.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf, clamp } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { LINE } from "../kit/fit.ts";
import { Icon, Wall } from "../kit/icons.tsx";
import { horizontal } from "../kit/lines.ts";
import { Ring } from "../kit/marks.tsx";
import { mix } from "../kit/motion.ts";
import { NAMEPLATE } from "../kit/node-tray.tsx";
import { Hatch, inkOf, Machine, Pill, PodInState, Tint } from "../kit/parts.tsx";
import { around } from "../kit/seats.ts";
import { ResultBadge } from "../kit/shapes.tsx";
import { type Frame, sentence, Stage } from "../kit/stage.tsx";
import { INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { Arrowhead } from "../kit/trail.tsx";
import type { Film } from "../reading/film.ts";
import type { Mtu as State, Side } from "./reader.ts";

export function Drawing(props: DrawingProps<Film<State>>): ReactNode {
  return <Stage {...props} describe={describe} Scene={Scene} />;
}

function mtuText(mtu: number | undefined): string {
  return `MTU ${mtu ?? "?"}`;
}

function sizeOf({ server, client }: State): number {
  return Math.min(server.pod ?? 0, client.pod ?? 0);
}

function resultText(state: State): string {
  const { tunnel, hasArrived } = state;
  const spare = (tunnel ?? 0) - sizeOf(state);
  if (tunnel !== undefined && spare < 0) return labClusterText.bytesTooLarge({ count: -spare });
  if (!hasArrived) return labClusterText.downloadHangs();
  return spare > 0 ? labClusterText.bytesUnused({ count: spare }) : labClusterText.downloadArrives();
}

function describe(state: State): readonly string[] {
  return [
    ...[state.server, state.client].map(({ app, pod, configured }) =>
      sentence(app, mtuText(pod), labClusterText.forNewPods({ mtu: configured })),
    ),
    sentence(labClusterText.tunnel(), mtuText(state.tunnel), resultText(state)),
  ];
}

const TRAY_SHARE = 0.32;
/** The differences are small, so the heights begin at this MTU. */
const SCALE = { from: 1100, to: 1500 };
const UNKNOWN_MTU = 1300;
const PACKET_WIDTH = 40;

interface Layout {
  readonly tray: number;
  readonly top: number;
  readonly bottom: number;
  readonly pipeOf: (x: number, length: number, mtu: number) => Box;
  /** The tunnel's pipe. */
  readonly pipe: Box;
}

interface PartProps {
  readonly layout: Layout;
  readonly frame: Frame<State>;
}

function layOut({ state, width, height, isFlat }: Frame<State>): Layout {
  const tray = width * TRAY_SHARE;
  const [top, bottom] = isFlat ? [20, height - NAMEPLATE - 6] : [34, height - NAMEPLATE - 52];
  const pipeOf: Layout["pipeOf"] = (x, length, mtu) => {
    const size = (bottom - top) * clamp((mtu - SCALE.from) / (SCALE.to - SCALE.from), 0.12, 1.05);
    return { x, y: bottom - size, width: length, height: size };
  };
  return { tray, top, bottom, pipeOf, pipe: pipeOf(tray, width - 2 * tray, state.tunnel ?? UNKNOWN_MTU) };
}

function isMisfit(state: State): boolean {
  return state.tunnel !== undefined && sizeOf(state) !== state.tunnel;
}

function Scene(frame: Frame<State>): ReactNode {
  const { state, width, isFlat, travel } = frame;
  const layout = layOut(frame);
  const { bottom, pipe } = layout;
  const isGood = state.hasArrived && !isMisfit(state);
  return (
    <>
      <Tint color={1}>
        <End side={state.server} layout={layout} frame={frame} />
      </Tint>
      <Tint color={0}>
        <End side={state.client} layout={layout} frame={frame} />
      </Tint>
      <TunnelPipe layout={layout} frame={frame} />
      {isFlat ? null : (
        <Text x={width / 2} y={9} text={labClusterText.notToScale()} room={pipe.width} ink={INK.quiet} />
      )}
      <Packet layout={layout} frame={frame} />
      {travel < 1 ? null : (
        <>
          <ResultBadge x={width / 2} y={bottom + 20} isGood={isGood} scale={Number(!isFlat)} />
          <Text
            x={width / 2}
            y={bottom + (isFlat ? 16 : 28 + LINE)}
            text={resultText(state)}
            room={pipe.width + 50}
            font="bold"
            ink={inkOf(isGood)}
          />
        </>
      )}
    </>
  );
}

/** A node, with the pipe of its Pod. */
function End({ side, layout: { tray, bottom, pipeOf }, frame }: PartProps & { readonly side: Side }): ReactNode {
  const { state, width, height, isFlat, ring } = frame;
  const [x, inset, podShare] = side === state.server ? [0, 6, 0.26] : [width - tray, 0, 0.74];
  const box = { x, y: 0, width: tray, height };
  const own = pipeOf(x + inset, tray - 6, side.pod ?? 0);
  const isWrong = state.tunnel !== undefined && side.pod !== state.tunnel;
  return (
    <>
      <Machine {...box} name={side.node} />
      <rect {...own} className="sheet-tint" />
      <path
        d={`M${own.x} ${own.y}h${own.width}M${own.x} ${bottom}h${own.width}`}
        className="sheet-stroke"
        strokeWidth={2.5}
      />
      <PodInState
        x={x + tray * podShare}
        y={centerOf(own).y}
        radius={Math.min(22, own.height / 2 - 2)}
        state={side.pod === undefined ? "missing" : "ready"}
      />
      <Text
        x={centerOf(own).x}
        y={own.y - 13}
        text={[`${side.app} · ${mtuText(side.pod)}`, mtuText(side.pod)]}
        room={tray}
        font="bold"
        ink={isWrong ? INK.bad : undefined}
      />
      {isFlat ? null : (
        <Configuration
          side={side}
          box={{ ...box, y: bottom + 8, height: 38 }}
          tunnel={state.tunnel}
          ring={isMisfit(state) ? 0 : ring}
        />
      )}
    </>
  );
}

/** The link's MTU is a wall above the pipe, and the tunnel's headers take the room between them. */
function TunnelPipe({ layout: { top, bottom, pipe, pipeOf }, frame: { state, isFlat } }: PartProps): ReactNode {
  const { tunnel, link = UNKNOWN_MTU } = state;
  const outer = pipeOf(pipe.x, pipe.width, link);
  const headers = { ...outer, height: outer.height - pipe.height };
  const wall = { ...outer, y: top - 8, height: outer.y - top + 8 };
  const { x } = centerOf(pipe);
  return (
    <g color={INK.cable}>
      <Wall {...wall} />
      <rect {...headers} fill="currentColor" fillOpacity={0.4} />
      <rect {...pipe} className="sheet-tint" />
      <path
        d={`M${pipe.x} ${pipe.y}h${pipe.width}M${pipe.x} ${bottom}h${pipe.width}`}
        className="sheet-stroke"
        strokeWidth={3}
      />
      {tunnel === undefined || isFlat ? null : (
        <>
          <Pill x={x} y={outer.y - 12} text={labClusterText.linkMtu({ mtu: link })} room={pipe.width} ink={INK.plain} />
          <Text
            {...centerOf(headers)}
            text={labClusterText.headers({ count: link - tunnel })}
            room={pipe.width}
            ink={INK.plain}
          />
        </>
      )}
      <Text
        x={x}
        y={pipe.y + 13}
        text={[`${labClusterText.tunnel()} · ${mtuText(tunnel)}`, mtuText(tunnel)]}
        room={pipe.width}
        font="bold"
      />
    </g>
  );
}

function Packet({
  layout: { tray, bottom, pipe, pipeOf },
  frame: { state, width, travel, ring },
}: PartProps): ReactNode {
  const { hasArrived } = state;
  const size = sizeOf(state);
  const packet = pipeOf(
    mix(tray * 0.42, hasArrived ? width - tray + 6 : tray - PACKET_WIDTH - 2, travel),
    PACKET_WIDTH,
    size,
  );
  const excess = { ...packet, height: Math.max(0, packet.height - pipe.height) };
  const y = bottom - Math.min(pipe.height, packet.height) * 0.35;
  const [from, to] = horizontal(y, tray * 0.42, packet.x - 9);
  return (
    <g color={INK.act}>
      {hasArrived && travel === 1 ? (
        <>
          <Wire points={[from, to]} width={3.5} />
          <Arrowhead from={from} to={to} share={1} />
        </>
      ) : null}
      <rect {...packet} rx={4} fill="currentColor" />
      {state.tunnel === undefined || excess.height === 0 ? null : (
        <g color={INK.bad}>
          <rect {...excess} rx={4} fill="var(--bad-soft)" stroke="currentColor" strokeWidth={1.5} />
          <Hatch {...excess} />
        </g>
      )}
      <Text x={centerOf(packet).x} y={y} text={String(size)} room={PACKET_WIDTH} font="bold" ink={INK.paper} />
      <Ring
        x={packet.x - 5}
        y={Math.min(packet.y, pipe.y) - 4}
        width={PACKET_WIDTH + 10}
        height={Math.abs(packet.height - pipe.height) + 8}
        share={isMisfit(state) ? ring : 0}
      />
    </g>
  );
}

interface ConfigurationProps {
  readonly side: Side;
  readonly box: Box;
  readonly tunnel: number | undefined;
  readonly ring: number;
}

function Configuration({ side: { configured }, box, tunnel, ring }: ConfigurationProps): ReactNode {
  const isWrong = tunnel !== undefined && configured !== tunnel;
  const { y } = centerOf(box);
  const text = { x: box.x + 36, room: box.width - 36, anchor: "start" } as const;
  return (
    <g color={isWrong ? INK.bad : INK.quiet}>
      <Icon kind="file" x={box.x + 19} y={y} scale={0.9} look="outline" />
      <Text {...text} y={y - LINE / 2} text="/etc/cni/net.d" />
      <Text {...text} y={y + LINE / 2} text={labClusterText.forNewPods({ mtu: configured })} />
      <Ring {...around(centerOf(box), box.width - 6, box.height)} share={isWrong ? ring : 0} />
    </g>
  );
}
