// The Pod's ports as a power strip. The second server to reach for a port bounces off, and the shop's call goes through it.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import { interpolate, type Point } from "../../../views/geometry.ts";
import { Grip, Knob } from "../../kit/controls/grip.tsx";
import { Icon, Named } from "../../kit/shapes/icons.tsx";
import { during } from "../../kit/layout/motion.ts";
import { around } from "../../kit/layout/seats.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { sliderOf } from "../../kit/controls/slider.ts";
import { Dot, INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { NameTag } from "./buttons.tsx";
import { DELIVERY, type BakeryPartProps } from "./layout.ts";
import { type ContainerName, CONTAINER_NAMES } from "./model.ts";

const PORTS = [80, 81, 82];
const STRIP = { margin: 10, height: 30, drop: 42 };
/** How far a plug without a socket hangs from it. */
const LOOSE = { x: 26, y: 25 };
/** Below a file's path, a cord would seem to leave that file, so it starts this far from the container's corner. */
const CORNER = 14;

/** The sockets of one Pod, around its middle. */
interface Strip extends Point {
  readonly width: number;
  readonly ports: readonly number[];
}

/** In one Pod, the ports in use replace the spare ones. Two Pods have room only for those that each one uses. */
function stripOf({ data, stage: { pods, floor } }: BakeryPartProps, side: ContainerName): Strip {
  const { x = 0, width = 0 } = pods.at(side === "shop" ? 0 : -1) ?? {};
  const { call } = data;
  const own = [data[side].port, call?.from === side ? call.port : undefined];
  const wanted = pods.length === 1 ? [PORTS[0], data.baker.port, call?.port, ...PORTS] : own;
  const ports = [...new Set(wanted.filter((port) => port !== undefined))].slice(0, PORTS.length);
  return {
    x: x + width / 2,
    y: floor + STRIP.drop,
    width: width - 2 * STRIP.margin,
    ports: ports.toSorted((one, other) => one - other),
  };
}

function pitchOf({ width, ports }: Strip): number {
  return width / Math.max(1, ports.length);
}

function socketOf(strip: Strip, port: number): Point {
  const { x, y, ports } = strip;
  return { x: x + (ports.indexOf(port) - (ports.length - 1) / 2) * pitchOf(strip), y };
}

export function Ports(props: BakeryPartProps): ReactNode {
  return (
    <g color={INK.cable}>
      {CONTAINER_NAMES.slice(0, props.stage.pods.length).map((side) => (
        <Sockets key={side} {...props} side={side} />
      ))}
      {CONTAINER_NAMES.map((side) => (
        <Plug key={side} {...props} side={side} />
      ))}
      <Call {...props} />
      <PortGrip {...props} />
    </g>
  );
}

function Sockets(props: BakeryPartProps & { readonly side: ContainerName }): ReactNode {
  const { data, handles, side } = props;
  const strip = stripOf(props, side);
  const title = { x: strip.x, y: strip.y + 29 };
  const { address = "" } = data[side];
  // The name is an answer, so it is drawn only as one of the choices.
  const isOffered = side === "shop" && handles.clickOf?.({ kind: "Name", name: "localhost" }) !== undefined;
  const box = around(strip, strip.width, STRIP.height);
  return (
    <>
      <rect className="sheet-tint" {...box} rx={10} stroke="currentColor" strokeWidth={2} />
      {strip.ports.map((port) => (
        <g key={port}>
          <Icon kind="port" {...socketOf(strip, port)} look="outline" scale={0.8} />
          <Label x={socketOf(strip, port).x + 17} y={strip.y} anchor="start" font="bold">
            {port}
          </Label>
        </g>
      ))}
      {data.hasGoals ? (
        <NameTag {...title} noun={bakeryText.network()} name={isOffered ? "localhost" : ""} handles={handles} />
      ) : (
        <Text {...title} text={[`${bakeryText.network()} ${address}`, address]} font="bold" room={strip.width} />
      )}
    </>
  );
}

function cordOf({ x, y }: Point, plug: Point): readonly Point[] {
  return [{ x, y }, { x, y: y + 13 }, { x: plug.x, y: y + 13 }, plug];
}

/** Where a container's cord leaves it. */
function outletOf({ data, stage }: BakeryPartProps, side: ContainerName, socket: Point): Point {
  if (data.files) return { x: stage.heads[side].x - stage.room / 2 + CORNER, y: stage.floor };
  return { x: side === "shop" ? socket.x - LOOSE.x : stage.heads.baker.x, y: stage.floor };
}

function Plug(props: BakeryPartProps & { readonly side: ContainerName }): ReactNode {
  const { data, share, side } = props;
  const { port, state } = data[side];
  if (port === undefined) return null;
  const socket = socketOf(stripOf(props, side), port);
  const outlet = outletOf(props, side, socket);
  const loose = { x: socket.x + (side === "shop" ? -LOOSE.x : LOOSE.x), y: socket.y - LOOSE.y };
  const bounced = state === "refused" ? during(share, 0.3, DELIVERY) : 0;
  const plug = interpolate(socket, loose, bounced);
  return (
    <Named name={data[side].name}>
      <g opacity={0.45}>
        <Wire points={cordOf(outlet, plug)} width={5} />
      </g>
      <Icon kind="port" {...plug} scale={0.8} degrees={35 * bounced} ink={bounced === 1 ? INK.bad : undefined} />
    </Named>
  );
}

function Call(props: BakeryPartProps): ReactNode {
  const { data, stage, share } = props;
  const { call } = data;
  if (call === undefined || data[call.from].state !== "running") return null;
  const { heads, floor } = stage;
  const { x } = heads[call.from];
  // The call leaves toward the other container.
  const toward = call.from === "shop" ? 1 : -1;
  const socket = call.port === undefined ? undefined : socketOf(stripOf(props, call.from), call.port);
  const end = socket ? { x: socket.x - 9 * toward, y: socket.y - 14 } : { x: x + 32 * toward, y: floor + 13 };
  const way = cordOf(data.files ? outletOf(props, call.from, end) : { x: x + 16 * toward, y: floor }, end);
  const sent = during(share, 0, 0.2);
  const back = [...cordOf(outletOf(props, call.from === "shop" ? "baker" : "shop", end), end), ...way.toReversed()];
  const isAnswered = call.error === undefined;
  return (
    <>
      <Wire points={way} share={sent} ink={INK.act} width={3.5} />
      {isAnswered ? <Dot points={back} share={during(share, 0.2, DELIVERY)} ink={INK.act} /> : null}
      {sent === 1 ? (
        <ResultBadge {...end} x={end.x - (socket ? 12 * toward : 0)} isGood={isAnswered} scale={0.85} />
      ) : null}
    </>
  );
}

function PortGrip(props: BakeryPartProps): ReactNode {
  const slider = sliderOf(props.handles, "port");
  if (slider === undefined) return null;
  const strip = stripOf(props, "baker");
  const socket = socketOf(strip, strip.ports.includes(slider.value) ? slider.value : slider.min);
  const valueAt = (x: number): number => slider.min + (x - socketOf(strip, slider.min).x) / pitchOf(strip);
  return (
    <Grip slider={slider} axis="x" {...socket} valueAt={valueAt}>
      <circle r={22} fill="transparent" />
      <Knob x={-4} y={-28} axis="x" text="PORT" />
    </Grip>
  );
}
