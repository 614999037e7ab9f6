import { objectsIn, type World } from "@workbook/engine";
import { atTheEnd, fromTheStart, checksFor } from "../../../checks/temporal.ts";
import { cordonCommand, nodesAfter, nodesOf, describeNodes } from "../../../checks/scheduling.ts";
import { type PodTemplate, templateOf } from "../../../checks/template.ts";
import type { Diagnosis, Evaluator, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, joinFacts, phrase } from "../../../model/phrase.ts";

const APPS = ["search", "report", "archive", "ledger", "cache", "trainer", "agent", "web"] as const;
type App = (typeof APPS)[number];

const ZONE = "topology.kubernetes.io/zone";
const WEB_REPLICAS = 3;
const IMAGE = "workbook.example/web-app:1.0";

const NODES = ["node-1", "node-2", "node-3", "node-4", "node-5"];

/**
 * The nodes that stay schedulable in each round. In the first round all do, but the SSD label moves from node-3 to
 * node-2.
 */
const ROUNDS: readonly (readonly string[])[] = [NODES, ["node-2"], ["node-1"], ["node-5"]];

export const code: LabCode = {
  isSettled: (world) => APPS.every((app) => nodesOf(world, app).length > 0),
  faults: ({ round = 0 }) => [{ atMillis: 0, told: `round-${round}`, steps: [{ background: commandOf(round) }] }],
  checks: {
    ...checksFor(APPS, placementCheck),
    "same-apps": fromTheStart(({ before }) => {
      const what = APPS.map((app) => changeOf(before, app)).find((change) => change !== undefined);
      return what === undefined ? undefined : { kind: "failed", reason: "same-apps", facts: { what } };
    }),
  },
  diagnoses: [
    diagnosis("by-name", APPS, { fits: namesNode }),
    diagnosis("tolerates-all", ["trainer", "agent"], {
      fits: ({ tolerations = [] }) => tolerations.some(({ key = "" }) => key === ""),
      misconception: "scheduler/toleration-is-harmless",
    }),
    diagnosis("only-wished", ["search", "archive", "ledger", "cache", "trainer", "web"], {
      fits: isOnlyPreferred,
      misconception: "scheduler/preference-is-a-guarantee",
    }),
    diagnosis("demanded", ["report"], {
      fits: ({ nodeSelector, affinity }) =>
        nodeSelector !== undefined || affinity?.nodeAffinity?.[REQUIRED] !== undefined,
    }),
    diagnosis("label-alone", ["trainer"], {
      fits: ({ tolerations = [] }) => tolerations.length === 0,
      misconception: "scheduler/taint-is-a-label",
    }),
    diagnosis("toleration-alone", ["trainer"], {
      fits: ({ nodeSelector, affinity }) => nodeSelector === undefined && affinity === undefined,
      misconception: "scheduling-methods/toleration-attracts",
    }),
  ],
};

/** Returns the command that changes the nodes for a round, and then forces the apps' Pods to be rescheduled. */
function commandOf(round: number): string {
  const cordoned = NODES.filter((node) => ROUNDS[round]?.includes(node) !== true);
  const change = cordoned.length === 0 ? MOVE_SSD_LABEL : cordonCommand(...cordoned);
  return `${change}; kubectl delete pods -l 'app notin (database, cron)' --force --grace-period=0`;
}

const MOVE_SSD_LABEL = "kubectl label node node-3 disktype-; kubectl label node node-2 disktype=ssd";

interface NodeObject {
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
  readonly spec?: { readonly unschedulable?: boolean };
}

/** For each app, whether its sentence in the task allows a node. */
const ALLOWS_NODE: Readonly<Record<Exclude<App, "web">, (node: NodeObject, databases: readonly string[]) => boolean>> =
  {
    search: ({ metadata }) => metadata.labels["disktype"] === "ssd" && !hasGpu(metadata.labels),
    report: ({ metadata }) => !hasGpu(metadata.labels),
    archive: ({ metadata }) => metadata.labels["disktype"] !== "ssd" && !hasGpu(metadata.labels),
    ledger: ({ metadata }, databases) => !databases.includes(metadata.name) && !hasGpu(metadata.labels),
    cache: ({ metadata }, databases) => databases.includes(metadata.name),
    trainer: ({ metadata }) => hasGpu(metadata.labels),
    agent: () => true,
  };

function hasGpu(labels: Readonly<Record<string, string>>): boolean {
  return labels["gpu"] === "true";
}

function placementCheck(app: App): Evaluator {
  return atTheEnd(
    (evidence) =>
      (app === "web" ? checkZoneSpread(evidence) : checkSingleReplica(evidence, app)) ??
      checkNamesNoNode(evidence, app) ??
      (app === "search" ? checkRejectsOtherDisks(evidence) : undefined),
  );
}

/** A rule that names nodes can place every Pod correctly today, and still fails on the next node that joins. */
function checkNamesNoNode({ before }: Evidence, app: App): Failure | undefined {
  if (!namesNode(templateOf(before, app))) return undefined;
  return { kind: "failed", reason: "by-name", facts: {}, object: `deployment/${app}` };
}

