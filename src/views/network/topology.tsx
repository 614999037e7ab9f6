import type { ReactNode } from "react";
import { type Layout, pathBetween } from "./layout.ts";
import type { Box, Point } from "./parts.ts";
import type { Step } from "./steps.ts";

interface Props {
  readonly layout: Layout;
  /** A figure has one picture for each of two widths. The workbench measures its pane. */
  readonly size: "wide" | "narrow" | "measured";
  readonly label: string;
  /** The steps whose path is highlighted. */
  readonly trail: readonly Step[];
  /** Steps that get a numbered marker. */
  readonly marks: readonly { readonly step: Step; readonly number: number }[];
  /** The step that the reader has just gone to. */
  readonly current: Step | undefined;
}

function pathOf(points: readonly Point[]): string {
  return points.map(([x, y], index) => `${index === 0 ? "M" : "L"}${Math.round(x)} ${Math.round(y)}`).join("");
}

/** Hosts, namespaces, interfaces and links, with the path of a packet on top. */
export function Topology({ layout, size, label, trail, marks, current }: Props): ReactNode {
  const { width, height, boxes, lines, labels } = layout;
  const travelled = trail.flatMap(({ from, to }) => pathBetween(layout, from, to));
  const visited = new Set([...travelled.flatMap(({ from, to }) => [from, to]), ...trail.map(({ to }) => to)]);
  const latest =
    current === undefined ? [] : pathBetween(layout, current.from, current.to).flatMap((one) => one.points);
  const stateOf = ({ id }: Box): string | undefined =>
    marks.findLast(({ step }) => step.to === id)?.step.kind ?? (visited.has(id) ? "visited" : undefined);
  const draw = (kinds: readonly Box["kind"][]): ReactNode =>
    boxes.filter(({ kind }) => kinds.includes(kind)).map((box) => <Part key={box.id} box={box} state={stateOf(box)} />);
  const drawn = (kind: string): string =>
    lines.flatMap((line) => (line.kind === kind ? [pathOf(line.points)] : [])).join("");
  return (
    <svg
      className={`net-topology view-${size}`}
      viewBox={`-6 -6 ${width + 12} ${height + 8}`}
      style={{ maxWidth: (width + 12) * (size === "measured" ? 1 : 1.15), minWidth: (width + 12) * 0.75 }}
      role="img"
      aria-label={label}
    >
      {draw(["host", "namespace"])}
      <path className="net-line-inner" d={drawn("inner")} />
      <path className="net-line" d={drawn("link")} />
      <path className="net-line-down" d={drawn("down")} />
      <path
        className="net-trail"
        d={travelled.map((line) => (line.kind === "hidden" ? "" : pathOf(line.points))).join("")}
      />
      {latest.length === 0 ? null : (
        <circle
          key={marks[0]?.number}
          className="net-packet"
          r={6}
          style={{ offsetPath: `path("${pathOf(latest)}")` }}
        />
      )}
      {draw(["stack", "bridge", "interface"])}
      {labels.map(({ text, at: [x, y] }) => (
        <text key={`${x} ${y}`} className="net-note" x={x} y={y} textAnchor="end">
          {text}
        </text>
      ))}
      {marks.map(({ step, number }, index) => {
        const box = boxes.find(({ id }) => id === step.to);
        if (box === undefined) return null;
        const shift = marks.slice(index + 1).filter((other) => other.step.to === step.to).length * 20;
        return (
          <g
            key={number}
            className="net-mark"
            data-state={step.kind}
            transform={`translate(${box.x + box.width - 5 - shift} ${box.y - 2})`}
          >
            <circle r={9} />
            <text y={3.5}>{number}</text>
          </g>
        );
      })}
    </svg>
  );
}

/** Keeps both ends of a name, because the Pods of one Deployment differ only at the end. */
function shortened(name: string, length: number): string {
  if (name.length <= length) return name;
  const end = Math.min(5, Math.floor(length / 2));
  return `${name.slice(0, length - end - 1)}…${name.slice(-end)}`;
}

function Part({ box, state }: { readonly box: Box; readonly state: string | undefined }): ReactNode {
  const { kind, x, y, width, height, isDown } = box;
  return (
    <g
      className={`net-${kind}`}
      data-state={state}
      data-down={isDown === true ? "" : undefined}
      transform={`translate(${x} ${y})`}
    >
      <rect width={width} height={height} rx={kind === "host" ? 10 : kind === "bridge" ? 11 : 5} />
      <Texts box={box} />
    </g>
  );
}

function Texts({ box: { kind, width, height, label, note, isFlipped } }: { readonly box: Box }): ReactNode {
  const [x, titleY] = [width / 2, isFlipped === true ? height - 8 : 16];
  if (kind === "host")
    return (
      <>
        <text className="net-name" x={10} y={titleY} textAnchor="start">
          {label}
        </text>
        <text className="net-note" x={width - 10} y={titleY} textAnchor="end">
          {note}
        </text>
      </>
    );
  if (kind === "namespace") {
    const room = Math.floor((width - 6) / 7.3);
    const hasNote = note.length + 1 + label.length <= room;
    return (
      <text x={x} y={titleY}>
        <title>{`${note} ${label}`}</title>
        {hasNote ? <tspan className="net-note">{`${note} `}</tspan> : null}
        <tspan className="net-name">{shortened(label, room)}</tspan>
      </text>
    );
  }
  if (kind === "stack")
    return (
      <text x={x} y={15} className={label === "" ? "net-note" : "net-name"}>
        {label === "" ? note : label}
      </text>
    );
  if (kind === "bridge")
    return (
      <text x={x} y={15}>
        <tspan className="net-note">{"bridge "}</tspan>
        <tspan className="net-device">{label}</tspan>
        <tspan className="net-address">{` ${note}`}</tspan>
      </text>
    );
  return (
    <>
      <text className="net-device" x={x} y={note === "" ? height / 2 + 4 : 13}>
        {label}
      </text>
      {note === "" ? null : (
        <text className="net-address" x={x} y={26}>
          {note}
        </text>
      )}
    </>
  );
}
