import { objectsIn, shopHealthOf, type Stored, type World } from "@workbook/engine";
import { firstOf } from "../../../checks/network/connections.ts";
import { valuesAt } from "../../../checks/goals.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { behavior, fromTheStart } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import { lastWordsOf, quoted, whyUnscheduled } from "../parts.ts";
import { failedVisits, isReady, podsOf, SERVERS, shopFailure } from "../shop.ts";

const RECEIPT_SECONDS = 75;
const SALE_ORDERS = 20;
const WORKERS_MAX = 8;
const RESERVED_NODE = "worker-1";
const LOST_NODE = "worker-2";
const OLD_NODE = "worker-3";
const PATCHED_NODES = [LOST_NODE, OLD_NODE];
const PARTS = ["database", ...SERVERS];

const PASSED: Judgement = { kind: "passed" };
const UNDECIDED: Judgement = { kind: "undecided" };

export const code: LabCode = {
  limits: { limits: { receiptSeconds: RECEIPT_SECONDS } },
  diagnoses: [
    {
      reason: "unscheduled",
      checks: ["slow-start", "paged", "leak", "migration", "sale"],
      fits: ({ world }) => SERVERS.flatMap((program) => podsOf(world, program)).some(isKeptOutByPlacement),
    },
  ],
  checks: {
    sale: behavior(
      (evidence) =>
        findLastingCost(evidence.before) ?? findBacklog(evidence) ?? (hasEnded(evidence) ? PASSED : UNDECIDED),
    ),
    drain: behavior(judgeDrains),
    "lost-node": behavior(judgeLostNode),
    reserved: fromTheStart(({ world }) => findProgramOnReservedNode(world)),
  },
};

function isKeptOutByPlacement(pod: Stored.Pod): boolean {
  return /topology spread|anti-affinity/.test(whyUnscheduled(pod));
}

function hasEnded({ world, isOver }: Evidence): boolean {
  return isOver || shopHealthOf(world).receipts.sent === SALE_ORDERS;
}

/** The day ends long before an autoscaler would remove a worker, so this reads whether it ever does. */
function findLastingCost(world: World): Failure | undefined {
  const autoscaler = objectsIn(world, { plural: "horizontalpodautoscalers", namespace: "default" }).find(
    (one) => valuesAt(one, "spec.behavior.scaleDown.selectPolicy")[0] === "Disabled",
  );
  return autoscaler && ruleFailure("sale/stays", { name: autoscaler.metadata.name });
}

function findBacklog({ world, isOver }: Evidence): Failure | undefined {
  const workers = podsOf(world, "worker");
  if (workers.length > WORKERS_MAX) return ruleFailure("sale/cost", { count: workers.length });
  if (shopHealthOf(world).orders.accepted === 0 && !isOver) return undefined;
  const failure = shopFailure(world, "sale", { requests: {}, receipts: { maxSeconds: RECEIPT_SECONDS } }, []);
  if (failure === undefined) return undefined;
  const count = workers.filter(isReady).length;
  return { ...failure, facts: { ...failure.facts, count, cause: scalingIn(world) } };
}

/** Why there are not more workers. */
function scalingIn(world: World): Fact {
  const unscheduled = podsOf(world, "worker").find(({ spec }) => spec.nodeName === undefined);
  if (unscheduled !== undefined) {
    const detail = quoted(whyUnscheduled(unscheduled));
    return phrase("pod-waits", { pod: unscheduled.metadata.name, status: "Pending", detail });
  }
  const [autoscaler] = objectsIn(world, { plural: "horizontalpodautoscalers", namespace: "default" });
  if (autoscaler === undefined) return phrase("no-autoscaler");
  const name = autoscaler.metadata.name;
  const [utilization] = valuesAt(autoscaler, "status.currentMetrics.*.resource.current.averageUtilization");
  if (typeof utilization !== "number") return phrase("autoscaler-blind", { name });
  return phrase("autoscaler-sees", { name, utilization, max: Number(valuesAt(autoscaler, "spec.maxReplicas")[0]) });
}

function judgeDrains({ before, world, isOver }: Evidence): Judgement {
  const { total } = shopHealthOf(world).requests;
  const lostOrder = total === 0 ? undefined : shopFailure(world, "drain", { requests: {}, orders: {} }, []);
  const found = failedVisits(world) ?? lostOrder?.facts["found"];
  const down = PARTS.find((program) => program !== "worker" && !podsOf(world, program).some(isReady));
  if (found !== undefined) {
    const [old, now] = [before, world].map((one) => podsOf(one, "database")[0]);
    if (old?.metadata.uid !== now?.metadata.uid)
      return ruleFailure("drain/database", { found, node: old?.spec.nodeName ?? "" });
    const cause = down === undefined ? phrase("all-were-evicted") : lastWordsOf(world, down);
    return ruleFailure("drain", { found, cause });
  }
  const node = PATCHED_NODES.find((name) => !isPatched(world, name));
  if (node === undefined && down === undefined) return PASSED;
  if (!isOver) return UNDECIDED;
  return ruleFailure("drain/stuck", { node: node ?? OLD_NODE, cause: blockerIn(world) });
}

function isPatched(world: World, name: string): boolean {
  return objectsIn(world, { plural: "nodes" }).some(
    ({ metadata }) => metadata.name === name && metadata.annotations?.["patched-at"] !== undefined,
  );
}

function blockerIn(world: World): Fact {
  const budgets = objectsIn(world, { plural: "poddisruptionbudgets" }) as readonly Stored.PodDisruptionBudget[];
  const { name, namespace = "" } = budgets.find(({ status }) => status?.disruptionsAllowed === 0)?.metadata ?? {};
  return name === undefined ? phrase("no-budget-blocks") : phrase("budget-blocks", { name, namespace });
}

/** The day loses the node that the scheduler prefers. The other one is covered by looking at where the Pods are. */
function judgeLostNode({ before, world, isOver }: Evidence): Judgement {
  const exposed = programsOnlyOn(before, OLD_NODE);
  if (exposed !== "") return ruleFailure("lost-node/other", { node: OLD_NODE, programs: exposed });
  const { requests, receipts } = shopHealthOf(world);
  if (requests.total > 1 && receipts.sent === requests.total) return PASSED;
  if (requests.failed === 0 && !isOver) return UNDECIDED;
  const failure = shopFailure(world, "lost-node", { requests: {}, receipts: { maxSeconds: 30 } }, []);
  if (failure === undefined) return PASSED;
  const programs = programsOnlyOn(before, LOST_NODE);
  if (programs === "") return { ...failure, reason: "lost-node/spread" };
  return { ...failure, facts: { ...failure.facts, node: LOST_NODE, programs } };
}

function programsOnlyOn(world: World, node: string): string {
  return PARTS.filter((program) => {
    const pods = podsOf(world, program);
    return pods.length > 0 && pods.every(({ spec }) => spec.nodeName === node);
  }).join(", ");
}

function findProgramOnReservedNode(world: World): Failure | undefined {
  return firstOf(
    SERVERS.flatMap((program) => podsOf(world, program)),
    ({ metadata, spec }) =>
      spec.nodeName === RESERVED_NODE ? ruleFailure("reserved", { pod: metadata.name }) : undefined,
  );
}