/** The visible nodes have either disktype=ssd or no such label, so they cannot tell a value from mere presence. */
function checkRejectsOtherDisks({ before, drawn }: Evidence): Failure | undefined {
  const template = templateOf(before, "search");
  // A mere preference fails in the rounds without an SSD node, which have their own message.
  if (drawn["round"] !== 0 || template.nodeSelector?.["disktype"] === "ssd" || isOnlyPreferred(template))
    return undefined;
  const isPlacedOn = (disk: string): boolean =>
    nodesAfter(before, `kubectl label nodes --all disktype=${disk} --overwrite`, "search").join() !== "";
  const disk = ["hdd", "tape"].find(isPlacedOn);
  if (disk === undefined) return undefined;
  return { kind: "failed", reason: "search/other-disk", facts: { disk }, object: "deployment/search" };
}

/** The app must run on a schedulable node that its sentence allows. If there is none, it must stay pending. */
function checkSingleReplica({ world }: Evidence, app: Exclude<App, "web">): Failure | undefined {
  const databases = nodesOf(world, "database");
  const open = schedulableNodes(world);
  const allowed = open.filter((node) => ALLOWS_NODE[app](node, databases));
  const west = allowed.filter(({ metadata }) => metadata.labels[ZONE] === "west");
  const best = app === "report" && west.length > 0 ? west : allowed;
  const fitting = namesOf(best);
  const nodes = nodesOf(world, app);
  const isRight = fitting.length === 0 ? nodes.join() === "" : fitting.includes(nodes.join());
  return isRight
    ? undefined
    : failed(app, { open, nodes, expected: joinFacts("either", fitting) || phrase("on-no-node") });
}

function schedulableNodes(world: World): readonly NodeObject[] {
  return (objectsIn(world, { plural: "nodes" }) as readonly NodeObject[]).filter(
    (node) => node.spec?.unschedulable !== true,
  );
}

function namesOf(nodes: readonly NodeObject[]): readonly string[] {
  return nodes.map(({ metadata }) => metadata.name);
}

interface Placement {
  readonly open: readonly NodeObject[];
  readonly nodes: readonly string[];
  readonly expected: Fact;
}

function failed(app: App, { open, nodes, expected }: Placement): Failure {
  const facts = { expected, nodes: describeNodes(nodes), open: namesOf(open) };
  return { kind: "failed", reason: app, facts, object: `deployment/${app}` };
}

/** As many Pods of web run as the rule allows, and no zone is two ahead of the other. */
function checkZoneSpread({ world }: Evidence): Failure | undefined {
  const open = schedulableNodes(world).filter(({ metadata }) => !hasGpu(metadata.labels));
  const zoneOf = new Map(open.map(({ metadata }) => [metadata.name, metadata.labels[ZONE]]));
  // The number of Pods that can run with zero, one or two schedulable zones.
  const running = [0, 1, WEB_REPLICAS][new Set(zoneOf.values()).size] ?? 0;
  const nodes = nodesOf(world, "web");
  const east = nodes.filter((node) => zoneOf.get(node) === "east").length;
  const west = nodes.filter((node) => zoneOf.get(node) === "west").length;
  if (Math.abs(east - west) <= 1 && east + west === running) return undefined;
  const expected = phrase("spread", { running, replicas: WEB_REPLICAS });
  return failed("web", { open: schedulableNodes(world), nodes, expected });
}

interface Workload {
  readonly metadata: { readonly name: string };
  readonly spec?: { readonly replicas?: number };
}

function changeOf(world: World, app: App): Fact | undefined {
  const workloads = objectsIn(world, { group: "apps", plural: "deployments", namespace: "default" });
  const workload = (workloads as readonly Workload[]).find(({ metadata }) => metadata.name === app);
  if (workload === undefined) return phrase("there-is-no", { kind: "Deployment", name: app });
  const replicas = workload.spec?.replicas ?? 0;
  if (replicas !== (app === "web" ? WEB_REPLICAS : 1)) return phrase("app-has-replicas", { name: app, replicas });
  const image = templateOf(world, app).containers?.[0]?.image ?? phrase("nothing");
  return image === IMAGE ? undefined : phrase("app-runs", { name: app, image });
}

/** Builds a diagnosis that tests the Pod template of the failing Deployment. */
function diagnosis(
  reason: string,
  checks: readonly App[],
  { fits, misconception }: { readonly fits: (template: PodTemplate) => boolean; readonly misconception?: string },
): Diagnosis {
  return {
    reason,
    checks,
    ...(misconception === undefined ? {} : { misconception }),
    fits: ({ before }, { object = "" }) => fits(templateOf(before, object.replace("deployment/", ""))),
  };
}

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

function namesNode({ nodeName, nodeSelector = {}, affinity }: PodTemplate): boolean {
  const rules = JSON.stringify([nodeSelector, affinity?.nodeAffinity ?? {}]);
  return nodeName !== undefined || NODES.some((node) => rules.includes(`"${node}"`));
}

function isOnlyPreferred({ affinity = {}, nodeSelector, topologySpreadConstraints = [] }: PodTemplate): boolean {
  const rules = JSON.stringify([affinity, topologySpreadConstraints]);
  const isStrict = nodeSelector !== undefined || rules.includes(REQUIRED) || rules.includes("DoNotSchedule");
  return !isStrict && (rules.includes(PREFERRED) || rules.includes("ScheduleAnyway"));
}
