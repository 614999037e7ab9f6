// After kubernetes v1.36 pkg/registry/certificates/certificates/strategy.go, pkg/apis/certificates/validation/validation.go; not modelled: the parsing of the request.
import type * as api from "../../../../api/generated/types.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { humanDuration } from "../../../../foundations/formats/time.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import { kindStrategy, applyStatusUpdate } from "../kind-strategy.ts";
import { validateMetadataUpdate } from "../metadata.ts";
import { decodeBase64 } from "../../../../foundations/formats/encoding/base64.ts";
import type { Errors } from "../validation/rules.ts";
import { mapShared, withField } from "../copy-on-write.ts";
import type { Context, Strategy } from "../strategy.ts";
import { validateSignerName } from "./signer-name.ts";

type Request = DecodedObject<api.CertificateSigningRequest>;
type Condition = Decoded<api.CertificateSigningRequestCondition>;

export const signingRequests: Strategy<Request> = kindStrategy<Request>({
  place: ["certificates.k8s.io", "v1", "certificatesigningrequests"],
  // Source: ValidateCertificateRequestName: any name that fits in a path.
  nameRule: () => [],
  prepareForCreate: (request, { user }) => {
    const { username: _, uid: _u, groups: _g, extra: _e, ...spec } = request.spec ?? {};
    const specWithRequester = {
      ...spec,
      username: user.name,
      ...(user.uid === undefined || user.uid === "" ? {} : { uid: user.uid }),
      ...(user.groups.length === 0 ? {} : { groups: user.groups }),
      ...(user.extra === undefined || Object.keys(user.extra).length === 0 ? {} : { extra: user.extra }),
    };
    return withField(request, "spec", specWithRequester);
  },
  prepareForUpdate: (request, old) => withField(request, "spec", old.spec),
  validate: (request) => validateSpec(request),
  validateUpdate: () => [],
  prepareStatus: (request, old, { time }) =>
    withConditions(request, (condition) => existingDecision(condition, old) ?? withTimestamps(condition, old, time)),
  validateStatus: (request, old) => validateConditions(request, old, "status"),
  subresources: {
    approval: {
      prepareForUpdate: (request, old, context) => prepareApproval(request, old, context),
      validateUpdate: (request, old) => [
        ...validateMetadataUpdate(request.metadata, old.metadata),
        ...validateConditions(request, old, "approval"),
      ],
    },
  },
  cells: (request, now) => [
    nameOf(request),
    age(request, now),
    request.spec?.signerName ?? "<none>",
    request.spec?.username ?? "",
    request.spec?.expirationSeconds === undefined ? "<none>" : humanDuration(request.spec.expirationSeconds * 1000),
    conditionCell(request),
  ],
  fields: { "spec.signerName": (request) => request.spec?.signerName ?? "" },
});

function validateSpec({ spec = {} }: Request): readonly FieldError[] {
  const errors: Errors = [];
  const { request = "", usages = [], signerName = "", expirationSeconds: seconds } = spec;
  const pem = decodeBase64(request);
  if (!/-----BEGIN CERTIFICATE REQUEST-----\n[^-]*-----END CERTIFICATE REQUEST-----/.test(pem)) {
    errors.push(invalid("spec.request", spec.request ?? null, "PEM block type must be CERTIFICATE REQUEST"));
  }
  if (usages.length === 0) errors.push(required("spec.usages"));
  for (const [index, usage] of usages.entries())
    if (!knownUsages.includes(usage)) errors.push(notSupported(`spec.usages[${index}]`, usage, knownUsages));
  for (const [index, usage] of usages.entries())
    if (usages.indexOf(usage) < index) errors.push(duplicate(`spec.usages[${index}]`, usage));
  const path = "spec.signerName";
  if (signerName === "kubernetes.io/legacy-unknown")
    errors.push(invalid(path, signerName, "the legacy signerName is not allowed via this API version"));
  else validateSignerName(signerName, path, errors);
  if (seconds !== undefined && seconds < EXPIRATION_SECONDS_MIN) {
    const detail = `may not specify a duration less than ${EXPIRATION_SECONDS_MIN} seconds (10 minutes)`;
    errors.push(invalid("spec.expirationSeconds", seconds, detail));
  }
  return errors;
}

const EXPIRATION_SECONDS_MIN = 600;

/** Printed sorted. Source: allValidUsages. */
const knownUsages: readonly string[] = [
  "any",
  "cert sign",
  "client auth",
  "code signing",
  "content commitment",
  "crl sign",
  "data encipherment",
  "decipher only",
  "digital signature",
  "email protection",
  "encipher only",
  "ipsec end system",
  "ipsec tunnel",
  "ipsec user",
  "key agreement",
  "key encipherment",
  "microsoft sgc",
  "netscape sgc",
  "ocsp signing",
  "s/mime",
  "server auth",
  "signing",
  "timestamping",
];

