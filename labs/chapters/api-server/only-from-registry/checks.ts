import { objectAt, objectsIn, type World } from "@workbook/engine";
import { failedCommand } from "../../../checks/failed-command.ts";
import { exec } from "../../../checks/fork.ts";
import { APPLY_STARTER, observe, SCENARIO, show } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { tryCreate, trialPod } from "../../../checks/admission-trials.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { type Fact, joinFacts, phrase } from "../../../model/phrase.ts";

const REQUEST_INTERVAL_MILLIS = 2000;

const REJECTION_CHECKS = ["foreign", "sneaky", "changed"];

const REQUESTS = [
  "kubectl apply -f good.yaml",
  "kubectl apply -f foreign.yaml",
  "kubectl apply -f sneaky.yaml",
  "kubectl apply -f test.yaml",
  "kubectl label pod old -n prod seen=yes",
  "kubectl set image pod/good app=docker.io/web:1.0 -n prod",
];

const RUNS: readonly Run[] = [
  {
    start: "opened",
    steps: [
      APPLY_STARTER,
      SCENARIO,
      show("kubectl get pods -n prod"),
      observe("unbound", ({ world }) => (podIn(world, "prod", "foreign") === undefined ? "all-namespaces" : "nothing")),
    ],
  },
];

export const code: LabCode = {
  faults: ({ waitSeconds = 1 }) =>
    REQUESTS.map((line, index) => ({
      atMillis: waitSeconds * 1000 + index * REQUEST_INTERVAL_MILLIS,
      told: `request-${index + 1}`,
      steps: [{ background: line }],
    })),
  durationMillis: ({ waitSeconds = 1 }) => waitSeconds * 1000 + (REQUESTS.length + 1) * REQUEST_INTERVAL_MILLIS,
  checks: {
    good: atTheEnd(
      (evidence) =>
        expectPod(evidence, "good", ["prod", "good"]) ??
        expectAdmitted(evidence, "prod", { images: [LOCAL_IMAGE, LOCAL_IMAGE], initImages: [LOCAL_IMAGE] }),
    ),
    test: atTheEnd(
      (evidence) =>
        expectPod(evidence, "test", ["dev", "test"]) ??
        expectAdmitted(evidence, "default", { images: ["quay.io/web:1.0"] }),
    ),
    old: atTheEnd(expectOldPodLabeled),
    foreign: atTheEnd((evidence) => expectNoPod(evidence, "foreign") ?? expectAllRejected(evidence, FOREIGN)),
    sneaky: atTheEnd((evidence) => expectNoPod(evidence, "sneaky") ?? expectAllRejected(evidence, FOREIGN_INIT)),
    changed: atTheEnd((evidence) => expectImageUnchanged(evidence) ?? expectUpdatesRejected(evidence)),
  },
  runs: RUNS,
  diagnoses: [
    failedCommand("kubectl apply -f good.yaml", ["good"]),
    {
      reason: "foreign/unbound",
      checks: REJECTION_CHECKS,
      misconception: "api-server/policy-works-by-itself",
      fits: ({ before }) => bindingsIn(before).length === 0,
    },
    {
      reason: "foreign/no-deny",
      checks: REJECTION_CHECKS,
      fits: ({ before }) => bindingsIn(before).every(({ spec }) => spec?.validationActions?.includes("Deny") !== true),
    },
    {
      reason: "foreign/anywhere",
      checks: ["foreign"],
      fits: ({ world }, { reason }) =>
        reason === "foreign" && tryCreate(world, trialPod({ namespace: "prod", images: ["nginx"] })).exitCode !== 0,
    },
  ],
};

interface PodObject {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>> };
  readonly spec?: { readonly containers?: readonly { readonly image?: string }[] };
}

function podIn(world: World, namespace: string, name: string): PodObject | undefined {
  return objectAt(world, { plural: "pods", namespace, name }) as PodObject | undefined;
}

function failed(reason: string, observed: Fact): Failure {
  return { kind: "failed", reason, facts: { observed } };
}

