// Two cities with a long link between them, above a time axis on which the write waits for its quorum.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { Box, Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { Building } from "../../kit/cluster/building.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { Badge } from "../../kit/shapes/shapes.tsx";
import { Cable, Dot, INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import type { DistancePicture, Flight } from "./reader.ts";

interface Options {
  readonly label: string;
  readonly axisMillis: number;
  readonly cities: readonly {
    readonly label: string;
    readonly sites: readonly { readonly label: string; readonly members: readonly string[] }[];
  }[];
}

const HEIGHT = 280;
const BUILDING = { y: 38, height: 100, wide: 92, narrow: 64, gap: 4 };
const CITY_Y = 10;
const MEMBER = { y: 108, radius: 13, pitch: 30 };
const LINK = { y: 156, width: 8, labelLift: 18 };
const AXIS = { y: 256, margin: 14, tick: 10, labelDrop: 14 };
const WAIT = { y: 200, height: 22, labelLift: 13, replyY: 240, replyRadius: 9 };
/** The shares of the run between which the simulated time passes. */
const PLAY = [0.08, 0.9] as const;

export function Drawing({ data, options, share }: DrawingProps<DistancePicture, Options>): ReactNode {
  // The first milliseconds would be over in a blink, so time speeds up as it passes.
  const now = options.axisMillis * progress(share, ...PLAY) ** 2;
  return (
    <Sheet height={HEIGHT}>
      {(width) => (
        <>
          <Cities data={data} options={options} now={now} width={width} />
          <Wait data={data} options={options} now={now} width={width} />
        </>
      )}
    </Sheet>
  );
}

interface PartProps {
  readonly data: DistancePicture;
  readonly options: Options;
  readonly now: number;
  readonly width: number;
}

type PlacedSite = Box & Options["cities"][number]["sites"][number];

/** The first city is at the left edge, and the other at the right. */
function placeSites({ cities }: Options, width: number): readonly (readonly PlacedSite[])[] {
  const pitch = (width < NARROW ? BUILDING.narrow : BUILDING.wide) + BUILDING.gap;
  return cities.map(({ sites }, city) => {
    const left = city === 0 ? 1 : width - sites.length * pitch + BUILDING.gap - 1;
    const box = { y: BUILDING.y, width: pitch - BUILDING.gap, height: BUILDING.height };
    return sites.map((site, index) => ({ ...site, ...box, x: left + index * pitch }));
  });
}

function Cities({ data, options, now, width }: PartProps): ReactNode {
  const cities = placeSites(options, width);
  const seats = new Map<string, Point>(
    cities
      .flat()
      .flatMap(({ x, width: room, members }) =>
        members.map((name, index) => [
          name,
          { x: x + room / 2 + (index - (members.length - 1) / 2) * MEMBER.pitch, y: MEMBER.y },
        ]),
      ),
  );
  const wayOf = ({ from, to }: Pick<Flight, "from" | "to">): readonly Point[] => {
    const [start, end] = [seats.get(from), seats.get(to)];
    return start && end ? [start, { x: start.x, y: LINK.y }, { x: end.x, y: LINK.y }, end] : [];
  };
  const [near = [], far = []] = cities;
  const middle = (near.length * ((near[0]?.width ?? 0) + BUILDING.gap) + (far[0]?.x ?? width)) / 2;
  return (
    <>
      {cities.flat().map((site) => (
        <Building
          key={site.label}
          {...site}
          darkness={site.members.every((name) => data.stopped.includes(name)) ? 1 : 0}
        />
      ))}
      {cities.map((sites, index) => (
        <Label
          key={index}
          x={sites.reduce((sum, site) => sum + site.x + site.width / 2, 0) / sites.length}
          y={CITY_Y}
          font="bold"
        >
          {options.cities[index]?.label}
        </Label>
      ))}
      {data.copies.map((copy) => (
        <Cable key={copy.to} points={wayOf(copy)} width={LINK.width} />
      ))}
      <Label x={middle} y={LINK.y - LINK.labelLift} font="bold" ink={INK.quiet}>
        {options.label}
      </Label>
      {[...seats].map(([name, seat]) => (
        <Member key={name} {...seat} name={name} radius={MEMBER.radius} data={data} now={now} />
      ))}
      {[...data.copies, ...data.replies].map((flight, index) => (
        <Dot
          key={index}
          points={wayOf(flight)}
          share={progress(now, flight.sentAt, flight.arrivesAt)}
          ink={flight.from === data.leader ? INK.act : INK.cable}
        />
      ))}
    </>
  );
}

type MemberProps = Point & Pick<PartProps, "data" | "now"> & Readonly<{ name: string; radius: number }>;

/** It fills once it has the write. */
function Member({ name, x, y, radius, data, now }: MemberProps): ReactNode {
  const hasCopy = name === data.leader || data.copies.some(({ to, arrivesAt }) => to === name && arrivesAt <= now);
  const isStopped = data.stopped.includes(name);
  const outline = isStopped ? { stroke: INK.quiet, strokeDasharray: "3 4" } : { stroke: INK.cable };
  return (
    <>
      <circle cx={x} cy={y} r={radius} fill={hasCopy ? INK.cable : INK.paper} strokeWidth={1.5} {...outline} />
      <Label x={x} y={y} font="bold" ink={hasCopy ? INK.paper : INK.quiet}>
        {name.split("-").at(-1)}
      </Label>
    </>
  );
}

/** The write's wait as a bar, and below it each member at the time of its reply. */
function Wait({ data, options: { axisMillis }, now, width }: PartProps): ReactNode {
  const xOf = (at: number): number => AXIS.margin + (at / axisMillis) * (width - 3 * AXIS.margin);
  const isCommitted = now >= data.committedAt;
  const waited = Math.min(now, data.committedAt);
  const ticks = Array.from({ length: Math.floor(axisMillis / AXIS.tick) + 1 }, (_, index) => index * AXIS.tick);
  const replies = Map.groupBy(data.replies, ({ arrivesAt }) => arrivesAt);
  return (
    <>
      <Label x={xOf(0)} y={WAIT.y - WAIT.labelLift} anchor="start" font="bold">
        {placesText.writeWaits({ millis: Math.round(waited) })}
      </Label>
      <rect x={xOf(0)} y={WAIT.y} width={xOf(waited) - xOf(0)} height={WAIT.height} rx={5} fill="var(--wait-line)" />
      {isCommitted ? <Badge kind="check" x={xOf(waited)} y={WAIT.y + WAIT.height / 2} /> : null}
      {[...replies].map(([at, flights]) =>
        at > now ? null : (
          <g key={at}>
            <circle cx={xOf(at)} cy={AXIS.y} r={4} fill={INK.cable} />
            <Label x={xOf(at)} y={WAIT.replyY} anchor={at < axisMillis / 2 ? "start" : "end"} ink={INK.cable}>
              {placesText.replyOf({ names: flights.map(({ from }) => from.split("-").at(-1)).join(", ") })}
            </Label>
          </g>
        ),
      )}
      <Wire points={[0, axisMillis].map((at) => ({ x: xOf(at), y: AXIS.y }))} ink={INK.edge} width={1} />
      {ticks.map((at) => (
        <Label key={at} x={xOf(at)} y={AXIS.y + AXIS.labelDrop} ink={INK.quiet}>
          {placesText.millis({ millis: at })}
        </Label>
      ))}
    </>
  );
}
