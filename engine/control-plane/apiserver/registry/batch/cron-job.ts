// After kubernetes v1.36 pkg/registry/batch/cronjob/strategy.go, pkg/apis/batch/v1/defaults.go, pkg/apis/batch/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { byteLength, CRON_JOB_NAME_LENGTH_MAX, lengthProblem } from "../../../../api/names.ts";
import { ageOf } from "../../../../foundations/formats/time.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { workloadNameWarnings } from "../validation/dns-warning.ts";
import { type FieldError, invalid, notSupported, required } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { templateWarnings } from "../pod/warnings.ts";
import { type Errors, requireNonNegative, requireOneOf } from "../validation/rules.ts";
import { withDefaults, withField, withParts } from "../copy-on-write.ts";
import type { Cell, Strategy } from "../strategy.ts";
import { printSelector } from "../template.ts";
import { containersAndImages, selectorCell } from "../workload/workload.ts";
import { scheduleProblem } from "./cron-schedule.ts";
import { defaultJobTemplateSpec } from "./job.ts";
import { sizeWarnings, validateJobBody } from "./job-rules.ts";
import { ruleOfZone } from "../../../../api/time-zones.ts";

type CronJob = DecodedObject<api.CronJob>;
type Spec = Decoded<api.CronJobSpec>;

export const cronJobs: Strategy<CronJob> = kindStrategy<CronJob>({
  place: ["batch", "v1", "cronjobs"],
  generationOf: ["spec"],
  defaults: (job) => withField(job, "spec", defaultSpec(job.spec ?? {})),
  validate: (job) => {
    const errors = [...validateSpec(job.spec ?? {}, undefined)];
    const name = nameOf(job);
    if (byteLength(name) > CRON_JOB_NAME_LENGTH_MAX)
      errors.push(invalid("metadata.name", name, lengthProblem(CRON_JOB_NAME_LENGTH_MAX)));
    return errors;
  },
  validateUpdate: (job, old) => (job.spec === old.spec ? [] : validateSpec(job.spec ?? {}, old.spec)),
  warnings,
  cells,
});

function cells(job: CronJob, now: number): readonly Cell[] {
  const { schedule = "", timeZone = "<none>", suspend, jobTemplate = {} } = job.spec ?? {};
  const { active = [], lastScheduleTime: last } = job.status ?? {};
  return [
    nameOf(job),
    schedule,
    timeZone,
    suspend === undefined ? "<unset>" : suspend ? "True" : "False",
    active.length,
    last === undefined ? "<none>" : ageOf(last, now),
    age(job, now),
    ...containersAndImages(jobTemplate.spec?.template),
    selectorCell(jobTemplate.spec?.selector),
  ];
}

function warnings(job: CronJob, old?: CronJob): readonly string[] {
  const path = "spec.jobTemplate.spec";
  const spec = job.spec?.jobTemplate?.spec;
  const isSpecUnchanged = old !== undefined && old.metadata.generation === job.metadata.generation;
  const keepsZoneInSchedule = old !== undefined && (job.spec?.schedule ?? "").includes("TZ");
  return [
    ...(old === undefined ? workloadNameWarnings(nameOf(job)) : []),
    ...(isSpecUnchanged ? [] : sizeWarnings(spec, path)),
    ...templateWarnings(spec?.template, `${path}.template`, { object: job, old }),
    ...(keepsZoneInSchedule ? [ZONE_WARNING] : []),
  ];
}

const ZONE_WARNING =
  "cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details";

function defaultSpec(spec: Spec): Spec {
  const filled = withDefaults(spec, {
    concurrencyPolicy: "Allow",
    suspend: false,
    successfulJobsHistoryLimit: 3,
    failedJobsHistoryLimit: 1,
  });
  return withParts(filled, {
    jobTemplate: (template) => withParts(template, { spec: defaultJobTemplateSpec }),
  });
}

function validateSpec(spec: Spec, old: Spec | undefined): readonly FieldError[] {
  const errors: Errors = [];
  validateSchedule(spec, old, errors);
  requireNonNegative(spec.startingDeadlineSeconds, "spec.startingDeadlineSeconds", errors);
  if (spec.timeZone !== undefined && spec.timeZone !== old?.timeZone) validateTimeZone(spec.timeZone, errors);
  requireOneOf(spec.concurrencyPolicy, ["Allow", "Forbid", "Replace"], "spec.concurrencyPolicy", errors);
  const job = spec.jobTemplate?.spec ?? {};
  validateJobBody(job, "spec.jobTemplate.spec", errors);
  if (job.selector !== undefined) {
    errors.push(
      invalid("spec.jobTemplate.spec.selector", printSelector(job.selector), "`selector` will be auto-generated"),
    );
  }
  if (job.manualSelector === true)
    errors.push(notSupported("spec.jobTemplate.spec.manualSelector", true, ["nil", "false"]));
  requireNonNegative(spec.successfulJobsHistoryLimit, "spec.successfulJobsHistoryLimit", errors);
  requireNonNegative(spec.failedJobsHistoryLimit, "spec.failedJobsHistoryLimit", errors);
  return errors;
}

function validateSchedule({ schedule = "", timeZone }: Spec, old: Spec | undefined, errors: Errors): void {
  const path = "spec.schedule";
  if (schedule === "") return void errors.push(required(path));
  const problem = scheduleProblem(schedule);
  if (problem !== undefined) errors.push(invalid(path, schedule, problem));
  if (!schedule.includes("TZ")) return;
  // A schedule that had a zone before may keep one.
  if (old?.schedule?.includes("TZ") !== true)
    errors.push(invalid(path, schedule, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead"));
  else if (timeZone !== undefined)
    errors.push(invalid(path, schedule, "cannot use both timeZone field and TZ or CRON_TZ in schedule"));
}

const zonePart = /^[A-Za-z._0-9+][A-Za-z.\-_0-9+]{0,13}$/;

function validateTimeZone(zone: string, errors: Errors): void {
  const path = "spec.timeZone";
  if (zone === "") return void errors.push(invalid(path, zone, "timeZone must be nil or non-empty string"));
  const unknown = invalid(path, zone, `unknown time zone ${zone}`);
  const parts = zone.split("/");
  if (parts.some((part) => part === "." || part === ".." || !zonePart.test(part))) return void errors.push(unknown);
  if (zone.toLowerCase() === "local") {
    errors.push(
      invalid(path, zone, "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones"),
    );
  }
  // Source: Go's time.LoadLocation.
  if (zone.includes("..")) errors.push(invalid(path, zone, "time: invalid location name"));
  else if (zone !== "Local" && ruleOfZone(zone) === undefined) errors.push(unknown);
}