function expectPod(
  { world }: Evidence,
  reason: string,
  [namespace, name]: readonly [string, string],
): Failure | undefined {
  return podIn(world, namespace, name) === undefined ? failed(reason, phrase("refused", { name })) : undefined;
}

function expectNoPod({ world }: Evidence, name: string): Failure | undefined {
  return podIn(world, "prod", name) === undefined ? undefined : failed(name, phrase("admitted", { name }));
}

const LOCAL_IMAGE = "registry.local/team/api:2.3";

type PodImages = Omit<Parameters<typeof trialPod>[0], "namespace">;

/** Images that a rule written for the visible files gets wrong. */
const FOREIGN: readonly PodImages[] = [
  { images: ["quay.io/web:1.0"] },
  { images: ["nginx"] },
  { images: ["registry.local.example/web:1.0"] },
  { images: ["registry-local/web:1.0"] },
  { images: ["registry.local:5000/web:1.0"] },
  { images: [LOCAL_IMAGE, "ghcr.io/tool:1.0"] },
  { images: ["docker.io/old:1.0"], labels: { seen: "yes" } },
];
const FOREIGN_INIT: readonly PodImages[] = [
  { images: [LOCAL_IMAGE], initImages: ["registry.local.example/tool:1.0"] },
  { images: [LOCAL_IMAGE], initImages: [LOCAL_IMAGE, "quay.io/tool:1.0"] },
];

const FOREIGN_UPDATES: readonly string[] = [
  "pod/old app=quay.io/web:1.0",
  "pod/old app=docker.io/old:2.0",
  "pod/unseen app-0=docker.io/old:1.0",
  "pod/unseen init-0=quay.io/tool:1.0",
];

function imageNames({ images, initImages = [] }: PodImages): Fact {
  return joinFacts("both", [...images, ...initImages]);
}

function expectAllRejected({ world }: Evidence, pods: readonly PodImages[]): Failure | undefined {
  const admitted = pods.find((pod) => tryCreate(world, trialPod({ ...pod, namespace: "prod" })).exitCode === 0);
  return admitted === undefined
    ? undefined
    : failed("foreign/unseen", phrase("images-accepted", { images: imageNames(admitted) }));
}

function expectAdmitted({ world }: Evidence, namespace: string, pod: PodImages): Failure | undefined {
  if (tryCreate(world, trialPod({ ...pod, namespace })).exitCode === 0) return undefined;
  return failed("too-strict", phrase("images-rejected", { images: imageNames(pod), namespace }));
}

/** The existing Pod may keep its image, but no update may bring in another foreign one. */
function expectUpdatesRejected({ world }: Evidence): Failure | undefined {
  const created = tryCreate(
    world,
    trialPod({ namespace: "prod", images: [LOCAL_IMAGE], initImages: [LOCAL_IMAGE] }),
  ).world;
  const update = FOREIGN_UPDATES.find((change) => exec(created, `kubectl set image -n prod ${change}`).exitCode === 0);
  return update === undefined ? undefined : failed("changed/unseen", phrase("update-accepted", { update }));
}

function expectOldPodLabeled({ world }: Evidence): Failure | undefined {
  const labels = podIn(world, "prod", "old")?.metadata.labels ?? {};
  return labels["seen"] === "yes" ? undefined : failed("old", phrase("label-refused"));
}

function expectImageUnchanged({ world }: Evidence): Failure | undefined {
  const image = podIn(world, "prod", "good")?.spec?.containers?.[0]?.image ?? phrase("no-such-pod");
  return image === "registry.local/web:1.0"
    ? undefined
    : failed("changed", phrase("app-runs", { name: "good", image }));
}

interface Binding {
  readonly spec?: { readonly validationActions?: readonly string[] };
}

function bindingsIn(world: World): readonly Binding[] {
  return objectsIn(world, {
    group: "admissionregistration.k8s.io",
    plural: "validatingadmissionpolicybindings",
  }) as readonly Binding[];
}
