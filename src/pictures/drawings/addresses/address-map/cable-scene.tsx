// Hosts hang from a cable, and a thread leads from each to its address on the ruler.
import type { ReactNode } from "react";
import { addressMapText } from "../../../text/address-map.ts";
import { type Box, clamp, type Point } from "../../../views/geometry.ts";
import type { Mood } from "../../kit/cluster/face.tsx";
import { LINE, widthOf } from "../../kit/layout/fit.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { Cable, INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { includes } from "./addresses.ts";
import { HOST_RADIUS, HostShape, Packets } from "./host-shape.tsx";
import { type PlacedBlock, placeEntries, ROUTER_WIDTH, xOf } from "./layout.ts";
import { type Cable as CableFacts, type Goal, type Host, isCramped, type Range, REVEAL } from "./model.ts";
import { moodsOf } from "./moods.ts";

const CABLE = { y: 34, width: 12, labelY: 9, dropMin: 14, lostLane: 8 };
const ROUTER_REACH = 20;
const SCALE = { min: 0.7, max: 1.6, goal: 0.7 };
/** With less height for the shapes, the addresses would run into what is below. */
const SHAPE_ROOM_MIN = 11;

interface Props {
  readonly cable: CableFacts;
  readonly box: Box;
  readonly blocks: readonly PlacedBlock[];
  readonly ranges: readonly Range[];
  readonly share: number;
  readonly goals: readonly Goal[];
  readonly isWon: boolean;
  readonly hasSteps: boolean;
}

export interface PlacedHost extends Host, Point {
  readonly scale: number;
  readonly room: number;
  readonly lines: readonly string[];
}

export function CableScene({ cable, box, blocks, ranges, share, goals, isWon, hasSteps }: Props): ReactNode {
  const placed = placeHosts(cable.hosts, box, goals);
  const { hosts, router } = placed;
  const [sender] = hosts;
  if (sender === undefined) return null;
  const travel = progress(share, 0, REVEAL);
  const onCable = (x: number): Point => ({ x, y: CABLE.y });
  const pathTo = (...points: readonly Point[]): readonly Point[] => [sender, onCable(sender.x), ...points];
  // A cluster's Pods, Services and nodes share no link.
  const hasCable = !ranges.some(({ kind }) => kind === "nodes");
  const moods = moodsOf(cable, isWon ? "met" : goals.length > 0 ? "open" : undefined);
  // A call arrives at a host that refuses it, and at a Service that the task or a figure wants to catch it.
  const catchers = hosts.filter(
    ({ icon, name, isFar }) =>
      cable.losses.includes(name) && (icon === "service" ? isWon || hasSteps : isFar && cable.error !== undefined),
  );
  const losses = cable.losses.filter((name) => !catchers.some((host) => host.name === name));
  const moodOf = (index: number): Mood => {
    if (sender.address === undefined) return index === 0 ? "dead" : "waiting";
    if (travel < 1) return "waiting";
    const catcher = catchers.find((host) => host === hosts[index]);
    if (catcher !== undefined) return catcher.icon === "service" ? "delighted" : "angry";
    return moods[index] ?? "waiting";
  };
  return (
    <>
      {(hasCable ? [...hosts, router] : []).map((end) => (
        <Cable key={end.x} points={[onCable(sender.x), onCable(end.x), end]} width={CABLE.width} />
      ))}
      {losses.map((name) => (
        <Packets
          key={name}
          points={pathTo(onCable(endOf(name, placed))).map(({ x, y }) => ({
            x: x - CABLE.lostLane,
            y: y - CABLE.lostLane,
          }))}
          share={travel}
          isLost
          isHarmless={moods.includes("asleep") && !moods.includes("dead")}
        />
      ))}
      {hosts.map(
        (host) =>
          (host.state === "replied" || catchers.includes(host)) && (
            <Packets key={host.x} points={pathTo(onCable(host.x), host)} share={travel} />
          ),
      )}
      {cable.isLoop && <Packets points={loopAt(sender)} share={travel} />}
      {hasCable && (
        <>
          <Icon kind="router" {...router} ink={INK.quiet} />
          <Label x={router.x} y={CABLE.labelY} ink={INK.quiet}>
            {addressMapText.router()}
          </Label>
        </>
      )}
      {cable.capacity && (
        <Label
          x={box.x + box.width}
          y={CABLE.labelY}
          anchor="end"
          font="bold"
          ink={isCramped(cable) ? INK.bad : INK.act}
        >
          {addressMapText.capacity({ pods: cable.capacity.count.toLocaleString("en") })}
        </Label>
      )}
      {blocks.map((block) => (
        <Threads key={block.cidr} block={block} hosts={hosts} moods={moods} entries={placeEntries(block, ranges)} />
      ))}
      {hosts.map((host, place) => (
        <g key={host.x}>
          <HostShape {...host} {...(host.name !== "" && { mood: moodOf(place) })} />
          <Text x={host.x} y={lineY(host, 0)} text={namesOf(host)} room={host.room} font="bold" />
          {host.lines.map((line, index) => (
            <Label key={index} x={host.x} y={lineY(host, index + 1)} font="code">
              {line}
            </Label>
          ))}
        </g>
      ))}
    </>
  );
}

