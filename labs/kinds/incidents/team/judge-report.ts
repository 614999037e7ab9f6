// The grade of a ticket that needs a report and no repair: a false alarm, or another team's fault.
import { machineChanges, type World } from "@workbook/engine";
import type { Failure } from "../../../model/lab.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import type { Application } from "../application.ts";
import type { Examination } from "../measures/measure.ts";
import { configurationOf, keepsFields } from "../postmortem/configuration.ts";
import { podsOf } from "../workloads.ts";
import { namedBy, readReport } from "./report.ts";

interface Case {
  readonly application: Application;
  readonly atFault: readonly string[];
  readonly start: World;
  readonly end: World;
  readonly service: Examination;
}

/** The application itself writes there. */
const VOLUMES = "/var/local-path-provisioner/";

export function judgeReport({ application, atFault, start, end, service }: Case): Failure | undefined {
  const change = findChange(application, [start, service.world]);
  if (change !== undefined) return failure("changed", change);
  const report = readReport(application, atFault.map(namedBy), [start, end]);
  // Another team's outage gets the message of any other, so that asking for the grade does not show whose it is.
  if (report === undefined)
    return service.problem === undefined
      ? failure("unanswered", phrase("no-report-sent"))
      : failure("restored", service.problem);
  const { object: name, value } = report;
  if (!report.isRightObject)
    return failure(
      "wrong-object",
      name === undefined ? phrase("report-names-nothing") : phrase("report-names", { name }),
    );
  if (report.isRightValue) return undefined;
  if (value === undefined) return failure("wrong-value", phrase("report-has-no-value"));
  return failure("wrong-value", phrase(report.isOtherMeasure ? "report-other-measure" : "report-has-value", { value }));
}

/** Pods and Jobs for debugging are no change, and neither is a new object outside the application's namespaces. */
function findChange(application: Application, [start, end]: readonly [World, World]): Fact | undefined {
  const [before, after] = [configurationOf(start), configurationOf(end)];
  const isSame = (key: string): boolean =>
    keepsFields(before.get(key), after.get(key)) && keepsFields(after.get(key), before.get(key));
  const own = [...after].filter(([, { object }]) => application.namespaces.includes(object.metadata.namespace ?? ""));
  const [name] = [
    ...[...before, ...own].map(([key]) => key).filter((key) => !isSame(key)),
    ...machineChanges(start, end)
      .filter((file) => !file.name.startsWith(VOLUMES))
      .map(({ node, name: file }) => `${node}:${file}`),
  ];
  if (name !== undefined) return phrase("object-changed", { name });
  const remaining = new Set(podsOf(end, application).map(({ metadata }) => metadata.uid));
  const replaced = podsOf(start, application).find(({ metadata }) => !remaining.has(metadata.uid));
  return replaced && phrase("pods-replaced", { name: replaced.metadata.labels?.["app"] ?? "" });
}

function failure(reason: string, found: Fact): Failure {
  return { kind: "failed", reason, facts: { found } };
}
