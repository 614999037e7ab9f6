// After kubernetes v1.36 pkg/registry/core/podtemplate/strategy.go, pkg/registry/apps/controllerrevision/strategy.go.
import type * as api from "../../../../api/generated/types.ts";
import { controllerOf } from "../../../../api/object.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, labelsText, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { invalid, required } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { defaultTemplate } from "../pod/defaults.ts";
import { templateWarnings } from "../pod/warnings.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { validateTemplate } from "../template.ts";
import { containersAndImages } from "./workload.ts";

type PodTemplate = DecodedObject<api.PodTemplate>;
type ControllerRevision = DecodedObject<api.ControllerRevision>;

export const podTemplates: Strategy<PodTemplate> = kindStrategy<PodTemplate>({
  place: ["", "v1", "podtemplates"],
  generationOf: ["template"],
  createOnUpdate: false,
  defaults: (object) => withField(object, "template", defaultTemplate(object.template ?? {})),
  validate: (object) => {
    const errors: Errors = [];
    validateTemplate(object.template ?? {}, "template", errors);
    return errors;
  },
  warnings: (object, old) => templateWarnings(object.template, "template", { object, old }),
  cells: (object) => [
    nameOf(object),
    ...containersAndImages(object.template),
    labelsText(object.template?.metadata?.labels),
  ],
});

export const controllerRevisions: Strategy<ControllerRevision> = kindStrategy<ControllerRevision>({
  place: ["apps", "v1", "controllerrevisions"],
  unconditionalUpdate: true,
  validate: (revision) => {
    const errors: Errors = [];
    requireNonNegative(revision.revision, "revision", errors);
    const { data } = revision;
    if (data === undefined || data === null) errors.push(required("data", "data is mandatory"));
    else if (typeof data !== "object" || Array.isArray(data))
      errors.push(required("data", "data must be a valid JSON object"));
    return errors;
  },
  validateUpdate: (revision, old) => {
    const errors: Errors = [];
    requireNonNegative(revision.revision, "revision", errors);
    if (!isSemanticallyEqual(revision.data, old.data))
      errors.push(invalid("data", revision.data ?? null, "field is immutable"));
    return errors;
  },
  cells: (revision, now) => [nameOf(revision), ownerText(revision), revision.revision ?? 0, age(revision, now)],
});

/** `daemonset.apps/ds1`. */
function ownerText(revision: ControllerRevision): string {
  const owner = controllerOf(revision);
  if (owner === undefined) return "<none>";
  const slash = owner.apiVersion.indexOf("/");
  const group = slash < 0 ? "" : `.${owner.apiVersion.slice(0, slash)}`;
  return `${owner.kind.toLowerCase()}${group}/${owner.name}`;
}
