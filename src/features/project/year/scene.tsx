// The upper part of a year's picture: a tray for each node, and a row for each application's Pods.
import type { SceneNode } from "@workbook/labs";
import type { ReactNode } from "react";
import type { YearSide } from "../../../runtime/protocol/year.ts";
import { yearText } from "../text/year.ts";
import { Pod } from "../../../pictures/drawings/kit/shapes.tsx";
import { NodeTray } from "../../../pictures/drawings/kit/node-tray.tsx";
import { fit } from "../../../pictures/drawings/kit/fit.ts";

/** The nodes and applications of both sides in the whole year, so that nothing moves while it plays. */
export interface Cast {
  readonly nodes: readonly string[];
  readonly applications: readonly string[];
}

const NODES_MAX = 6;
const APPLICATIONS_MAX = 7;
const ROW_HEIGHT = 20;
const LABEL_WIDTH = 76;
const TONES = { ready: undefined, cordoned: "wait", down: "bad" } as const;
const GAP = 6;
const COLORS = ["blue", "teal", "violet", "pink", "orange"];

/** If there are too many applications, those that run for the shortest time are left out. */
export function castOf(sides: readonly YearSide[]): Cast {
  const nodes = sides.flatMap(({ samples }) => samples.flatMap(({ scene = [] }) => scene));
  const sightings = Map.groupBy(
    nodes.flatMap(({ pods }) => pods),
    ([application]) => application,
  );
  const frequent = [...sightings].toSorted((one, other) => other[1].length - one[1].length).slice(0, APPLICATIONS_MAX);
  return {
    nodes: [...new Set(nodes.map(({ name }) => name))].slice(0, NODES_MAX),
    applications: [...sightings.keys()].filter((name) => frequent.some(([kept]) => kept === name)),
  };
}

export function sceneHeight({ applications }: Cast): number {
  return applications.length === 0 ? 0 : applications.length * ROW_HEIGHT + 33;
}

interface Props {
  readonly cast: Cast;
  readonly nodes: readonly SceneNode[];
  readonly width: number;
}

export function Scene({ cast, nodes, width }: Props): ReactNode {
  if (cast.applications.length === 0) return null;
  const pitch = (width - LABEL_WIDTH + GAP - 1) / cast.nodes.length;
  return (
    <>
      {cast.applications.map((name, row) => (
        <text key={name} className="year-quiet" y={rowY(row) + 4}>
          {fit([name], LABEL_WIDTH, "sans", "large")}
        </text>
      ))}
      {nodes
        .filter(({ name }) => cast.nodes.includes(name))
        .map((node) => (
          <g key={node.name} transform={`translate(${LABEL_WIDTH + cast.nodes.indexOf(node.name) * pitch})`}>
            <Node cast={cast} node={node} width={pitch - GAP} />
          </g>
        ))}
    </>
  );
}

function rowY(row: number): number {
  return 5 + (row + 0.5) * ROW_HEIGHT;
}

interface NodeProps {
  readonly cast: Cast;
  readonly node: SceneNode;
  readonly width: number;
}

function Node({ cast, node: { name, state, pods }, width }: NodeProps): ReactNode {
  const height = sceneHeight(cast);
  const note =
    state === "ready"
      ? fit([name, name.replace(/.*-/, "")], width - GAP, "sans", "large")
      : yearText[`node.${state}`]();
  return (
    <g>
      <NodeTray x={0} y={0} width={width} height={height} note={note} tone={TONES[state]} />
      {cast.applications.map((application, row) => {
        const own = pods.filter((pod) => pod[0] === application);
        const step = Math.min(ROW_HEIGHT, (width - 28) / Math.max(1, own.length - 1));
        return (
          <g key={application} data-color={COLORS[row % COLORS.length]}>
            {own.map(([, podState], index) => (
              <Pod
                key={index}
                x={14 + index * step}
                y={rowY(row)}
                radius={8.5}
                look={
                  state === "down" || podState === "leaving" ? "dashed" : podState === "ready" ? "solid" : "outline"
                }
              />
            ))}
          </g>
        );
      })}
    </g>
  );
}
