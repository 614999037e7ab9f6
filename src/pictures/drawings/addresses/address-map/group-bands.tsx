// Each shared address is a band below the hosts that receive it.
import type { ReactNode } from "react";
import { addressMapText } from "../../../text/address-map.ts";
import type { Box } from "../../../views/geometry.ts";
import { LINE } from "../../kit/fit.ts";
import { INK, Label } from "../../kit/strokes.tsx";
import { ROUTER_WIDTH } from "./layout.ts";
import type { Cable } from "./model.ts";

const GAP = 5;

interface Props {
  readonly cable: Cable;
  readonly pinged: string | undefined;
  readonly box: Box;
}

export function GroupBands({ cable: { groups, hosts }, pinged, box }: Props): ReactNode {
  const pitch = (box.width - ROUTER_WIDTH) / hosts.length;
  const height = box.height / 2 - GAP;
  return groups.map(({ address, kind, from, to }) => {
    const x = box.x + from * pitch - GAP;
    const y = box.y + (kind === "multicast" ? box.height / 2 : 0);
    const width = (to + 1 - from) * pitch + (to === hosts.length - 1 ? ROUTER_WIDTH + 2 * GAP : -GAP);
    const ink = address === pinged ? INK.paper : undefined;
    const color = kind === "multicast" ? "orange" : from === 0 ? "violet" : "teal";
    return (
      <g key={`${kind} ${from}`} className="sheet-named" data-color={color}>
        <rect
          x={x}
          y={y}
          width={width}
          height={height}
          rx={10}
          fill="currentColor"
          fillOpacity={ink ? 1 : 0.1}
          stroke="currentColor"
        />
        <Label x={x + width / 2} y={y + (height - LINE) / 2} font="code" ink={ink}>
          {address}
        </Label>
        <Label x={x + width / 2} y={y + (height + LINE) / 2} ink={ink}>
          {addressMapText[kind]()}
        </Label>
      </g>
    );
  });
}
