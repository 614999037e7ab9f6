import { type Fault, trafficOf } from "@workbook/engine";
import { CURL, observe, rows } from "../../../authoring/steps.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Step } from "../../../scenario/step.ts";

const SERVICE = "10.96.0.50:8080";
const APPLY_NEW_PODS = "kubectl apply -f more.yaml";

const CALL = `kubectl exec client -- ${CURL} ${SERVICE}`;

const CALL_COUNT = 6;

const SCALE_UP: readonly Step[] = [{ remark: "new-pods-fail" }, APPLY_NEW_PODS, "sleep 12"];

const SCALE_UP_WITH_OPEN_CONNECTION: readonly Step[] = [startClient("kept", true), "sleep 2", ...SCALE_UP];

/** Possible fixes for the client with the open connection, each with the name of the client to measure afterward. */
const REMEDIES: Readonly<Record<string, readonly [steps: readonly Step[], name: string]>> = {
  proxy: [[{ kind: "restart", process: "worker-1/kube-proxy" }, "sleep 2"], "kept"],
  forget: [["kubectl rollout restart deployment/new", "sleep 12"], "kept"],
  reconnect: [[{ kind: "end-traffic", name: "kept" }, startClient("again", false), "sleep 1"], "again"],
};

const RUNS: readonly Run[] = [
  {
    steps: [
      startClient("fresh", false),
      "sleep 2",
      ...SCALE_UP,
      ...measureShare("share/fresh/percent", "fresh", (share) => Math.floor(share / 5 + 0.5) * 5),
    ],
  },
  { steps: [...SCALE_UP_WITH_OPEN_CONNECTION, ...measureShare("share/kept/percent", "kept", (share) => share)] },
  {
    steps: [
      `kubectl patch service shop -p '{"spec":{"sessionAffinity":"ClientIP"}}'`,
      "sleep 2",
      CALL,
      ...SCALE_UP,
      ...Array.from({ length: CALL_COUNT }, () => CALL),
      observe(
        "share/loyal/percent",
        ({ results }) => (100 * results.filter(({ stdout }) => stdout.includes("404")).length) / CALL_COUNT,
      ),
    ],
  },
  ...rows("cure", REMEDIES, ([steps, name]) => [
    ...SCALE_UP_WITH_OPEN_CONNECTION,
    ...steps,
    ...measureShare("helps", name, (share) => share > 0),
  ]),
];

export const code: LabCode = { runs: RUNS };

function startClient(name: string, isKeptAlive: boolean): Fault {
  const exchange = { kind: "http", port: 8080, path: "/" } as const;
  return {
    kind: "traffic",
    client: { name, to: { service: "default/shop" }, exchange, ratePerSecond: 100, isKeptAlive },
  };
}

/**
 * Observes the percentage of a client's requests that reach the new Pods over ten seconds. The new Pods fail every
 * request, so it counts failures.
 */
function measureShare(path: string, name: string, read: (share: number) => number | boolean): readonly Step[] {
  return [
    "kubectl get pods",
    "sleep 10",
    observe(path, ({ previous, world }) => {
      const from = trafficOf(previous, name);
      const to = trafficOf(world, name);
      const requests = (to?.requests ?? 0) - (from?.requests ?? 0);
      return read(requests === 0 ? 0 : (100 * ((to?.failed ?? 0) - (from?.failed ?? 0))) / requests);
    }),
  ];
}
