import {
  advance,
  boot,
  type DatabaseSpec,
  exec,
  type Fault,
  inject,
  type Topology,
  type World,
  writeFile,
} from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import { linesSince, MINUTE, printedBy, SECOND } from "../../authoring/small-world.ts";
import { GRADED_CONTROLLERS } from "../../grading/stage.ts";
import { HOME } from "../../scenario/environment.ts";
import {
  bootDataCenters,
  endpointsFlag,
  leaderOf,
  moveLeaderTo,
  acceptsWrites,
  DEFAULT_PLACEMENT,
  withoutDataCenter,
  withoutCity,
  writeMillis,
} from "./data-centers.ts";
import {
  runRunbook,
  CITY_B,
  customerTraffic,
  downSeconds,
  OUTAGE,
  lostSeconds,
  SHOP_DNS_NAME,
  pointDnsAt,
  PROMOTE,
  twoCities,
} from "./drill.ts";
import { runningReplicasIn, HEAL, partitionFor, withShop } from "./stretched-cluster.ts";
import { testElectionTimeout } from "./continents.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

/** Six members run in two data centers, and one data center fails. */
function twoDataCenters(): string {
  return acceptsWrites(withoutDataCenter(bootDataCenters([3, 0, 3]), "centre-3")) ? "taken" : "refused";
}

/** Measures the write latency with the leader in city B. */
function farLeader({ line = 30, disk = 2 }: Values): number {
  const latencies = { lineMillis: Number(line), diskMillis: Number(disk) };
  return writeMillis(moveLeaderTo(bootDataCenters(DEFAULT_PLACEMENT, latencies), "etcd-5"));
}

/** Compares the write latency in city A before and after data center 2 fails. */
function latencyWithoutSecondCenter(): string {
  const world = moveLeaderTo(bootDataCenters(), "etcd-1");
  return writeMillis(withoutDataCenter(world, "centre-2")) > 2 * writeMillis(world) ? "slower" : "as-before";
}

/** Three voters and a learner; two voters die. */
function learner(): string {
  const topology = { nodes: [], controllers: ["service-account"], etcd: { members: 3, spares: ["etcd-4"] } };
  const line = "etcdctl member add etcd-4 --learner --peer-urls=https://192.168.64.204:2380";
  const withLearner = advance(exec(boot(topology, { seed: 4 }), line).world, { for: 15 * SECOND });
  const crashes = ["etcd-2", "etcd-3"].map((host): Fault => ({ kind: "crash-host", host }));
  return acceptsWrites(advance(crashes.reduce(inject, withLearner), { for: 10 * SECOND })) ? "taken" : "refused";
}

/** Partitions the cities while the leader is in the minority. */
function leaderOnTheSmallSide(): string {
  const far = moveLeaderTo(bootDataCenters(), "etcd-5");
  const cuts = [1, 2].map((center): Fault => ({
    kind: "cut-sites",
    id: `cut-${center}`,
    between: [`centre-${center}`, "centre-3"],
  }));
  const cut = advance(cuts.reduce(inject, far), { for: 10 * SECOND });
  return leaderOf(cut) === "etcd-5" ? "leads-on" : "replaced";
}

function electionTimeout(): string {
  return testElectionTimeout(200) === "well" ? "works" : "no-leader";
}

/** Deletes a key and checks whether the distant member still has it. */
function deletedByMistake(): string {
  const written = exec(bootDataCenters(), "etcdctl put precious 1").world;
  const deleted = advance(exec(advance(written, { for: SECOND }), "etcdctl del precious").world, { for: SECOND });
  const has = (member: string): boolean =>
    printedBy(deleted, `etcdctl get precious --consistency=s ${endpointsFlag(member)}`) !== "";
  return has("etcd-5") ? "far-member" : "no-member";
}

/** After city A fails, restores a snapshot as a new one-member cluster in city B. */
function restoreInCityB(): World {
  const CITY_B_ENDPOINT = endpointsFlag("etcd-5");
  const PEER = "https://192.168.64.205:2380";
  const saved = ["put before 1", "snapshot save s.db", "put after 1"].reduce(
    (world, line) => advance(exec(world, `etcdctl ${line} ${CITY_B_ENDPOINT}`).world, { for: SECOND }),
    bootDataCenters(),
  );
  const afterOutage = withoutCity(saved, "a");
  const line = `etcdutl snapshot restore s.db --data-dir new --name etcd-5 --initial-cluster etcd-5=${PEER} --initial-advertise-peer-urls ${PEER}`;
  const start: Fault = { kind: "start-etcd", host: "etcd-5", dataDir: "new" };
  return advance(inject(exec(afterOutage, line).world, start), { for: 20 * SECOND });
}

function afterRestore(): string {
  const world = restoreInCityB();
  const has = (key: string): boolean => printedBy(world, `etcdctl get ${key} ${endpointsFlag("etcd-5")}`) !== "";
  if (!has("before")) return "none";
  return has("after") ? "both" : "only-before";
}

const [ORDERS] = twoCities.databases ?? [];

