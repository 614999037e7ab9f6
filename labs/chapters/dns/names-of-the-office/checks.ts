import { objectAt, upstreamsOf, type World } from "@workbook/engine";
import { observe, stop } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { firstOf } from "../../../checks/network/connections.ts";
import { type Condition, firstUnmet, valuesAt } from "../../../checks/goals.ts";
import type { Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { podAt } from "../../../authoring/small-world.ts";
import { canResolve } from "../look-up.ts";
import { type Fact, joinFacts, phrase } from "../../../model/phrase.ts";

const OFFICE_SERVER = "10.9.9.9";

const INTERNAL_NAME = "kubernetes.default.svc.cluster.local";

const RUNS: readonly Run[] = [
  {
    steps: [
      stop("control-plane/kube-apiserver", "control-plane/coredns"),
      { kind: "restart", process: "control-plane/coredns" },
      `ssh worker-1 'crictl exec $(crictl ps --name client -q) nslookup ${INTERNAL_NAME}'`,
      observe("source", ({ stdout }) => (stdout.includes("10.96.0.1\n") ? "etcd" : "api-server")),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => podAt(world, "client").status?.phase === "Running",
  checks: {
    office: atTheEnd(
      ({ world }) =>
        checkResolves(world, "office", "git.corp.local") ??
        checkResolves(world, "office", "wiki.corp.local") ??
        firstUnmet(world, forwardsCorrectly("office/all", true)),
    ),
    cluster: atTheEnd(({ world }) => checkResolves(world, "cluster", INTERNAL_NAME)),
    internet: atTheEnd(
      ({ world }) =>
        checkResolves(world, "internet", "www.example.com") ??
        firstUnmet(world, forwardsCorrectly("internet/office", false)),
    ),
  },
  runs: RUNS,
};

/** Tests a name in every zone that the Corefile mentions: those of the office go only to its server, and the others never do. */
function forwardsCorrectly(reason: string, isOffice: boolean): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const configMap = objectAt(world, { plural: "configmaps", namespace: "kube-system", name: "coredns" });
    const corefile = valuesAt(configMap, "data.Corefile").join("");
    const zones = ["corp.local", "example.org", ...(corefile.toLowerCase().match(/\w[\w-]*(?:\.[\w-]+)*/g) ?? [])];
    const names = [...new Set(zones)].map((zone) => `host.${zone}`);
    // Without the policy, the fallback servers are listed too.
    const effectiveCorefile = isOffice ? corefile : corefile.replaceAll(/policy\s+sequential/g, "policy random");
    return firstOf(
      names.filter((name) => name.endsWith(".corp.local") === isOffice),
      (name) => {
        const servers = upstreamsOf(effectiveCorefile, name);
        const isRight = isOffice ? [...new Set(servers)].join("") === OFFICE_SERVER : !servers.includes(OFFICE_SERVER);
        const serverList = servers.length === 0 ? phrase("no-server") : joinFacts("either", servers);
        return isRight ? undefined : phrase("goes-to", { name, servers: serverList });
      },
    );
  };
  return { reason, inWorld };
}

function checkResolves(world: World, reason: string, name: string): Failure | undefined {
  return canResolve(world, "client", name) ? undefined : { kind: "failed", reason, facts: { name } };
}
