// A node, and the scheduler's verdict on it.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf } from "../../views/geometry.ts";
import { LINE } from "../kit/fit.ts";
import { Wall } from "../kit/icons.tsx";
import { NAMEPLATE } from "../kit/node-tray.tsx";
import { Machine, nodeText, Pill, Tint } from "../kit/parts.tsx";
import { INK } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { RankedNode } from "./reader.ts";

export const WALL_HEIGHT = 27;
const FILTERS = ["NodeUnschedulable", "TaintToleration", "NodeAffinity", "NodePorts", "NodeResourcesFit"] as const;

export function filterText(plugin: string): string {
  const known = FILTERS.find((name) => name === plugin);
  return known === undefined ? plugin : labClusterText[`filter.${known}`]();
}

export function totalOf({ scores = [] }: RankedNode): number {
  return scores.reduce((total, score) => total + score, 0);
}

const PLUGIN_COLORS = ["TaintToleration", "NodeAffinity", "NodeResourcesFit"];

/** A plugin keeps its color from picture to picture. The first color is the Pod's. */
export function colorOf(plugin = ""): number {
  return PLUGIN_COLORS.indexOf(plugin) + 1;
}

export function RatedNode({
  node,
  box,
  isFlat,
}: {
  readonly node: RankedNode;
  readonly box: Box;
  readonly isFlat: boolean;
}): ReactNode {
  const { x } = centerOf(box);
  const taints = node.taints.map((taint) => labClusterText.taint({ name: taint.replace(/:.*/, "") }));
  const tags = isFlat
    ? []
    : [...node.labels, ...taints, ...(node.state === "cordoned" && box.width < 110 ? [nodeText(node.state)] : [])];
  return (
    <>
      <Machine {...box} name={node.name} state={node.state} />
      {node.isMarked ? <rect {...box} rx={10} fill="none" stroke={INK.act} strokeWidth={2} /> : null}
      {tags.map((tag, index) => (
        <Pill
          key={tag}
          x={x}
          y={box.y + box.height - NAMEPLATE - 13 - index * 20}
          text={[tag, tag.replace(/^\S+ /, "")]}
          room={box.width + 4}
          ink={node.labels.includes(tag) ? INK.cable : INK.wait}
        />
      ))}
    </>
  );
}

interface VerdictProps {
  readonly node: RankedNode;
  readonly plugins: readonly string[];
  readonly box: Box;
  /** Pixels for each point. */
  readonly scale: number;
  readonly isChosen: boolean;
}

export function Verdict({ node, plugins, box, scale, isChosen }: VerdictProps): ReactNode {
  const { refusedBy, scores, isGood, isMarked } = node;
  const { x } = centerOf(box);
  if (refusedBy !== undefined)
    return (
      <>
        <Wall x={box.x + 2} y={box.y - WALL_HEIGHT - 1} width={box.width - 4} height={WALL_HEIGHT} />
        <Text
          x={x}
          y={box.y - WALL_HEIGHT - 10}
          text={filterText(refusedBy)}
          room={box.width + 4}
          font="bold"
          ink={isGood ? INK.quiet : INK.bad}
        />
      </>
    );
  if (scores === undefined || scores.length === 0)
    return isMarked ? (
      <Text x={x} y={box.y - 10} text={[labClusterText.wantedNode(), ""]} room={box.width} font="bold" ink={INK.act} />
    ) : null;
  const topOf = (count: number): number => box.y - 2 - scale * totalOf({ ...node, scores: scores.slice(0, count) });
  return (
    <>
      {scores.map((score, index) => {
        const block = {
          x: box.x + 8,
          y: topOf(index + 1),
          width: box.width - 16,
          height: Math.max(0, score * scale - 1),
        };
        return (
          <Tint key={index} color={colorOf(plugins[index])}>
            <rect {...block} rx={2} fill="currentColor" />
            {block.height < LINE - 3 ? null : (
              <Text {...centerOf(block)} text={String(score)} room={block.width} ink={INK.paper} />
            )}
          </Tint>
        );
      })}
      <Text
        x={x}
        y={topOf(scores.length) - 9}
        text={labClusterText.points({ count: totalOf(node) })}
        room={box.width}
        font={isChosen ? "bold" : undefined}
      />
    </>
  );
}
