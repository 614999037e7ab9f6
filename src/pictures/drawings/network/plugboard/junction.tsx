// A third node behind a router, the subnets of all three, and the routes from the client's node to each of the others.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { plugboardText } from "../../../text/plugboard.ts";
import { LINE } from "../../kit/layout/fit.ts";
import { vertical } from "../../kit/layout/lines.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { Cable, INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { Box } from "../../../views/geometry.ts";
import type { PlugboardScene } from "./layout.ts";
import type { BoardNode, Branch } from "./model.ts";
import { Bridge, Signpost, Tray } from "./nodes.tsx";
import { PacketCard } from "./tunnels.tsx";

/** One of the two outer nodes. */
interface Arm extends Branch {
  readonly node: BoardNode;
  readonly tray: Box;
  readonly spine: number;
  /** -1 to the left of the client's node, and 1 to its right. */
  readonly direction: number;
}

const ROUTER_LABEL_DROP = 27;
/** How much wider than the gap between two nodes the router's label may be. */
const ROUTER_OVERHANG = 12;
const SUBNET_INSET = 4;
/** From the top of the shelf. */
const SHELF = { tunnelEnd: 9, card: 34, source: 60 };

function armsOf({ board: { nodes, junction }, layout: { trays, spines, far } }: PlugboardScene): readonly Arm[] {
  if (junction === undefined || far === undefined) return [];
  return [
    { ...junction.branches.home, node: nodes.home, tray: trays.home, spine: spines.home, direction: -1 },
    { ...junction.branches.far, node: junction.far, ...far, direction: 1 },
  ];
}

/** The third node, and the link to it. */
export function FarNode(scene: PlugboardScene): ReactNode {
  const { layout } = scene;
  const { rows, spines } = layout;
  const [, far] = armsOf(scene);
  if (far === undefined) return null;
  return (
    <>
      <Tray box={far.tray} node={far.node} />
      <Cable points={[{ x: spines.away, y: rows.link }, ...vertical(far.spine, rows.link, rows.bridge)]} />
      <Bridge layout={layout} box={far.tray} node={far.node} />
    </>
  );
}

/** The router, the nodes' subnets, a signpost for each route of the client's node, and what arrives at the others. */
export function JunctionSigns(scene: PlugboardScene): ReactNode {
  const { router, far, trays, spines, strips, show } = scene.layout;
  if (far === undefined || strips === undefined) return null;
  const { subnets, shelf } = strips;
  const pitch = shelf.height / 2 - 1;
  return (
    <>
      <Icon kind="router" {...router} ink={INK.quiet} scale={0.8} />
      <Text
        x={router.x}
        y={router.y + ROUTER_LABEL_DROP}
        text={placesText.router()}
        room={far.tray.x - trays.away.x - trays.away.width + ROUTER_OVERHANG}
        ink={INK.quiet}
      />
      {show.includes("tunnels") && (
        <>
          <Subnets {...scene} {...subnets} />
          {armsOf(scene).map((arm) => (
            <g key={arm.node.name}>
              <Signpost
                {...arm}
                x={spines.away}
                y={scene.layout.rows.shelf + (arm.direction * pitch) / 2}
                height={pitch - 2}
              />
              <Arrival {...scene} arm={arm} {...shelf} />
            </g>
          ))}
        </>
      )}
    </>
  );
}

type Strip = PlugboardScene & Pick<Box, "y" | "height">;

/** Nodes that share a subnet have their addresses in one band. */
function Subnets({ y, height, ...scene }: Strip): ReactNode {
  const [home, far] = armsOf(scene);
  if (home === undefined || far === undefined) return null;
  const sites = [home, { node: scene.board.nodes.away, tray: scene.layout.trays.away }, far];
  return [...Map.groupBy(sites, ({ node }) => node.subnet)].map(([subnet, members]) => {
    const left = Math.min(...members.map(({ tray }) => tray.x)) + SUBNET_INSET;
    const width = Math.max(...members.map(({ tray }) => tray.x + tray.width)) - SUBNET_INSET - left;
    return (
      <g key={subnet} data-color="orange" color="var(--name-color)">
        <rect className="sheet-tint" x={left} y={y} width={width} height={height} rx={6} stroke="currentColor" />
        {members.map(({ node: { name, address }, tray }) => {
          const withPrefix = `${address}${subnet.replace(/^[^/]*/, "")}`;
          return (
            <Text
              key={name}
              x={tray.x + tray.width / 2}
              y={y + (LINE + 3) / 2}
              text={[`eth0 ${withPrefix}`, withPrefix, address]}
              room={tray.width - 2 * SUBNET_INSET}
              ink={INK.plain}
            />
          );
        })}
        {height > 2 * LINE && (
          <Text
            x={left + width / 2}
            y={y + height - (LINE + 3) / 2}
            text={[plugboardText.subnet({ cidr: subnet }), subnet]}
            room={width}
          />
        )}
      </g>
    );
  });
}

/** The tunnel's end on an outer node, and the ping as it has arrived there. */
function Arrival({ board: { pods, client }, arm, y, height }: Strip & { readonly arm: Arm }): ReactNode {
  const { tunnelEnd, tray, spine } = arm;
  const ping = pods.find((pod) => arm.pods.includes(pod.name) && pod.ping?.request.kind === "pod")?.ping;
  const isKept = ping?.source === client?.address;
  const hasSourceLine = height > SHELF.source;
  // Where both do not fit, a rewritten source displaces the tunnel's end.
  const isDisplaced = ping !== undefined && !isKept && !hasSourceLine;
  const column = { x: spine, room: tray.width - 2 * SUBNET_INSET };
  return (
    <>
      {tunnelEnd && !isDisplaced && (
        <g data-color="violet" color="var(--name-color)">
          <Text {...column} y={y + SHELF.tunnelEnd} text={`${tunnelEnd.name} ${tunnelEnd.address}`} room={tray.width} />
        </g>
      )}
      {ping && <PacketCard {...column} y={y + SHELF.card} ping={ping} />}
      {ping && (hasSourceLine || isDisplaced) && (
        <Text
          {...column}
          y={y + (isDisplaced ? SHELF.tunnelEnd : SHELF.source)}
          text={
            isKept
              ? plugboardText["source.kept"]()
              : [plugboardText["source.rewritten"]({ address: ping.source }), ping.source]
          }
          ink={isKept ? INK.good : INK.bad}
        />
      )}
    </>
  );
}
