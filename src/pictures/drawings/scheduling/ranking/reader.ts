// The scheduler's last decision on an application's Pod.
import { type Api, schedulingDecision, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Reader } from "../../contract.ts";
import { type Film, filmReader, type Judged, type Look } from "../../reading/film.ts";
import { findObject, listObjects } from "../../reading/lookup.ts";
import {
  type DrawnNode,
  type DrawnPod,
  missingPod,
  nodesIn,
  podsIn,
  requestOf,
  resourceAmountOf,
  sum,
} from "../../reading/objects.ts";

type Options = PictureOptions["ranking"];
type Scored = NonNullable<ReturnType<typeof schedulingDecision>>["scored"];

export interface Ranking extends Judged {
  readonly pod: DrawnPod & Judged;
  /** The CPUs that it requests, if the options ask for them. */
  readonly cpuRequest: number | undefined;
  /** Its own tolerations, each as a key and an effect. */
  readonly tolerations: readonly string[];
  readonly nodes: readonly RankedNode[];
  /** The plugins whose scores are shown. */
  readonly plugins: readonly string[];
}

export interface RankedNode extends DrawnNode, Judged {
  readonly isWanted: boolean;
  /** Only the first wanted node is marked, because the others may be what the learner predicts. */
  readonly isMarked: boolean;
  /** The values of the labels that the options name. */
  readonly labels: readonly string[];
  readonly taints: readonly string[];
  readonly cpus: number;
  /** The CPUs that other Pods request. */
  readonly takenCpus: number;
  /** The host ports that other Pods use. */
  readonly takenPorts: readonly number[];
  /** The filter plugin that has rejected it. */
  readonly refusedBy: string | undefined;
  /** The points of all plugins, if it was scored. It is not if it alone passes the filters. */
  readonly total: number | undefined;
  readonly scores: readonly { readonly plugin: string; readonly points: number }[];
}

/** These reject a node for what the Pod asks for, and not for what is on the node at the moment. */
const OWN_FILTERS = /^(?:TaintToleration|NodeAffinity|NodeName)$/;
const MILLICORES = 1000;
/** The share of a figure's run at which the Pod has landed. */
const REVEAL = 0.9;

const decisionReader = filmReader<"ranking", Ranking>({
  stateOf: rankingOf,
  statesOf: ({ world }, stateOf) => [stateOf(world)],
  measures: ({ pod, nodes }) => [
    { kind: "wantedPods", count: Number(nodes.some(({ name, isWanted }) => isWanted && name === pod.node)), total: 1 },
  ],
});

export const rankingReader: Reader<"ranking", Film<Ranking>> = {
  ...decisionReader,
  read: (run, options) => ({ ...decisionReader.read(run, options), reveal: REVEAL }),
};

function rankingOf({ world }: Look, options: Options): Ranking {
  const { app, wanted = [], labels = [] } = options;
  const found = podsIn(world, "default").find(({ pod }) => pod.app === app && pod.state !== "stopping");
  const pod = found?.pod ?? missingPod(app, 0);
  const { refused = [], scored = [] } = schedulingDecision(world, { namespace: "default", name: pod.name }) ?? {};
  const plugins = shownPlugins(scored, options);
  const nodes = nodesIn(world).map((node): RankedNode => {
    const object = findObject(world, "nodes", node.name);
    const refusedBy = refused.find((one) => one.node === node.name)?.plugin;
    const rating = scored.find((one) => one.node === node.name);
    const isWanted = wanted.includes(node.name);
    return {
      ...node,
      isWanted,
      isMarked: found !== undefined && node.name === wanted[0],
      labels: labels.flatMap((key) => object?.metadata.labels?.[key] ?? []),
      taints: keysAndEffects(object?.spec?.taints),
      cpus: resourceAmountOf("cpu", object?.status?.allocatable?.["cpu"]) / MILLICORES,
      ...takenByOthers(world, node, pod),
      refusedBy,
      total: rating?.total,
      scores: rating === undefined ? [] : plugins.map((plugin) => ({ plugin, points: pointsOf(rating, plugin) })),
      isGood: !(isWanted && OWN_FILTERS.test(refusedBy ?? "")),
    };
  });
  const isGood = isPlacedAsWanted(pod, nodes, options);
  return {
    pod: { ...pod, isGood },
    cpuRequest: options.cpus === true && found ? requestOf(found.object, "cpu") / MILLICORES : undefined,
    tolerations: keysAndEffects(found?.object.spec.tolerations),
    nodes,
    plugins,
    isGood: isGood && nodes.every((node) => node.isGood),
  };
}

/** Those that tell the nodes apart. A task always shows the one for taints, so that a toleration's effect can be seen. */
function shownPlugins(scored: Scored, { wanted }: Options): readonly string[] {
  const differs = (plugin: string): boolean => new Set(scored.map((rating) => pointsOf(rating, plugin))).size > 1;
  return (scored[0]?.scores ?? [])
    .map(({ plugin }) => plugin)
    .filter((plugin) => differs(plugin) || (plugin === "TaintToleration" && wanted !== undefined));
}

function pointsOf({ scores }: Scored[number], plugin: string): number {
  return scores.find((score) => score.plugin === plugin)?.weighted ?? 0;
}

/** Taints or tolerations, without those that Kubernetes adds. */
function keysAndEffects(entries: readonly Pick<Api.Toleration, "key" | "value" | "effect">[] = []): readonly string[] {
  return entries
    .map(({ key = "*", value, effect = "*" }) => `${key}${value ? `=${value}` : ""}:${effect}`)
    .filter((entry) => !entry.startsWith("node.kubernetes.io/"));
}

function takenByOthers(world: World, node: DrawnNode, pod: DrawnPod): Pick<RankedNode, "takenCpus" | "takenPorts"> {
  const others = listObjects(world, "pods").filter(
    ({ metadata, spec }) => spec.nodeName === node.name && metadata.name !== pod.name,
  );
  const ports = others.flatMap(({ spec }) => spec.containers).flatMap((container) => container.ports ?? []);
  return {
    takenCpus: sum(others.map((other) => requestOf(other, "cpu"))) / MILLICORES,
    takenPorts: ports.flatMap(({ hostPort }) => hostPort ?? []),
  };
}

function isPlacedAsWanted(
  pod: DrawnPod,
  nodes: readonly RankedNode[],
  { wanted, fallsBack = false }: Options,
): boolean {
  const ready = nodes.filter(({ state }) => state === "ready");
  const chosen = ready.find(({ name }) => name === pod.node);
  if (ready.some(({ isWanted }) => isWanted)) return chosen?.isWanted === true;
  const mayRunAnywhere = wanted === undefined || fallsBack;
  return mayRunAnywhere ? chosen !== undefined : pod.state === "pending";
}
