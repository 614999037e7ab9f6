import type { HostView } from "@workbook/engine";
import { type ReactNode, useMemo } from "react";
import { networkViewText } from "../../text/network-view.ts";
import { type Point, translation } from "../geometry.ts";
import { gap } from "../../../text/join.ts";
import { widthOf } from "../../drawings/kit/layout/fit.ts";
import { type HostMap, layOutHost, TEXT_ROW_HEIGHT } from "./map-layout.ts";
import { highlightsOf, type PacketStep } from "./steps.ts";

interface Props {
  readonly hosts: readonly HostView[];
  readonly steps: readonly PacketStep[];
  readonly number: number;
  readonly alt: string;
}

/** Draws each host with its namespaces and devices, above the names of the networks that it is connected to. */
export function MapPicture({ hosts, steps, number, alt }: Props): ReactNode {
  const current = steps[number - 1];
  const trail = steps.slice(0, number || undefined).filter(({ packet }) => packet === (current ?? steps[0])?.packet);
  const visited = new Set(trail.flatMap(({ from, to }) => [from, to]));
  const marks = current === undefined ? highlightsOf(steps) : [{ step: current, number }];
  return (
    <div className="view-scroll" tabIndex={0} role="group" aria-label={networkViewText.diagram()}>
      <div className="net-topology" role="img" aria-label={alt}>
        {hosts.map((host) => (
          <Host key={host.name} host={host} visited={visited} marks={marks} />
        ))}
      </div>
    </div>
  );
}

function curveOf([start, ...rest]: readonly Point[]): string {
  const text = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;
  let last = start ?? { x: 0, y: 0 };
  const bends = rest.map((point) => {
    const y = (last.y + point.y) / 2;
    const bend = `C${text({ x: last.x, y })} ${text({ x: point.x, y })} ${text(point)}`;
    last = point;
    return bend;
  });
  return `M${text(start ?? last)}${bends.join("")}`;
}

interface HostProps {
  readonly host: HostView;
  readonly visited: ReadonlySet<string>;
  readonly marks: ReturnType<typeof highlightsOf>;
}

function Host({ host, visited, marks }: HostProps): ReactNode {
  const { width, height, cards, edges } = useMemo(() => layOutHost(host), [host]);
  const links = (host.namespaces[0]?.interfaces ?? []).flatMap(({ kind, link = " " }) =>
    kind === "veth" || link.includes(" ") ? [] : [link],
  );
  const notes = [
    host.isUp ? "" : "DOWN",
    host.moreNamespaces > 0 ? networkViewText.more({ count: host.moreNamespaces }) : "",
  ];
  return (
    <div className="net-host" data-down={host.isUp ? undefined : ""}>
      <svg viewBox={`0 0 ${width} ${height}`} style={{ width: `${width / 12}em` }}>
        {edges.map(({ points, isDown, places }, index) => (
          <path
            key={index}
            className="net-edge"
            d={curveOf(points)}
            data-down={isDown ? "" : undefined}
            data-state={places.some((place) => visited.has(place)) ? "visited" : undefined}
          />
        ))}
        {edges.map(
          ({ label, at }, index) =>
            label !== "" && (
              <g key={index} className="net-label" style={translation(at)}>
                <rect
                  x={-widthOf(label, "code", "large") / 2}
                  y={-7.5}
                  width={widthOf(label, "code", "large")}
                  height={TEXT_ROW_HEIGHT}
                />
                <text y={4}>{label}</text>
              </g>
            ),
        )}
        {cards.map((card) => (
          <Card key={card.id} card={card} visited={visited} marks={marks} />
        ))}
      </svg>
      <p className="view-note">{notes.join(gap())}</p>
      {[...new Set(links)].map((link) => (
        <p key={link} className="net-link">
          {link === "switch" ? networkViewText.nodeNetwork() : link}
        </p>
      ))}
    </div>
  );
}

function Card({
  card,
  visited,
  marks,
}: Omit<HostProps, "host"> & { readonly card: HostMap["cards"][number] }): ReactNode {
  const { kind, title, rows, isDown, places, ...box } = card;
  const mark = marks.findLast(({ step }) => places.includes(step.to));
  const state = mark?.step.kind ?? (places.some((place) => visited.has(place)) ? "visited" : undefined);
  return (
    <g className={`net-${kind}`} data-state={state} data-down={isDown ? "" : undefined} style={translation(box)}>
      <rect width={box.width} height={box.height} rx={kind === "bridge" ? 12 : 5} />
      <text className="net-name" x={box.width / 2} y={TEXT_ROW_HEIGHT + 1}>
        {title}
      </text>
      {rows.map((row, index) => (
        <text
          key={index}
          className={row.isAddress ? "net-address" : "net-device"}
          data-down={row.isDown === true ? "" : undefined}
          x={box.width / 2}
          y={(index + 2) * TEXT_ROW_HEIGHT + 1}
        >
          {row.text}
        </text>
      ))}
      {mark === undefined ? null : (
        <g className="net-mark" style={translation({ x: box.width - 10, y: -3 })}>
          <rect x={-10} y={-7} width={20} height={14} rx={7} />
          <text y={4}>{mark.number}</text>
        </g>
      )}
    </g>
  );
}