/** Where on the cable the packets end that were lost at a machine. */
export function endOf(name: string, { hosts, router }: ReturnType<typeof placeHosts>): number {
  const [sender] = hosts;
  const service = hosts.find((host) => host.icon === "service" && host.name === name);
  if (service !== undefined) return service.x;
  if (name === sender?.name) return sender.x + (sender.icon === "screen" ? sender.room / 2 : 0);
  return hosts.find((host) => host.name === name)?.x ?? router.x - ROUTER_REACH;
}

/** A way that leaves a host on its right, and returns to it. */
function loopAt({ x, y, scale }: PlacedHost): readonly Point[] {
  const reach = HOST_RADIUS * scale;
  return [
    [0, -0.6],
    [2.2, -0.6],
    [2.2, 0.6],
    [0, 0.6],
  ].map(([across = 0, down = 0]) => ({ x: x + across * reach, y: y + down * reach }));
}

function namesOf({ name, icon, isExternal }: Host): readonly string[] {
  if (isExternal === true) return [addressMapText.externalIp()];
  return icon === "service" ? [`Service ${name}`.trim(), "Service"] : [name];
}

export function placeHosts(
  hosts: readonly Host[],
  box: Box,
  goals: readonly Goal[],
): { readonly hosts: readonly PlacedHost[]; readonly router: Point } {
  const hasFar = hosts.some(({ isFar }) => isFar);
  const hasOutlines = goals.some((goal) => goal.kind === "catch" || goal.hosts !== undefined);
  const gap = hasFar && !hasOutlines ? 0 : ROUTER_WIDTH;
  const room = (box.width - gap) / hosts.length;
  const isTight = hosts.some(({ address }) => widthOf(`${address?.text} `, "code", "large") > room);
  const linesOf = ({ address }: Host): readonly string[] => {
    const text = address?.text ?? "?";
    return isTight ? text.split(/(?<=^\d+\.\d+\.)/) : [text];
  };
  const aboveNames = box.height - CABLE.y - CABLE.dropMin - LINE;
  const addressHeight = LINE * Math.max(...hosts.map((host) => linesOf(host).length));
  const hasAddresses = aboveNames - addressHeight >= SHAPE_ROOM_MIN;
  const free = aboveNames - (hasAddresses ? addressHeight : 0);
  const scale = clamp(Math.min(free / 2.4, room / 3) / HOST_RADIUS, SCALE.min, SCALE.max);
  const y = CABLE.y + CABLE.dropMin + free / 2 - 4;
  return {
    hosts: hosts.map((host, index) => ({
      ...host,
      x: box.x + room * (index + 0.5) + (host.isFar ? gap : 0),
      y,
      scale,
      room,
      lines: hasAddresses ? linesOf(host) : [],
    })),
    router: {
      x: box.x + room * hosts.filter(({ isFar }) => !isFar).length + gap / 2,
      y: CABLE.y,
    },
  };
}

export function lineY({ y, scale }: PlacedHost, line: number): number {
  return y + HOST_RADIUS * scale + LINE * (line + 0.7);
}

interface ThreadsProps {
  readonly block: PlacedBlock;
  readonly hosts: readonly PlacedHost[];
  readonly moods: readonly Mood[];
  /** A thread ends on the topmost of these that has its address. */
  readonly entries: readonly (Range & Box)[];
}

function Threads({ block, hosts, moods, entries }: ThreadsProps): ReactNode {
  const inside = hosts.flatMap((host, index) =>
    host.address && includes(block, host.address.position)
      ? [{ host, mood: moods[index] ?? "waiting", x: xOf(block, host.address.position + 0.5) }]
      : [],
  );
  const { wants, y } = block;
  const arrived = inside.find(({ host }) => host.name === wants?.name);
  return (
    <>
      {inside.map(({ host, x }) => {
        const top = lineY(host, host.lines.length + 0.6);
        const tops = entries.filter((entry) => includes(entry, host.address?.position ?? 0)).map((entry) => entry.y);
        const end = tops.length > 0 ? Math.min(...tops) : y;
        const ink = { idle: INK.act, replied: INK.good, silent: INK.bad }[host.state];
        return (
          <g key={host.x}>
            <path
              className="address-move"
              d={`M${host.x} ${top}C${host.x} ${y} ${x} ${top} ${x} ${end}`}
              fill="none"
              stroke={ink}
              strokeWidth={1.5}
            />
            <circle className="address-move" cx={x} cy={end} r={5.5} fill={ink} stroke={INK.paper} strokeWidth={1.5} />
          </g>
        );
      })}
      {wants && (
        <HostShape
          icon={wants.icon}
          x={arrived?.x ?? block.x + block.width / 2}
          y={y + block.height / 2}
          scale={SCALE.goal}
          {...(arrived && { mood: arrived.mood })}
        />
      )}
    </>
  );
}