const SHOP = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 2
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers: [{ name: web, image: "workbook.example/web-app:1.0", ports: [{ containerPort: 8080 }] }]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop }
  ports: [{ port: 80, targetPort: 8080 }]
`;

/** Runs the shop in both cities until it settles. `changes` overrides the DNS names or the databases. */
function withShops(changes: Pick<Topology, "databases" | "names"> = {}): World {
  const minimal = {
    controllers: GRADED_CONTROLLERS,
    heartbeats: "once",
    events: "traced",
    bootstrap: "minimal",
  } as const;
  const up = boot({ ...twoCities, ...minimal, ...changes }, { seed: 4 });
  const withManifest = writeFile(up, `${HOME}shop.yaml`, SHOP);
  const lines = ["kubectl apply -f shop.yaml", `kubectl apply -f shop.yaml --context kubernetes-admin@${CITY_B}`];
  return advance(
    lines.reduce((world, line) => exec(world, line).world, withManifest),
    { for: 20 * SECOND },
  );
}

function withOrders(changes: Partial<DatabaseSpec>): World {
  return withShops({ databases: ORDERS === undefined ? [] : [{ ...ORDERS, ...changes }] });
}

/** Returns the seconds of acknowledged orders that are lost when a lagging replica is promoted. */
function dataLossSeconds({ lag = 8 }: Values): number {
  const world = advance(withOrders({ lagMillis: Number(lag) * SECOND }), { for: MINUTE });
  const afterOutage = advance(inject(world, OUTAGE), { for: MINUTE });
  return lostSeconds(advance(inject(afterOutage, PROMOTE), { for: 10 * SECOND }));
}

function withoutFence(): string {
  return runRunbook(withShops(), ["promote", "switch", "fence"]).splitOrders > 0 ? "both" : "new-one";
}

/** Returns how long a cached DNS answer keeps sending a customer to the failed city. */
function staleDnsSeconds({ ttl = 60 }: Values): number {
  const names = [{ name: SHOP_DNS_NAME, ttlSeconds: Number(ttl) }];
  const serving = advance(inject(withShops({ names }), pointDnsAt()), { for: SECOND });
  const afterOutage = advance([customerTraffic(), OUTAGE].reduce(inject, serving), { for: SECOND / 10 });
  return downSeconds(advance(inject(afterOutage, pointDnsAt(CITY_B)), { for: (Number(ttl) + 10) * SECOND }));
}

/** Heals a partition after ten minutes, by which time city A has replaced the replica in city B. */
function afterPartitionHeals(): string {
  const cut = partitionFor(withShop(1), 10 * MINUTE);
  const healed = advance(inject(cut, HEAL), { for: 2 * MINUTE });
  if (runningReplicasIn(healed, "city-b") === 0) return "old-one-stops";
  return runningReplicasIn(healed, "city-a") === 1 ? "new-one-stops" : "both-stay";
}

/** Cuts the link to a synchronous replica and checks whether orders are still acknowledged. */
function syncReplicaCutOff(): string {
  const cutLink: Fault = { kind: "cut-sites", id: "line", between: ["centre-1", "centre-3"] };
  const cut = advance(inject(withOrders({ mode: "sync", lagMillis: 0 }), cutLink), { for: SECOND });
  const later = advance(cut, { for: 10 * SECOND });
  return linesSince(cut, later).some(({ reason }) => reason === "DatabaseAcknowledged") ? "taken" : "waiting";
}

/** Compares the data loss (RPO) with the downtime (RTO). */
function compareRpoAndRto(): string {
  return dataLossSeconds({ lag: 8 }) === staleDnsSeconds({ ttl: 60 }) ? "same" : "differ";
}

/** Counts the replicas in both cities ten minutes into a partition. `replicas` must be even. */
function totalReplicas({ replicas = 4 }: Values): number {
  const cut = partitionFor(withShop(1, Number(replicas)), 10 * MINUTE);
  return runningReplicasIn(cut, "city-a") + runningReplicasIn(cut, "city-b");
}

/** Whether the leader in city A waits for the member in city B. */
function nearMajority(): string {
  return writeMillis(moveLeaderTo(bootDataCenters(), "etcd-1")) < 10 ? "not-waited-for" : "waited-for";
}

export const experiments: Experiments = {
  "recovery-two-centres": twoDataCenters,
  "recovery-far-leader": farLeader,
  "recovery-spare-centre": latencyWithoutSecondCenter,
  "recovery-learner": learner,
  "recovery-small-side": leaderOnTheSmallSide,
  "recovery-election-timeout": electionTimeout,
  "recovery-deleted": deletedByMistake,
  "recovery-after-restore": afterRestore,
  "recovery-late-orders": dataLossSeconds,
  "recovery-without-fence": withoutFence,
  "recovery-old-answers": staleDnsSeconds,
  "recovery-after-the-cut": afterPartitionHeals,
  "recovery-sync": syncReplicaCutOff,
  "recovery-two-numbers": compareRpoAndRto,
  "recovery-copies": totalReplicas,
  "recovery-near-majority": nearMajority,
};
