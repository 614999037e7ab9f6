import { objectAt, objectsIn, type World } from "@workbook/engine";
import { observe, SCENARIO } from "../../../authoring/steps.ts";
import { answerTo, idsIn, unansweredFailure, answerExcerpt } from "../../../model/answer.ts";
import { atTheEnd, behavior } from "../../../checks/temporal.ts";
import { advance } from "../../../checks/unrecorded.ts";
import type { Evidence, Failure, Judgement, TimedSteps } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { MINUTE, SECOND, type ObservedPod } from "../../../authoring/small-world.ts";
import { valuesAt } from "../../../checks/goals.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";
import {
  runRunbook,
  CITY_B,
  customerTraffic,
  downSeconds,
  OUTAGE,
  OUTAGE_AT_MILLIS,
  isServed,
  lostSeconds,
  pointDnsAt,
  PROMOTE,
  type RunbookStep,
} from "../../../chapters/disaster-recovery/drill.ts";

/** Deliberately in a wrong order, because messages show this list to the learner. */
const STEPS: readonly RunbookStep[] = ["switch", "promote", "fence"];

/** The outage, followed by the correct runbook at one step a minute. */
const TIMELINE: readonly TimedSteps[] = [
  { atMillis: 0, steps: [pointDnsAt()] },
  { atMillis: OUTAGE_AT_MILLIS - SECOND, steps: [customerTraffic()] },
  { atMillis: OUTAGE_AT_MILLIS, told: "fire", steps: [OUTAGE] },
  { atMillis: OUTAGE_AT_MILLIS + 2 * MINUTE, told: "promoted", steps: [PROMOTE] },
  { atMillis: OUTAGE_AT_MILLIS + 3 * MINUTE, told: "switched", steps: [pointDnsAt(CITY_B)] },
];

const RUNS: readonly Run[] = [
  {
    steps: [
      `kubectl --context kubernetes-admin@${CITY_B} apply -f shop.yaml`,
      SCENARIO,
      observe("lost", ({ world }) => lostSeconds(world)),
      observe("down", ({ world }) => downSeconds(world)),
    ],
  },
];

export const code: LabCode = {
  isSettled: hasPodsInB,
  faults: () => TIMELINE,
  checks: {
    served: atTheEnd(servedFromB),
    runbook: behavior(checkRunbook),
  },
  runs: RUNS,
};

/** Whether city B has Pods, all of them ready. */
function hasPodsInB(world: World): boolean {
  const pods = objectsIn(world, { plural: "pods", namespace: "default", cluster: CITY_B }) as readonly ObservedPod[];
  return pods.length > 0 && pods.every(({ status }) => status?.containerStatuses?.[0]?.ready === true);
}

function servedFromB({ world, before }: Evidence): Failure | undefined {
  if (isServed(world)) return checkDeployment(world) ?? checkService(world) ?? checkReadyBeforeOutage(before);
  const ref = { plural: "services", namespace: "default", name: "shop", cluster: CITY_B };
  const hasService = objectAt(world, ref) !== undefined;
  if (hasService) return { kind: "failed", reason: "served", facts: {} };
  const reason = hasPodsInB(world) ? "served/only-pods" : "served/nothing-there";
  return { kind: "failed", reason, facts: {} };
}

function checkRunbook(evidence: Evidence): Judgement {
  const answer = answerTo(evidence, "runbook");
  const unanswered = unansweredFailure(answer, "fence, promote, switch");
  if (unanswered !== undefined) return unanswered;
  const stepIds = idsIn(answer) ?? [];
  const steps = stepIds.flatMap((id) => STEPS.filter((step) => step === id));
  if (new Set(steps).size !== STEPS.length || stepIds.length !== STEPS.length) {
    const facts = { form: phrase("form-order", { steps: STEPS }), answered: answerExcerpt(answer) };
    return { kind: "failed", reason: "unreadable", facts };
  }
  const { splitOrders, isReadOnly } = runRunbook(evidence.before, steps);
  if (splitOrders > 0) return { kind: "failed", reason: "runbook/split", facts: { orders: splitOrders } };
  return isReadOnly ? { kind: "failed", reason: "runbook/read-only", facts: {} } : { kind: "passed" };
}

function checkDeployment(world: World): Failure | undefined {
  const shop = objectAt(world, { plural: "deployments", namespace: "default", name: "shop", cluster: CITY_B });
  const isSame =
    Number(valuesAt(shop, "status.readyReplicas")[0]) >= 2 &&
    valuesAt(shop, "spec.template.spec.containers.*.image").includes("workbook.example/web-app:1.0");
  return isSame ? undefined : { kind: "failed", reason: "served/other", facts: {} };
}

/** Port 80 leads to port 8080 of at least two Pods of the Deployment, and to no others. */
function checkService(world: World): Failure | undefined {
  const inB = { namespace: "default", cluster: CITY_B };
  const service = objectAt(world, { ...inB, plural: "services", name: "shop" }) as ObjectWithPorts | undefined;
  const port = service?.spec?.ports?.find(({ port: number, protocol }) => number === 80 && protocol === "TCP");
  const slices = objectsIn(world, {
    ...inB,
    group: "discovery.k8s.io",
    plural: "endpointslices",
  }) as readonly ObjectWithPorts[];
  const pods = slices
    .filter(({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === "shop")
    .filter(({ ports }) => ports?.some(({ name = "", port: number }) => name === (port?.name ?? "") && number === 8080))
    .flatMap((slice) => valuesAt(slice, "endpoints.*.targetRef.name"));
  const isSame = port !== undefined && pods.length >= 2 && pods.every((pod) => /^shop-\w+-\w+$/.test(String(pod)));
  return isSame ? undefined : { kind: "failed", reason: "served/other-service", facts: {} };
}

type Ports = readonly { readonly name?: string; readonly port?: number; readonly protocol?: string }[];

/** A Service or an EndpointSlice. */
interface ObjectWithPorts {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>> };
  readonly spec?: { readonly ports?: Ports };
  readonly ports?: Ports | null;
}

function checkReadyBeforeOutage(before: World): Failure | undefined {
  const isInTime = hasPodsInB(before) || checkDeployment(advance(before, { for: OUTAGE_AT_MILLIS })) === undefined;
  return isInTime ? undefined : { kind: "failed", reason: "served/late", facts: {} };
}
