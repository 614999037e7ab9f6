import { podActivities, shopHealthOf, type World } from "@workbook/engine";
import { ruleFailure } from "../../../checks/objects.ts";
import type { ShopLimits } from "../../../format/spec.ts";
import { always, atTheEnd, behavior } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { allPodsIn, causeIn, failedVisits, isReady, podsOf, programOf, runsVersion } from "../shop.ts";
import { SERVERS, shopFailure } from "../shop.ts";

/** How long the task says that kube-proxy can need. */
const LAG_MILLIS = 3000;
/** A grace period that leaves enough time for the largest receipt. */
const ENOUGH_GRACE_SECONDS = 40;
const RECEIPT_SECONDS = 45;

/** The programs that get requests. */
const CALLED: ReadonlySet<string> = new Set(["web", "api"]);

export const code: LabCode = {
  limits: { limits: { failedVisits: 0, receiptSeconds: RECEIPT_SECONDS } },
  checks: {
    "slow-start": behavior(judgeRelease),
    "broken-release": always(
      ({ world }) =>
        findBrokenButReady(world) ?? findHarm(world, "broken-release", { requests: {}, receipts: { maxSeconds: 30 } }),
    ),
    "half-sent": atTheEnd(({ world }) => findHalfSent(world)),
  },
};

/** Orders are too few to meet every short gap, so the two usual gaps are looked for directly. */
function judgeRelease(evidence: Evidence): Judgement {
  const { world, isOver } = evidence;
  const failure = findEarlyReady(world) ?? findEarlyExit(evidence) ?? findHarm(world, "slow-start", { requests: {} });
  if (failure !== undefined) return failure;
  const program = SERVERS.find((one) => !isReplaced(evidence, one));
  if (program === undefined) return { kind: "passed" };
  return isOver
    ? ruleFailure("slow-start/unfinished", { program, cause: causeIn(world, [program]) })
    : { kind: "undecided" };
}

function findEarlyReady(world: World): Failure | undefined {
  const early = podActivities(world, "default").find(
    ({ pod, container }) => programOf(pod) === "api" && isReady(pod) && container?.state === "starting",
  );
  return early && ruleFailure("slow-start/early", { pod: early.pod.metadata.name });
}

function findEarlyExit({ before, lines }: Evidence): Failure | undefined {
  for (const { pod, container } of podActivities(before, "default")) {
    if (!CALLED.has(programOf(pod)) || container === undefined) continue;
    const deleted = lines.find(({ object, facts }) => object?.uid === pod.metadata.uid && facts?.["verb"] === "delete");
    const exited = lines.find(({ reason, facts }) => reason === "ContainerExited" && facts?.["id"] === container.id);
    if (deleted === undefined || exited === undefined || exited.at - deleted.at >= LAG_MILLIS) continue;
    const facts = { pod: pod.metadata.name, millis: exited.at - deleted.at };
    return { ...ruleFailure("slow-start/exit", facts), at: exited.at };
  }
  return undefined;
}

function findHarm(world: World, reason: string, limits: ShopLimits): Failure | undefined {
  const found = failedVisits(world);
  if (found !== undefined) return ruleFailure(reason, { found });
  return shopHealthOf(world).requests.total === 0 ? undefined : shopFailure(world, reason, limits, []);
}

function isReplaced({ before, world }: Evidence, program: string): boolean {
  const old = new Set(allPodsIn(before).map(({ metadata }) => metadata.uid));
  const pods = allPodsIn(world).filter((pod) => programOf(pod) === program);
  return pods.length > 0 && pods.every((pod) => !old.has(pod.metadata.uid) && isReady(pod));
}

function findBrokenButReady(world: World): Failure | undefined {
  const pod = SERVERS.flatMap((program) => podsOf(world, program)).find(
    (one) => runsVersion(one, "1.2") && isReady(one),
  );
  return pod && ruleFailure("broken-release/ready", { pod: pod.metadata.name });
}

function findHalfSent(world: World): Failure | undefined {
  const grace = podsOf(world, "worker")[0]?.spec.terminationGracePeriodSeconds ?? 30;
  const reason = grace < ENOUGH_GRACE_SECONDS ? "half-sent" : "half-sent/other";
  const failure = shopFailure(world, reason, { receipts: { maxSeconds: RECEIPT_SECONDS } }, []);
  return failure && { ...failure, facts: { ...failure.facts, grace } };
}
