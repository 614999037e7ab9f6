// The mistakes in a stage's `lab.yaml`. Each inherited bad day is validated again, because the stage's cluster and
// traffic may differ from those that it was written for.
import { SAVED } from "../../model/project.ts";
import { type Inherited, nameOf, topLevelDay } from "../stages/inherit.ts";
import type { LabFieldError, LabSource, YamlFieldPath } from "../source.ts";
import type { DaySpec, LabSpec } from "../spec.ts";
import { daysToPlay, type DefinedDay, specOfDay } from "../stages/stage-definition.ts";
import { labFormatText } from "../text/catalog.ts";
import { validateLabSpec } from "./validate.ts";
import { errorIf, requireOneOf } from "../yaml-file.ts";

export interface StageContext extends Inherited {
  readonly source: LabSource;
  readonly own: LabSpec;
  readonly previous: Inherited | undefined;
  readonly hasCode: boolean;
}

export function validateStage(context: StageContext): readonly LabFieldError[] {
  const errors = [...validateFields(context), ...validateChecks(context), ...validateDays(context)];
  if (errors.length > 0) return errors;
  const days = daysToPlay(context.spec, context.stage);
  return [...validateSettings(context), ...days.flatMap((day) => validateRun(context, day))];
}

/** The fields that only a stage has, in a lab that is none. */
export function refuseStageFields(spec: LabSpec): readonly LabFieldError[] {
  const paths: readonly YamlFieldPath[] = [
    ...["days", "amends", "retires", "checkpoint", "whenPaged", "cleanUp", "year"]
      .filter((field) => field in spec)
      .map((field) => [field]),
    ...spec.checks.flatMap((check, index) => ("day" in check ? [["checks", index, "day"]] : [])),
  ];
  return paths.map((path) => ({ path, message: labFormatText.needsStage() }));
}

function validateFields({ own, spec, previous }: StageContext): readonly LabFieldError[] {
  const present = (...fields: readonly string[]): readonly string[] => fields.filter((field) => field in own);
  const lost = previous?.stage.directories.find((directory) => spec.editable?.includes(directory) !== true);
  return [
    ...errorIf(own.answer !== "files", ["answer"], labFormatText.stageNeedsFiles()),
    ...errorIf(spec.editable === undefined, ["answer"], labFormatText.needsEditable()),
    ...(own.editable ?? []).flatMap((entry, index) =>
      errorIf(!/^[a-z][a-z0-9-]*\/$/.test(entry) || entry === SAVED, ["editable", index], labFormatText.notDirectory()),
    ),
    ...errorIf(lost !== undefined, ["editable"], labFormatText.directoryLost({ directory: String(lost) })),
    ...present("predictions", "runs", "foundInCluster", "files", "mustKeep", "replies", "level").map((field) => ({
      path: [field],
      message: labFormatText.notInStage(),
    })),
    ...(previous === undefined ? present("amends", "retires", "checkpoint") : []).map((field) => ({
      path: [field],
      message: labFormatText.needsField({ field: "continues" }),
    })),
  ];
}

function validateChecks({ own, previous, stage }: StageContext): readonly LabFieldError[] {
  const { checks, amends = [], retires = [] } = own;
  const earlier = previous?.spec.checks.map(({ id }) => id) ?? [];
  const earlierDays = previous?.stage.days.map(({ id }) => id) ?? [];
  const ids = checks.map(({ id }) => id);
  const days = stage.days.map(({ id }) => id);
  const isGoal = checks.some(({ id, guard, scope }) => !earlier.includes(id) && guard !== true && scope !== true);
  return [
    ...retires.flatMap((id, index) => requireOneOf(["retires", index], id, earlier)),
    ...amends.flatMap((id, index) => [
      ...requireOneOf(["amends", index], id, [...new Set([...earlier, ...earlierDays])]),
      ...errorIf(
        !ids.includes(id) && !Object.hasOwn(own.days ?? {}, id),
        ["amends", index],
        labFormatText.notAmended({ id }),
      ),
    ]),
    ...checks.flatMap(({ id, day }, index) => [
      ...errorIf(ids.indexOf(id) < index, ["checks", index, "id"], labFormatText.usedTwice({ name: id })),
      ...errorIf(Object.hasOwn(stage.retiredIn, id), ["checks", index, "id"], labFormatText.retired({ id })),
      ...errorIf(
        earlier.includes(id) && !amends.includes(id),
        ["checks", index, "id"],
        labFormatText.needsAmends({ id }),
      ),
      ...requireOneOf(["checks", index, "day"], day, days),
    ]),
    ...errorIf(!isGoal, ["checks"], labFormatText.needsNewGoal()),
  ];
}

