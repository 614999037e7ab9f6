// Flannel's agent on each node, with arrows to what it has written there: the conflist, and the route above it.
import type { ReactNode } from "react";
import { plugboardText } from "../../../text/plugboard.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { INK, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { Arrowhead } from "../../kit/shapes/trail.tsx";
import type { PlugboardScene } from "./layout.ts";
import { SIDES, SIGN } from "./nodes.tsx";

/** From the middle of the signpost. */
const COLUMNS = { conflist: -44, agent: 30, room: 74 };
const LABEL_DROP = 24;
const FILE_REACH = 14;

export function Agents({
  board,
  layout: { signs, rows, show },
  share,
}: PlugboardScene & { readonly share: number }): ReactNode {
  if (!show.includes("agents")) return null;
  return SIDES.map((side) => {
    const { route, flannel } = board.nodes[side];
    const { hasAgent = false, hasConflist = false } = flannel ?? {};
    const agent = { x: signs[side] + COLUMNS.agent, y: rows.shelf };
    const conflist = { x: signs[side] + COLUMNS.conflist, y: rows.shelf };
    const written = [
      ...(hasConflist ? [{ ...conflist, x: conflist.x + FILE_REACH }] : []),
      ...(route === undefined ? [] : [{ x: agent.x, y: rows.link + SIGN.height / 2 }]),
    ];
    return (
      <g key={side}>
        {(hasAgent ? written : []).map((to) => (
          <g key={to.y} color={INK.cable}>
            <Wire points={[agent, to]} share={share} />
            {share === 1 && <Arrowhead from={agent} to={to} />}
          </g>
        ))}
        <Icon
          kind="file"
          {...conflist}
          look={hasConflist ? "solid" : "dashed"}
          ink={hasConflist ? INK.cable : INK.quiet}
        />
        <Text x={conflist.x} y={rows.shelf + LABEL_DROP} text={plugboardText.conflist()} room={COLUMNS.room} />
        <Icon
          kind="pod"
          {...agent}
          look={hasAgent ? "solid" : "dashed"}
          ink={hasAgent ? INK.cable : INK.quiet}
          scale={0.8}
        />
        <Text x={agent.x} y={rows.shelf + LABEL_DROP} text={plugboardText.agent()} room={COLUMNS.room} />
      </g>
    );
  });
}
