import type { ReactNode } from "react";
import { valueAt } from "../../session/series.ts";
import { replicasText } from "../../text/replicas.ts";
import { during, mix } from "../kit/motion.ts";
import { Badge } from "../kit/shapes.tsx";
import type { PodState, Replica } from "./pods.ts";
import { createdAt } from "./seats.ts";
import { colorOf, Hexagon, isBroken, Tag } from "./shapes.tsx";
import type { ReplicaStory } from "./story.ts";

/** The share of the run that a new Pod takes to grow. */
const GROWTH = 0.02;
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
export function conditionOf({
  data,
  pod,
  share,
}: Pick<Props, "data" | "pod" | "share">): PodState | "refuses" | "errors" | "held" | "idle" {
  const state = valueAt(pod.states, share) ?? "gone";
  if (state !== "ready") return state;
  if (valueAt(pod.endpoint, share) === "none") return "idle";
  const own = data.requests.filter(([, index]) => data.pods[index] === pod);
  const outcome = (own.findLast(([at]) => at <= share) ?? own[0])?.[2];
  if (outcome === "refused") return "refuses";
  if (outcome === "failed") return "errors";
  const isDrained = data.nodes.some(({ name, states }) => name === pod.node && valueAt(states, share) === "cordoned");
  return isDrained && valueAt(data.budget, share)?.isSpent === true ? "held" : state;
}

function noteOf(condition: ReturnType<typeof conditionOf>, width: number): string {
  if (condition === "ready") return "";
  if (condition === "refuses") return replicasText["pod.starting"]();
  return replicasText[`pod.${condition === "noImage" && width < 70 ? "broken" : condition}`]();
}

/** One Pod, with its labels or its condition below it. */
export function ReplicaShape(props: Props): ReactNode {
  const { data, pod, label, width, showsLabels, share } = props;
  const condition = conditionOf(props);
  const hasFailed = data.requests.some(
    ([at, index, outcome]) => at <= share && data.pods[index] === pod && outcome === "failed",
  );
  // Taking a faulty Pod out of the Service does not repair it.
  const isFaulty = condition === "refuses" || condition === "errors" || (condition === "idle" && hasFailed);
  const state = isFaulty ? "crashed" : (valueAt(pod.states, share) ?? "gone");
  const isFailing = isBroken(state);
  const created = createdAt(pod);
  const grown = created === 0 ? 1 : during(share, created, created + GROWTH);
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
          {noteOf(condition, width)}
        </text>
      )}
    </g>
  );
}

/** A readiness probe sits on the line to its Pod, and blocks it until the Pod is ready. */
export function ProbeBarrier({ pod, width, share }: Pick<Props, "pod" | "width" | "share">): ReactNode {
  const state = valueAt(pod.states, share);
  if (!pod.hasProbe || (state !== "ready" && state !== "starting")) return null;
  const isOpen = valueAt(pod.endpoint, share) === "ready";
  return (
    <g transform={`translate(0 ${-RADIUS - 11})`}>
      <Badge kind={isOpen ? "check" : "pause"} x={0} y={0} scale={0.85} />
      {width < 80 ? null : (
        <text className="replicas-end" data-tone={isOpen ? "good" : "wait"} x={-10} y={5}>
          {replicasText.probe()}
        </text>
      )}
    </g>
  );
}
