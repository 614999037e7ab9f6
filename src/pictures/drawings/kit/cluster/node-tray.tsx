import type { ReactNode } from "react";
import type { Box } from "../../../views/geometry.ts";
import { widthOf } from "../layout/fit.ts";

/** The height of a front edge that has a line of text. */
export const NAMEPLATE = 23;
const TEXT = { inset: 8, baseline: 7 };

interface Props extends Box {
  readonly name?: string | undefined;
  /** Its state. It replaces the name where both do not fit. */
  readonly note?: string | undefined;
  readonly tone?: "wait" | "bad" | undefined;
  /** For a drawing that writes on the front edge itself. */
  readonly hasNameplate?: boolean;
}

/** A node is a tray, on which its Pods stand. */
export function NodeTray(props: Props): ReactNode {
  const { x, y, width, height, name, note, tone, hasNameplate = (name ?? note) !== undefined } = props;
  const bottom = y + height;
  const rim = hasNameplate
    ? `M${x} ${bottom - NAMEPLATE}h${width}`
    : `M${x} ${bottom - 14}q0 10 10 10h${width - 20}q10 0 10-10`;
  const base = `V${bottom - 10}q0 10-10 10H${x + 10}q-10 0-10-10Z`;
  const edge = tone === undefined ? "var(--line)" : `var(--${tone}-line)`;
  const floor = tone === undefined ? "var(--sunken)" : `var(--${tone}-soft)`;
  return (
    <>
      <g stroke={edge}>
        <path d={`M${x} ${y + 10}q0-10 10-10h${width - 20}q10 0 10 10${base}`} fill={floor} />
        <path d={rim + base} fill={edge} />
      </g>
      <Nameplate {...props} />
    </>
  );
}

function Nameplate({ x, y, width, height, name, note = "" }: Props): ReactNode {
  const baseline = y + height - TEXT.baseline;
  const isCrowded = note !== "" && widthOf(`${name}${note}`, "sans", "large") > width - 2 * TEXT.inset;
  if (name === undefined || isCrowded)
    return note === "" ? null : (
      <text x={x + width / 2} y={baseline} textAnchor="middle">
        {note}
      </text>
    );
  return (
    <>
      <text className="drawing-bold" x={x + TEXT.inset} y={baseline} textAnchor="start">
        {name}
      </text>
      <text x={x + width - TEXT.inset} y={baseline} textAnchor="end">
        {note}
      </text>
    </>
  );
}
