import { objectAt, type TraceLine, type World } from "@workbook/engine";
import { failedCommand } from "../../../checks/failed-command.ts";
import { observe, observeEach, show } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { areReady, podsOf } from "../../../checks/pod-lines.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";

const APPLY = "kubectl apply --server-side --field-manager=team -f web.yaml";
const SCALE_MILLIS = 10_000;

/** The fields that the prediction asks about, as managedFields encodes them. */
const FIELDS: Readonly<Record<string, string>> = {
  replicas: '"f:spec":{"f:replicas"',
  image: '"f:image"',
  "owner-note": '"f:owner"',
  selector: '"f:selector"',
  "ready-replicas": '"f:readyReplicas"',
};

const RUNS: readonly Run[] = [
  {
    steps: [
      show("kubectl get deployment web -o yaml --show-managed-fields"),
      ...observeEach("owners/*/owner", FIELDS, (encodedField, { world }) =>
        (webIn(world)?.metadata.managedFields ?? [])
          .filter(({ fieldsV1 }) => JSON.stringify(fieldsV1).includes(encodedField))
          .map(({ manager = "" }) => manager),
      ),
    ],
  },
  { steps: [APPLY, observe("next-apply", ({ stderr }) => Number(/with (\d+) conflicts?/.exec(stderr)?.[1] ?? 0))] },
];

export const code: LabCode = {
  isSettled: (world) => areReady(world, "web", 2),
  faults: ({ replicas = 3 }) => [
    { atMillis: 1000, told: "apply", steps: [{ background: APPLY }] },
    {
      atMillis: SCALE_MILLIS,
      told: "scale",
      steps: [
        {
          background: `kubectl patch deployment web --subresource=scale --type=merge --field-manager=autoscaler -p '{"spec":{"replicas":${replicas}}}'`,
        },
      ],
    },
    { atMillis: 2 * SCALE_MILLIS, told: "apply-again", steps: [{ background: APPLY }] },
  ],
  checks: {
    labelled: atTheEnd(checkLabeled),
    "applies-twice": atTheEnd(appliesTwice),
    "scale-kept": atTheEnd(scaleKept),
    "image-kept": atTheEnd(imageKept),
  },
  runs: RUNS,
  // The checks' own messages are about conflicts.
  diagnoses: [failedCommand(APPLY, ["labelled", "applies-twice"], /^(?!.*conflict)./)],
};

interface DeploymentObject {
  readonly metadata: { readonly managedFields?: readonly { readonly manager?: string; readonly fieldsV1?: unknown }[] };
  readonly spec?: {
    readonly replicas?: number;
    readonly template?: {
      readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
      readonly spec?: { readonly containers?: readonly { readonly image?: string }[] };
    };
  };
}

function webIn(world: World): DeploymentObject | undefined {
  return objectAt(world, { plural: "deployments", namespace: "default", name: "web" }) as DeploymentObject | undefined;
}

function applyExitCodes(lines: readonly TraceLine[]): readonly number[] {
  return lines
    .filter((line) => line.reason === "CommandEnded" && line.facts?.["line"] === APPLY)
    .map((line) => Number(line.facts?.["exitCode"]));
}

function checkLabeled({ world }: Evidence): Failure | undefined {
  const labels = webIn(world)?.spec?.template?.metadata?.labels ?? {};
  if (labels["tier"] !== "front")
    return { kind: "failed", reason: "labelled", facts: { labels: JSON.stringify(labels) } };
  const isRolledOut = podsOf(world, "web").every(({ metadata }) => metadata.labels?.["tier"] === "front");
  return isRolledOut ? undefined : { kind: "failed", reason: "labelled/pods", facts: {} };
}

function appliesTwice({ lines }: Evidence): Failure | undefined {
  const [first = 1, second = 1] = applyExitCodes(lines);
  if (first === 0 && second === 0) return undefined;
  return { kind: "failed", reason: first === 0 ? "applies-twice/second" : "applies-twice", facts: {} };
}

function scaleKept({ world, drawn }: Evidence): Failure | undefined {
  const replicas = webIn(world)?.spec?.replicas ?? 0;
  const wanted = drawn["replicas"] ?? 3;
  return replicas === wanted ? undefined : { kind: "failed", reason: "scale-kept", facts: { replicas, wanted } };
}

function imageKept({ world }: Evidence): Failure | undefined {
  const image = webIn(world)?.spec?.template?.spec?.containers?.[0]?.image ?? "";
  return image.endsWith(":2.0")
    ? undefined
    : { kind: "failed", reason: "image-kept", facts: { image: image || phrase("no-image") } };
}
