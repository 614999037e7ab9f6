import type { ReactNode } from "react";
import { replicasText } from "../../text/replicas.ts";
import type { PodState, Replica } from "../../worker/explorable/replicas/pods.ts";
import type { ReplicaStory } from "../../worker/explorable/replicas/replicas.ts";
import { during, mix } from "../drawing/motion.ts";
import { Badge } from "../drawing/shapes.tsx";
import { createdAt } from "./seats.ts";
import { valueAt } from "./series.ts";
import { colorOf, Hexagon, isBroken, Tag } from "./shapes.tsx";

export const RADIUS = 24;

interface Props {
  readonly data: ReplicaStory;
  readonly pod: Replica;
  readonly label: string;
  readonly width: number;
  readonly showsLabels: boolean;
  readonly share: number;
}

/** A Pod that Kubernetes calls ready can still be starting, respond with errors, or be held on a node that is drained. */
function conditionOf({ data, pod, share }: Props): PodState | "errors" | "held" {
  const state = valueAt(pod.states, share) ?? "gone";
  if (state !== "ready") return state;
  const own = data.requests.filter(([, index]) => data.pods[index] === pod);
  const latest = own.findLast(([at]) => at <= share);
  if ((latest ?? own[0])?.[2] === "refused") return "starting";
  if (latest?.[2] === "failed") return "errors";
  const isDrained = data.nodes.some(({ name, states }) => name === pod.node && valueAt(states, share) === "cordoned");
  return isDrained && valueAt(data.budget, share)?.isSpent === true ? "held" : state;
}

/** One Pod, with its labels or its condition below it. */
export function ReplicaShape(props: Props): ReactNode {
  const { data, pod, label, width, showsLabels, share } = props;
  const condition = conditionOf(props);
  const state = condition === "errors" || condition === "held" ? "ready" : condition;
  const isFailing = condition === "errors" || isBroken(state);
  const created = createdAt(pod);
  const grown = created === 0 ? 1 : during(share, created, created + 0.02);
  const selector = valueAt(data.selector, share) ?? [];
  const tagWidth = Math.min(88, width - 2);
  const calmTone = condition === "held" || condition === "starting" ? "wait" : "plain";
  return (
    <g data-color={colorOf(pod.group)}>
      <Hexagon state={state} label={label} radius={RADIUS * mix(0.5, 1, grown)} share={share} />
      {isFailing ? <Badge kind="cross" x={19} y={-15} /> : null}
      {condition === "held" ? <Badge kind="lock" x={19} y={-15} /> : null}
      {showsLabels && state !== "gone" ? (
        pod.labels.map((text, row) => (
          <Tag
            key={text}
            text={text}
            x={-tagWidth / 2}
            y={RADIUS + 15 + 23 * row}
            width={tagWidth}
            isMatch={selector.includes(text)}
          />
        ))
      ) : (
        <text y={RADIUS + 16} data-tone={isFailing ? "bad" : calmTone}>
          {condition === "ready" ? "" : replicasText[`pod.${condition}`]()}
        </text>
      )}
    </g>
  );
}

/** A readiness probe is a barrier on the line to its Pod, which lifts when the Pod is ready. */
export function ProbeBarrier({ pod, width, share }: Pick<Props, "pod" | "width" | "share">): ReactNode {
  const [since = 0, endpoint = "none"] = pod.endpoint.findLast(([at]) => at <= share) ?? [];
  const state = valueAt(pod.states, share);
  if (!pod.hasProbe || (state !== "ready" && state !== "starting")) return null;
  const isOpen = endpoint === "ready";
  const lifted = since === 0 ? 1 : during(share, since, since + 0.02);
  return (
    <g data-tone={isOpen ? "good" : "wait"} transform={`translate(0 ${-RADIUS - 7})`}>
      <path
        className="replicas-barrier"
        d="M0 0h22M2 0a2 2 0 1 0 0 .1"
        transform={`translate(-13) rotate(${isOpen ? -80 * lifted : 0})`}
      />
      <text
        className="replicas-start"
        data-tone={isOpen ? "good" : "wait"}
        x={width < 100 ? -5 : 14}
        y={width < 100 ? -6 : 3}
      >
        {replicasText.probe()}
      </text>
    </g>
  );
}
