import { objectAt, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { observeEach, show } from "../../../authoring/steps.ts";
import { truncateMiddle } from "../../../checks/truncate.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const FIELD_READERS: Readonly<Record<string, (object: ConfigMap | undefined) => unknown>> = {
  data: (object) => object?.data,
  uid: (object) => object?.metadata.uid,
  kind: (object) => object?.kind,
  manager: (object) => object?.metadata.managedFields?.[0]?.manager,
  name: (object) => object?.metadata.name,
  namespace: (object) => object?.metadata.namespace,
};

const PROBE = `api.create("/api/v1/namespaces/default/configmaps", { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "probe" }, data: { colour: "blue" } });
`;

const RUNS: readonly Run[] = [
  {
    steps: [
      { path: "probe.ts", text: PROBE },
      "node probe.ts",
      show("kubectl get configmap by-kubectl probe -o yaml --show-managed-fields"),
      ...observeEach(
        "differs/*",
        FIELD_READERS,
        (readField, { world }) =>
          JSON.stringify(readField(configMap(world, "probe"))) !==
          JSON.stringify(readField(configMap(world, "by-kubectl"))),
      ),
    ],
  },
];

export const code: LabCode = {
  faults: () => [{ atMillis: 100, told: "runs", steps: [{ background: "node create.ts" }] }],
  checks: {
    created: atTheEnd(checkCreated),
    "same-data": atTheEnd(checkSameData),
    "kubectl-object-untouched": atTheEnd(checkUntouched),
  },
  runs: RUNS,
};

interface ConfigMap {
  readonly kind?: string;
  readonly data?: Readonly<Record<string, string>>;
  readonly binaryData?: Readonly<Record<string, string>>;
  readonly metadata: {
    readonly name?: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
    readonly managedFields?: readonly { readonly manager?: string }[];
  };
}

function configMap(world: World, name: string): ConfigMap | undefined {
  return objectAt(world, { plural: "configmaps", namespace: "default", name }) as ConfigMap | undefined;
}

/** If the ConfigMap is missing, runs the script again to report its error. */
function checkCreated({ before, world }: Evidence): Failure | undefined {
  if (configMap(world, "by-hand") !== undefined) return undefined;
  const { stderr } = exec(before, "node create.ts");
  const error = truncateMiddle(stderr.trim(), 400);
  const reason = /(Syntax|Reference|Type)Error/.test(error) ? "created/broken" : "created";
  return { kind: "failed", reason, facts: { said: error || phrase("nothing") } };
}

function checkSameData({ world }: Evidence): Failure | undefined {
  const fromScript = configMap(world, "by-hand");
  const fromKubectl = configMap(world, "by-kubectl");
  if (fromScript !== undefined && dataOf(fromScript) === dataOf(fromKubectl)) return undefined;
  return { kind: "failed", reason: "same-data", facts: { data: dataOf(fromScript) } };
}

function dataOf(found: ReturnType<typeof configMap>): Fact {
  return found === undefined ? phrase("no-object") : JSON.stringify({ ...found.data, ...found.binaryData });
}

function checkUntouched({ before, world }: Evidence): Failure | undefined {
  const old = configMap(before, "by-kubectl");
  const now = configMap(world, "by-kubectl");
  if (now?.metadata.resourceVersion === old?.metadata.resourceVersion && dataOf(now) === `{"colour":"blue"}`)
    return undefined;
  return {
    kind: "failed",
    reason: "kubectl-object-untouched",
    facts: { data: dataOf(configMap(world, "by-kubectl")) },
  };
}
