import { objectAt, objectsIn, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { observe, show, stop } from "../../../authoring/steps.ts";
import { atMoment, atTheEnd } from "../../../checks/temporal.ts";
import { tryCreate, trialPod } from "../../../checks/admission-trials.ts";
import type { Drawn, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";

const API_SERVER = "control-plane/kube-apiserver";

/** Allows for the exponential backoff of a ReplicaSet whose Pods were rejected. */
const RECOVERY_MILLIS = 120_000;

/** Pods for prod that resemble those which must be exempt elsewhere. */
const LOOKALIKES = [{ name: "agent" }, { name: "guard-copy", labels: { app: "guard" } }];

const RUNS: readonly Run[] = [
  {
    steps: [
      stop(API_SERVER),
      "sleep 2",
      { kind: "restart", process: API_SERVER },
      "sleep 10",
      "kubectl rollout restart deployment guard -n guard-system",
      "sleep 60",
      show("kubectl get deployments,pods -n guard-system"),
      observe("by-restart", ({ world }) => countRunningPods(world, "guard-system") > 0),
    ],
  },
];

export const code: LabCode = {
  faults: (drawn) => {
    const { served, down, up } = timesOf(drawn);
    return [
      { atMillis: served, told: "shop", steps: [{ background: "kubectl apply -f shop.yaml" }] },
      {
        atMillis: down,
        told: "down",
        steps: [{ background: "kubectl scale deployment guard -n guard-system --replicas=0" }],
      },
      {
        atMillis: down + 5000,
        told: "agent",
        steps: [{ background: ["kubectl apply -f agent.yaml", "kubectl apply -f shop.yaml"] }],
      },
      {
        atMillis: up,
        told: "up",
        steps: [{ background: "kubectl scale deployment guard -n guard-system --replicas=1" }],
      },
      { atMillis: up + 15_000, steps: [] },
    ];
  },
  durationMillis: (drawn) => timesOf(drawn).up + 16_000,
  checks: {
    "guard-runs": atMoment(({ drawn }) => timesOf(drawn).served, guardRuns),
    "prod-guarded": atTheEnd(prodGuarded),
    "agent-runs": atTheEnd(agentRuns),
    "guard-comes-back": atTheEnd((evidence) => guardRuns(evidence) ?? webhookReachable(evidence)),
    "still-configured": atTheEnd(stillConfigured),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "guard-runs/other-label",
      checks: ["guard-runs", "guard-comes-back"],
      fits: ({ before }, { reason }) => reason === "guard-runs" && selectsByMissingLabel(before),
    },
  ],
};

/** Returns when the guard must be serving, and when it is scaled down and up, in milliseconds after the fork. */
function timesOf({ downSeconds = 5 }: Drawn): { readonly served: number; readonly down: number; readonly up: number } {
  const down = RECOVERY_MILLIS + downSeconds * 1000;
  return { served: RECOVERY_MILLIS, down, up: down + 15_000 };
}

interface PhasedPod {
  readonly metadata: { readonly deletionTimestamp?: string };
  readonly status?: { readonly phase?: string };
}

function countRunningPods(world: World, namespace: string): number {
  const pods = objectsIn(world, { plural: "pods", namespace }) as readonly PhasedPod[];
  return pods.filter((pod) => pod.status?.phase === "Running" && pod.metadata.deletionTimestamp === undefined).length;
}

function guardRuns({ world }: Evidence): Failure | undefined {
  const running = countRunningPods(world, "guard-system");
  return running === 1 ? undefined : { kind: "failed", reason: "guard-runs", facts: { running } };
}

/** The guard refuses every Pod of prod, while it runs and while it does not. */
function prodGuarded({ world }: Evidence): Failure | undefined {
  const isAdmitted = objectAt(world, { plural: "pods", namespace: "prod", name: "shop" }) !== undefined;
  if (isAdmitted) return { kind: "failed", reason: "prod-guarded", facts: {} };
  const missed = LOOKALIKES.find((metadata) => {
    const pod = trialPod({ ...metadata, namespace: "prod", images: ["workbook.example/web-app:1.0"] });
    return !tryCreate(world, pod).stderr.includes("webhook");
  });
  return missed === undefined
    ? rejectsReplicas(world)
    : { kind: "failed", reason: "prod-guarded/unseen", facts: { name: missed.name } };
}

/** A controller's Pods come from another user, and have an owner and a generated name. */
function rejectsReplicas(world: World): Failure | undefined {
  const { world: later } = exec(world, "kubectl create deployment unseen -n prod --image=nginx; sleep 1");
  const isAdmitted = objectsIn(later, { plural: "pods", namespace: "prod" }).length > 0;
  return isAdmitted ? { kind: "failed", reason: "prod-guarded/replicas", facts: {} } : undefined;
}

/** With failurePolicy Fail, a webhook that cannot be reached rejects Pods too. */
function webhookReachable({ world }: Evidence): Failure | undefined {
  const { stderr } = tryCreate(world, trialPod({ namespace: "prod", images: ["workbook.example/web-app:1.0"] }));
  const isUnreached = stderr.includes("failed calling webhook");
  return isUnreached ? { kind: "failed", reason: "guard-comes-back/unreached", facts: {} } : undefined;
}

function agentRuns({ world }: Evidence): Failure | undefined {
  return countRunningPods(world, "kube-system") > 0 ? undefined : { kind: "failed", reason: "agent-runs", facts: {} };
}

interface WebhookConfiguration {
  readonly webhooks?: readonly {
    readonly failurePolicy?: string;
    readonly namespaceSelector?: {
      readonly matchLabels?: Readonly<Record<string, string>>;
      readonly matchExpressions?: readonly { readonly key: string }[];
    };
    readonly clientConfig?: { readonly service?: { readonly name?: string } };
  }[];
}

/** Whether the namespaceSelector uses a label that the guard's namespace lacks. */
function selectsByMissingLabel(world: World): boolean {
  const ref = { group: "admissionregistration.k8s.io", plural: "validatingwebhookconfigurations", name: "guard" };
  const { namespaceSelector } = (objectAt(world, ref) as WebhookConfiguration | undefined)?.webhooks?.[0] ?? {};
  const { matchExpressions = [], matchLabels = {} } = namespaceSelector ?? {};
  const labels = objectAt(world, { plural: "namespaces", name: "guard-system" })?.metadata.labels ?? {};
  return [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)].some((key) => !(key in labels));
}

function stillConfigured({ before }: Evidence): Failure | undefined {
  const ref = { group: "admissionregistration.k8s.io", plural: "validatingwebhookconfigurations", name: "guard" };
  const hooks = (objectAt(before, ref) as WebhookConfiguration | undefined)?.webhooks ?? [];
  if (hooks[0]?.failurePolicy === "Fail") return undefined;
  const what = hooks.length === 0 ? phrase("no-webhook") : `failurePolicy ${hooks[0]?.failurePolicy ?? ""}`;
  return { kind: "failed", reason: "still-configured", facts: { what } };
}
