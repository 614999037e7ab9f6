// The parts of the Journey's map that do not move.
import type { ReactNode } from "react";
import { journeyText } from "../../text/journey.ts";
import { type Box, type Curve, pathOf } from "../../views/geometry.ts";
import { withoutHash } from "../../views/view-props.ts";
import { NARROW } from "../kit/canvas.tsx";
import { HEXAGON } from "../kit/hexagon.ts";
import { useNames } from "../kit/names.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { Badge } from "../kit/shapes.tsx";
import { fit, widthOf } from "../kit/fit.ts";
import type { SignOptions, Wire } from "./journey.ts";
import { boxAround, curveUntil, type Layout, PROGRAM_OFFSET, type Spot, spotOf, wireBetween } from "./layout.ts";
import type { AnnotatedJourney } from "./reader.ts";
import { Icon, Pill } from "./shapes.tsx";
import type { PlacedTable } from "./tables.tsx";

function outlineOf({ x, y, width, height }: Box): string {
  return `M${x + 12} ${y}h${width - 24}q12 0 12 12v${height - 24}q0 12-12 12h${24 - width}q-12 0-12-12v${24 - height}q0-12 12-12Z`;
}

function extendedTo(box: Box, table: Box): Box {
  const x = Math.min(box.x, table.x - 8);
  const y = Math.min(box.y, table.y - 10);
  const right = Math.max(box.x + box.width, table.x + table.width + 10);
  return { x, y, width: right - x, height: box.y + box.height - y };
}

/** A tray for each node, unless it would also hold something that is not on that node. */
function traysOf(layout: Layout, tables: readonly PlacedTable[]): readonly Box[] {
  return [...Map.groupBy(layout.spots, ({ node }) => node)].flatMap(([node, spots]) => {
    const box = tables
      .filter(({ place }) => spots.some(({ id }) => id === place))
      .reduce((tray, table) => extendedTo(tray, table.box), boxAround(spots, layout));
    const isInside = ({ x, y }: Spot): boolean =>
      x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;
    const hasStranger = layout.spots.some((spot) => spot.node !== node && isInside(spot));
    return node === "" || hasStranger || spots.every(({ icon }) => icon === "bridge") ? [] : [box];
  });
}

export function Ground({
  journey,
  layout,
  tables,
  routesTo,
}: {
  readonly routesTo: string | undefined;
  readonly tables: readonly PlacedTable[];
  readonly journey: AnnotatedJourney;
  readonly layout: Layout;
}): ReactNode {
  const { wires, routes = [], subnet } = journey;
  const nameOf = useNames();
  const unrouted = wires
    .flatMap(([from, to]): Wire[] => [
      [from, to],
      [to, from],
    ])
    .filter(([, to]) => spotOf(layout, to).address === routesTo && !routes.some((route) => route[1] === to));
  const curveOf = ([from, to]: Wire): Curve => wireBetween(spotOf(layout, from), spotOf(layout, to));
  return (
    <>
      {traysOf(layout, tables).map((box, index) => (
        <NodeTray key={index} {...box} height={box.height + 4} />
      ))}
      {subnet === undefined ? null : <Subnet {...subnet} destination={journey.trips[0]?.destination} layout={layout} />}
      <path className="journey-wire" d={pathOf(wires.map(curveOf))} />
      {[...routes, ...unrouted].map((wire, index) => {
        const curve = curveOf(wire);
        const exists = routes.includes(wire);
        const { x, y } = curveUntil(curve, 0.66)[3];
        return (
          <g key={index}>
            {exists ? (
              <path d={pathOf([curve])} fill="none" stroke="var(--act)" strokeWidth={22} opacity={0.14} />
            ) : (
              <Badge x={x} y={y} kind="trash" color="var(--quiet)" />
            )}
            <text
              x={x - 10}
              y={y + (y < curve[0].y ? -20 : 30)}
              fill={exists ? "var(--act)" : "var(--quiet)"}
              textDecoration={exists ? undefined : "line-through"}
            >
              {journeyText.route()}
            </text>
          </g>
        );
      })}
      {layout.spots
        .filter(({ inside }) => inside !== undefined)
        .map(({ id, name, x, y, radius }) => (
          <path
            key={id}
            className="journey-room"
            d={HEXAGON}
            transform={`translate(${x} ${y}) scale(${radius / 20})`}
            {...nameOf(name)}
          />
        ))}
    </>
  );
}

