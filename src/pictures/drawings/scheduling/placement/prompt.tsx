// The latest command, and a ship's wheel that turns for each.
import type { ReactNode } from "react";
import { valueAt } from "../../../../runtime/protocol/series.ts";
import { replicasText } from "../../../text/replicas.ts";
import { during } from "../../kit/layout/motion.ts";
import type { ReplicaStory } from "../../workloads/replicas/story.ts";
import { FLIGHT, ROWS } from "./layout.ts";

const PROMPT = { x: -102, y: 2, width: 204, height: 34 };
const TEXT = { y: 24, gap: 10, inset: 12 };
const WHEEL = { radius: 28, spokes: 7, spokesPerCommand: 2, nameY: ROWS.wheel + 4 };

interface Props extends Pick<ReplicaStory, "commands"> {
  readonly isIdle: boolean;
  readonly x: number;
  readonly share: number;
}

export function Prompt({ commands, isIdle, x, share }: Props): ReactNode {
  const commandsRun = commands.reduce((sum, [at]) => sum + during(share, at, at + FLIGHT), 0);
  const degreesOf = (spoke: number): number => ((spoke + WHEEL.spokesPerCommand * commandsRun) * 360) / WHEEL.spokes;
  const line = isIdle ? "" : (valueAt(commands, share) ?? "").replace(/ --.*/, " …");
  return (
    <g transform={`translate(${x})`}>
      <text className="replicas-end drawing-bold" x={PROMPT.x - TEXT.gap} y={TEXT.y}>
        {replicasText.you()}
      </text>
      <g className="replicas-prompt">
        <rect {...PROMPT} rx={6} />
        <text className="replicas-start" x={PROMPT.x + TEXT.inset} y={TEXT.y}>{`$ ${line}`}</text>
      </g>
      <path className="replicas-wire" d="M0 38v18m-4-5 4 5 4-5" />
      <text className="replicas-start drawing-bold" x={WHEEL.radius + TEXT.gap} y={WHEEL.nameY}>
        Kubernetes
      </text>
      <g stroke="var(--surface)" strokeWidth={1.8} fill="none" transform={`translate(0 ${ROWS.wheel})`}>
        <circle r={WHEEL.radius} fill="var(--act)" />
        <path d="M-13 0a13 13 0 1 0 26 0a13 13 0 1 0-26 0" />
        {Array.from({ length: WHEEL.spokes }, (_, spoke) => (
          <path key={spoke} d="M0-3V-19" transform={`rotate(${Math.round(degreesOf(spoke))})`} />
        ))}
      </g>
    </g>
  );
}
