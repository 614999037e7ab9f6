// Runs a learner's script as a scheduler plugin. Real plugins are compiled into the scheduler, but this one is
// interpreted.
// Follows https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/.
import type { Pod } from "../../api/generated/stored.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";
import { compile, isProblem } from "../../foundations/javascript/lower.ts";
import { type InterpreterResult, run } from "../../foundations/javascript/run.ts";
import type { Program } from "../../foundations/javascript/syntax.ts";
import type { Limits } from "../../foundations/javascript/thrown.ts";
import type { Json } from "../../foundations/javascript/value.ts";
import {
  type EventResource,
  failure,
  type PermitResult,
  type Plugin,
  type PreScoreResult,
  type Rejection,
  unschedulable,
  type WaitingPod,
} from "../../control-plane/scheduler/framework.ts";
import type { PluginSource } from "../../control-plane/scheduler/profile.ts";
import type { NodeInfo } from "../../control-plane/scheduler/snapshot.ts";
import { limitText } from "../../foundations/javascript/limit-text.ts";

/** The limits for one call. They easily allow a loop over a thousand Pods. */
export const PLUGIN_LIMITS: Limits = { steps: 50_000, cells: 500_000, depth: 50, lines: 100 };

/**
 * If a plugin registers no events, every event requeues its Pods. Source: kubernetes/kubernetes
 * pkg/scheduler/framework/runtime/framework.go.
 */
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
 * Compiles a script into a plugin. The scheduler reports the script's errors and keeps running. A script may define:
 * - `filter(pod, node)`, which returns nothing if the Pod fits, or else a reason.
 * - `preScore(pod, feasibleNodes, allNodes)`, which runs once per Pod and returns the `state` for `score`.
 * - `score(pod, node, state)`, which returns a number from 0 to 100.
 * - `permit(pod, nodeName, waiting)`, which returns nothing to bind the Pod, a reason to reject it, `{ wait: seconds }`
 * to hold it, or `{ allow: ["namespace/name"] }` to release waiting Pods with it.
 */
export function learnerPlugin({ name, text }: PluginSource): Plugin<unknown, CallResult> {
  const base = { name, isOptional: true, hints: EVENTS.map((resource) => ({ resource })) } as const;
  const program = compile(text, `${name}.ts`);
  if (isProblem(program)) {
    const { file, line, column, message } = program;
    return { ...base, filter: () => failure(`${file}:${line}:${column}: SyntaxError: ${message}`) };
  }
  return {
    ...base,
    ...(declares(text, "filter") ? { filter: ({ pod }, node) => runFilter(program, pod, node) } : {}),
    ...(declares(text, "preScore")
      ? { preScore: ({ pod }, nodes, { snapshot }) => runPreScore(program, pod, [nodes, snapshot.nodes]) }
      : {}),
    ...(declares(text, "score")
      ? { score: ({ pod }, node, state) => runScore(program, [pod as unknown as Json, nodeArgument(node)], state) }
      : {}),
    ...(declares(text, "permit")
      ? { permit: ({ pod }, node, waiting) => runPermit(program, pod, { node, waiting }) }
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
  const argument = {
    node,
    pods: values(pods).map(({ pod }) => pod),
    requested: amounts(requested),
    allocatable: { ...(amounts(allocatable) as object), allowedPodNumber: podsMax },
  };
  return argument as unknown as Json;
}

type CallResult = { readonly value: Json | undefined } | Rejection;

function call(program: Program, name: string, args: readonly Json[]): CallResult {
  // A plugin does no I/O, so the generator finishes on its first step.
  const outcome = run(program, { call: { name, args }, limits: PLUGIN_LIMITS }).next().value as InterpreterResult;
  switch (outcome.kind) {
    case "returned":
      return { value: outcome.value };
    case "threw":
      return failure(`${program.file}:${outcome.line}:${outcome.column}: ${outcome.message}`);
    case "limit":
      return failure(`${program.file}: ${limitText(outcome)}`);
  }
}

function runFilter(program: Program, pod: Pod, node: NodeInfo): Rejection | undefined {
  const result = call(program, "filter", [pod as unknown as Json, nodeArgument(node)]);
  if ("kind" in result) return result;
  const { value } = result;
  if (value === undefined || value === null || value === true || value === "") return undefined;
  return unschedulable(typeof value === "string" ? value : `node(s) were refused by ${program.file}`);
}

/** An error is kept as the state, and the first `score` call reports it. */
function runPreScore(program: Program, pod: Pod, lists: readonly (readonly NodeInfo[])[]): PreScoreResult<CallResult> {
  const args = [pod as unknown as Json, ...lists.map((nodes) => nodes.map(nodeArgument))];
  return { kind: "prepared", prepared: call(program, "preScore", args) };
}

function runScore(
  program: Program,
  args: readonly Json[],
  state: CallResult = { value: undefined },
): number | Rejection {
  if ("kind" in state) return state;
  const result = call(program, "score", [...args, state.value ?? null]);
  if ("kind" in result) return result;
  const { value } = result;
  return typeof value === "number"
    ? Math.trunc(value)
    : failure(`score gave ${JSON.stringify(value ?? null)}, not a number`);
}

function runPermit(
  program: Program,
  pod: Pod,
  { node, waiting }: { readonly node: string; readonly waiting: readonly WaitingPod[] },
): PermitResult {
  const argument = waiting.map((entry) => ({ pod: entry.pod.pod, node: entry.node }));
  const result = call(program, "permit", [pod as unknown as Json, node, argument as unknown as Json]);
  if ("kind" in result) return result;
  const { value } = result;
  if (typeof value === "string" && value !== "") return unschedulable(value);
  const { wait, allow } = (value ?? {}) as { readonly wait?: unknown; readonly allow?: unknown };
  if (typeof wait === "number") return { kind: "wait", millis: wait * 1000 };
  const others = Array.isArray(allow) ? allow.filter((key) => typeof key === "string") : [];
  return { kind: "allow", others };
}
