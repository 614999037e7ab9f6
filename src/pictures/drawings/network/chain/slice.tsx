// The Service's EndpointSlice beside the rules, and kube-proxy, which copies the one to the other.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { FlowHead } from "../../kit/shapes/flow.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { type ChainLayout, RULE_HEIGHT } from "./layout.ts";
import type { ChainPicture, ChainSlice } from "./reader.ts";

const ARROW = { labelY: 8, y: 21, endY: 38 };
const TITLE_Y = 51;
const INSET = 5;

interface Props {
  readonly data: ChainPicture;
  readonly slice: ChainSlice;
  readonly node: string;
  readonly layout: ChainLayout;
}

/** Each address is level with its Pod, so that a difference from the rules shows in one row. */
export function Slice({ data: { rules, unlisted }, slice, node, layout }: Props): ReactNode {
  const [from, to] = [layout.slice / 2, layout.left + layout.rule / 2];
  const { addresses, isProxyStopped } = slice;
  const ink = isProxyStopped ? INK.bad : INK.good;
  const way = [
    { x: from, y: ARROW.endY },
    { x: from, y: ARROW.y },
    { x: to, y: ARROW.y },
    { x: to, y: ARROW.endY },
  ];
  const rows = [...rules, ...unlisted];
  const bottom = layout.yOf(rows.length - 1) + RULE_HEIGHT / 2 + INSET;
  return (
    <>
      <rect y={ARROW.endY} width={layout.slice} height={bottom - ARROW.endY} rx={8} fill="var(--sunken)" />
      <Wire points={way} ink={ink} width={2} isDashed={isProxyStopped} />
      <g transform={`rotate(90 ${to} ${ARROW.endY})`}>
        <FlowHead x={to + 2} y={ARROW.endY} ink={ink} />
      </g>
      <Label x={(from + to) / 2} y={ARROW.labelY} font="bold" ink={ink}>
        {isProxyStopped ? placesText.proxyStopped() : placesText.proxyCopies()}
      </Label>
      <Label x={from} y={TITLE_Y} font="bold" ink={INK.plain}>
        EndpointSlice
      </Label>
      <Label x={to} y={TITLE_Y} font="bold" ink={INK.plain}>
        {placesText.rulesOn({ node })}
      </Label>
      {rows.map(({ address }, row) => (
        <Endpoint key={address} layout={layout} row={row} address={addresses.includes(address) ? address : undefined} />
      ))}
    </>
  );
}

function Endpoint({
  layout,
  row,
  address,
}: Readonly<{ layout: ChainLayout; row: number; address: string | undefined }>): ReactNode {
  const [x, y] = [layout.slice / 2, layout.yOf(row)];
  const box = { x: INSET, y: y - RULE_HEIGHT / 2, width: layout.slice - 2 * INSET, height: RULE_HEIGHT, rx: 6 };
  return address === undefined ? (
    <Label x={x} y={y} ink={INK.quiet}>
      {placesText.endpointRemoved()}
    </Label>
  ) : (
    <>
      <rect {...box} fill={INK.paper} stroke={INK.edge} />
      <Label x={x} y={y} font="code">
        {address}
      </Label>
    </>
  );
}
