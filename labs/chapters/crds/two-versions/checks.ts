import { objectAt, type World } from "@workbook/engine";
import { failedCommand } from "../../../checks/failed-command.ts";
import { exec } from "../../../checks/fork.ts";
import { applyFile, observe } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Diagnosis, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode, StartFiles } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";

/** The `spec.litres` of each existing Tank. */
const LITERS: Readonly<Record<string, number>> = { north: 10, south: 20, west: 30 };

/** A storage version in which the field has another name. */
const RENAMED_FIELD_VERSION = `    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                volume: { type: integer }
`;

const APPLY = "kubectl apply -f crd.yaml";
const GROUP = "farm.example.com";

const runsFor = (definition: string): readonly Run[] => [
  {
    steps: [
      ...applyFile("crd.yaml", definition.replace("storage: true", "storage: false") + RENAMED_FIELD_VERSION),
      "sleep 2",
      `kubectl get tanks.v1alpha1.${GROUP} north -o yaml`,
      observe("renamed", ({ stdout }) => /^spec:\n +(\w+):/m.exec(stdout)?.[1] ?? "nothing"),
      "kubectl get -f crd.yaml -o json | jq -r .status.storedVersions[]",
      observe("stored", ({ stdout }) => stdout.trim().split("\n")),
    ],
  },
];

export const code = (start: StartFiles): LabCode => ({
  faults: () => [
    { atMillis: 0, told: "defined", steps: [{ background: APPLY }] },
    { atMillis: 3000, told: "created", steps: [{ background: "kubectl apply -f east.yaml" }] },
    {
      atMillis: 5000,
      told: "labelled",
      steps: [{ background: `kubectl label tanks.v1.${GROUP} north checked=yes` }],
    },
  ],
  checks: {
    storage: atTheEnd(checkStorageVersion),
    "new-field": atTheEnd(({ world }) => {
      return specIn(world, "v1", "east")?.["volume"] === 40
        ? undefined
        : { kind: "failed", reason: "new-field", facts: {} };
    }),
    "old-clients": atTheEnd(checkOldClients),
  },
  runs: runsFor(start("crd.yaml")),
  diagnoses: [
    applyErrorDiagnosis("storage/two", /exactly one version/, "crds/every-version-is-stored"),
    applyErrorDiagnosis("storage/dropped", /must remain in spec\.versions/),
    failedCommand(APPLY, ["storage"]),
    failedCommand("kubectl apply -f east.yaml", ["new-field"]),
    {
      reason: "old-clients/not-served",
      checks: ["old-clients"],
      fits: ({ world }) => exec(world, `kubectl get tanks.v1alpha1.${GROUP}`).exitCode !== 0,
    },
  ],
});

function applyErrorDiagnosis(reason: string, pattern: RegExp, misconception?: string): Diagnosis {
  return {
    ...failedCommand(APPLY, ["storage"], pattern),
    reason,
    ...(misconception === undefined ? {} : { misconception }),
  };
}

/** Reads a Tank's spec through the given API version. */
function specIn(world: World, version: string, name: string): Readonly<Record<string, unknown>> | undefined {
  const { stdout, exitCode } = exec(world, `kubectl get tanks.${version}.${GROUP} ${name} -o jsonpath={.spec}`);
  return exitCode === 0 && stdout !== "" ? (JSON.parse(stdout) as Readonly<Record<string, unknown>>) : undefined;
}

interface Definition {
  readonly spec?: { readonly versions?: readonly { readonly name: string; readonly storage: boolean }[] };
  readonly status?: { readonly storedVersions?: readonly string[] };
}

function definitionIn(world: World): Definition {
  const ref = { group: "apiextensions.k8s.io", plural: "customresourcedefinitions", name: `tanks.${GROUP}` };
  return (objectAt(world, ref) ?? {}) as Definition;
}

function checkStorageVersion({ world }: Evidence): Failure | undefined {
  const stored = definitionIn(world).spec?.versions?.find((version) => version.storage)?.name ?? phrase("no-storage");
  return stored === "v1" ? undefined : { kind: "failed", reason: "storage", facts: { stored } };
}

function checkOldClients({ world }: Evidence): Failure | undefined {
  const wrong = Object.keys(LITERS).find((name) => specIn(world, "v1alpha1", name)?.["litres"] !== LITERS[name]);
  return wrong === undefined
    ? checkUpdatesThroughV1(world)
    : { kind: "failed", reason: "old-clients", facts: { tank: wrong } };
}

/** A label leaves the spec unvalidated, so each Tank also gets a new amount through v1. */
function checkUpdatesThroughV1(world: World): Failure | undefined {
  if (specIn(world, "v1", "north") === undefined) return undefined;
  const [tank] =
    Object.entries(LITERS).find(([name, litres]) => {
      const patch = `kubectl patch tanks.v1.${GROUP} ${name} --type=merge -p '{"spec":{"litres":${litres + 1}}}'`;
      return specIn(exec(world, patch).world, "v1alpha1", name)?.["litres"] !== litres + 1;
    }) ?? [];
  return tank === undefined ? undefined : { kind: "failed", reason: "old-clients/update", facts: { tank } };
}
