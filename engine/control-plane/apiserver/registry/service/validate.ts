// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateService.
import { dnsLabelProblems, dnsSubdomainProblems, labelKeyProblems, portNumberProblems } from "../../../../api/names.ts";
import { duplicate, type FieldError, forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { validateCidr, validateIp, validateNonSpecialIp } from "../validation/ip-address.ts";
import { validateLabels } from "../metadata.ts";
import { protocols } from "../pod/protocols.ts";
import { type Errors, isSet, requireOneOf, validatePortNumberOrName, addInvalidErrors } from "../validation/rules.ts";
import { validateClusterIps } from "./cluster-ips.ts";
import {
  isExternallyAccessible,
  isHeadless,
  needsClusterIp,
  needsHealthCheck,
  type Service,
  type ServicePort,
  type ServiceSpec,
} from "./scope.ts";

/** `old` is what an update starts from: addresses that it has may stay, whatever their form. */
export function validateService(service: Service, old?: Service): FieldError[] {
  const errors: Errors = [];
  const { spec = {} } = service;
  validateTopologyMode(service, errors);
  if ((spec.ports ?? []).length === 0 && !isHeadless(spec) && spec.type !== "ExternalName")
    errors.push(required("spec.ports"));
  validateType(spec, errors);
  validatePorts(spec, errors);
  validateLabels(spec.selector, "spec.selector", errors);
  validateAffinity(spec, errors);
  validateClusterIps(spec, errors, old?.spec?.clusterIPs);
  validateExternalIps(spec, old?.spec, errors);
  requireOneOf(spec.type, ["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"], "spec.type", errors);
  validateNodePorts(spec, errors);
  validateDuplicates(spec.ports ?? [], errors);
  validateSourceRanges(service, old, errors);
  validateBalancer(spec, errors);
  validateLoadBalancerClass(spec, errors);
  validateTraffic(spec, errors);
  return errors;
}

const HINTS = "service.kubernetes.io/topology-aware-hints";
const MODE = "service.kubernetes.io/topology-mode";

/** The deprecated annotation must agree with its replacement. */
function validateTopologyMode({ metadata: { annotations } }: Service, errors: Errors): void {
  const mode = annotations?.[MODE];
  const hints = annotations?.[HINTS];
  if (mode === undefined || hints === undefined || mode === hints) return;
  const detail = `must match annotations[${HINTS}] when both are specified`;
  errors.push(invalid(`metadata.annotations[${MODE}]`, mode, detail));
}

function validateType(spec: ServiceSpec, errors: Errors): void {
  if (isHeadless(spec) && (spec.type === "LoadBalancer" || spec.type === "NodePort")) {
    errors.push(invalid("spec.clusterIPs[0]", "None", `may not be set to 'None' for ${spec.type} services`));
  }
  if (spec.type !== "ExternalName") return;
  const detail = "may not be set for ExternalName services";
  if ((spec.clusterIPs ?? []).length > 0) errors.push(forbidden("spec.clusterIPs", detail));
  if ((spec.ipFamilies ?? []).length > 0) errors.push(forbidden("spec.ipFamilies", detail));
  if (spec.ipFamilyPolicy !== undefined) errors.push(forbidden("spec.ipFamilyPolicy", detail));
  const { externalName = "" } = spec;
  const name = externalName.endsWith(".") ? externalName.slice(0, -1) : externalName;
  if (name === "") errors.push(required("spec.externalName"));
  else addInvalidErrors(dnsSubdomainProblems(name), name, "spec.externalName", errors);
}

function validatePorts(spec: ServiceSpec, errors: Errors): void {
  const { ports = [] } = spec;
  const names = new Set<string>();
  for (const [index, port] of ports.entries()) {
    const path = `spec.ports[${index}]`;
    if (!isSet(port.name)) {
      if (ports.length > 1) errors.push(required(`${path}.name`));
    } else {
      addInvalidErrors(dnsLabelProblems(port.name), port.name, `${path}.name`, errors);
      if (names.has(port.name)) errors.push(duplicate(`${path}.name`, port.name));
      names.add(port.name);
    }
    validatePort(port, path, errors);
  }
}

function validatePort(port: ServicePort, path: string, errors: Errors): void {
  const { port: number = 0, appProtocol } = port;
  addInvalidErrors(portNumberProblems(number), number, `${path}.port`, errors);
  requireOneOf(port.protocol, protocols, `${path}.protocol`, errors);
  validatePortNumberOrName(port.targetPort, `${path}.targetPort`, errors);
  if (appProtocol !== undefined)
    addInvalidErrors(labelKeyProblems(appProtocol), appProtocol, `${path}.appProtocol`, errors);
}

/** Source: MaxClientIPServiceAffinitySeconds: one day. */
const AFFINITY_SECONDS_MAX = 86_400;

function validateAffinity(spec: ServiceSpec, errors: Errors): void {
  requireOneOf(spec.sessionAffinity, ["ClientIP", "None"], "spec.sessionAffinity", errors);
  const path = "spec.sessionAffinityConfig";
  const config = spec.sessionAffinityConfig;
  if (spec.sessionAffinity === "None" && config !== undefined) {
    errors.push(forbidden(path, "must not be set when session affinity is None"));
  }
  if (spec.sessionAffinity !== "ClientIP") return;
  const detail = "when session affinity type is ClientIP";
  const seconds = config?.clientIP?.timeoutSeconds;
  if (config === undefined) errors.push(required(path, detail));
  else if (config.clientIP === undefined) errors.push(required(`${path}.clientIP`, detail));
  else if (seconds === undefined) errors.push(required(`${path}.clientIP.timeoutSeconds`, detail));
  else if (seconds <= 0 || seconds > AFFINITY_SECONDS_MAX) {
    errors.push(
      invalid(
        `${path}.clientIP.timeoutSeconds`,
        seconds,
        `must be greater than 0 and less than ${AFFINITY_SECONDS_MAX}`,
      ),
    );
  }
}

function validateExternalIps(spec: ServiceSpec, old: ServiceSpec | undefined, errors: Errors): void {
  for (const [index, address] of (spec.externalIPs ?? []).entries()) {
    const path = `spec.externalIPs[${index}]`;
    const ipErrors: Errors = [];
    validateIp(address, path, ipErrors, old?.externalIPs);
    if (ipErrors.length === 0) validateNonSpecialIp(address, path, errors);
    errors.push(...ipErrors);
  }
}

function validateNodePorts(spec: ServiceSpec, errors: Errors): void {
  const seen = new Set<string>();
  if (spec.type === "ClusterIP") {
    for (const [index, { nodePort = 0 }] of (spec.ports ?? []).entries()) {
      if (nodePort !== 0)
        errors.push(forbidden(`spec.ports[${index}].nodePort`, "may not be used when `type` is 'ClusterIP'"));
    }
  }
  for (const [index, { nodePort = 0, protocol = "" }] of (spec.ports ?? []).entries()) {
    if (nodePort === 0) continue;
    const key = `${protocol}/${nodePort}`;
    if (seen.has(key)) errors.push(duplicate(`spec.ports[${index}].nodePort`, nodePort));
    seen.add(key);
  }
}

function validateDuplicates(ports: readonly ServicePort[], errors: Errors): void {
  const seen = new Set<string>();
  for (const [index, { port = 0, protocol = "" }] of ports.entries()) {
    const key = `${protocol}/${port}`;
    if (seen.has(key)) errors.push(duplicate(`spec.ports[${index}]`, goStruct("ServicePort", { protocol, port })));
    seen.add(key);
  }
}

const SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";

/** Validates `loadBalancerSourceRanges`, or the legacy annotation if that field is empty. */
function validateSourceRanges(service: Service, old: Service | undefined, errors: Errors): void {
  const { metadata, spec = {} } = service;
  const ranges = trimmedRanges(service);
  const annotation = metadata.annotations?.[SOURCE_RANGES];
  if (ranges.length === 0 && annotation === undefined) return;
  const path = ranges.length > 0 ? "spec.LoadBalancerSourceRanges" : `metadata.annotations[${SOURCE_RANGES}]`;
  if (spec.type !== "LoadBalancer") errors.push(forbidden(path, "may only be used when `type` is 'LoadBalancer'"));
  const accepted = old === undefined ? [] : trimmedRanges(old);
  for (const [index, range] of ranges.entries()) validateCidr(range, `${path}[${index}]`, errors, accepted);
  const checksAnnotation = ranges.length === 0 && annotation !== old?.metadata.annotations?.[SOURCE_RANGES];
  if (!checksAnnotation || annotation === undefined || annotation.trim() === "") return;
  for (const range of annotation.split(",")) validateCidr(range.trim(), path, errors);
}

function trimmedRanges({ spec }: Service): readonly string[] {
  return (spec?.loadBalancerSourceRanges ?? []).map((range) => range.trim());
}

function validateBalancer(spec: ServiceSpec, errors: Errors): void {
  const isBalancer = spec.type === "LoadBalancer";
  if (spec.allocateLoadBalancerNodePorts !== undefined && !isBalancer) {
    errors.push(forbidden("spec.allocateLoadBalancerNodePorts", "may only be used when `type` is 'LoadBalancer'"));
  }
  if (spec.allocateLoadBalancerNodePorts === undefined && isBalancer)
    errors.push(required("allocateLoadBalancerNodePorts"));
}

export function validateLoadBalancerClass(spec: ServiceSpec, errors: Errors): void {
  const name = spec.loadBalancerClass;
  if (name === undefined) return;
  if (spec.type === "LoadBalancer") addInvalidErrors(labelKeyProblems(name), name, "spec.loadBalancerClass", errors);
  else errors.push(forbidden("spec.loadBalancerClass", "may only be used when `type` is 'LoadBalancer'"));
}

function validateTraffic(spec: ServiceSpec, errors: Errors): void {
  validateExternalTraffic(spec, errors);
  const internal = spec.internalTrafficPolicy;
  if (internal === undefined && needsClusterIp(spec)) errors.push(required("spec.internalTrafficPolicy"));
  if (internal !== undefined && internal !== "Cluster" && internal !== "Local") {
    errors.push(notSupported("spec.internalTrafficPolicy", internal, ["Cluster", "Local"]));
  }
  const distribution = spec.trafficDistribution;
  const known = ["PreferClose", "PreferSameZone", "PreferSameNode"];
  if (distribution !== undefined && !known.includes(distribution)) {
    errors.push(notSupported("spec.trafficDistribution", distribution, known));
  }
}

function validateExternalTraffic(spec: ServiceSpec, errors: Errors): void {
  const { externalTrafficPolicy: policy = "", healthCheckNodePort = 0 } = spec;
  const path = "spec.externalTrafficPolicy";
  if (isExternallyAccessible(spec)) requireOneOf(policy, ["Cluster", "Local"], path, errors);
  else if (policy !== "") errors.push(invalid(path, policy, "may only be set for externally-accessible services"));
  const at = "spec.healthCheckNodePort";
  if (needsHealthCheck(spec)) {
    if (healthCheckNodePort === 0) errors.push(required(at));
    else addInvalidErrors(portNumberProblems(healthCheckNodePort), healthCheckNodePort, at, errors);
  } else if (healthCheckNodePort !== 0) {
    const detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
    errors.push(invalid(at, healthCheckNodePort, detail));
  }
}
