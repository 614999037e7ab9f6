import type { World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { edgesOf, isInAny } from "../../../checks/network/address-edges.ts";
import { prints, firstUnmet } from "../../../checks/goals.ts";
import { dependingOn } from "../../../checks/network/routing-samples.ts";
import { blocksInPolicies, podsInPolicies } from "../../../checks/network/policy-peers.ts";
import { closed, peer } from "../../../checks/network/policies.ts";
import { withUnseenPod } from "../../../checks/unseen-pod.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { viaIngress, statusFor, valueAt } from "../cluster.ts";

/** Every Pod outside `default` and `kube-system`, by its labels or its address, against every Pod in `default`. */
const OUTSIDERS_BLOCKED = dependingOn("still-closed/any", (world, reason) => {
  const pods = podsInPolicies(world);
  const outsiders = pods.filter(({ namespace }) => !["default", "kube-system"].includes(namespace));
  const addresses = edgesOf(blocksInPolicies(world)).filter((address) => isInAny(["10.244.0.0/16"], address));
  const protectedPods = [
    peer("default", "shop"),
    peer("default", "client"),
    ...pods.filter(({ namespace }) => namespace === "default"),
  ];
  return closed(reason, [[peer("kube-public", {}), ...outsiders, ...addresses], protectedPods]);
});

const HOST_UNCHANGED = prints(
  "open/host",
  ["kubectl get ingress shop -o jsonpath='{.spec.rules[*].host}'"],
  /^(?:shop\.example ?)+$/,
);

export const code: LabCode = {
  checks: {
    taken: atTheEnd(({ world }) => {
      const address = valueAt(world, "ingress shop", "{.status.loadBalancer.ingress[0].ip}");
      return address === "" ? failed("taken") : undefined;
    }),
    backed: atTheEnd(({ world }) => {
      const ip = valueAt(world, "service shop", "{.spec.clusterIP}");
      return statusFor(world, "pod", `http://${ip}`) === 200 ? undefined : failed("backed");
    }),
    open: atTheEnd(checkIngressServes),
    "still-closed": atTheEnd(({ world }) =>
      strangerCanConnect(world)
        ? failed("still-closed")
        : (checkLookalikeBlocked(world) ?? firstUnmet(world, OUTSIDERS_BLOCKED)),
    ),
  },
};

function failed(reason: string, facts: Failure["facts"] = {}): Failure {
  return { kind: "failed", reason, facts };
}

/** The controller gives up after 30 s. */
function checkIngressServes({ world }: Evidence): Failure | undefined {
  const status = exec(world, `curl -s -m 40 -o /dev/null -w '%{http_code}' ${viaIngress("shop.example")}`).stdout;
  if (status === "200") return firstUnmet(world, HOST_UNCHANGED);
  return failed(status === "502" ? "open/dropped" : "open", { status });
}

/** A Pod in a new namespace, with the label of the Ingress controller. */
function checkLookalikeBlocked(before: World): Failure | undefined {
  const world = withUnseenPod(before, { namespace: "other-team", labels: "app.kubernetes.io/name=ingress-controller" });
  const ip = valueAt(world, "pod -l app=shop", "{.items[0].status.podIP}");
  const { exitCode } = exec(world, `kubectl exec unseen -n other-team -- nc -z -w 1 ${ip} 80`);
  return exitCode === 0 ? failed("still-closed/unseen") : undefined;
}

function strangerCanConnect(world: World): boolean {
  const ip = valueAt(world, "pod -l app=shop", "{.items[0].status.podIP}");
  return exec(world, `kubectl exec stranger -n kube-public -- curl -s -m 1 http://${ip}`).exitCode === 0;
}
