// Cuts a patch into the parts for which a chart may have a value, and says what such a value may be called.
import { type Fields, fieldAt, idOf, isFields, type ManifestObject, without } from "../manifest.ts";
import type { Goal } from "./facts.ts";

export interface Setting {
  /** A patch with this part alone. */
  readonly change: ManifestObject;
  /** The last word of the value's path, in lower case. */
  readonly names: readonly string[];
  /** What to try as the value. */
  readonly forms: readonly unknown[];
}

/** Besides the name of the field itself. */
const OTHER_NAMES: Readonly<Record<string, readonly string[]>> = {
  replicas: ["replicacount"],
  strategy: ["deploymentstrategy", "updatestrategy"],
  updateStrategy: ["strategy"],
  readinessProbe: ["customreadinessprobe"],
  startupProbe: ["customstartupprobe"],
  lifecycle: ["lifecyclehooks", "containerlifecycle"],
};

export function settingsOf(change: ManifestObject, goal: Goal): readonly Setting[] {
  const { apiVersion, kind, metadata, spec } = change;
  const whole = goal.after.find(({ object }) => idOf(object) === idOf(change))?.object;
  if (kind === "PodDisruptionBudget") return [{ change, ...budgetValues(whole?.spec) }];
  const partsOf = (fields: unknown, wholeFields: unknown, wrap: (part: Fields) => Fields): readonly Setting[] =>
    Object.entries(isFields(fields) ? fields : {}).map(([field, patched]) => {
      // Helm merges maps as a patch does, but replaces lists.
      const value = Array.isArray(patched) ? fieldAt(wholeFields, field) : patched;
      return {
        change: { apiVersion, kind, metadata, spec: wrap({ [field]: patched }) },
        names: [field.toLowerCase(), ...(OTHER_NAMES[field] ?? [])],
        forms: field.endsWith("Probe") && isFields(value) ? [value, { enabled: true, ...value }] : [value],
      };
    });
  const pod = fieldAt(spec, "template", "spec");
  if (!isFields(spec)) return [{ change, names: [], forms: [] }];
  const containers = isFields(pod) && Array.isArray(pod["containers"]) ? pod["containers"].filter(isFields) : [];
  const wholePod = fieldAt(whole, "spec", "template", "spec");
  const template = isFields(spec["template"]) ? without(spec["template"], ["spec"]) : {};
  return [
    { change: { ...change, spec: Object.keys(template).length > 0 ? { template } : {} }, names: [], forms: [] },
    ...partsOf(without(spec, ["template"]), whole?.spec, (part) => part),
    ...partsOf(isFields(pod) && without(pod, ["containers"]), wholePod, (part) => ({ template: { spec: part } })),
    ...containers.flatMap(({ name, ...fields }) =>
      partsOf(fields, fields, (part) => ({ template: { spec: { containers: [{ name, ...part }] } } })),
    ),
  ];
}

/** Most charts have a switch, and a default for the limit that the drill does not use. */
function budgetValues(spec: unknown): Pick<Setting, "names" | "forms"> {
  const limits = isFields(spec) ? without(spec, ["selector"]) : {};
  const alone = { minAvailable: null, maxUnavailable: null, ...limits };
  return {
    names: ["poddisruptionbudget", "pdb"],
    forms: [limits, ...["enabled", "create"].flatMap((name) => [limits, alone].map((it) => ({ [name]: true, ...it })))],
  };
}
