import { exec } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { afterCommands, nodeOf, podManifest, printedBy, applyAndWait, worldOf } from "../../authoring/small-world.ts";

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

export const experiments: Experiments = {
  "isolation-shared-role": deleteSharedRole,
  "isolation-plain-pod": podWithoutRequests,
  "isolation-selector": guestOnLabeledNode,
  "isolation-crossing": namespacesAcrossNodes,
};
