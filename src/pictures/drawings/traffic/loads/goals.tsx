// The goal marks: a band that the requests must stay in or reach, or one outline for each app that must be served.
import type { ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { type Box, centerOf } from "../../../views/geometry.ts";
import type { Verdict } from "../../contract.ts";
import { fit, LINE, widthOf } from "../../kit/layout/fit.ts";
import { GoalBadge, GoalLabel, GoalOutline, isGoalMet } from "../../kit/shapes/goal.tsx";
import { podX, type LoadsScene } from "./layout.ts";
import type { Loads, LoadPodMark } from "./model.ts";
import { commonStart } from "./notes.ts";

interface Mark {
  readonly box: Box;
  readonly label: { readonly x: number; readonly y: number; readonly text: string };
  readonly check?: string | undefined;
}

type Props = LoadsScene & { readonly verdict: Verdict };

const MARGIN = 2;
const MARGIN_ON_NODE = 8;
/** The share of the width at which a label lies between the connections to the first two of three Pods. */
const BETWEEN_STRANDS = 0.36;
const BADGE_INSET = 10;
const FLAG_SHIFT = 7;
const OVERFLOW_HEIGHT_MIN = 20;

export function GoalOutlines({ verdict, ...scene }: Props): ReactNode {
  return marksOf(scene).map((mark, index) => (
    <GoalOutline key={index} box={mark.box} isMet={isGoalMet(mark, verdict)} />
  ));
}

export function GoalLabels({ verdict, ...scene }: Props): ReactNode {
  return marksOf(scene).map((mark, index) => {
    const { box, label } = mark;
    const isMet = isGoalMet(mark, verdict);
    const x = Math.min(box.x + box.width, scene.layout.width - BADGE_INSET);
    return (
      <g key={index}>
        <GoalLabel {...label} isMet={isMet} />
        <GoalBadge x={x} y={box.y < BADGE_INSET ? box.y + box.height : box.y} isMet={isMet} />
      </g>
    );
  });
}

function marksOf(scene: LoadsScene): readonly Mark[] {
  const { loads, layout } = scene;
  const { width, bottom, floor, cup, column } = layout;
  const rim = floor - cup.height;
  const across = { x: MARGIN, width: width - 2 * MARGIN };
  const down = { y: rim - MARGIN, height: bottom - rim };
  const y = bottom - MARGIN - LINE / 2 - 2;
  if (loads.isFigure) return [];
  if (loads.unit === "paths")
    return loads.pods.map((pod) => {
      const x = podX(scene, pod.name);
      const room = column - 2 * (layout.entrances === undefined ? MARGIN : MARGIN_ON_NODE);
      const box = { ...down, x: x - room / 2, width: room };
      const wanted = wantedPathsOf(loads, pod, room);
      const text = goalOf(wanted, room);
      // Without "Goal:", the label has a flag on its left.
      return { box, label: { x: text === wanted ? x + FLAG_SHIFT : x, y, text }, check: pod.check };
    });
  if (!loads.wantsOverload)
    return [{ box: { ...across, ...down }, label: { x: width / 2, y, text: goalOf(wantedLoadOf(loads), width) } }];
  const thickness = Math.max(OVERFLOW_HEIGHT_MIN, cup.pitch + 2 * MARGIN);
  const box = { ...across, y: rim - thickness - MARGIN, height: thickness };
  const text = goalOf(loadsText.over({ limit: loads.limit ?? 0 }), column);
  return [{ box, label: { x: width * BETWEEN_STRANDS, y: centerOf(box).y, text } }];
}

/** A node port is the same on every node. */
function wantedPathsOf({ orders }: Loads, { wantedPaths }: LoadPodMark, room: number): string {
  const entry = orders.find(({ path }) => wantedPaths.includes(path))?.entry;
  const port = entry?.balancer === undefined ? entry?.port : undefined;
  if (port === undefined) return commonStart(wantedPaths);
  const wanted = loadsText.everyNode({ port });
  return widthOf(loadsText.goal({ wanted }), "bold") <= room ? wanted : loadsText.port({ port });
}

function wantedLoadOf({ limit, unit, orders, pods }: Loads): string {
  if (limit === undefined) return loadsText.allBusy({ count: pods.length });
  return unit === "seconds" ? loadsText.workAtMost({ limit }) : loadsText.atMost({ count: orders.length, limit });
}

function goalOf(wanted: string, room: number): string {
  return fit([loadsText.goal({ wanted }), wanted], room, "bold");
}
