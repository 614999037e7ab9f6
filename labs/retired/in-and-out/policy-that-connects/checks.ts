import type { World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { observe } from "../../../authoring/steps.ts";
import { edgesOf } from "../../../checks/network/address-edges.ts";
import { type Condition, firstUnmet } from "../../../checks/goals.ts";
import { blocksInPolicies, podsInPolicies } from "../../../checks/network/policy-peers.ts";
import { allowed, closed, peer } from "../../../checks/network/policies.ts";
import { withUnseenPod } from "../../../checks/unseen-pod.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { areReady } from "../../../checks/pod-lines.ts";
import type { Evaluator, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";

const APPS = ["db", "cache", "app", "stranger"];

/** Selects the second cluster, which does not enforce NetworkPolicies. */
const ANNEX = "--context kubernetes-admin@annex";

const DB = [peer("default", "db")];
const OTHERS = [
  ...["stranger", "cache", "db"].map((app) => peer("default", app)),
  peer("default", {}),
  peer("other-team", "app"),
  peer("kube-system", {}),
];

/** Stricter than the solution, which the replay must not give away. */
const DENY_ALL = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db
spec:
  podSelector:
    matchLabels: { app: db }
  policyTypes: [Ingress]
`;

const RUNS: readonly Run[] = [
  {
    steps: [
      { path: "policy.yaml", text: DENY_ALL },
      `kubectl apply -f policy.yaml ${ANNEX}`,
      `kubectl exec deploy/stranger ${ANNEX} -- nc -w 1 db 5432 && echo connected`,
      observe("elsewhere", ({ results, exitCode }) => {
        if (results[0]?.exitCode !== 0) return "refused";
        return exitCode === 0 ? "still-in" : "closed";
      }),
    ],
  },
];

export const code: LabCode = {
  checks: {
    stranger: atTheEnd(({ world }) => checkOthersBlocked(world)),
    metrics: expectBlocked("metrics", "app", 8080),
    app: expectAllowed("app", "app", "db 5432"),
    others: expectAllowed(
      "others",
      "stranger",
      "cache 6379",
      allowed("others/any", [[...OTHERS, peer("default", "app")], [peer("default", "cache")]], 6379),
    ),
  },
  runs: RUNS,
};

function connects(world: World, client: string, to: string): boolean {
  return exec(world, `kubectl exec deploy/${client} -- nc -w 1 ${to}`).exitCode === 0;
}

/** Pods that are not `app`: a new one beside it, and one with the same label in another namespace. */
const UNSEEN = [
  { namespace: "default", labels: "app=reports" },
  { namespace: "other-team", labels: "app=app" },
];

function checkOthersBlocked(world: World): Failure | undefined {
  if (connects(world, "stranger", "db 5432")) return { kind: "failed", reason: "stranger", facts: {} };
  const admitted = UNSEEN.find((pod) => {
    const command = `kubectl exec unseen -n ${pod.namespace} -- nc -w 1 db.default.svc.cluster.local 5432`;
    return exec(withUnseenPod(world, pod), command).exitCode === 0;
  });
  const otherPodsInPolicies = podsInPolicies(world).filter(
    ({ namespace, labels }) => namespace !== "default" || labels["app"] !== "app",
  );
  return admitted === undefined
    ? firstUnmet(
        world,
        closed("too-wide", [[...OTHERS, ...otherPodsInPolicies, ...edgesOf(blocksInPolicies(world))], DB]),
      )
    : { kind: "failed", reason: "stranger/unseen", facts: admitted };
}

function expectBlocked(id: string, client: string, port: number): Evaluator {
  return atTheEnd(({ world }) =>
    connects(world, client, `db ${port}`)
      ? { kind: "failed", reason: id, facts: {} }
      : firstUnmet(world, closed("too-wide", [[peer("default", "app")], DB], ["TCP port 5432"])),
  );
}

function expectAllowed(id: string, client: string, to: string, ...conditions: readonly Condition[]): Evaluator {
  return atTheEnd(({ world }) => {
    const areAllReady = APPS.every((app) => areReady(world, app, 1));
    return areAllReady && connects(world, client, to)
      ? firstUnmet(world, ...conditions)
      : { kind: "failed", reason: id, facts: {} };
  });
}
