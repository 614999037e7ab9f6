// After kubernetes v1.36 pkg/registry/core/replicationcontroller/strategy.go, pkg/apis/core/validation ValidateReplicationController.
import type * as api from "../../../../api/generated/types.ts";
import { matchesLabels, selectorOfLabels } from "../../../../api/selectors/label-selector.ts";
import { age, labelsText, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, required } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { defaultTemplate } from "../pod/defaults.ts";
import { workloadNameWarnings } from "../validation/dns-warning.ts";
import { templateWarnings } from "../pod/warnings.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";
import { withDefaults, withField, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { selectorMismatchError, validateRunsForever, validateTemplate } from "../template.ts";
import { replicaStatusErrors } from "./replica-status.ts";
import { containersAndImages } from "./workload.ts";

type Controller = DecodedObject<api.ReplicationController>;

export const replicationControllers: Strategy<Controller> = kindStrategy<Controller>({
  place: ["", "v1", "replicationcontrollers"],
  generationOf: ["spec"],
  defaults: defaultController,
  validate: (controller) => validateSpec(controller.spec ?? {}),
  validateStatus: (controller, old) =>
    replicaStatusErrors(controller.status, old.status, {
      counts: ["replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas", "observedGeneration"],
      parts: ["fullyLabeledReplicas", "readyReplicas", "availableReplicas"],
      ready: "readyReplicas",
    }),
  // Updates get no warnings.
  warnings: (controller, old) =>
    old === undefined
      ? [
          ...workloadNameWarnings(nameOf(controller)),
          ...templateWarnings(controller.spec?.template, "spec.template", { object: controller, old }),
        ]
      : [],
  deletion: { propagation: "Orphan" },
  scale: {
    replicas: (controller) => controller.spec?.replicas ?? 0,
    statusReplicas: (controller) => controller.status?.replicas ?? 0,
    selector: (controller) => selectorText(controller.spec?.selector),
    withReplicas: (controller, replicas) =>
      withField(controller, "spec", withField(controller.spec ?? {}, "replicas", replicas)),
  },
  cells: (controller, now) => [
    nameOf(controller),
    controller.spec?.replicas ?? 0,
    controller.status?.replicas ?? 0,
    controller.status?.readyReplicas ?? 0,
    age(controller, now),
    ...containersAndImages(controller.spec?.template),
    labelsText(controller.spec?.selector),
  ],
  fields: { "status.replicas": (controller) => String(controller.status?.replicas ?? 0) },
});

function selectorText(labels: Readonly<Record<string, string>> | undefined): string {
  return labels === undefined ? "" : labelsText(labels);
}

/** The selector and the controller's own labels default to the template's labels. */
function defaultController(controller: Controller): Controller {
  const spec = withParts(withDefaults(controller.spec ?? {}, { replicas: 1 }), { template: defaultTemplate });
  const labels = spec.template?.metadata?.labels;
  const withSelector = labels === undefined || spec.selector !== undefined ? spec : { ...spec, selector: labels };
  const defaulted = withField(controller, "spec", withSelector);
  if (labels === undefined || defaulted.metadata.labels !== undefined) return defaulted;
  return { ...defaulted, metadata: { ...defaulted.metadata, labels } };
}

function validateSpec(spec: Decoded<api.ReplicationControllerSpec>): readonly FieldError[] {
  const errors: Errors = [];
  requireNonNegative(spec.minReadySeconds, "spec.minReadySeconds", errors);
  const { selector = {}, template } = spec;
  const isEmpty = Object.keys(selector).length === 0;
  if (isEmpty) errors.push(required("spec.selector"));
  requireNonNegative(spec.replicas, "spec.replicas", errors);
  if (template === undefined) return [...errors, required("spec.template")];
  if (!isEmpty && !matchesLabels(selectorOfLabels(selector), template.metadata?.labels))
    errors.push(selectorMismatchError(template, "spec.template"));
  validateTemplate(template, "spec.template", errors);
  validateRunsForever(template, { path: "spec.template", errors, kind: "ReplicationController" });
  return errors;
}
