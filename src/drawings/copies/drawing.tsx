// A Secret spreads from the API server to a user, a node, etcd and its snapshots, in the order of the events.
import type { ReactNode } from "react";
import type { Point } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Icon, Wall } from "../kit/icons.tsx";
import { horizontal, vertical } from "../kit/lines.ts";
import { during } from "../kit/motion.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { Badge, cylinderPaths, Laptop, placeAt, Pod } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { Dot, INK, Label, Wire } from "../kit/strokes.tsx";
import type { CopiesOptions, Copy, Place } from "./reader.ts";

const HEIGHT = 340;
const TOP = 54;
const KEY_Y = 150;
const ETCD_TOP = 190;
const BOTTOM = 256;
const ETCD = { middle: 258, height: 68, nameY: 210 } as const;
const IN_ETCD = { stored: 254, probe: 308, labelGap: 23 } as const;
/** From the middle of a place's icon. */
const OFFSETS = { value: 42, label: -38, badge: 16, routeStart: 26, routeEnd: 32 } as const;
const TRAVEL = 0.13;
/** A refused copy turns back after half of this share of its route. */
const REFUSED_REACH = 0.7;
/** When each copy sets out. The key appears between the first snapshot and the next write. */
const STARTS: Readonly<Record<Place, number>> = {
  server: -1,
  stored: 0.02,
  before: 0.16,
  probe: 0.36,
  after: 0.63,
  node: 0.78,
  user: 0.78,
};
const KEY_APPEARS = 0.3;
const KEY_GROWS = 0.05;
const REWRITE_STARTS = 0.5;

interface Spot {
  /** Where the value is written. */
  readonly value: Point;
  readonly labelY: number;
  readonly route: readonly Point[];
}

function layOut(width: number, radius: number): Readonly<Record<Place, Spot>> {
  const x = width / 2;
  const spread = Math.min(250, x - 52);
  const beside = (side: number, y: number, gap: number): Spot => ({
    value: { x: x + side * spread, y: y + OFFSETS.value },
    labelY: y + OFFSETS.label,
    route: horizontal(y, x + side * gap, x + side * (spread - OFFSETS.routeEnd)),
  });
  const down = vertical(x, TOP + 58, ETCD_TOP - 8);
  return {
    server: { value: { x, y: TOP + OFFSETS.value }, labelY: TOP + OFFSETS.label, route: [] },
    user: beside(-1, TOP, OFFSETS.routeStart),
    node: beside(1, TOP, OFFSETS.routeStart),
    stored: { value: { x, y: IN_ETCD.stored }, labelY: IN_ETCD.stored - IN_ETCD.labelGap, route: down },
    probe: { value: { x, y: IN_ETCD.probe }, labelY: IN_ETCD.probe - IN_ETCD.labelGap, route: down },
    before: beside(-1, BOTTOM, radius),
    after: beside(1, BOTTOM, radius),
  };
}

