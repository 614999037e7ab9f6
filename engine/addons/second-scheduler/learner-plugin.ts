// After https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/: in life a plugin is compiled into the scheduler; here it is interpreted.
import type { Pod } from "../../api/generated/types.ts";
import { values } from "../../kernel/sorted-map.ts";
import { compile, isProblem } from "../../sandbox/lower.ts";
import { type Ended, run } from "../../sandbox/run.ts";
import type { Program } from "../../sandbox/syntax.ts";
import type { Limits } from "../../sandbox/thrown.ts";
import type { Json } from "../../sandbox/value.ts";
import {
  type EventResource,
  failure,
  type Permission,
  type Plugin,
  type PreScored,
  type Rejection,
  unschedulable,
  type WaitingPod,
} from "../../scheduler/framework.ts";
import type { PluginSource } from "../../scheduler/profile.ts";
import type { NodeInfo } from "../../scheduler/snapshot.ts";
import { limitText } from "../../sandbox/limit-text.ts";

/** For one question about one node. A choice of this model: a loop over a thousand pods is well within it. */
export const PLUGIN_LIMITS: Limits = { steps: 50_000, cells: 500_000, depth: 50, lines: 100 };

/** A plugin that says nothing about events is asked again after each of them. Source: kubernetes/kubernetes pkg/scheduler/framework/runtime/framework.go. */
const EVENTS: readonly EventResource[] = [
  "AssignedPod",
  "UnscheduledPod",
  "Node",
  "PersistentVolumeClaim",
  "PersistentVolume",
  "StorageClass",
  "CSINode",
];

/**
 * The program as a plugin. It may have `filter(pod, node)`, which gives nothing where the pod may run, else the reason; and `score(pod, node, state)`, which gives a
 * number from 0 to 100; `preScore(pod, nodes, all)`, whose answer is that `state`: it is asked once for a pod, with the nodes that are left and with all; and `permit(pod, nodeName, waiting)`, which gives nothing to let the pod be bound, a reason to refuse it, `{ wait: seconds }` to hold it, or
 * `{ allow: ["namespace/name"] }` to let waiting pods go with it. What goes wrong in it is reported by the scheduler; it never stops it.
 */
export function learnerPlugin({ name, text }: PluginSource): Plugin<unknown, Answer> {
  const base = { name, isOptional: true, hints: EVENTS.map((resource) => ({ resource })) } as const;
  const program = compile(text, `${name}.ts`);
  if (isProblem(program)) {
    const { file, line, column, message } = program;
    return { ...base, filter: () => failure(`${file}:${line}:${column}: SyntaxError: ${message}`) };
  }
  return {
    ...base,
    ...(declares(text, "filter") ? { filter: ({ pod }, node) => filterBy(program, pod, node) } : {}),
    ...(declares(text, "preScore")
      ? { preScore: ({ pod }, nodes, { snapshot }) => preScoreBy(program, pod, [nodes, snapshot.nodes]) }
      : {}),
    ...(declares(text, "score")
      ? { score: ({ pod }, node, state) => scoreBy(program, [pod as unknown as Json, nodeArgument(node)], state) }
      : {}),
    ...(declares(text, "permit")
      ? { permit: ({ pod }, node, waiting) => permitBy(program, pod, { node, waiting }) }
      : {}),
  };
}

function declares(text: string, name: string): boolean {
  return new RegExp(`\\b(?:function|const|let)\\s+${name}\\b`).test(text);
}

/** A node as the framework's NodeInfo shows it. */
function nodeArgument({ node, pods, requested, allocatable, podsMax }: NodeInfo): Json {
  const amounts = ({ cpuMilli, memoryBytes }: NodeInfo["requested"]): Json => ({
    milliCPU: cpuMilli,
    memory: memoryBytes,
  });
  const shown = {
    node,
    pods: values(pods).map(({ pod }) => pod),
    requested: amounts(requested),
    allocatable: { ...(amounts(allocatable) as object), allowedPodNumber: podsMax },
  };
  return shown as unknown as Json;
}

type Answer = { readonly value: Json | undefined } | Rejection;

function call(program: Program, name: string, args: readonly Json[]): Answer {
  // Nothing in it can ask the world, so the first answer is the end.
  const ended = run(program, { call: { name, args }, limits: PLUGIN_LIMITS }).next().value as Ended;
  switch (ended.kind) {
    case "returned":
      return { value: ended.value };
    case "threw":
      return failure(`${program.file}:${ended.line}:${ended.column}: ${ended.message}`);
    case "limit":
      return failure(`${program.file}: ${limitText(ended)}`);
  }
}

function filterBy(program: Program, pod: Pod, node: NodeInfo): Rejection | undefined {
  const answer = call(program, "filter", [pod as unknown as Json, nodeArgument(node)]);
  if ("kind" in answer) return answer;
  const { value } = answer;
  if (value === undefined || value === null || value === true || value === "") return undefined;
  return unschedulable(typeof value === "string" ? value : `node(s) were refused by ${program.file}`);
}

/** What goes wrong here is told by the first score. */
function preScoreBy(program: Program, pod: Pod, lists: readonly (readonly NodeInfo[])[]): PreScored<Answer> {
  const args = [pod as unknown as Json, ...lists.map((nodes) => nodes.map(nodeArgument))];
  return { kind: "prepared", prepared: call(program, "preScore", args) };
}

function scoreBy(program: Program, args: readonly Json[], state: Answer = { value: undefined }): number | Rejection {
  if ("kind" in state) return state;
  const answer = call(program, "score", [...args, state.value ?? null]);
  if ("kind" in answer) return answer;
  const { value } = answer;
  return typeof value === "number"
    ? Math.trunc(value)
    : failure(`score gave ${JSON.stringify(value ?? null)}, not a number`);
}

function permitBy(
  program: Program,
  pod: Pod,
  { node, waiting }: { readonly node: string; readonly waiting: readonly WaitingPod[] },
): Permission {
  const shown = waiting.map((one) => ({ pod: one.pod.pod, node: one.node }));
  const answer = call(program, "permit", [pod as unknown as Json, node, shown as unknown as Json]);
  if ("kind" in answer) return answer;
  const { value } = answer;
  if (typeof value === "string" && value !== "") return unschedulable(value);
  const { wait, allow } = (value ?? {}) as { readonly wait?: unknown; readonly allow?: unknown };
  if (typeof wait === "number") return { kind: "wait", millis: wait * 1000 };
  const others = Array.isArray(allow) ? allow.filter((key) => typeof key === "string") : [];
  return { kind: "allow", others };
}
