// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateProbe, validateHandler, validateLifecycle.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import { type Errors, isSet, requireNonNegative, validatePortNumberOrName } from "../validation/rules.ts";
import type { Container, PodSpecScope } from "./scope.ts";

type Probe = Decoded<api.Probe>;
type Handler = Decoded<
  Pick<api.Probe, "exec" | "httpGet" | "tcpSocket" | "grpc"> & Pick<api.LifecycleHandler, "sleep">
>;

/** Validates the hooks and probes of a regular container or a sidecar. */
export function validateHooksAndProbes(container: Container, path: string, scope: PodSpecScope): void {
  const { lifecycle, livenessProbe, readinessProbe, startupProbe } = container;
  if (lifecycle?.postStart !== undefined) validateHandler(lifecycle.postStart, `${path}.lifecycle.postStart`, scope);
  if (lifecycle?.preStop !== undefined) validateHandler(lifecycle.preStop, `${path}.lifecycle.preStop`, scope);
  if (livenessProbe !== undefined) validateLivenessOrStartup(livenessProbe, `${path}.livenessProbe`, scope);
  if (readinessProbe !== undefined) validateReadiness(readinessProbe, `${path}.readinessProbe`, scope);
  if (startupProbe !== undefined) validateLivenessOrStartup(startupProbe, `${path}.startupProbe`, scope);
}

function validateLivenessOrStartup(probe: Probe, path: string, scope: PodSpecScope): void {
  validateProbe(probe, path, scope);
  const threshold = probe.successThreshold ?? 0;
  if (threshold !== 1) scope.errors.push(invalid(`${path}.successThreshold`, threshold, "must be 1"));
}

function validateReadiness(probe: Probe, path: string, scope: PodSpecScope): void {
  validateProbe(probe, path, scope);
  const { terminationGracePeriodSeconds } = probe;
  if (terminationGracePeriodSeconds === undefined) return;
  const detail = "must not be set for readinessProbes";
  scope.errors.push(invalid(`${path}.terminationGracePeriodSeconds`, terminationGracePeriodSeconds, detail));
}

function validateProbe(probe: Probe, path: string, scope: PodSpecScope): void {
  const { errors } = scope;
  validateHandler(probe, path, scope);
  requireNonNegative(probe.initialDelaySeconds, `${path}.initialDelaySeconds`, errors);
  requireNonNegative(probe.timeoutSeconds, `${path}.timeoutSeconds`, errors);
  requireNonNegative(probe.periodSeconds, `${path}.periodSeconds`, errors);
  requireNonNegative(probe.successThreshold, `${path}.successThreshold`, errors);
  requireNonNegative(probe.failureThreshold, `${path}.failureThreshold`, errors);
  const grace = probe.terminationGracePeriodSeconds;
  if (grace !== undefined && grace <= 0)
    errors.push(invalid(`${path}.terminationGracePeriodSeconds`, grace, "must be greater than 0"));
}

function validateHandler(handler: Handler, path: string, scope: PodSpecScope): void {
  const { errors } = scope;
  let count = 0;
  for (const kind of ["exec", "httpGet", "tcpSocket", "grpc", "sleep"] as const) {
    if (handler[kind] === undefined) continue;
    count++;
    if (count > 1) errors.push(forbidden(`${path}.${kind}`, "may not specify more than 1 handler type"));
    else validateAction(handler, kind, `${path}.${kind}`, scope);
  }
  if (count === 0) errors.push(required(path, "must specify a handler type"));
}

function validateAction(handler: Handler, kind: keyof Handler, path: string, scope: PodSpecScope): void {
  const { errors } = scope;
  switch (kind) {
    case "exec":
      if ((handler.exec?.command ?? []).length === 0) errors.push(required(`${path}.command`));
      return;
    case "httpGet":
      return validateHttpGet(handler.httpGet ?? {}, path, errors);
    case "tcpSocket":
      return validatePortNumberOrName(handler.tcpSocket?.port, `${path}.port`, errors);
    case "grpc":
      return validatePortNumberOrName(handler.grpc?.port, `${path}.port`, errors);
    default:
      return validateSleep(handler.sleep?.seconds ?? 0, path, scope);
  }
}

const httpHeaderName = /^[-A-Za-z0-9]+$/;

function validateHttpGet(action: Decoded<api.HTTPGetAction>, path: string, errors: Errors): void {
  if (!isSet(action.path)) errors.push(required(`${path}.path`));
  validatePortNumberOrName(action.port, `${path}.port`, errors);
  const scheme = action.scheme ?? "";
  if (scheme !== "HTTP" && scheme !== "HTTPS") errors.push(notSupported(`${path}.scheme`, scheme, ["HTTP", "HTTPS"]));
  for (const { name = "" } of action.httpHeaders ?? []) {
    if (httpHeaderName.test(name)) continue;
    const detail =
      "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')";
    errors.push(invalid(`${path}.httpHeaders`, name, detail));
  }
}

function validateSleep(seconds: number, path: string, scope: PodSpecScope): void {
  const grace = scope.spec.terminationGracePeriodSeconds;
  if (grace === undefined || (seconds >= 0 && seconds <= grace)) return;
  const detail = `must be non-negative and less than terminationGracePeriodSeconds (${grace})`;
  scope.errors.push(invalid(path, seconds, detail));
}

/** Rejects the fields that an init container may set only if it is a sidecar. */
export function validateNonSidecarInitContainer(container: Container, path: string, errors: Errors): void {
  for (const key of ["lifecycle", "livenessProbe", "readinessProbe", "startupProbe"] as const) {
    if (container[key] === undefined) continue;
    errors.push(forbidden(`${path}.${key}`, "may not be set for init containers without restartPolicy=Always"));
  }
  for (const [index, { restartPolicy = "" }] of (container.resizePolicy ?? []).entries()) {
    const detail = "must not be set to 'RestartContainer' for non-sidecar initContainers";
    const field = `${path}.resizePolicy[${index}].restartPolicy`;
    if (restartPolicy === "RestartContainer") errors.push(invalid(field, restartPolicy, detail));
  }
}
