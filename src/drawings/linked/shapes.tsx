// The shape of each kind of object, around the origin.
import type { ReactNode } from "react";
import { linkedText } from "../../text/linked.ts";
import { Pod } from "../kit/shapes.tsx";
import { DiskShape } from "../kit/sheet.tsx";
import { fit } from "../kit/fit.ts";
import type { LinkedObject } from "./graph.ts";
import { isVolume, type Slot } from "./layout.ts";

const BANDS_MAX = 4;

interface ShapeProps {
  readonly object: LinkedObject;
  readonly slot: Slot;
  /** The color of a line of data. */
  readonly colorOf: (line: string) => string;
  /** How far a volume's data has filled in or drained, from 0 to 1. */
  readonly level: number;
  /** The tags that an image has lost. */
  readonly formerTags: readonly string[];
}

/** Leaves out the template's hash of a generated Pod name, and then whatever else does not fit. */
export function shortName(name: string, width: number): string {
  const short = name.replace(/-[a-z\d]{8,10}(?=-[a-z\d]{5}$)/, "");
  return fit([short, /-([a-z\d]{5})$/.exec(short)?.[1] ?? short], width, "code", "large");
}

export function Shape(props: ShapeProps): ReactNode {
  const { object, slot } = props;
  if (isVolume(object)) return <Disk {...props} />;
  if (object.kind === "PersistentVolumeClaim") return <Ticket {...props} />;
  if (object.kind === "Image") return <Layers {...props} />;
  if (object.kind === "Pod")
    return <Pod x={0} y={0} radius={slot.rx} look={object.status === "finalizer" ? "outline" : "solid"} />;
  return (
    <>
      <path className="sheet-outline" d="M-20-23H10L20-13V23H-20ZM10-23v10h10" />
      {object.kind.endsWith("Set") ? (
        [-8, 8].map((x) => <Pod key={x} x={x} y={4} radius={7} />)
      ) : (
        <path className="sheet-line" d="M8-1A9 9 0 1 0 8 7M10-7v7H3" />
      )}
    </>
  );
}

function Ticket({ object, slot: { rx, ry } }: ShapeProps): ReactNode {
  return (
    <>
      <path className="sheet-outline" d={`M${-rx} ${-ry}H${rx}V-6a6 6 0 0 0 0 12V${ry}H${-rx}V6a6 6 0 0 0 0-12Z`} />
      <path className="sheet-line" d={`M${rx - 18} ${5 - ry}V${ry - 3}`} strokeDasharray="0 5" />
      <text className="sheet-label drawing-code" x={-6} y={4.5}>
        {shortName(object.name, 2 * rx - 30)}
      </text>
    </>
  );
}

function Disk({ object: { contents, status }, slot: { rx, ry }, colorOf, level }: ShapeProps): ReactNode {
  const lines = contents?.slice(-BANDS_MAX) ?? [];
  const band =
    (status === "deleted" ? 1 : level) * Math.min(lines.length === 1 ? ry : 28, (2 * ry - 19) / lines.length);
  const half = rx - 3;
  return (
    <>
      <DiskShape rx={rx} ry={ry - 8} />
      {lines.map((line, index) => (
        <g key={index} data-color={colorOf(line)} transform={`translate(0 ${ry - 10 - index * band})`}>
          <path
            className="sheet-solid"
            d={`M${-half} 0a${half} 7 0 0 0 ${2 * half} 0v${1.5 - band}a${half} 7 0 0 1 ${-2 * half} 0Z`}
          />
          <text className="sheet-inverse drawing-code" y={11.5 - band / 2} opacity={level}>
            {shortName(line, 2 * half - 6)}
          </text>
        </g>
      ))}
      {contents?.length === 0 ? <text y={12}>{linkedText.empty()}</text> : null}
    </>
  );
}

function Layers({ object: { contents = [] }, formerTags }: ShapeProps): ReactNode {
  return (
    <>
      {[10, 0, -10].map((y) => (
        <path
          key={y}
          className="sheet-solid"
          d={`M-24 ${y}l24-12 24 12-24 12Z`}
          stroke="var(--surface)"
          strokeWidth={2}
        />
      ))}
      {[...contents, ...formerTags].map((tag, index) => (
        <g
          key={tag}
          className={index < contents.length ? "sheet-ink" : "sheet-ghost"}
          transform={`translate(13 ${index * 24 - 10})`}
        >
          <path className="sheet-outline" d={`M0 0l9-10h${tag.length * 8 + 7}v20H9ZM6 0h.5`} />
          <text className="sheet-label drawing-code" x={11} y={4.5} textAnchor="start">
            {tag}
          </text>
        </g>
      ))}
    </>
  );
}
