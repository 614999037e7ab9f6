import { trace, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { observe, show, succeeded } from "../../../authoring/steps.ts";
import { firstOf, trialsAfter } from "../../../checks/network/connections.ts";
import { firstUnmet } from "../../../checks/goals.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { printedBy } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { setModeCommand } from "../../../chapters/kube-proxy/configuration.ts";
import { phrase } from "../../../model/phrase.ts";

const NODES = ["worker-1", "worker-2"];
const PROXIES = "pods -n kube-system -l k8s-app=kube-proxy";

const SURVIVES_RESTART = trialsAfter(
  `kubectl delete ${PROXIES}`,
  "kubectl create service clusterip unseen --tcp=80 --clusterip=10.96.200.81",
  "sleep 5",
)("nftables/restarted", ({ run }) =>
  firstOf(NODES, (node) =>
    run(`ssh ${node} nft list ruleset`).includes("10.96.200.81") ? undefined : phrase("no-rule", { node }),
  ),
);

const RUNS: readonly Run[] = [
  {
    steps: [
      `kubectl patch service shop --type=merge -p '{"spec":{"proxyMode":"ipvs"}}'`,
      "kubectl get service shop -o yaml | grep proxyMode",
      show("kubectl get configmap kube-proxy -n kube-system -o yaml | grep mode:"),
      observe("place", (observation) => (succeeded(observation) ? "service-field" : "configuration")),
    ],
  },
  {
    steps: [
      setModeCommand("userspace"),
      `kubectl delete ${PROXIES} --field-selector spec.nodeName=worker-1`,
      "sleep 3",
      `kubectl logs -n kube-system $(kubectl get ${PROXIES} --field-selector spec.nodeName=worker-1 -o name)`,
      observe("userspace", ({ stdout }) => (stdout.includes("Invalid value") ? "stops" : "falls-back")),
    ],
  },
];

export const code: LabCode = {
  checks: {
    nftables: atTheEnd(({ world }) => {
      const node = NODES.find((name) => !printedBy(world, `ssh ${name} nft list tables`).includes("kube-proxy"));
      return node === undefined
        ? firstUnmet(world, SURVIVES_RESTART)
        : { kind: "failed", reason: missingRulesReason(world, node), facts: { node } };
    }),
    "one-by-one": atTheEnd(({ world }) => {
      const outages = NODES.map((node) => proxyOutagesOf(world, node));
      if (outages.some((nodeOutages) => nodeOutages.length === 0))
        return { kind: "failed", reason: "one-by-one/never", facts: {} };
      const [first = [], second = []] = outages;
      const overlap = first.some((a) => second.some((b) => a.from < b.to && b.from < a.to));
      return overlap ? { kind: "failed", reason: "one-by-one", facts: {} } : undefined;
    }),
    answers: atTheEnd(({ world }) =>
      NODES.every((node) => exec(world, `ssh ${node} curl -s -m 1 10.96.0.80`).exitCode === 0)
        ? undefined
        : { kind: "failed", reason: "answers", facts: {} },
    ),
  },
  runs: RUNS,
};

function missingRulesReason(world: World, node: string): string {
  if (printedBy(world, `ssh ${node} ipvsadm -Ln`).includes(" rr")) return "nftables/ipvs";
  const file = printedBy(world, "kubectl get configmap kube-proxy -n kube-system -o yaml");
  return /mode: "?nftables/.test(file) ? "nftables/old-process" : "nftables";
}

interface Outage {
  readonly from: number;
  readonly to: number;
}

/** Returns the intervals in which the node had no running kube-proxy. */
function proxyOutagesOf(world: World, node: string): readonly Outage[] {
  const lines = trace(world).filter(({ actor }) => actor === `${node}/kube-proxy`);
  const starts = lines.filter(({ reason }) => reason === "ProcessStarted");
  return lines
    .filter(({ reason }) => reason === "ProcessStopped")
    .map(({ at }) => ({ from: at, to: starts.find((line) => line.at >= at)?.at ?? world.simulation.now }));
}
