// Stretches and shortens the time between a run's changes, so that each can be seen and none is waited for.
import { type Series, valueAt } from "../../../../runtime/protocol/series.ts";
import type { ReplicaStory } from "../../workloads/replicas/story.ts";

/** Relative lengths of the longest wait, of the time for which a Pod is crashed, and of the final state. */
const WAIT_MAX = 0.08;
const CRASH = 0.36;
const ENDING = 0.16;

/** The same changes in the same order. Requests and endpoints are left as they are. */
export function paced(story: ReplicaStory): ReplicaStory {
  const { pods, nodes, commands } = story;
  const changes = [...pods.flatMap(({ states }) => states), ...nodes.flatMap(({ states }) => states), ...commands];
  const times = [...new Set([0, ...changes.map(([at]) => at)])].toSorted((a, b) => a - b);
  const lengths = times.map((at, index) => {
    const next = times[index + 1];
    if (next === undefined) return ENDING;
    return pods.some(({ states }) => valueAt(states, at) === "crashed") ? CRASH : Math.min(WAIT_MAX, next - at);
  });
  const lengthBefore = (time: number): number =>
    lengths.slice(0, times.filter((at) => at < time).length).reduce((sum, length) => sum + length, 0);
  const stretched = <Value>(series: Series<Value>): Series<Value> =>
    series.map(([at, value]) => [lengthBefore(at) / lengthBefore(Infinity), value]);
  return {
    ...story,
    pods: pods.map((pod) => ({ ...pod, states: stretched(pod.states), restarts: stretched(pod.restarts) })),
    nodes: nodes.map((node) => ({ ...node, states: stretched(node.states) })),
    commands: stretched(commands),
  };
}
