// etcd's members in data centers. After a disaster, each survivor fills one gap on a write's way to the disk.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import type { SitesPicture } from "../../worker/explorable/places/sites.ts";
import { NARROW } from "../drawing/canvas.tsx";
import { during } from "../drawing/motion.ts";
import { Laptop, ResultBadge } from "../drawing/shapes.tsx";
import type { PictureProps } from "../explorable/picture-props.ts";
import { type Box, pathOf, type Point, pointAlong, sCurve } from "../geometry.ts";
import { Building } from "./building.tsx";
import { Dot, INK, Label, PlacesCanvas, Switch, Wire } from "./canvas.tsx";
import { Icon } from "./shapes.tsx";

const HEIGHT = 336;
const ROWS = { city: 24, roof: 48, members: 146, floor: 206, write: 284 } as const;

interface Place {
  readonly label: string;
  /** The setting of `control` with which this place is lost. */
  readonly value?: string;
}

interface Options {
  readonly control?: string;
  readonly lost?: string;
  readonly cities: readonly (Place & {
    readonly sites: readonly (Place & { readonly members: readonly string[] })[];
  })[];
}

export function Sites({
  data,
  options: { cities, control, lost },
  share,
  onSet,
}: PictureProps<SitesPicture, Options>): ReactNode {
  const disaster = during(share, 0.14, 0.24);
  const draw = (width: number): ReactNode => {
    const radius = width < NARROW ? 24 : 27;
    const gap = width * 0.04;
    const everySite = cities.flatMap(({ sites }) => sites);
    const pitch = (width - gap * (cities.length - 1)) / everySite.length;
    const sites = cities.flatMap((city, index) =>
      city.sites.map((site) => {
        const box = {
          x: pitch * everySite.indexOf(site) + gap * index + 3,
          y: ROWS.roof,
          width: pitch - 6,
          height: ROWS.floor - ROWS.roof,
        };
        return { ...site, city, box };
      }),
    );
    const members = sites.flatMap(({ members: names, box }) =>
      data.members
        .filter(({ name }) => names.includes(name))
        .map((member, index) => ({ ...member, at: seatIn(box, index, names.length, radius + 2) })),
    );
    return (
      <>
        {sites.map(({ label, box, value, city }) => (
          <Building
            key={label}
            {...box}
            label={label}
            darkness={lost !== undefined && [value, city.value].includes(lost) ? disaster : 0}
          />
        ))}
        <Write
          data={data}
          voters={members.filter(({ isUp }) => isUp).map(({ at }) => at)}
          width={width}
          share={share}
        />
        {members.map(({ name, at, isUp, wasLeader, isLeader }) => {
          const isDown = !isUp && disaster > 0.5;
          const leads = !isDown && (share < 0.34 ? wasLeader : isLeader);
          const ink = isDown ? INK.bad : INK.act;
          return (
            <g key={name}>
              <circle
                cx={at.x}
                cy={at.y}
                r={radius}
                fill={leads ? ink : `var(--${isDown ? "bad" : "act"}-soft)`}
                stroke={ink}
                strokeWidth={1.5}
              />
              <Label {...at} font="bold" ink={leads ? "var(--on-act)" : ink} isStruck={isDown}>
                {name}
              </Label>
            </g>
          );
        })}
        {cities.map((city) => {
          const x = sites.find((site) => site.city === city)?.box.x ?? 0;
          const span = pitch * city.sites.length - 6;
          return (
            <g key={city.label}>
              <Label x={x + span / 2} y={10} font="bold">
                {city.label}
              </Label>
              <path d={`M${x} ${ROWS.city + 8}v-8h${span}v8`} fill="none" stroke={INK.edge} strokeWidth={1.5} />
              <Switch
                x={x}
                y={0}
                width={span}
                height={ROWS.floor}
                control={city.value === undefined ? undefined : control}
                value={city.value}
                onSet={onSet}
              />
            </g>
          );
        })}
        {sites.map(({ label, box, value }) => (
          <Switch
            key={label}
            {...box}
            control={value === undefined ? undefined : control}
            value={value}
            onSet={onSet}
          />
        ))}
      </>
    );
  };
  return <PlacesCanvas height={HEIGHT} draw={draw} />;
}

/** In one row if they fit, and otherwise in a zigzag. */
function seatIn({ x, width }: Box, index: number, count: number, radius: number): Point {
  const fits = count * radius * 2 <= width + 2;
  const offset = (index - (count - 1) / 2) * radius * (fits ? 2 : 1);
  return { x: x + width / 2 + offset, y: ROWS.members + (fits ? 0 : (0.9 - (index % 2) * 1.8) * radius) };
}

interface WriteProps {
  readonly data: SitesPicture;
  readonly voters: readonly Point[];
  readonly width: number;
  readonly share: number;
}

function Write({ data: { quorum, isWritten, members }, voters, width, share }: WriteProps): ReactNode {
  const y = ROWS.write;
  const pitch = Math.min(76, width / 2 / quorum);
  const edgeOf = (index: number): number => width / 2 + (index - quorum / 2) * pitch;
  const client = { x: width * 0.09, y };
  const disk = { x: width * 0.91, y };
  const end = { x: isWritten ? disk.x - 26 : edgeOf(voters.length) - 2, y };
  const way = { points: [client, end], share: during(share, 0.66, 0.88), ink: INK.act };
  return (
    <>
      <Wire points={[client, { x: edgeOf(0), y }]} ink={INK.edge} />
      <Wire points={[{ x: edgeOf(quorum), y }, disk]} ink={INK.edge} />
      {Array.from({ length: quorum }, (_, index) => {
        const slot = { x: edgeOf(index + 0.5), y };
        const voter = voters[index];
        const flight = voter === undefined ? 0 : during(share, 0.34 + index * 0.07, 0.5 + index * 0.07);
        const curve = [sCurve(voter ?? slot, slot)];
        const at = pointAlong(curve, flight);
        const plank = { width: pitch - 6, height: 22, rx: 5 };
        return (
          <g key={index}>
            <rect
              x={slot.x - plank.width / 2}
              y={y - 11}
              {...plank}
              fill="none"
              stroke={flight === 0 && way.share === 1 ? INK.bad : INK.edge}
              strokeWidth={1.5}
              strokeDasharray="3 4"
            />
            {flight === 0 ? null : (
              <g stroke={INK.good} strokeWidth={1.5}>
                <path d={pathOf(curve)} fill="none" pathLength={1} strokeDasharray={`${flight} 1`} />
                <rect x={at.x - plank.width / 2} y={at.y - 11} {...plank} fill="var(--good-line)" />
              </g>
            )}
          </g>
        );
      })}
      <Wire {...way} width={4} />
      <Laptop {...client} scale={0.75} color={INK.act} />
      <Icon
        kind="disk"
        {...disk}
        scale={0.8}
        ink={INK.cable}
        look={isWritten && way.share === 1 ? "solid" : "outline"}
      />
      <Label x={client.x} y={y + 32}>
        {placesText.write()}
      </Label>
      <Label x={width / 2} y={y + 32} font="bold">
        {placesText.quorum({ quorum, members: members.length })}
      </Label>
      <Dot {...way} />
      <ResultBadge {...end} isGood={isWritten} scale={during(share, 0.86, 0.9)} />
    </>
  );
}
