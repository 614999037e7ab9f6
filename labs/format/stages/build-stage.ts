// Makes a lab from a stage of a project. Each schedule plays one bad day, and only that day's checks look at it.
import type { Check, Drawn, Lab, Play } from "../../model/lab.ts";
import type { LabCode } from "../../model/lab-code.ts";
import { applyLineOf, DAY, isBelow } from "../../model/project.ts";
import { buildLab, type LabDefinition } from "../build.ts";
import { checkOf } from "../checks.ts";
import { omitUndefined } from "../omit-undefined.ts";
import { withLimits } from "../pictures/with-limits.ts";
import { scenarioOf } from "../scenario.ts";
import { daysToPlay, specOfDay, type StageDefinition } from "./stage-definition.ts";
import { yearPlanOf } from "./year-plan.ts";

/** `loadCode` gives the `checks.ts` of a stage by the name of its directory. */
export function buildStage(
  definition: LabDefinition,
  stage: StageDefinition,
  loadCode: (name: string) => LabCode = () => ({}),
): Lab {
  const { id, spec, start } = definition;
  const { names, definedIn, pictures, days: _days, ...place } = stage;
  const name = names.at(-1) ?? "";
  const codes = names.map(loadCode);
  const codeOf = (stageName: string): LabCode => codes[names.indexOf(stageName)] ?? {};
  const editable = Object.keys(start)
    .filter((path) => isBelow(stage.directories, path))
    .toSorted();
  const ownChecks = spec.checks.filter((check) => definedIn[check.id] === name);
  const apply = (spec.apply ?? stage.directories).map((line) =>
    stage.directories.includes(line) ? applyLineOf(line) : line,
  );
  const lab = buildLab({ ...definition, spec: { ...spec, editable, apply, checks: ownChecks } }, codeOf(name));
  const days = daysToPlay(spec, stage).map((day) => {
    const daySpec = specOfDay(spec, day);
    // The faults in a stage's code belong to the bad day at the top level of its lab.yaml.
    return { id: day.id, spec: daySpec, play: scenarioOf(daySpec, day.id === day.definedIn ? codeOf(day.id) : {}) };
  });
  const checks = spec.checks.map((check) => {
    const index = days.findIndex((day) => day.id === check.day);
    const context = { id, spec: days[index]?.spec ?? spec, code: codeOf(definedIn[check.id] ?? name) };
    return onDay(checkOf(context, check), index);
  });
  const playOf = (drawn: Drawn): Play => days[drawn[DAY] ?? 0]?.play ?? lab.play;
  return {
    ...lab,
    stage: { ...place, ...omitUndefined({ year: yearPlanOf(spec, stage) }) },
    checks,
    projectPictures: pictures.map((picture) => codes.reduceRight(withLimits, picture)),
    ...(typeof spec.picture === "object" && { picture: codes.reduceRight(withLimits, spec.picture) }),
    simulatedOnly: lab.simulatedOnly ?? "whole-cluster",
    diagnoses: [...lab.diagnoses, ...codes.slice(0, -1).flatMap((code) => code.diagnoses ?? [])],
    dangers: (world) => codes.flatMap((code) => code.dangers?.(world) ?? []),
    prepare: () => codes.forEach((code) => code.prepare?.()),
    ...omitUndefined({ testDays: codes.findLast((code) => code.testDays !== undefined)?.testDays }),
    play: {
      ...lab.play,
      isWarm: codes.findLast((code) => code.isSettled !== undefined)?.isSettled ?? lab.play.isWarm,
      parameters: Object.fromEntries(days.flatMap(({ play }) => Object.entries(play.parameters))),
      moves: (drawn, world) => playOf(drawn).moves(drawn, world),
      lengthMillis: (drawn) => playOf(drawn).lengthMillis(drawn),
      schedules: days.reduce((sum, { play }) => sum + play.schedules, 0),
      days: days.map((day) => ({
        id: day.id,
        schedules: day.play.schedules,
        parameters: Object.keys(day.play.parameters),
        checks: day.spec.checks.map((check) => check.id),
      })),
    },
  };
}

/** On any other day the check passes at once, so that it does not prolong the run. */
function onDay(check: Check, index: number): Check {
  return {
    ...check,
    judge: (evidence) => ((evidence.drawn[DAY] ?? 0) === index ? check.judge(evidence) : { kind: "passed" }),
  };
}
