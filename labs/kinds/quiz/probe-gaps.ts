// An exec probe leaves no gap in the trace, so the judge runs its command once more, in a copy of the cluster.
import { type NotSimulated, notSimulatedSince, objectsIn, type World } from "@workbook/engine";
import { typeCommand } from "./typed-command.ts";

const PROBES = ["startupProbe", "readinessProbe", "livenessProbe"] as const;

interface Probe {
  readonly exec?: { readonly command: readonly string[] };
}

interface ProbedContainer extends Partial<Record<(typeof PROBES)[number], Probe>> {
  readonly name: string;
}

interface ProbedPod {
  readonly metadata: Partial<Record<"name" | "namespace", string>>;
  readonly spec?: Partial<Record<"containers" | "initContainers", readonly ProbedContainer[]>>;
}

/** What is not simulated in the exec probes that were added between two states of a cluster. */
export function probeGapsSince(start: World, end: World): readonly NotSimulated[] {
  const known = probeLinesOf(start);
  return [...probeLinesOf(end)]
    .filter(([command]) => !known.has(command))
    .flatMap(([, line]) => notSimulatedSince(end, typeCommand(end, line).world));
}

/** For each distinct command, a line that runs it in one of its containers. */
function probeLinesOf(world: World): ReadonlyMap<string, string> {
  const pods = objectsIn(world, { plural: "pods" }) as readonly ProbedPod[];
  const lines = new Map<string, string>();
  for (const { metadata, spec } of pods) {
    for (const container of [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]) {
      const target = `-n ${metadata.namespace} ${metadata.name} -c ${container.name}`;
      for (const command of commandsOf(container)) lines.set(command, `kubectl exec ${target} -- ${command}`);
    }
  }
  return lines;
}

function commandsOf(container: ProbedContainer): readonly string[] {
  return PROBES.flatMap((probe) => container[probe]?.exec?.command.map(quoteWord).join(" ") ?? []);
}

function quoteWord(word: string): string {
  return `'${word.replaceAll("'", `'"'"'`)}'`;
}
