// Every cause and distraction is tried once, with one application. Each application has a test file, which deploys it only once.
// A past doubles the time of a set-up, so these use the first generation. partial-failures.slow.test.ts has the later causes.
import { expect, test } from "vitest";
import { numberedFiles } from "../../labs/templating/data-files.ts";
import { readApplication } from "../../labs/kinds/incidents/application.ts";
import { type ChangeSpec, readCause, readDistraction } from "../../labs/kinds/incidents/catalog.ts";
import { FIRST_GENERATION } from "../../labs/kinds/incidents/generation.ts";
import { drawPlan, idOfPlan } from "../../labs/kinds/incidents/plan.ts";
import { dataFiles } from "../../src/lab-files/generated.ts";
import { incidentNamed, tryIncident, withoutRestart } from "./incident-trial.ts";

const files = dataFiles("incidents");

function applicationFor(number: number, { needs = [] }: ChangeSpec): number | undefined {
  const fitting = numberedFiles(files, "applications").filter((file) => {
    const { since, roles } = readApplication(files, file);
    return since === undefined && needs.every((role) => roles.includes(role));
  });
  return fitting[number % fitting.length]?.number;
}

export function testCauses(application: number): void {
  const causes = numberedFiles(files, "causes")
    .filter((file) => readCause(files, file).since === undefined)
    .filter((file) => (applicationFor(file.number, readCause(files, file)) ?? application) === application);
  const untried = numberedFiles(files, "distractions").filter(
    (file) => (applicationFor(file.number, readDistraction(files, file)) ?? application) === application,
  );
  const plans = causes.flatMap((cause) => {
    const { touches } = readCause(files, cause);
    const added = untried
      .filter((file) => !readDistraction(files, file).touches.some((part) => touches.includes(part)))
      .slice(0, 2);
    const plan = drawPlan(files, {
      seed: 1,
      level: added.length === 0 ? 1 : 2,
      cause: cause.number,
      application,
      generation: FIRST_GENERATION,
    });
    for (const file of added) untried.splice(untried.indexOf(file), 1);
    return plan === undefined
      ? []
      : [
          {
            name: cause.name,
            plan: { ...plan, distractions: [...new Set([...added, ...plan.distractions])].slice(0, 2) },
          },
        ];
  });
  test("every cause and distraction has an incident", () => {
    expect([plans.length, untried]).toEqual([causes.length, []]);
  });
  test.each(plans)("$name fails untouched, shows its evidence, and passes with its solution", ({ plan }) => {
    const incident = incidentNamed(idOfPlan(files, plan));
    // A fragile application fails only that check. `node test/templating/run.ts` applies it to every cause.
    const needsRestart = incident.symptom === "fragile" || plan === plans[0]?.plan;
    const { tried, problems } = tryIncident(
      incident,
      ({ kind }) => kind === "starter" || kind === "reference",
      needsRestart ? incident : withoutRestart(incident),
    );
    expect(problems).toEqual([]);
    expect(tried.map(({ report }) => report.passed)).toEqual([false, true]);
    expect(tried[0]?.report.findings.filter(({ passed, maxPoints }) => passed && maxPoints > 0)).toEqual([]);
  });
}
