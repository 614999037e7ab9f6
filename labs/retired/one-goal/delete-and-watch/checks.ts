import { objectsIn, trace, type TraceLine, view, type World } from "@workbook/engine";
import { observe, SHOW_PODS } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";

const REPLICAS = 3;
const REPLICA_SET_CONTROLLER = "system:serviceaccount:kube-system:replicaset-controller";

const RUNS: readonly Run[] = [
  {
    steps: [
      "kubectl create deployment probe --image=nginx --replicas=3",
      "kubectl rollout status deployment/probe",
      SHOW_PODS,
      "kubectl delete pods -l app=probe",
      "sleep 30",
      SHOW_PODS,
      observe("what", (seen) => {
        if (podNames(seen.world).length === 0) return "gone";
        return hasOldPod(seen) ? "same-pods" : "new-pods";
      }),
      observe(
        "who",
        ({ recent }) =>
          recent.find(isCreation)?.facts?.["user"] === REPLICA_SET_CONTROLLER ? "replica-set-controller" : "kubelet",
        ({ recent }) => recent.find(isCreation),
      ),
      observe("kubelet", (seen) => (hasOldPod(seen) ? "restarts" : "nothing")),
    ],
  },
];

export const code: LabCode = {
  checks: {
    replaced: atTheEnd(({ world }) => checkReplaced(world)),
    "three-ready": atTheEnd(({ world }) => {
      const ready = view(world).pods.filter((pod) => pod.owner?.startsWith("ReplicaSet/web-") === true && pod.isReady);
      return ready.length === REPLICAS ? undefined : failed("three-ready", { ready: ready.length });
    }),
    "not-by-hand": atTheEnd(({ world }) => {
      const byHand = trace(world).find((line) => isCreation(line) && line.facts?.["user"] !== REPLICA_SET_CONTROLLER);
      return byHand === undefined ? undefined : failed("not-by-hand", { pod: byHand.object?.name ?? "" });
    }),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "nothing-deleted",
      checks: ["replaced"],
      fits: ({ world }) => deletionsIn(world).length === 0 && hasDeployment(world),
    },
    {
      reason: "bare-pods",
      checks: ["replaced", "three-ready"],
      misconception: "one-goal/somebody-restores-everything",
      fits: ({ world }) =>
        !hasDeployment(world) &&
        trace(world).some((line) => isCreation(line) && line.facts?.["user"] !== REPLICA_SET_CONTROLLER),
    },
  ],
};

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts, object: "deployment/web" };
}

function isCreation(line: TraceLine): boolean {
  return line.reason === "ObjectCreated" && line.object?.kind === "Pod" && line.object.namespace === "default";
}

/** Returns the learner's requests to delete a Pod. */
function deletionsIn(world: World): readonly TraceLine[] {
  return trace(world).filter(
    (line) =>
      line.object?.kind === "Pod" && line.facts?.["verb"] === "delete" && line.facts["user"] === "kubernetes-admin",
  );
}

function hasDeployment(world: World): boolean {
  return objectsIn(world, { group: "apps", plural: "deployments", namespace: "default" }).length > 0;
}

/** Checks that the learner deleted all Pods, and that the ReplicaSet controller then created a replacement. */
function checkReplaced(world: World): Failure | undefined {
  const deletion = deletionsIn(world)[0];
  if (deletion === undefined) return failed("replaced", {});
  const successor = trace(world).find(
    (line) => line.id > deletion.id && isCreation(line) && line.facts?.["user"] === REPLICA_SET_CONTROLLER,
  );
  if (successor === undefined) return failed("replaced", {});
  return hasDeletedAll(world) ? undefined : failed("replaced/some", {});
}

/**
 * Whether the learner deleted a full set of `web` Pods that existed at the same time, and no Pod from before the first
 * deletion remains.
 */
function hasDeletedAll(world: World): boolean {
  const deletions = deletionsIn(world).filter(({ object }) => object?.name.startsWith("web-"));
  const remaining = podNames(world).filter((name) => name.startsWith("web-"));
  const isOld = (line: TraceLine): boolean =>
    isCreation(line) && line.id < (deletions[0]?.id ?? 0) && remaining.includes(line.object?.name ?? "");
  const creations = trace(world).filter(isCreation);
  // Counts the Pods that existed at this trace line, and were deleted then or later.
  const countDeletedSince = (id: number): number =>
    creations.filter((line) => {
      const deletion = deletions.find(({ object }) => object?.name === line.object?.name);
      return line.id < id && deletion !== undefined && deletion.id >= id;
    }).length;
  const deleted = Math.max(0, ...deletions.map(({ id }) => countDeletedSince(id)));
  return deleted >= Math.min(REPLICAS, remaining.length) && !trace(world).some(isOld);
}

function podNames(world: World): readonly string[] {
  return view(world)
    .pods.filter((pod) => pod.namespace === "default")
    .map((pod) => pod.name);
}

function hasOldPod({ previous, world }: Seen): boolean {
  return podNames(world).some((name) => podNames(previous).includes(name));
}
