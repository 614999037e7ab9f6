import { objectAt, objectsIn, type World } from "@workbook/engine";
import { failedCommand } from "../../../checks/failed-command.ts";
import { exec } from "../../../checks/fork.ts";
import { applyFile, observe } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Diagnosis, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { tryCreate } from "../../../checks/admission-trials.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";

/** The CRD from the course notes with only its indentation repaired. It still lacks a kind and a schema. */
const INDENTED = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mycustomresources.samples.example.com
spec:
  group: samples.example.com
  versions:
    - name: v1
      served: true
      storage: true
  scope: Namespaced
  names:
    plural: mycustomresources
    singular: mycustomresource
    shortNames:
      - mcr
`;

const APPLY = "kubectl apply -f crd.yaml";
const GROUP = "samples.example.com";
const VALID_SIZES = [1, 2, 4, 5, 6, 7, 8, 9, 10];
/** Strings of various lengths and cases, some of which end like a quantity suffix. */
const INVALID_SIZES = ["few", "many", "Many", "LARGE", "mini", "medium", "x", "innumerable"];

const RUNS: readonly Run[] = [
  {
    steps: [
      ...applyFile("crd.yaml", INDENTED),
      observe("missing", ({ stderr }) =>
        Object.entries({ kind: "names.kind", schema: "openAPIV3Schema" }).flatMap(([id, field]) =>
          stderr.includes(`${field}: Required`) ? [id] : [],
        ),
      ),
    ],
  },
];

export const code: LabCode = {
  faults: () => [
    { atMillis: 0, told: "defined", steps: [{ background: APPLY }] },
    { atMillis: 5000, told: "good", steps: [{ background: "kubectl apply -f good.yaml" }] },
    { atMillis: 7000, told: "bad", steps: [{ background: "kubectl apply -f bad.yaml" }] },
  ],
  checks: {
    established: atTheEnd(({ world }) => {
      return isEstablished(world) ? undefined : { kind: "failed", reason: "established", facts: {} };
    }),
    "short-name": atTheEnd(checkShortName),
    keeps: atTheEnd(acceptsValidSizes),
    refuses: atTheEnd(rejectsInvalidSizes),
  },
  runs: RUNS,
  diagnoses: [
    applyErrorDiagnosis("established/flat", /resource name may not be empty|error parsing|mapping values|did not find/),
    applyErrorDiagnosis(
      "established/both",
      /openAPIV3Schema: Required[\s\S]*names\.kind: Required/,
      "crds/indentation-is-all",
    ),
    applyErrorDiagnosis("established/schema", /openAPIV3Schema: Required/, "crds/schema-is-optional"),
    applyErrorDiagnosis("established/kind", /names\.kind: Required/),
    applyErrorDiagnosis("established/old", /v1beta1/, "crds/old-versions-stay"),
    applyErrorDiagnosis("established/top", /preserveUnknownFields/),
    applyErrorDiagnosis("established/name", /must be spec\.names\.plural/, "crds/any-name-will-do"),
    failedCommand(APPLY, ["established"]),
    failedCommand("kubectl apply -f good.yaml", ["keeps"]),
  ],
};

/** Matches kubectl's error when it applies the learner's file. */
function applyErrorDiagnosis(reason: string, pattern: RegExp, misconception?: string): Diagnosis {
  return {
    ...failedCommand(APPLY, ["established"], pattern),
    reason,
    ...(misconception === undefined ? {} : { misconception }),
  };
}

interface Definition {
  readonly spec?: {
    readonly names: { readonly kind: string; readonly plural: string };
    readonly versions?: readonly { readonly name: string }[];
  };
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

function definitionIn(world: World): Definition {
  const collection = { group: "apiextensions.k8s.io", plural: "customresourcedefinitions" };
  const definitions = objectsIn(world, collection) as readonly Definition[];
  return definitions.find(({ spec }) => spec?.names.kind === "MyCustomResource") ?? definitions[0] ?? {};
}

function isEstablished(world: World): boolean {
  const { status } = definitionIn(world);
  return (status?.conditions ?? []).some(
    (condition) => condition.type === "Established" && condition.status === "True",
  );
}

function checkShortName({ world }: Evidence): Failure | undefined {
  const { exitCode, stderr } = exec(world, "kubectl get mcr");
  return exitCode === 0 ? undefined : { kind: "failed", reason: "short-name", facts: { words: stderr.trim() } };
}

function sizeOf(world: World, name: string): unknown {
  const plural = definitionIn(world).spec?.names.plural ?? "";
  const found = objectAt(world, { group: GROUP, plural, namespace: "default", name });
  return found === undefined ? "nothing" : (found.spec as { readonly size?: unknown } | undefined)?.size;
}

function acceptsValidSizes({ world }: Evidence): Failure | undefined {
  if (sizeOf(world, "good") !== 3) return { kind: "failed", reason: "keeps", facts: {} };
  const size = VALID_SIZES.find((candidate) => !accepts(world, candidate));
  return size === undefined
    ? undefined
    : { kind: "failed", reason: "size-type", facts: { found: phrase("rejected", { size }) } };
}

/** A missing object proves a rejection only if the CRD is established. */
function rejectsInvalidSizes({ world }: Evidence): Failure | undefined {
  const isRefused = isEstablished(world) && sizeOf(world, "bad") === "nothing";
  if (!isRefused) return { kind: "failed", reason: "refuses", facts: {} };
  const versions = definitionIn(world).spec?.versions ?? [];
  const size = INVALID_SIZES.find((candidate) => versions.some(({ name }) => accepts(world, candidate, name)));
  return size === undefined
    ? undefined
    : { kind: "failed", reason: "size-type", facts: { found: phrase("accepted", { size }) } };
}

function accepts(world: World, size: unknown, version = "v1"): boolean {
  const object = {
    apiVersion: `${GROUP}/${version}`,
    kind: "MyCustomResource",
    metadata: { name: "unseen" },
    spec: { size },
  };
  return tryCreate(world, object).exitCode === 0;
}
