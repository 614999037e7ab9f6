// A node's scores as a stack.
import type { ReactNode } from "react";
import { labClusterText } from "../../../text/lab-cluster.ts";
import { placesText } from "../../../text/places.ts";
import { type Box, centerOf } from "../../../views/geometry.ts";
import { endToEnd, inColumns } from "../../kit/layout/arrange.ts";
import { grown } from "../../kit/layout/seats.ts";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { type RankingLayout, shownPoints } from "./layout.ts";
import type { RankedNode } from "./reader.ts";

/** Blue is the Pod's color, and orange is too close to a wall's. Other plugins are gray. */
const PLUGINS: Readonly<Record<string, { readonly color: string; readonly names?: () => readonly string[] }>> = {
  TaintToleration: { color: "violet" },
  NodeAffinity: { color: "pink", names: () => [placesText.preferred()] },
  NodeResourcesFit: { color: "teal", names: () => [placesText.freeRoom()] },
  NodeResourcesBalancedAllocation: { color: "violet", names: () => [placesText.balance(), placesText.balanceShort()] },
};
const PLUGIN_INK = "var(--name-color, var(--quiet))";
const STACK = { inset: 8, lift: 2, seam: 1, labeledFrom: 12, totalGap: 9, namedTotalGap: 13 };
const SWATCH = { size: 12, top: 2, gap: 4 };

interface Props {
  readonly node: RankedNode;
  readonly tray: Box;
  readonly layout: RankingLayout;
  readonly isChosen: boolean;
  /** Without a legend, each score says what it is for. */
  readonly isNamed?: boolean;
}

export function ScoreStack({
  node,
  tray,
  layout: { pointHeight, growth },
  isChosen,
  isNamed = false,
}: Props): ReactNode {
  if (node.total === undefined) return null;
  const scale = pointHeight * growth;
  const bottom = tray.y - STACK.lift;
  const count = shownPoints(node);
  const plugins = node.scores.map(({ plugin }) => plugin);
  // A figure's controls add and change the first plugins' scores, which is easier to follow on top.
  const scores = isNamed ? node.scores.toReversed() : node.scores;
  return (
    <>
      {endToEnd(scores, ({ points }) => points * scale).map(({ item: { plugin, points }, from, to }) => {
        const block = { ...grown(tray, -STACK.inset), y: bottom - to, height: Math.max(0, to - from - STACK.seam) };
        const names = isNamed ? (PLUGINS[plugin]?.names?.() ?? [plugin]) : [];
        const wordings = [...names.map((name) => `${name} ${points}`), String(points)];
        return (
          <g key={plugin} data-color={colorOf(plugin, plugins)}>
            <rect {...block} rx={2} fill={PLUGIN_INK} />
            {block.height >= STACK.labeledFrom && (
              <Text {...centerOf(block)} text={wordings} room={block.width} ink={INK.paper} />
            )}
          </g>
        );
      })}
      {growth === 1 && (
        <Text
          x={centerOf(tray).x}
          y={bottom - count * scale - (isNamed ? STACK.namedTotalGap : STACK.totalGap)}
          text={labClusterText.points({ count })}
          room={tray.width}
          font={isChosen ? "bold" : undefined}
        />
      )}
    </>
  );
}

/** If two of the shown plugins have the same color, the second is gray. */
function colorOf(plugin: string, shown: readonly string[]): string | undefined {
  const color = PLUGINS[plugin]?.color;
  return shown.find((other) => PLUGINS[other]?.color === color) === plugin ? color : undefined;
}

export function PluginLegend({ plugins, box }: { readonly plugins: readonly string[]; readonly box: Box }): ReactNode {
  const { size, top, gap } = SWATCH;
  return inColumns(plugins, box).map(({ item: plugin, place: { x, y, width } }) => (
    <g key={plugin} data-color={colorOf(plugin, plugins)} color={PLUGIN_INK}>
      <rect x={x} y={y + top} width={size} height={size} rx={3} fill="currentColor" />
      <Text x={x + size + gap} y={y + top + size / 2} text={plugin} room={width - size} anchor="start" />
    </g>
  ));
}
