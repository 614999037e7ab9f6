// After kubernetes v1.36 pkg/apis/resource/validation/validation.go validateDeviceClaim and pkg/apis/resource/v1/defaults.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { invalid, notSupported, required } from "../validation/field-error.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { mapShared, withParts, withPlainDefaults } from "../copy-on-write.ts";
import { validateOpaque, validateSelectors, validateToleration } from "./configuration.ts";
import { validateList } from "./lists.ts";
import { validateFullName, validateDnsLabel } from "./names.ts";

export type DeviceClaim = Decoded<api.DeviceClaim>;
type Request = Decoded<api.DeviceRequest>;
type ExactRequest = Decoded<api.ExactDeviceRequest>;

/** Source: DeviceRequestsMaxSize, FirstAvailableDeviceRequestMaxSize, DeviceConstraintsMaxSize, DeviceConfigMaxSize. */
export const REQUESTS_MAX = 32;
const ALTERNATIVES_MAX = 8;
const CONSTRAINTS_MAX = 32;
export const CONFIG_MAX = 32;

/** By default, each request asks for exactly one device. */
export function defaultClaim(claim: DeviceClaim): DeviceClaim {
  return withParts(claim, {
    requests: (list) =>
      mapShared(list ?? [], (request) =>
        withParts(request, {
          exactly: defaultRequest,
          firstAvailable: (options) => mapShared(options, defaultRequest),
        }),
      ),
  });
}

function defaultRequest<AnyRequest extends ExactRequest>(request: AnyRequest): AnyRequest {
  const withMode = withPlainDefaults<ExactRequest>(request, { allocationMode: "ExactCount" });
  const filled = withMode.allocationMode === "ExactCount" ? withPlainDefaults(withMode, { count: 1 }) : withMode;
  return withParts(filled, {
    tolerations: (list) => mapShared(list, (toleration) => withPlainDefaults(toleration, { operator: "Equal" })),
  }) as AnyRequest;
}

export function validateClaim(claim: DeviceClaim, path: string, errors: Errors): void {
  const names = requestNames(claim);
  validateList(claim.requests, {
    path: `${path}.requests`,
    errors,
    max: REQUESTS_MAX,
    validate: (request, at) => validateRequest(request, at, errors),
    keyOf: ({ name = "" }) => name,
  });
  validateList(claim.constraints, {
    path: `${path}.constraints`,
    errors,
    max: CONSTRAINTS_MAX,
    validate: (constraint, at) => validateConstraint(constraint, at, { names, errors }),
  });
  validateList(claim.config, {
    path: `${path}.config`,
    errors,
    max: CONFIG_MAX,
    validate: ({ requests, opaque }, at) => {
      validateReferences(requests, `${at}.requests`, { names, errors });
      validateOpaque(opaque, at, errors);
    },
  });
}

/** `gpu`, and `gpu/big` for an alternative. */
export function requestNames({ requests }: DeviceClaim): ReadonlySet<string> {
  return new Set(
    (requests ?? []).flatMap(({ name = "", firstAvailable = [] }) => [
      name,
      ...firstAvailable.map((option) => `${name}/${option.name ?? ""}`),
    ]),
  );
}

function validateRequest(request: Request, path: string, errors: Errors): void {
  const { name = "", exactly, firstAvailable = [] } = request;
  validateDnsLabel(name, `${path}.name`, errors);
  const detail = "exactly one of `exactly` or `firstAvailable` is required";
  if (firstAvailable.length > 0 && exactly !== undefined)
    errors.push(invalid(path, null, `${detail}, but multiple fields are set`));
  else if (exactly !== undefined) validateExactRequest(exactly, `${path}.exactly`, errors);
  else if (firstAvailable.length === 0) errors.push(required(path, detail));
  else
    validateList(firstAvailable, {
      path: `${path}.firstAvailable`,
      errors,
      max: ALTERNATIVES_MAX,
      validate: (option, at) => {
        validateDnsLabel(option.name ?? "", `${at}.name`, errors);
        validateExactRequest(option, at, errors);
      },
      keyOf: (option) => option.name ?? "",
    });
}

function validateExactRequest(request: ExactRequest, path: string, errors: Errors): void {
  const { deviceClassName: name = "", allocationMode: mode = "", count = 0 } = request;
  if (name === "") errors.push(required(`${path}.deviceClassName`));
  else addInvalidErrors(dnsSubdomainProblems(name), name, `${path}.deviceClassName`, errors);
  validateSelectors(request.selectors, `${path}.selectors`, errors);
  if (mode === "All") {
    if (count !== 0) {
      errors.push(invalid(`${path}.count`, count, "must not be specified when allocationMode is 'All'"));
    }
  } else if (mode !== "ExactCount") errors.push(notSupported(`${path}.allocationMode`, mode, ["All", "ExactCount"]));
  else if (count <= 0) errors.push(invalid(`${path}.count`, count, "must be greater than zero"));
  for (const [index, toleration] of (request.tolerations ?? []).entries())
    validateToleration(toleration, `${path}.tolerations[${index}]`, errors);
}

interface ReferenceContext {
  readonly names: ReadonlySet<string>;
  readonly errors: Errors;
}

function validateConstraint(constraint: Decoded<api.DeviceConstraint>, path: string, context: ReferenceContext): void {
  const { errors } = context;
  validateReferences(constraint.requests, `${path}.requests`, context);
  const { matchAttribute: same, distinctAttribute: distinct } = constraint;
  if (same !== undefined) validateFullName(same, `${path}.matchAttribute`, errors);
  else if (distinct !== undefined) validateFullName(distinct, `${path}.distinctAttribute`, errors);
  else {
    // Upstream's message says "multiple fields" even though none is set.
    const detail = 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set';
    errors.push(required(path, detail));
  }
}

export function validateReferences(list: readonly string[] | undefined, path: string, context: ReferenceContext): void {
  validateList(list, {
    path,
    errors: context.errors,
    max: REQUESTS_MAX,
    validate: (name, at) => validateReference(name, at, context),
    keyOf: (name) => name,
  });
}

/** The name of a request, or of one of its alternatives. */
export function validateReference(name: string, path: string, { names, errors }: ReferenceContext): void {
  const detail =
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";
  const parts = name.split("/");
  if (parts.length > 2) return void errors.push(invalid(path, name, detail));
  for (const part of parts) validateDnsLabel(part, path, errors);
  if (!names.has(name)) errors.push(invalid(path, name, detail));
}
