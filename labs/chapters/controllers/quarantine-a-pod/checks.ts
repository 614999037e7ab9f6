import { objectsIn, type World } from "@workbook/engine";
import { fork } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Failure } from "../../../model/lab.ts";

const LIST_ENDPOINT_PODS =
  "kubectl get endpointslices -l kubernetes.io/service-name=shop -o jsonpath='{.items[*].endpoints[*].targetRef.name}'";

function run(world: World, command: string) {
  return fork(world, [command]).outputs[0];
}

/** The faulty Pod has a generated name and the answer changes its labels, so only its file identifies it. */
function podsIn(world: World) {
  return objectsIn(world, { plural: "pods", namespace: "default" })
    .map(({ metadata }) => ({ name: metadata.name, isOwned: (metadata.ownerReferences ?? []).length > 0 }))
    .filter(({ name }) => name.startsWith("shop-"))
    .map(({ name, isOwned }) => ({
      name,
      isOwned,
      hasDump: run(world, `kubectl exec ${name} -- cat /tmp/dump`)?.exitCode === 0,
    }));
}

function failure(reason: string, pod: { readonly name: string } | undefined): Failure | undefined {
  return pod === undefined ? undefined : { kind: "failed", reason, facts: { pod: pod.name } };
}

export const code: LabCode = {
  checks: {
    released: atTheEnd(({ world }) => {
      const pods = podsIn(world);
      if (!pods.some((pod) => pod.hasDump)) return { kind: "failed", reason: "released/lost", facts: {} };
      const healthy = pods.find((pod) => !pod.hasDump && !pod.isOwned);
      const owned = pods.find((pod) => pod.hasDump && pod.isOwned);
      return failure("released/healthy", healthy) ?? failure("released", owned);
    }),
    "no-traffic": atTheEnd(({ world }) => {
      const endpoints = new Set(run(world, LIST_ENDPOINT_PODS)?.stdout.trim().split(" "));
      const served = podsIn(world).find((pod) => pod.hasDump && endpoints.has(pod.name));
      return failure("no-traffic", served);
    }),
  },
};
