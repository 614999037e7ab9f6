import { exec } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";
import { listObjects } from "../../reading/lookup.ts";
import { podsBehind } from "./objects.ts";
import { openingsOf } from "./packets.ts";
import type { Attempt } from "./trip.ts";

/** What the first node searches to find a Service, and where the run's connections to that Service ended up. */
export function serviceAttempts(run: RecordedRun): readonly Attempt[] {
  const { world } = run.execution;
  const openings = openingsOf(run);
  const services = listObjects(world, "services");
  const service = services.find(({ spec }) => spec?.clusterIP === openings[0]?.called);
  if (service === undefined) return [];
  const subject = service.metadata.name;
  const node = world.topology.nodes[0]?.name ?? "";
  const chain = exec(world, `ssh ${node} iptables -t nat -S KUBE-SERVICES`).stdout;
  const rules = [...chain.matchAll(/--comment "[\w-]+\/([\w-]+)\S* cluster IP/g)].map(([, name = ""]) => name);
  // In the modes IPVS and nftables, iptables has no rule for a Service.
  const checks = rules.includes(subject)
    ? rules.slice(0, rules.indexOf(subject) + 1).map((name) => ({ id: "rule", rule: [name] }))
    : [{ id: "table", rule: services.map(({ metadata }) => metadata.name) }];
  const pods = podsBehind(world, service).map(({ metadata, status }) => ({
    name: metadata.name,
    connections: openings.filter(({ destination }) => destination === status?.podIP).length,
  }));
  const isInTurn = openings.every(
    ({ destination }, index) => destination === openings[index % pods.length]?.destination,
  );
  return [{ subject, from: { name: node }, checks, pods, isInTurn }];
}