function validateDays({ source, own, spec, previous, stage }: StageContext): readonly LabFieldError[] {
  const name = nameOf(source);
  const isUsed = (id: string): boolean => spec.checks.some(({ day }) => day === id);
  const isEarlier = (id: string): boolean => previous?.stage.days.some((day) => day.id === id) === true;
  const [field] = Object.keys(topLevelDay(own));
  const namesIn = ({ faults = [], parameters = {} }: DaySpec): readonly string[] => [
    ...faults.flatMap(({ id }) => id ?? []),
    ...Object.keys(parameters),
  ];
  const repeated = stage.days.flatMap((day, index) =>
    namesIn(day)
      .filter((id) => stage.days.slice(0, index).some((other) => namesIn(other).includes(id)))
      .map((id) => {
        const fault = day.faults?.findIndex((candidate) => candidate.id === id) ?? -1;
        const path = [...pathOfDay(name, day), ...(fault < 0 ? ["parameters", id] : ["faults", fault, "id"])];
        return { path, message: labFormatText.inAnotherDay({ id }) };
      }),
  );
  return [
    ...errorIf(isEarlier(name), ["continues"], labFormatText.nameOfDay({ name })),
    ...errorIf(field !== undefined && !isUsed(name), [field ?? ""], labFormatText.topLevelDayUnused()),
    ...Object.keys(own.days ?? {}).flatMap((id) => [
      ...errorIf(id === name, ["days", id], labFormatText.nameOfDay({ name })),
      ...errorIf(isEarlier(id) && own.amends?.includes(id) !== true, ["days", id], labFormatText.needsAmends({ id })),
      ...errorIf(!isUsed(id), ["days", id], labFormatText.dayUnused({ id })),
    ]),
    ...repeated,
  ];
}

function pathOfDay(stage: string, { id }: DefinedDay): YamlFieldPath {
  return id === stage ? [] : ["days", id];
}

const RUN_FIELDS: readonly unknown[] = ["faults", "traffic", "customers", "schedules", "parameters"];

/** Whether an error of `validateLabSpec` is about a day or one of its checks. One without a path asks for a duration. */
function isAboutRun({ path }: LabFieldError): boolean {
  return path.length === 0 || RUN_FIELDS.includes(path[0]) || (path[0] === "checks" && path.length > 1);
}

/** An error in something that an earlier stage wrote has no line in this file. */
function inheritedError(what: string, { message }: LabFieldError): LabFieldError {
  return { path: ["continues"], message: labFormatText.noLongerFits({ what, message }) };
}

function validateSettings({ own, spec, stage }: StageContext): readonly LabFieldError[] {
  const traffic = [spec, ...stage.days].flatMap((day) => day.traffic ?? []);
  const checks = spec.checks.map(({ id }) => ({ id, code: true }));
  return validateLabSpec({ ...spec, editable: [], traffic, checks }, { files: [], hasCode: true })
    .filter((error) => !isAboutRun(error))
    .map((error) => {
      const [field = "", index] = error.path;
      const isOwn = field === "diagnoses" ? Number(index) < (own.diagnoses?.length ?? 0) : field in own;
      return isOwn ? error : inheritedError(String(field), error);
    });
}

function validateRun({ source, own, spec, hasCode }: StageContext, day: DefinedDay): readonly LabFieldError[] {
  const name = nameOf(source);
  const run = { ...specOfDay(spec, day), editable: [], diagnoses: [], picture: "none" } as const;
  const isOwnDay = day.definedIn === name;
  const usesCode = (isOwnDay && "parameters" in day) || own.checks.some((check) => check.code === true);
  return validateLabSpec(run, { files: [], hasCode: hasCode || !usesCode })
    .filter(isAboutRun)
    .map((error) => {
      const [field, index, ...rest] = error.path;
      if (field === "checks") {
        const id = run.checks[Number(index)]?.id ?? "";
        const ownIndex = own.checks.findIndex((check) => check.id === id);
        return ownIndex < 0 ? inheritedError(id, error) : { ...error, path: ["checks", ownIndex, ...rest] };
      }
      if ((field === "traffic" || field === "customers") && day[field] === undefined)
        return field in own ? error : inheritedError(field, error);
      return isOwnDay ? { ...error, path: [...pathOfDay(name, day), ...error.path] } : inheritedError(day.id, error);
    });
}