/** Approval may change conditions only; a new one gets its time. */
function prepareApproval(request: Request, old: Request, { time }: Context): Request {
  const conditions = mapShared(request.status?.conditions ?? [], (condition) => withTimestamps(condition, old, time));
  const status = { ...old.status, ...(conditions.length === 0 ? {} : { conditions }) };
  return applyStatusUpdate({ ...request, status }, old, []);
}

function withConditions(request: Request, change: (condition: Condition) => Condition): Request {
  const { conditions = [] } = request.status ?? {};
  const next = mapShared(conditions, change);
  return next === conditions ? request : { ...request, status: { ...request.status, conditions: next } };
}

/** The status subresource cannot change Approved or Denied. Source: strategy.go preserveConditionInstances. */
function existingDecision({ type = "" }: Condition, old: Request): Condition | undefined {
  const isDecision = type === "Approved" || type === "Denied";
  return isDecision ? old.status?.conditions?.find((condition) => condition.type === type) : undefined;
}

function withTimestamps(condition: Condition, old: Request, time: string): Condition {
  const before = (old.status?.conditions ?? []).find(({ type }) => type === condition.type);
  if (before !== undefined && isSemanticallyEqual(before, condition)) return condition;
  const hasStatusChanged = before?.status !== condition.status;
  const since = hasStatusChanged ? time : (before?.lastTransitionTime ?? time);
  return {
    ...condition,
    lastUpdateTime: condition.lastUpdateTime ?? time,
    lastTransitionTime: condition.lastTransitionTime ?? since,
  };
}

/** Condition types that cannot be removed once set. */
const finalTypes = ["Approved", "Denied", "Failed"];

function validateConditionList(conditions: readonly Condition[]): readonly FieldError[] {
  const errors: Errors = [];
  const types = conditions.map(({ type = "" }) => type);
  for (const [index, { type = "", status = "" }] of conditions.entries()) {
    const path = `status.conditions[${index}]`;
    const before = types.slice(0, index);
    const validStatuses = finalTypes.includes(type) ? ["True"] : ["False", "True", "Unknown"];
    if (type === "") errors.push(required(`${path}.type`));
    if (status === "") errors.push(required(`${path}.status`));
    else if (!validStatuses.includes(status)) errors.push(notSupported(`${path}.status`, status, validStatuses));
    const opposite = { Approved: "Denied", Denied: "Approved" }[type];
    if (opposite !== undefined && before.includes(opposite))
      errors.push(invalid(`${path}.type`, type, "Approved and Denied conditions are mutually exclusive"));
    if (before.includes(type)) errors.push(duplicate(`${path}.type`, type));
  }
  return errors;
}

function validateConditions(request: Request, old: Request, subresource: "status" | "approval"): readonly FieldError[] {
  const conditions = request.status?.conditions ?? [];
  const current = conditions.map(({ type }) => type);
  const before = (old.status?.conditions ?? []).map(({ type }) => type);
  const refuse = (verb: string, types: readonly string[]): readonly FieldError[] =>
    types.map((type) => forbidden("status.conditions", `updates may not ${verb} a condition of type "${type}"`));
  const removed = finalTypes.filter((type) => before.includes(type) && !current.includes(type));
  const added = ["Approved", "Denied"].filter((type) => !before.includes(type) && current.includes(type));
  return [
    ...validateConditionList(conditions),
    ...refuse("remove", removed),
    ...(subresource === "approval" ? [] : [...refuse("add", added), ...certificateErrors(request, old)]),
  ];
}

function certificateErrors({ status }: Request, old: Request): readonly FieldError[] {
  const before = old.status?.certificate ?? "";
  const certificate = status?.certificate ?? "";
  if (certificate === before) return [];
  const path = "status.certificate";
  if (before !== "") return [forbidden(path, "updates may not modify existing certificate content")];
  if (/-----BEGIN CERTIFICATE-----\n[^-]+-----END CERTIFICATE-----/.test(decodeBase64(certificate))) return [];
  return [invalid(path, "<certificate data>", "must contain at least one CERTIFICATE PEM block")];
}

function conditionCell({ status = {} }: Request): string {
  const types = (status.conditions ?? []).map(({ type = "" }) => type);
  const decision = ["Denied", "Approved"].find((type) => types.includes(type));
  const parts = [decision ?? "Pending"];
  if (types.includes("Failed")) parts.push("Failed");
  if ((status.certificate ?? "") !== "") parts.push("Issued");
  return parts.join(",");
}
