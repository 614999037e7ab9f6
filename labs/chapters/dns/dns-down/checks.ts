import { objectAt, type World } from "@workbook/engine";
import { closed, DNS_PORTS, peer } from "../../../checks/network/policies.ts";
import { exec, fork } from "../../../checks/fork.ts";
import { firstUnmet, valuesAt } from "../../../checks/goals.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { forPeers } from "../../../checks/network/policy-peers.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { CLUSTER_ADDRESSES } from "../corefile.ts";
import { canResolve } from "../look-up.ts";
import { hasRestartedIn, hasWritten } from "../../../checks/learner-writes.ts";
import { podNamesOf } from "../../../checks/pod-lines.ts";

/** The address of the external name. `web` must be able to resolve the name, but not to connect. */
const EXTERNAL_IP = "203.0.113.81";

const INTERNAL_NAME = "shop.default.svc.cluster.local";
const EXTERNAL_NAME = "www.example.com";
/** A Service that is created after a client has already looked it up. */
const NEW_SERVICE_NAME = "cart.default.svc.cluster.local";

export const code: LabCode = {
  checks: {
    inside: atTheEnd(({ world }) => checkResolves(world, "inside", ["deploy/web", INTERNAL_NAME])),
    outside: atTheEnd(({ world }) => checkResolves(world, "outside", ["deploy/web", EXTERNAL_NAME])),
    agent: atTheEnd(
      ({ world }) => checkResolves(world, "agent", ["deploy/agent", INTERNAL_NAME]) ?? keepsHostNetwork(world),
    ),
    "new-name": atTheEnd(({ world }) => checkResolves(world, "new-name", ["deploy/web", NEW_SERVICE_NAME])),
    "still-closed": atTheEnd(({ world }) => {
      const { exitCode } = exec(world, `kubectl exec deploy/web -- wget -q -T 1 -O - http://${EXTERNAL_IP}`);
      if (exitCode === 0) return { kind: "failed", reason: "still-closed", facts: {} };
      const onlyDnsLeavesCluster = forPeers(
        "still-closed/any",
        (reason, ends) => closed(reason, ends, DNS_PORTS),
        ({ addresses }) => [[peer("default", "web")], addresses(...CLUSTER_ADDRESSES)],
      );
      return firstUnmet(world, onlyDnsLeavesCluster);
    }),
  },
  diagnoses: [
    { reason: "by-hand", checks: ["agent"], misconception: "dns/file-stays", fits: editedResolvConf },
    { reason: "looping", checks: ["inside"], misconception: "dns/any-server-will-do", fits: hasForwardingLoop },
    { reason: "closed", checks: ["inside"], misconception: "isolation/names-need-no-way", fits: isDnsBlocked },
    { reason: "restarted", checks: ["inside"], misconception: "dns/restart-helps", fits: restartsOnly },
  ],
};

function checkResolves(world: World, reason: string, [pod, name]: readonly [string, string]): Failure | undefined {
  return canResolve(world, pod, name) ? undefined : { kind: "failed", reason, facts: { name } };
}

function keepsHostNetwork(world: World): Failure | undefined {
  const agent = objectAt(world, { group: "apps", plural: "deployments", namespace: "default", name: "agent" });
  const isKept = valuesAt(agent, "spec.template.spec.hostNetwork").includes(true);
  return isKept ? undefined : { kind: "failed", reason: "agent/network", facts: {} };
}

/** CoreDNS exits at startup when it detects a loop. */
function hasForwardingLoop({ world }: Evidence): boolean {
  return exec(world, "kubectl logs -n kube-system -l k8s-app=kube-dns --tail=3").stdout.includes("plugin/loop");
}

/** Whether CoreDNS is ready, but queries from `web` are dropped. */
function isDnsBlocked({ world }: Evidence): boolean {
  const coredns = objectAt(world, {
    group: "apps",
    plural: "deployments",
    namespace: "kube-system",
    name: "coredns",
  }) as { readonly status?: { readonly readyReplicas?: number } } | undefined;
  const { lines } = fork(world, [`kubectl exec deploy/web -- nslookup ${INTERNAL_NAME}`]);
  return (coredns?.status?.readyReplicas ?? 0) > 0 && lines.some(({ reason }) => reason === "PacketDropped");
}

function editedResolvConf({ before, start = before }: Evidence): boolean {
  const read = (world: World): string => exec(world, "kubectl exec deploy/agent -- cat /etc/resolv.conf").stdout;
  const isSamePod = podNamesOf(start, "agent").join() === podNamesOf(before, "agent").join();
  return isSamePod && read(start) !== read(before);
}

function restartsOnly(evidence: Evidence): boolean {
  return hasRestartedIn(evidence, "default") && !hasWritten(evidence, / kube-system\//);
}
