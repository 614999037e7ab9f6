// The three things that a new node needs, each on the node that has it: a configuration, a plugin and a route.
import type { ReactNode } from "react";
import { plugboardText } from "../../../text/plugboard.ts";
import { around } from "../../kit/layout/seats.ts";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { PlugboardScene } from "./layout.ts";

const SLOT = { height: 22, widthMax: 150, gap: 10, rise: 3 };

export function Repairs({ board, layout: { trays, rows } }: PlugboardScene): ReactNode {
  if (!board.show.includes("repairs")) return null;
  const [conflist, plugin] = board.installation.chain;
  const half = trays.home.width / 2;
  const slots = [
    { kind: "conflist", exists: conflist?.exists === true, left: trays.home.x, room: half },
    { kind: "plugin", exists: plugin?.exists === true, left: trays.home.x + half, room: half },
    { kind: "route", exists: board.nodes.away.route !== undefined, left: trays.away.x, room: trays.away.width },
  ] as const;
  return slots.map(({ kind, exists, left, room }) => {
    const middle = { x: left + room / 2, y: rows.shelf - SLOT.rise };
    const width = Math.min(SLOT.widthMax, room - SLOT.gap);
    return (
      <g key={kind} color={exists ? INK.cable : INK.bad}>
        <rect
          className="sheet-tint"
          {...around(middle, width, SLOT.height)}
          rx={5}
          stroke="currentColor"
          strokeDasharray={exists ? undefined : "4 4"}
        />
        <Text {...middle} text={`${exists ? "✓" : "✕"} ${plugboardText[`repair.${kind}`]()}`} room={width} />
      </g>
    );
  });
}
