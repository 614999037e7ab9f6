// After kubernetes v1.36 pkg/registry/batch/job/strategy.go, pkg/apis/batch/v1/defaults.go, pkg/apis/batch/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsLabelProblems, labelValueProblems } from "../../../../api/names.ts";
import { humanDuration, parseTime } from "../../../../foundations/formats/time.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { workloadNameWarnings } from "../validation/dns-warning.ts";
import { type FieldError, invalid, required } from "../validation/field-error.ts";
import { sortMapByKey } from "../decoding/go-struct.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { isConvertible, validateLabelSelector } from "../validation/label-selector.ts";
import { defaultTemplate } from "../pod/defaults.ts";
import type { Template } from "../pod/scope.ts";
import { templateWarnings } from "../pod/warnings.ts";
import { type Errors, INT32_MAX } from "../validation/rules.ts";
import { mapShared, withDefaults, withField, withParts, withPlainDefaults } from "../copy-on-write.ts";
import type { Cell, Strategy } from "../strategy.ts";
import { selectorMismatchError, printSelector, selectorMatchesLabels } from "../template.ts";
import { containersAndImages, selectorCell } from "../workload/workload.ts";
import { sizeWarnings, validateJobBody } from "./job-rules.ts";
import type { JobSpec } from "./job-spec.ts";
import { jobStatusErrors } from "./job-status.ts";
import { validateImmutableJobFields } from "./job-update.ts";

type Job = DecodedObject<api.Job>;

const UID = "batch.kubernetes.io/controller-uid";
const NAME = "batch.kubernetes.io/job-name";
const LEGACY_UID = "controller-uid";
const LEGACY_NAME = "job-name";

export const jobs: Strategy<Job> = kindStrategy<Job>({
  place: ["batch", "v1", "jobs"],
  generationOf: ["spec"],
  defaults: (job) => withTemplateLabels(withField(job, "spec", defaultSpec(job.spec ?? {}))),
  prepareForCreate: generateSelector,
  validate,
  validateUpdate: (job, old) => (job.spec === old.spec ? [] : validateUpdate(job, old)),
  validateStatus: jobStatusErrors,
  warnings: (job, old) => [
    ...(old === undefined ? workloadNameWarnings(nameOf(job)) : []),
    ...(old?.metadata.generation === job.metadata.generation ? [] : sizeWarnings(job.spec, "spec")),
    ...templateWarnings(job.spec?.template, "spec.template", { object: job, old }),
  ],
  deletion: {
    propagation: "Orphan",
    warning:
      "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning",
  },
  cells,
  fields: { "status.successful": (job) => String(job.status?.succeeded ?? 0) },
});

function defaultSpec(spec: JobSpec): JobSpec {
  const hasNoCounts = spec.completions === undefined && spec.parallelism === undefined;
  const withCounts = hasNoCounts ? { ...spec, completions: 1, parallelism: 1 } : withDefaults(spec, { parallelism: 1 });
  const filled = withDefaults(withCounts, {
    backoffLimit: spec.backoffLimitPerIndex === undefined ? 6 : INT32_MAX,
    completionMode: "NonIndexed",
    suspend: false,
    manualSelector: false,
    podReplacementPolicy: spec.podFailurePolicy === undefined ? "TerminatingOrFailed" : "Failed",
  });
  return defaultJobTemplateSpec(filled);
}

/** Without labels of its own the job has those of its template. */
function withTemplateLabels(job: Job): Job {
  const labels = job.spec?.template?.metadata?.labels;
  if (labels === undefined || job.metadata.labels !== undefined) return job;
  return { ...job, metadata: { ...job.metadata, labels } };
}

/** Applies the defaults that a Job shares with a CronJob's job template. */
export function defaultJobTemplateSpec(spec: JobSpec): JobSpec {
  return withParts(spec, {
    template: defaultTemplate,
    podFailurePolicy: (policy) =>
      withParts(policy, {
        rules: (rules) =>
          mapShared(rules, (rule) =>
            withParts(rule, {
              onPodConditions: (list) =>
                mapShared(list, (condition) => withPlainDefaults(condition, { status: "True" })),
            }),
          ),
      }),
  });
}

/** Makes the Job select its Pods by its UID, unless `manualSelector` is set. */
function generateSelector(job: Job): Job {
  const { spec = {} } = job;
  const withSelector = spec.manualSelector === true ? job : withField(job, "spec", withGeneratedSelector(spec, job));
  const templateLabels = spec.template?.metadata?.labels;
  // Upstream, a Job that inherits its template's labels shares that map, so it also gets the generated labels.
  const isShared = withSelector.metadata.labels === templateLabels;
  // A map created here reaches the Job only through defaulting after storage, so it is not validated.
  if (!isShared || (templateLabels === undefined && labelValueProblems(nameOf(job)).length > 0)) return withSelector;
  return withTemplateLabels({ ...withSelector, metadata: withField(withSelector.metadata, "labels", undefined) });
}

