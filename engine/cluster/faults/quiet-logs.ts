// Fills the logs for time that is skipped. In a quiet cluster every request goes the same way, so each tier repeats the
// lines with which it last logged a success for that path.
import { dateText } from "../../foundations/formats/date-text.ts";
import { uint32At } from "../../foundations/kernel/prng.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { get, set, values } from "../../foundations/kernel/sorted-map.ts";
import type { World as Simulation } from "../../foundations/kernel/world.ts";
import type { LogLine } from "../../node/container-runtime/cri.ts";
import { type Container, type RuntimeState, sandboxOf, withContainer, withLog } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import { allNodes } from "../boot/clusters.ts";
import type { World } from "../world.ts";

export const FILLED_MILLIS: Millis = 3_600_000;

/** The dates of an access log and of workbook.example/api. */
const DATES = [
  [/(?<=\[)\d\d\/\w{3}\/[\d:]+/, "%d/%b/%Y:%H:%M:%S"],
  [/^[\d-]{10}T[\d:]{8}Z/, "%Y-%m-%dT%TZ"],
] as const;

interface Replica {
  readonly runtime: string;
  readonly container: Container;
  /** The same for the Pods of one ReplicaSet or StatefulSet. */
  readonly tier: string;
}

export function withQuietLogs(world: World, until: Millis): Simulation {
  const { now, epochMillis } = world.simulation;
  const { exchange, paths, ratePerSecond = 1 } = world.topology.customers ?? {};
  const requested = paths ?? (exchange?.kind === "http" ? [exchange.path] : []);
  const period = Math.ceil(1000 / ratePerSecond);
  const count = Math.floor(Math.min(until - now, FILLED_MILLIS) / period);
  const times = Array.from({ length: count }, (_, index) => until - (count - index) * period);
  let { residents } = world.simulation;
  for (const replicas of Map.groupBy(replicasIn(world), ({ tier }) => tier).values()) {
    const successes = requested.map((path) => lastSuccessIn(replicas, path));
    const linesAt = (at: Millis): readonly LogLine[] =>
      (successes[Math.floor(at / period) % successes.length] ?? []).map((line) => redated(line, at, epochMillis));
    for (const [index, { runtime, container }] of replicas.entries()) {
      const resident = get(residents, runtime);
      const lines = times
        .filter((at) => uint32At(container.view.name.length, at) % replicas.length === index)
        .flatMap(linesAt);
      if (resident === undefined || lines.length === 0) continue;
      const state = withContainer(resident.state as RuntimeState, withLog(container, lines));
      residents = set(residents, runtime, { ...resident, state });
    }
  }
  return { ...world.simulation, residents };
}

function replicasIn({ simulation, topology }: World): readonly Replica[] {
  return allNodes(topology).flatMap(({ name }) => {
    const runtime = runtimeOf(name);
    const state = get(simulation.residents, runtime)?.state as RuntimeState | undefined;
    if (state === undefined) return [];
    return values(state.containers)
      .filter(({ main }) => main !== undefined)
      .map((container) => {
        const { namespace, name: pod = "" } = sandboxOf(state, container)?.view ?? {};
        return { runtime, container, tier: `${namespace}/${pod.replace(/-\w+$/, "")}/${container.view.name}` };
      });
  });
}

/** The line of a success, with the others that were logged at that moment. */
function lastSuccessIn(replicas: readonly Replica[], path: string): readonly LogLine[] {
  const isSuccess = ({ text }: LogLine): boolean =>
    text.includes(`"GET ${path} HTTP/1.1" 200 `) || text.endsWith(` GET ${path} 200`);
  const { log = [] } = replicas.find(({ container }) => container.log.some(isSuccess))?.container ?? {};
  const success = log.findLast(isSuccess);
  return log.filter(({ at }) => at === success?.at);
}

function redated(line: LogLine, at: Millis, epochMillis: number): LogLine {
  const [pattern, format] = DATES.find(([date]) => date.test(line.text)) ?? DATES[0];
  return { ...line, at, text: line.text.replace(pattern, dateText(format, epochMillis + at)) };
}
