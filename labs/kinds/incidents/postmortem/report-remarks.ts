// Whether the report of a ticket was right. The objects at fault in an ordinary cause follow from its commands.
import { exec, record, trace, type TraceLine, type World } from "@workbook/engine";
import { isDirectEffect } from "../causal-chain.ts";
import type { Incident } from "../incident.ts";
import type { Named } from "../team/read-report.ts";
import { nameOf, namedBy, type ReadReport, readReport, reportTextIn } from "../team/report.ts";

export interface JudgedReport extends ReadReport {
  /** One of the objects at fault. */
  readonly expected: string;
}

/** Undefined if the learner made no report. */
export function judgedReport(incident: Incident, [start, end]: readonly [World, World]): JudgedReport | undefined {
  if (reportTextIn(end) === "") return undefined;
  const atFault = objectsAtFault(incident, start);
  const report = readReport(incident.application, atFault, [start, end]);
  return report && { ...report, expected: atFault.slice(0, 1).map(nameOf).join() };
}

/** What a cause changed, on a node too, and what its repair corrects. A restart corrects nothing. */
export function objectsAtFault({ causes, changes }: Incident, start: World): readonly Named[] {
  const times = record(start).inputs.flatMap(({ kind, at }) => (kind === "command" ? [at] : []));
  return causes.flatMap(({ culprits, atFault = culprits, number, change, solution, manualSolution = solution }) => {
    if (atFault !== undefined) return atFault.map(namedBy);
    const { index = 0 } = changes.find(({ role, cause }) => role === "cause" && cause === number) ?? {};
    const [from = 0, to = 0] = times.slice(index);
    const repaired = manualSolution
      .filter((line) => !/rollout restart|delete pods? /.test(line))
      .reduce((world, line) => exec(world, line).world, start);
    const commands = change.join("\n");
    return [
      ...[...commands.matchAll(/\bssh (\S+)/g)].map(([, name = ""]) => ({ kind: "Node", name })),
      ...[...commands.matchAll(/manifests\/([\w-]+)\.yaml/g)].flatMap(([, name = ""]) => [
        { kind: "Pod", name },
        { kind: "Pod", name: `${name}-control-plane` },
      ]),
      ...writtenIn(trace(start).filter(({ at }) => from <= at && at <= to)),
      ...writtenIn(trace(repaired, start.simulation.trace?.line.id)),
    ];
  });
}

function writtenIn(lines: readonly TraceLine[]): readonly Named[] {
  return lines
    .filter((line) => line.cause === 0 && line.reason.startsWith("Object") && isDirectEffect(line))
    .flatMap(({ object }) => object ?? []);
}
