// After kubernetes v1.36 staging/src/k8s.io/kube-aggregator/pkg/registry/apiservice/strategy.go and pkg/apis/apiregistration/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { base64Length } from "../../../../foundations/formats/encoding/base64.ts";
import {
  dns1035LabelProblems,
  dnsSubdomainProblems,
  pathSegmentProblems,
  portNumberProblems,
} from "../../../../api/names.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, invalid, required } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { allowPrefix } from "../metadata.ts";
import { type Errors, requireNonEmpty, addInvalidErrors } from "../validation/rules.ts";
import { withDefaults, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type ApiService = DecodedObject<api.APIService>;

/** Validates the backend, which is either this server or a Service. */
function backendErrors(spec: NonNullable<ApiService["spec"]>): readonly FieldError[] {
  const { service, caBundle = "", insecureSkipTLSVerify = false } = spec;
  const errors: Errors = [];
  const path = "spec.insecureSkipTLSVerify";
  if (service === undefined || service === null) {
    if (caBundle !== "")
      errors.push(
        invalid("spec.caBundle", `${base64Length(caBundle)} bytes`, "local APIServices may not have a caBundle"),
      );
    if (insecureSkipTLSVerify) errors.push(invalid(path, true, "local APIServices may not have insecureSkipTLSVerify"));
    return errors;
  }
  requireNonEmpty(service.namespace, "spec.service.namespace", errors);
  requireNonEmpty(service.name, "spec.service.name", errors);
  const { port = 0 } = service;
  const problems = portNumberProblems(port);
  if (problems.length > 0) errors.push(invalid("spec.service.port", port, `port is not valid: ${problems.join(", ")}`));
  if (insecureSkipTLSVerify && caBundle !== "")
    errors.push(invalid(path, true, "may not be true if caBundle is present"));
  return errors;
}

/** Source: kube-aggregator/pkg/apis/apiregistration/v1/helper NewLocalAvailableAPIServiceCondition. */
export function localCondition(lastTransitionTime: string): Decoded<api.APIServiceCondition> {
  const message = "Local APIServices are always available";
  return { type: "Available", status: "True", lastTransitionTime, reason: "Local", message };
}

export const apiServices: Strategy<ApiService> = kindStrategy<ApiService>({
  place: ["apiregistration.k8s.io", "v1", "apiservices"],
  takesAnyFinalizer: true,
  nameRule: allowPrefix(pathSegmentProblems),
  unconditionalUpdate: false,
  defaults: (service) =>
    withParts(service, {
      spec: (spec) => withParts(spec, { service: (reference) => withDefaults(reference, { port: 443 }) }),
    }),
  prepareForCreate: (service, { time }) =>
    service.spec?.service === undefined ? { ...service, status: { conditions: [localCondition(time)] } } : service,
  validate: (service) => {
    const errors: Errors = [];
    const { group = "", version = "", groupPriorityMinimum = 0, versionPriority = 0 } = service.spec ?? {};
    const expectedName = `${version}.${group}`;
    if (nameOf(service) !== "" && nameOf(service) !== expectedName) {
      const detail = `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(expectedName)}`;
      errors.push(invalid("metadata.name", nameOf(service), detail));
    }
    if (group === "" && version !== "v1")
      errors.push(required("spec.group", "only v1 may have an empty group and it better be legacy kube"));
    if (group !== "") addInvalidErrors(dnsSubdomainProblems(group), group, "spec.group", errors);
    addInvalidErrors(dns1035LabelProblems(version), version, "spec.version", errors);
    if (groupPriorityMinimum <= 0 || groupPriorityMinimum > 20_000) {
      errors.push(invalid("spec.groupPriorityMinimum", groupPriorityMinimum, "must be positive and less than 20000"));
    }
    if (versionPriority <= 0 || versionPriority > 1000) {
      errors.push(invalid("spec.versionPriority", versionPriority, "must be positive and less than 1000"));
    }
    return [...errors, ...backendErrors(service.spec ?? {})];
  },
  cells: (service, now) => {
    const reference = service.spec?.service;
    const backend =
      reference === undefined || reference === null ? "Local" : `${reference.namespace ?? ""}/${reference.name ?? ""}`;
    return [nameOf(service), backend, availableCell(service), age(service, now)];
  },
});

function availableCell(service: ApiService): string {
  const available = service.status?.conditions?.find(({ type }) => type === "Available");
  if (available === undefined) return "Unknown";
  const status = available.status ?? "";
  return status !== "True" && available.reason !== undefined ? `${status} (${available.reason ?? ""})` : status;
}