function withGeneratedSelector(spec: JobSpec, job: Job): JobSpec {
  const template: Template = spec.template ?? {};
  const labels: Record<string, string> = { ...template.metadata?.labels };
  const { name = "", uid = "" } = job.metadata;
  const generatedLabels = [
    [LEGACY_NAME, name],
    [NAME, name],
    [LEGACY_UID, uid],
    [UID, uid],
  ] as const;
  // Keep values that the user set, so that validation can reject them.
  for (const [key, value] of generatedLabels) labels[key] ??= value;
  const matchLabels = { ...spec.selector?.matchLabels };
  matchLabels[UID] ??= uid;
  return { ...withLabels(spec, labels), selector: { ...spec.selector, matchLabels } };
}

function withLabels(spec: JobSpec, labels: Readonly<Record<string, string>>): JobSpec {
  const template: Template = spec.template ?? {};
  return { ...spec, template: { ...template, metadata: { ...template.metadata, labels } } };
}

function validate(job: Job): readonly FieldError[] {
  const errors: Errors = [];
  const { spec = {} } = job;
  validateGeneratedSelector(job, errors);
  validateSpec(spec, errors);
  validatePodHostnames(job, errors);
  return errors;
}

/** Only the last index needs checking, because it gives the longest hostname. */
function validatePodHostnames(job: Job, errors: Errors): void {
  const { completionMode, completions = 0 } = job.spec ?? {};
  const host = `${nameOf(job)}-${completions - 1}`;
  if (completionMode === "Indexed" && completions > 0 && dnsLabelProblems(host).length > 0) {
    errors.push(invalid("metadata.name", nameOf(job), `will not able to create pod with invalid DNS label: ${host}`));
  }
}

function validateSpec(spec: JobSpec, errors: Errors): void {
  validateJobBody(spec, "spec", errors);
  if (spec.selector === undefined) errors.push(required("spec.selector"));
  else validateLabelSelector(spec.selector, "spec.selector", errors);
  if (isConvertible(spec.selector) && !selectorMatchesLabels(spec.selector, spec.template?.metadata?.labels))
    errors.push(selectorMismatchError(spec.template ?? {}, "spec.template"));
}

function validateGeneratedSelector(job: Job, errors: Errors): void {
  const { spec = {} } = job;
  if (spec.manualSelector === true || spec.selector === undefined) return;
  const { name = "", uid = "" } = job.metadata;
  const expected: Readonly<Record<string, string>> = {
    [LEGACY_UID]: uid,
    [LEGACY_NAME]: name,
    [UID]: uid,
    [NAME]: name,
  };
  const labels = spec.template?.metadata?.labels ?? {};
  for (const key in expected) {
    const path = `spec.template.metadata.labels[${key}]`;
    const detail = `must be '${expected[key]}'`;
    if (labels[key] === undefined) errors.push(required(path, detail));
    else if (labels[key] !== expected[key]) errors.push(invalid(path, sortMapByKey(labels), detail));
  }
  if (isConvertible(spec.selector) && !selectorMatchesLabels(spec.selector, expected))
    errors.push(invalid("spec.selector", printSelector(spec.selector), "`selector` not auto-generated"));
}

function validateUpdate(job: Job, old: Job): readonly FieldError[] {
  // Upstream's strategy and its update rules each validate the whole spec.
  const errors: Errors = [];
  validateSpec(job.spec ?? {}, errors);
  validateImmutableJobFields(job, old, errors);
  return errors;
}

function statusCell(job: Job): string {
  const hasCondition = (type: string): boolean =>
    job.status?.conditions?.find((condition) => condition.type === type)?.status === "True";
  if (hasCondition("Complete")) return "Complete";
  if (hasCondition("Failed")) return "Failed";
  if (job.metadata.deletionTimestamp !== undefined) return "Terminating";
  return ["Suspended", "FailureTarget", "SuccessCriteriaMet"].find(hasCondition) ?? "Running";
}

function cells(job: Job, now: number): readonly Cell[] {
  const { spec = {}, status = {} } = job;
  const { completions, parallelism = 0 } = spec;
  const done = status.succeeded ?? 0;
  const ofMany = parallelism > 1 ? ` of ${parallelism}` : "";
  const progress = completions === undefined ? `${done}/1${ofMany}` : `${done}/${completions}`;
  const start = parseTime(status.startTime ?? "");
  const end = parseTime(status.completionTime ?? "") ?? now;
  const duration = start === undefined ? "" : humanDuration(end - start);
  return [
    nameOf(job),
    statusCell(job),
    progress,
    duration,
    age(job, now),
    ...containersAndImages(spec.template),
    selectorCell(spec.selector),
  ];
}
