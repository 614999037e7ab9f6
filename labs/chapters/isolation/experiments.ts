import { advance, exec, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import {
  afterCommands,
  withManifest,
  nodeOf,
  podManifest,
  printedBy,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const NODES = [{ name: "worker-1" }, { name: "worker-2" }];

const TWO_TEAMS = `apiVersion: v1
kind: Namespace
metadata: { name: red }
---
apiVersion: v1
kind: Namespace
metadata: { name: blue }
`;
const APPS = [
  "kubectl run client --image=curlimages/curl:8.16.0 -n red --command -- sleep 100000",
  "kubectl run web --image=nginx:1.27 -n blue --port=80 --expose",
];

/** A client in red and a server in blue. */
function twoTeams(): World {
  return advance(afterCommands(withManifest(worldOf(NODES, { policies: "enforced" }), TWO_TEAMS), ...APPS), {
    for: 10 * SECOND,
  });
}

function policy(namespace: string, name: string, spec: string): string {
  return `---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ${name}, namespace: ${namespace} }
spec: { podSelector: {}, ${spec} }
`;
}

const DENY_INGRESS = policy("blue", "closed", "policyTypes: [Ingress]");

/** Resolves the other team's Service while a policy blocks access to it. */
function resolveAcrossPolicy(): string {
  const world = applyAndWait(twoTeams(), DENY_INGRESS);
  const { stdout } = exec(world, "kubectl exec client -n red -- nslookup web.blue.svc.cluster.local");
  return stdout.includes("NXDOMAIN") ? "hidden" : "found";
}

const ROLE = `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: team }
rules: [{ apiGroups: [""], resources: [pods], verbs: [list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: team, namespace: blue }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: team }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: ben }]
`;

/** Deletes a ClusterRole that the other team's RoleBinding refers to. */
function deleteSharedRole(): string {
  const world = afterCommands(applyAndWait(worldOf(NODES), TWO_TEAMS + ROLE), "kubectl delete clusterrole team");
  return printedBy(world, "kubectl auth can-i list pods -n blue --as=ben") === "yes" ? "keeps" : "loses";
}

const QUOTA = `apiVersion: v1
kind: ResourceQuota
metadata: { name: share }
spec: { hard: { requests.cpu: "4" } }
`;

function podWithoutRequests(): string {
  return exec(applyAndWait(worldOf(NODES), QUOTA), "kubectl run plain --image=nginx:1.27").exitCode === 0
    ? "starts"
    : "refused";
}

/** An immediate "forbidden" means that the API server enforces the quota, not the scheduler. */
function quotaEnforcer(): string {
  const { stderr } = exec(applyAndWait(worldOf(NODES), QUOTA), "kubectl run plain --image=nginx:1.27");
  return stderr.includes("forbidden") ? "api-server" : "scheduler";
}

/** Labels one node for a team and cordons the other, then creates a Pod without a nodeSelector. */
function guestOnLabeledNode(): string {
  const world = afterCommands(worldOf(NODES), "kubectl label node worker-1 team=red", "kubectl cordon worker-2");
  return nodeOf(applyAndWait(world, podManifest("guest")), "guest") === "worker-1" ? "runs" : "waits";
}

/** A namespace with Pods on two nodes, and a node with Pods of two namespaces: neither level lies within the other. */
function namespacesAcrossNodes(): string {
  const pods = ["near", "far"].map((name, index) => podManifest(name, `  nodeName: worker-${index + 1}\n`));
  const guest = podManifest("guest", "  nodeName: worker-1\n").replace(
    "{ name: guest,",
    "{ name: guest, namespace: kube-public,",
  );
  const world = applyAndWait(worldOf(NODES), [...pods, guest].join("---\n"));
  const placements = printedBy(
    world,
    "kubectl get pods -A --no-headers -o custom-columns=A:.metadata.namespace,B:.spec.nodeName",
  );
  const [first = "", second = "", third = ""] = placements.split("\n").map((line) => line.split(/\s+/).join(" "));
  return first !== second && third === "kube-public worker-1" ? "cross" : "nested";
}

/** Crashes the kernel of a node that runs both teams' Pods. */
function kernelPanic(): string {
  const world = applyAndWait(
    worldOf(NODES.slice(0, 1)),
    podManifest("red") + "---\n" + podManifest("blue"),
    5 * SECOND,
  );
  const crashed = afterCommands(world, "ssh worker-1 'echo c > /proc/sysrq-trigger'");
  return exec(crashed, "kubectl exec blue -- true").exitCode === 0 ? "one" : "all";
}

export const experiments: Experiments = {
  "isolation-foreign-name": resolveAcrossPolicy,
  "isolation-shared-role": deleteSharedRole,
  "isolation-plain-pod": podWithoutRequests,
  "isolation-guard-of-quota": quotaEnforcer,
  "isolation-selector": guestOnLabeledNode,
  "isolation-crossing": namespacesAcrossNodes,
  "isolation-crash": kernelPanic,
};
