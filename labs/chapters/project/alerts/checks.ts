import { evaluateAlerts, podActivities, rulesOf, rulesProblemOf, samplesOf, type Stored } from "@workbook/engine";
import { shopHealthOf, type World } from "@workbook/engine";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd, behavior } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { causeIn, podsOf, runsVersion, SERVERS } from "../shop.ts";

/** The shop has no customers before a day begins. A rule about missing traffic needs this long to see the first ones. */
const WARM_UP_MILLIS = 100_000;
const RECEIPT_MILLIS = 30_000;
const MEBIBYTE = 2 ** 20;
const MEMORY_MAX = 256 * MEBIBYTE;

const PASSED: Judgement = { kind: "passed" };
const UNDECIDED: Judgement = { kind: "undecided" };

export const code: LabCode = {
  limits: { limits: { memoryMi: MEMORY_MAX / MEBIBYTE } },
  checks: {
    paged: behavior(judgeOutage),
    quiet: atTheEnd((evidence) => findUselessRules(evidence.world) ?? findFalsePage(evidence)),
    stalled: behavior(judgeStall),
    leak: behavior(judgeLeak),
  },
};

type History = ReturnType<typeof evaluateAlerts>;

/** The alerts with `severity: page`. Their times count from 1970. */
function pagesOf(world: World): History {
  const { epochMillis, now } = world.simulation;
  const samples = samplesOf(world);
  if (samples === undefined) return { alerts: [], failures: [] };
  const { alerts, failures } = evaluateAlerts(samples, rulesOf(world), epochMillis, epochMillis + now);
  return { alerts: alerts.filter(({ labels }) => labels["severity"] === "page"), failures };
}

function isPaging({ world, forkedAt }: Evidence): boolean {
  if (world.simulation.now - forkedAt < WARM_UP_MILLIS) return false;
  return pagesOf(world).alerts.some(({ firedAt, endedAt }) => firedAt !== undefined && endedAt === undefined);
}

/** Rules that cannot page are quiet too, but earn nothing for that. */
function findUselessRules(world: World): Failure | undefined {
  const found = rulesProblemOf(world);
  if (found !== undefined) return ruleFailure("paged/invalid", { found });
  const rules = rulesOf(world).flatMap((group) => group.rules);
  return rules.some(({ labels }) => new Map(labels).has("severity")) ? undefined : ruleFailure("paged/no-rule");
}

function judgeOutage(evidence: Evidence): Judgement {
  const { world, isOver } = evidence;
  const useless = findUselessRules(world);
  if (useless !== undefined) return useless;
  if (isPaging(evidence)) return PASSED;
  if (!isOver) return UNDECIDED;
  const { alerts, failures } = pagesOf(world);
  if (failures[0] !== undefined) return ruleFailure("paged/invalid", { found: failures[0].message });
  const { failed, total } = shopHealthOf(world).requests;
  if (failed === 0) return unreleased(world, "web", "1.4");
  const pending = alerts.find(({ endedAt }) => endedAt === undefined);
  return pending === undefined
    ? ruleFailure("paged", { failed, total })
    : ruleFailure("paged/pending", { alert: pending.name });
}

function findFalsePage({ world, forkedAt }: Evidence): Failure | undefined {
  const { epochMillis } = world.simulation;
  const page = pagesOf(world).alerts.find(
    ({ firedAt, endedAt = Infinity }) => firedAt !== undefined && endedAt - epochMillis > forkedAt + WARM_UP_MILLIS,
  );
  if (page?.firedAt === undefined) return undefined;
  const at = Math.max(forkedAt, page.firedAt - epochMillis);
  return { ...ruleFailure("quiet", { alert: page.name, seconds: Math.floor((at - forkedAt) / 1000) }), at };
}

function judgeStall(evidence: Evidence): Judgement {
  const { sent, waiting, oldestMillis } = shopHealthOf(evidence.world).receipts;
  if ((sent > 0 && oldestMillis < RECEIPT_MILLIS) || isPaging(evidence)) return PASSED;
  if (!evidence.isOver) return UNDECIDED;
  const isProbed = podsOf(evidence.before, "worker")[0]?.spec.containers[0]?.livenessProbe !== undefined;
  return ruleFailure(isProbed ? "stalled/probe" : "stalled", { waiting, sent });
}

function judgeLeak({ world, isOver }: Evidence): Judgement {
  for (const { pod, container } of podActivities(world, "default")) {
    if (container === undefined || container.memoryBytes <= MEMORY_MAX || !runsVersion(pod, "1.3")) continue;
    return ruleFailure("leak", { pod: pod.metadata.name, memory: Math.ceil(container.memoryBytes / MEBIBYTE) });
  }
  const program = SERVERS.find((one) => !podsOf(world, one).some(wasOutOfMemory));
  if (program === undefined) return PASSED;
  if (!isOver) return UNDECIDED;
  const hasStarted = podsOf(world, program).some((pod) => runsVersion(pod, "1.3") && pod.status.phase === "Running");
  return hasStarted ? ruleFailure("leak/untested", { program }) : unreleased(world, program, "1.3");
}

function unreleased(world: World, program: string, version: string): Failure {
  return ruleFailure("unreleased", { program, version, cause: causeIn(world, [program]) });
}

function wasOutOfMemory({ status }: Stored.Pod): boolean {
  return (status.containerStatuses ?? []).some(({ state, lastState }) =>
    [state, lastState].some((one) => one?.terminated?.reason === "OOMKilled"),
  );
}
