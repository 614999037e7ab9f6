import { objectsIn, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { type Condition, firstUnmet } from "../../../checks/goals.ts";
import { allowed, closed, DNS_PORTS, peer } from "../../../checks/network/policies.ts";
import { withUnseenPod } from "../../../checks/unseen-pod.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { forPeers, unrestricted } from "../../../checks/network/policy-peers.ts";
import type { Evaluator } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";

/** The partner's two servers are in 203.0.113.0/28. The third server is outside that range. */
const FIRST_SERVER = "203.0.113.3";
const SECOND_SERVER = "203.0.113.14";
const UNRELATED_SERVER = "203.0.113.20";

const APP = [peer("default", "app")];
const PARTNERS = Array.from({ length: 14 }, (_, index) => `203.0.113.${index + 1}`);
const NAME_SERVER = { "k8s-app": "kube-dns" };

/** What each check also asks of the policies, for every port and for Pods and addresses that do not exist. */
const BOUNDARIES: Readonly<Record<string, readonly Condition[]>> = {
  partner: [allowed("partner/range", [APP, PARTNERS], 443), closed("too-wide", [APP, PARTNERS], ["TCP port 443"])],
  names: [
    closed("too-wide", [APP, [peer("kube-system", NAME_SERVER), peer("kube-system", {})]], DNS_PORTS),
    closed("too-wide", [
      APP,
      [peer("default", "web"), peer("default", NAME_SERVER), peer("other-team", NAME_SERVER), ...APP],
    ]),
    forPeers("too-wide", closed, ({ namespaces, pods }) => [
      APP,
      namespaces.filter((name) => name !== "kube-system").flatMap((name) => pods(name)),
    ]),
    forPeers(
      "too-wide",
      (reason, ends) => closed(reason, ends, DNS_PORTS),
      ({ pods }) => [APP, pods("kube-system")],
    ),
  ],
  others: [forPeers("too-wide", closed, ({ addresses }) => [APP, addresses("203.0.113.0/28", "10.96.0.10")])],
  neighbour: [
    forPeers("neighbour/any", unrestricted, ({ podsWithout }) => [
      podsWithout("default", "app", "app"),
      [UNRELATED_SERVER, peer("default", "web")],
    ]),
  ],
};

const INCOMING = unrestricted("neighbour/ingress", [[peer("default", "web"), peer("other", {})], APP]);

export const code: LabCode = {
  checks: {
    partner: egressCheck("partner", (world) => {
      if (!reaches(world, `${FIRST_SERVER}:443`) || !reaches(world, `${SECOND_SERVER}:443`)) return "partner";
      return reaches(world, `${FIRST_SERVER}:80`) ? tooOpenReason(world, "partner/port") : undefined;
    }),
    names: egressCheck("names", (world) => {
      if (!resolvesNames(world)) return "names";
      if (reaches(world, ipOf(world, "default", "web"))) return tooOpenReason(world, "names/inside");
      return reachesSystemPod(world) ? tooOpenReason(world, "names/system") : undefined;
    }),
    others: egressCheck("others", (world) => {
      if (reaches(world, `${UNRELATED_SERVER}:443`)) return tooOpenReason(world, "others");
      return exec(world, `kubectl exec app -- nc -z -w 1 ${UNRELATED_SERVER} 53`).exitCode === 0
        ? "others/dns"
        : undefined;
    }),
    neighbour: egressCheck("neighbour", (world) =>
      exec(world, `kubectl exec web -- curl -s -m 1 -o /dev/null ${UNRELATED_SERVER}`).exitCode === 0
        ? undefined
        : "neighbour",
    ),
  },
};

/** Tries real connections with `findFailure`, then tests the policies against the check's `BOUNDARIES`. */
function egressCheck(id: string, findFailure: (world: World) => string | undefined): Evaluator {
  return atTheEnd(({ world }) => {
    const found = findFailure(world);
    // The unfinished policy of the starting file isolates app for ingress, so that counts only once it restricts egress.
    const ingress = id === "neighbour" && hasEgressPolicy(world) ? [INCOMING] : [];
    return found === undefined
      ? firstUnmet(world, ...(BOUNDARIES[id] ?? []), ...ingress)
      : { kind: "failed", reason: found, facts: {} };
  });
}

function reaches(world: World, address: string): boolean {
  return exec(world, `kubectl exec app -- curl -s -m 1 -o /dev/null ${address}`).exitCode === 0;
}

function resolvesNames(world: World): boolean {
  return exec(world, "kubectl exec app -- nslookup web.default.svc.cluster.local").exitCode === 0;
}

/** Starts a web server that the learner has not seen beside cluster DNS, with the same label, and calls it. */
function reachesSystemPod(before: World): boolean {
  const world = withUnseenPod(before, { namespace: "kube-system", labels: "k8s-app=kube-dns", image: "nginx:1.27" });
  return reaches(world, ipOf(world, "kube-system", "unseen"));
}

function ipOf(world: World, namespace: string, name: string): string {
  const pods = objectsIn(world, { plural: "pods", namespace }) as readonly {
    readonly metadata: { readonly name: string };
    readonly status?: { readonly podIP?: string };
  }[];
  return pods.find(({ metadata }) => metadata.name === name)?.status?.podIP ?? "";
}

/** Unwanted traffic is a rule's fault only if a policy restricts egress at all. */
function tooOpenReason(world: World, ruleReason: string): string {
  return hasEgressPolicy(world) ? ruleReason : "open";
}

function hasEgressPolicy(world: World): boolean {
  const types = exec(world, "kubectl get networkpolicies -o jsonpath='{.items[*].spec.policyTypes}'").stdout;
  return types.includes("Egress");
}