function Subnet({
  prefix,
  range,
  members,
  destination,
  layout,
}: NonNullable<AnnotatedJourney["subnet"]> & {
  readonly destination: string | undefined;
  readonly layout: Layout;
}): ReactNode {
  const choice = members.some((id) => spotOf(layout, id).address === destination) ? "local" : "remote";
  const box = boxAround(
    members.map((id) => spotOf(layout, id)),
    layout,
  );
  return (
    <g fill="var(--act)">
      <path
        d={outlineOf({ ...box, y: box.y - 14, height: box.height + 18 })}
        fillOpacity={0.07}
        stroke="var(--act)"
        strokeDasharray="5 4"
      />
      <text x={box.x + 2} y={box.y + box.height + 22} textAnchor="start" fontWeight={600}>
        {journeyText.subnet({ prefix, range })}
      </text>
      {(["local", "remote"] as const).map((rule, index) => {
        const y = box.y - 43 + index * 20;
        const applies = rule === choice;
        return (
          <g key={rule} fill={applies ? undefined : "var(--quiet)"} fontWeight={applies ? 700 : 400}>
            {applies ? <path d={`M${box.x + 4} ${y - 11}l11 6.5-11 6.5Z`} /> : null}
            <text x={box.x + 22} y={y} textAnchor="start">
              {journeyText[rule]()}
            </text>
          </g>
        );
      })}
    </g>
  );
}

interface PlaceProps {
  readonly spot: Spot;
  readonly layout: Layout;
  /** Whether its address is the reason for a failure. */
  readonly isAtFault?: boolean;
}

/** An address that several places have is framed. */
function PlaceAddress({
  spot: { x, address },
  layout,
  isAtFault = false,
  y,
}: PlaceProps & { readonly y: number }): ReactNode {
  const isShared = address !== "" && layout.spots.filter((other) => other.address === address).length > 1;
  const width = widthOf(address, "code", "large") * (layout.width < NARROW ? 1 : 1.08) + 8;
  const [fill, stroke, ink] = isAtFault ? ["bad", "bad", "surface"] : ["wait-soft", "wait", "ink"];
  if (!isShared && !isAtFault)
    return (
      <text x={x} y={y} className="drawing-code">
        {address}
      </text>
    );
  return (
    <g>
      <rect
        x={x - width / 2}
        y={y - 11.5}
        width={width}
        height={16}
        rx={3}
        fill={`var(--${fill})`}
        stroke={`var(--${stroke})`}
        strokeDasharray="none"
      />
      <text x={x} y={y + 1} className="drawing-code" fill={`var(--${ink})`}>
        {address}
      </text>
    </g>
  );
}

export function PlaceMark({ spot, layout, isAtFault = false }: PlaceProps): ReactNode {
  const { x, y, name, label, icon, radius, inside, isDown } = spot;
  const nameOf = useNames();
  const top = spot.isFlipped ? y - radius - 7 : y + radius + 15;
  const room = Math.min(layout.pitch * (layout.isTight ? 2 : 1), 2 * x, 2 * (layout.width - x)) - 4;
  return (
    <g
      className="journey-place"
      data-on-node={spot.node === "" ? undefined : ""}
      data-down={isDown ? "" : undefined}
      {...nameOf(name)}
    >
      {inside === undefined ? <Icon icon={icon} x={x} y={y} /> : <Programs spot={spot} limit={layout.width} />}
      <text x={x} y={top} fontWeight={600}>
        {label ?? fit([withoutHash(name), withoutHash(name).replace(/-….*/, "")], room, "bold", "large")}
      </text>
      <PlaceAddress spot={spot} layout={layout} isAtFault={isAtFault} y={top + (spot.isFlipped ? -17 : 16)} />
      {isDown ? (
        <text x={x} y={y - radius - 6}>
          {journeyText.down()}
        </text>
      ) : null}
    </g>
  );
}

export function Sign({ label, at, meter, layout }: SignOptions & { readonly layout: Layout }): ReactNode {
  const { x, y } = layout.pointOf(at);
  const bar = { x: x - 80, y: y + 13, height: 8, rx: 4 };
  return (
    <>
      <Pill x={x} y={y} text={label} kind="sign" limit={layout.width} />
      {meter === undefined ? null : (
        <>
          <rect {...bar} width={160} fill="var(--line)" />
          <rect {...bar} width={160 * Math.min(1, meter[0] / meter[1])} fill="var(--bad)" />
        </>
      )}
    </>
  );
}

function Programs({ spot: { x, y, inside = {} }, limit }: { readonly spot: Spot; readonly limit: number }): ReactNode {
  const { client = "", server } = inside;
  return (
    <>
      {client === "" ? null : <Pill x={x} y={y - PROGRAM_OFFSET} text={client} kind="program" limit={limit} />}
      <Pill
        x={x}
        y={y + PROGRAM_OFFSET}
        text={server ?? journeyText.noServer()}
        kind={server === undefined ? "vacant" : "program"}
        limit={limit}
      />
    </>
  );
}
