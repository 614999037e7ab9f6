// Searches that try one candidate after another: a resolver's search list, and a node's rules for Services.
import { exec } from "@workbook/engine";
import type { RecordedRun } from "../contract.ts";
import { listObjects } from "../reading/lookup.ts";
import { podAt, podsBehind } from "./objects.ts";
import { openingsOf } from "./packets.ts";
import type { Attempt } from "./trip.ts";

/** The queries for the name at the end of the last command, followed by the candidates that were not needed. */
export function searchAttempts(run: RecordedRun): readonly Attempt[] {
  const { world, commands } = run.execution;
  const openings = openingsOf(run);
  const client = podAt(world, openings[0]?.source ?? "");
  if (client === undefined) return [];
  const { name = "", namespace = "" } = client.metadata;
  const written = commands.at(-1)?.line.split(" ").at(-1) ?? "";
  const config = exec(world, `kubectl exec ${name} -n ${namespace} -- cat /etc/resolv.conf`).stdout;
  const suffixes = /^search (.*)/m.exec(config)?.[1]?.split(" ") ?? [];
  const checks = [{ id: "dns", rule: [/ndots:(\d+)/.exec(config)?.[1] ?? "1"], reads: written }];
  const sent = openings.flatMap(({ query, source, reply = "" }): readonly Attempt[] => {
    if (query === undefined || source !== client.status?.podIP) return [];
    const address = / A ([\d.]+)/.exec(reply)?.[1];
    const response = address ?? /NXDomain|ServFail/.exec(reply)?.[0].toUpperCase();
    return [{ subject: query, from: { name }, checks, response, refusedBy: address === undefined ? "dns" : undefined }];
  });
  const candidates = written.endsWith(".") ? [] : [...suffixes.map((suffix) => `${written}.${suffix}`), written];
  const unsent = candidates.filter((candidate) => !sent.some(({ subject }) => subject === candidate));
  return [...sent, ...unsent.map((subject) => ({ subject, checks, isUnsent: true }))];
}

/** What the first node searches to find a Service, and where the run's connections to that Service ended up. */
export function serviceAttempts(run: RecordedRun): readonly Attempt[] {
  const { world } = run.execution;
  const openings = openingsOf(run);
  const services = listObjects(world, "services");
  const service = services.find(({ spec }) => spec?.clusterIP === openings[0]?.called);
  if (service === undefined) return [];
  const subject = service.metadata.name ?? "";
  const node = world.topology.nodes[0]?.name ?? "";
  const chain = exec(world, `ssh ${node} iptables -t nat -S KUBE-SERVICES`).stdout;
  const rules = [...chain.matchAll(/--comment "[\w-]+\/([\w-]+)\S* cluster IP/g)].map(([, name = ""]) => name);
  const checks = rules.includes(subject)
    ? rules.slice(0, rules.indexOf(subject) + 1).map((name) => ({ id: "rule", rule: [name] }))
    : [{ id: "table", rule: services.map(({ metadata }) => metadata.name ?? "") }];
  const pods = podsBehind(world, service).map(({ metadata, status }) => ({
    name: metadata.name ?? "",
    connections: openings.filter(({ destination }) => destination === status?.podIP).length,
  }));
  const isInTurn = openings.every(
    ({ destination }, index) => destination === openings[index % pods.length]?.destination,
  );
  return [{ subject, from: { name: node }, checks, pods, isInTurn }];
}
