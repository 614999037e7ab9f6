import { observe, SCENARIO } from "../../../authoring/steps.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen, Step } from "../../../scenario/step.ts";

const API_SERVER = "control-plane/kube-apiserver";

const PATH = "/api/v1/namespaces/default/configmaps";

const PRINT_LIST_VERSION = `kubectl get --raw ${PATH} | jq -r .metadata.resourceVersion`;

/** Watches from the version that the run's first command printed. */
const WATCH: Step = ({ results }) => [
  {
    path: "resume.ts",
    text: `const stream = api.watch("${PATH}?resourceVersion=${results[0]?.stdout.trim()}");
for (let event = api.next(stream, 1000); event !== null; event = api.next(stream, 1000)) {
  console.log(event.type, event.type === "ERROR" ? event.object.code : event.object.metadata.name);
  if (event.type === "ERROR") break;
}
`,
  },
  "node resume.ts",
];

const ROOT_CA_CONFIG_MAP = "kube-root-ca.crt";

const RUNS: readonly Run[] = [
  {
    steps: [
      PRINT_LIST_VERSION,
      "kubectl delete configmap red",
      "kubectl create configmap green",
      "sleep 1",
      WATCH,
      observe("while-known", watchOutcome),
    ],
  },
  {
    steps: [
      PRINT_LIST_VERSION,
      SCENARIO,
      WATCH,
      observe("old-version", watchOutcome),
      observe("deleted", ({ stdout }) => (stdout.includes("DELETED red") ? "event" : "compare")),
      `kubectl get configmaps --no-headers --field-selector metadata.name!=${ROOT_CA_CONFIG_MAP}`,
      observe("relisted", ({ stdout }) => stdout.trim().split("\n").length),
    ],
  },
];

export const code: LabCode = {
  faults: () => [
    {
      atMillis: 1000,
      told: "changes",
      steps: [{ background: ["kubectl delete configmap red", "kubectl create configmap green --from-literal=n=1"] }],
    },
    { atMillis: 5000, told: "restart", steps: [{ kind: "kill", process: API_SERVER }] },
    { atMillis: 6000, steps: [{ kind: "restart", process: API_SERVER }] },
  ],
  runs: RUNS,
};

function watchOutcome({ stdout }: Seen): string {
  if (stdout.includes("ERROR 410")) return "expired";
  return stdout.includes("DELETED red") ? "replayed" : "only-new";
}
