// The objects in the API server that lead from a Deployment to its requests, and the container on the node.
import type { ReactNode } from "react";
import { gatesText } from "../../../text/gates.ts";
import { switchboardText } from "../../../text/switchboard.ts";
import type { Box } from "../../../views/geometry.ts";
import { around } from "../../kit/layout/seats.ts";
import { Chip, chipWidth } from "../../kit/shapes/chip.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import type { SwitchboardScene } from "./layout.ts";
import type { ObjectLink } from "./model.ts";

/** kubectl's own short names, for a narrow picture. */
export const SHORT_NAMES: Readonly<Partial<Record<ObjectLink["name"], string>>> = {
  Deployment: "deploy",
  ReplicaSet: "rs",
};
/** Goals' outlines need more room between them than chips. */
const GAPS = { chips: 8, goals: 14 };
const HEIGHT = 18;

interface PlacedLink extends ObjectLink {
  readonly text: string;
  readonly box: Box;
}

/** The objects are left out while the API server is stopped. */
export function placeLinks({
  board,
  layout: { bar, radius, runtime, stations },
}: SwitchboardScene): readonly PlacedLink[] {
  const objects = board.links.filter(({ name }) => name !== "container");
  const left = bar.x + radius * 2;
  const gap = gapOf(board);
  const widthOfAll = (texts: readonly string[]): number => texts.reduce((sum, text) => sum + chipWidth(text) + gap, 0);
  // The API server's switch is at the bar's right end.
  const room = bar.x + bar.width - 28 - left;
  const isWide = widthOfAll(objects.map(({ name }) => name)) <= room;
  const names = objects.map(({ name }) => (isWide ? name : (SHORT_NAMES[name] ?? name)));
  const isUp = stations.some(({ name, state }) => name === "kube-apiserver" && state === "up");
  return board.links.flatMap((link, index) => {
    const text = names[index] ?? switchboardText.container();
    if (link.name === "container") return { ...link, text, box: around(runtime, chipWidth(text), HEIGHT) };
    const x = left + widthOfAll(names.slice(0, index)) + GAPS.chips + chipWidth(text) / 2;
    return isUp ? { ...link, text, box: around({ x, y: bar.y + bar.height / 2 }, chipWidth(text), HEIGHT) } : [];
  });
}

export function Links(scene: SwitchboardScene): ReactNode {
  const { board, layout } = scene;
  const { runtime } = layout;
  return placeLinks(scene).map(({ name, state, text, box }) => {
    const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    const exists = state === "present" || state === "unseen";
    const hasGoalOutline = board.goal === "listed" && name !== "Deployment";
    const shown = state === "unseen" ? "?" : text;
    return (
      <g key={name}>
        {name !== "Deployment" && name !== "container" && (
          <path
            d={`M${box.x - gapOf(board) / 2 - 2} ${middle.y - 3}l3 3-3 3`}
            fill="none"
            stroke={INK.quiet}
            strokeWidth={1.5}
          />
        )}
        <g key={state} className={exists ? "switchboard-hop" : undefined}>
          {hasGoalOutline ? (
            <Label {...middle} ink={exists ? INK.plain : INK.quiet}>
              {shown}
            </Label>
          ) : (
            <Chip {...middle} text={shown} tone={exists ? "plain" : "quiet"} isDashed={!exists} />
          )}
        </g>
        {name === "container" &&
          board.isRuntimeStopped &&
          ["containerd", gatesText.stopped()].map((line, index) => (
            <Label key={line} x={runtime.x} y={runtime.y + HEIGHT * (index + 1)} ink={INK.bad}>
              {line}
            </Label>
          ))}
      </g>
    );
  });
}

function gapOf({ goal }: SwitchboardScene["board"]): number {
  return goal === "listed" ? GAPS.goals : GAPS.chips;
}