export function Drawing({ data, options, share }: DrawingProps<readonly Copy[], CopiesOptions>): ReactNode {
  const copyAt = (name: Place): Copy | undefined => data.find(({ place }) => place === name);
  const draw = (width: number): ReactNode => {
    const radius = Math.min(84, width / 6);
    const spots = layOut(width, radius);
    const x = width / 2;
    const isRewritten = copyAt("stored")?.state === "encrypted";
    const rewrite = isRewritten ? during(share, REWRITE_STARTS, REWRITE_STARTS + TRAVEL) : 0;
    const first = copyAt("before");
    // Until the rewrite, every place has what the first snapshot recorded.
    const shownOf = (copy: Copy): Copy => {
      if (first === undefined || !isRewritten || rewrite === 1 || STARTS[copy.place] > KEY_APPEARS) return copy;
      return { ...first, place: copy.place, state: "readable" };
    };
    return (
      <>
        <g transform={placeAt({ x, y: ETCD.middle })} fill={INK.paper} stroke={INK.cable} strokeWidth={2}>
          {cylinderPaths(radius, ETCD.height).map((path) => (
            <path key={path} d={path} />
          ))}
        </g>
        <Label x={x} y={ETCD.nameY} font="bold" ink={INK.cable}>
          etcd
        </Label>
        <Icon kind="process" x={x} y={TOP} scale={1.4} ink={INK.act} />
        <Laptop x={spots.user.value.x} y={TOP} />
        <NodeTray x={spots.node.value.x - 30} y={TOP - 24} width={60} height={48} />
        <Pod x={spots.node.value.x} y={TOP - 4} radius={15} color={INK.act} />
        <Icon kind="file" x={spots.before.value.x} y={BOTTOM} scale={1.5} look="outline" ink={INK.cable} />
        <Icon kind="file" x={spots.after.value.x} y={BOTTOM} scale={1.5} look="outline" ink={INK.cable} />
        {data.map(({ place }) => (
          <Wire key={place} points={spots[place].route} ink={INK.edge} />
        ))}
        {data.map((copy, index) => (
          <Arrival
            key={copy.place}
            copy={shownOf(copy)}
            spot={spots[copy.place]}
            label={options.places[index]?.label}
            step={during(share, STARTS[copy.place], STARTS[copy.place] + TRAVEL)}
          />
        ))}
        <Dot points={spots.stored.route} share={rewrite} ink={INK.good} />
        {copyAt("probe")?.state === "encrypted" ? (
          <Key x={x} y={KEY_Y} scale={during(share, KEY_APPEARS, KEY_APPEARS + KEY_GROWS)} />
        ) : null}
      </>
    );
  };
  return <Sheet height={HEIGHT}>{draw}</Sheet>;
}

interface ArrivalProps {
  readonly copy: Copy;
  readonly spot: Spot;
  readonly label: string | undefined;
  readonly step: number;
}

function Arrival({ copy, spot, label, step }: ArrivalProps): ReactNode {
  const { value, labelY, route } = spot;
  const [from = value, to = value] = route;
  const isRefused = copy.state === "refused";
  const isNeeded = copy.place === "server" || copy.place === "node";
  const inks = {
    readable: isNeeded ? INK.plain : INK.bad,
    outdated: INK.quiet,
    encrypted: INK.good,
    refused: INK.good,
  };
  const ink = inks[copy.state];
  return (
    <>
      <Label x={value.x} y={labelY} ink={INK.plain}>
        {label}
      </Label>
      {isRefused ? <Wall x={(from.x + to.x) / 2 - 9} y={from.y - 22} width={18} height={44} /> : null}
      <Dot points={route} share={isRefused ? Math.min(step, 1 - step) * REFUSED_REACH : step} ink={ink} />
      <Label {...value} font="code" ink={ink} opacity={Math.floor(step)} isStruck={copy.state === "outdated"}>
        {copy.text}
      </Label>
      {step === 1 && ink === INK.bad && from.y === to.y ? (
        <Icon kind="eye" x={value.x + OFFSETS.badge} y={to.y + OFFSETS.badge} ink={ink} scale={0.8} />
      ) : null}
      {step === 1 && copy.state === "encrypted" && from.y === to.y ? (
        <Badge kind="lock" x={value.x + OFFSETS.badge} y={to.y + OFFSETS.badge} color={ink} />
      ) : null}
    </>
  );
}

function Key({ scale, ...point }: Point & { readonly scale: number }): ReactNode {
  return scale === 0 ? null : (
    <g transform={placeAt(point, scale)} stroke={INK.good} strokeWidth={3} fill={INK.paper}>
      <rect x={-28} y={-15} width={56} height={30} rx={15} strokeWidth={1.5} />
      <path d="M-6 0H18v7M10 0v6" fill="none" />
      <circle cx={-12} r={6} />
    </g>
  );
}
