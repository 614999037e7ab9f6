// After kubernetes v1.36 pkg/registry/core/service/storage/alloc.go initIPFamilyFields, for a cluster that has IPv4 only.
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { invalid } from "../validation/field-error.ts";
import { isIpv4 } from "../validation/ip-address.ts";
import type { Errors } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import { validateClusterIps } from "./cluster-ips.ts";
import { needsClusterIp, type ServiceSpec } from "./scope.ts";

const POLICY = "spec.ipFamilyPolicy";

/** Defaults and validates a Service's `ipFamilyPolicy` and `ipFamilies`. */
export function withFamilies(
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  { errors }: { readonly errors: Errors },
): ServiceSpec {
  if (spec.type === "ExternalName") return withoutInternalTrafficPolicy(spec);
  if (isUnchangedPreferDualStack(spec, old)) return spec;
  const isHeadlessWithoutSelector = spec.clusterIP === "None" && Object.keys(spec.selector ?? {}).length === 0;
  const policy =
    spec.ipFamilyPolicy ?? old?.ipFamilyPolicy ?? (isHeadlessWithoutSelector ? "RequireDualStack" : "SingleStack");
  const withPolicy = withField(spec, "ipFamilyPolicy", policy);
  validateClusterIps(withPolicy, errors, old?.clusterIPs);
  if (errors.length > 0) return withPolicy;
  const released = old === undefined ? withPolicy : releaseSecondary(withPolicy, old, errors);
  if (policy === "SingleStack") validateSingleStack(released, errors);
  const inferred = inferFamilies(released, errors);
  if (errors.length > 0) return inferred;
  return isHeadlessWithoutSelector ? withEveryFamily(inferred) : withClusterFamilies(inferred, errors);
}

/** An ExternalName Service has no traffic policy. An invalid value is kept so that validation rejects it. */
function withoutInternalTrafficPolicy(spec: ServiceSpec): ServiceSpec {
  const { internalTrafficPolicy: policy } = spec;
  return policy === "Cluster" || policy === "Local" ? withField(spec, "internalTrafficPolicy", undefined) : spec;
}

/** Such a Service keeps its families, whichever the cluster supports now. */
function isUnchangedPreferDualStack(spec: ServiceSpec, old: ServiceSpec | undefined): boolean {
  if (old === undefined || spec.type !== old.type || !needsClusterIp(spec)) return false;
  if (spec.ipFamilyPolicy !== "PreferDualStack" || old.ipFamilyPolicy !== "PreferDualStack") return false;
  return isSameList(spec, old, "clusterIPs") && isSameList(spec, old, "ipFamilies");
}

function isSameList(spec: ServiceSpec, old: ServiceSpec, key: "clusterIPs" | "ipFamilies"): boolean {
  return isSemanticallyEqual(spec[key] ?? [], old[key] ?? []);
}

/** Drops the secondary IP and family on a switch to SingleStack. Under any other policy, dropping them is an error. */
function releaseSecondary(spec: ServiceSpec, old: ServiceSpec, errors: Errors): ServiceSpec {
  const { ipFamilyPolicy: policy } = spec;
  let result = spec;
  for (const [key, what] of [
    ["clusterIPs", "cluster IP"],
    ["ipFamilies", "IP family"],
  ] as const) {
    const current = spec[key] ?? [];
    const before = old[key] ?? [];
    if (policy === "SingleStack") {
      if (current.length > 1 && isSameList(spec, old, key)) result = withField(result, key, current.slice(0, 1));
    } else if (current.length > 0 && current.length < before.length && current[0] === before[0])
      errors.push(invalid(POLICY, policy, `must be 'SingleStack' to release the secondary ${what}`));
  }
  return result;
}

function validateSingleStack({ clusterIPs = [], ipFamilies = [] }: ServiceSpec, errors: Errors): void {
  const detailPrefix = "must be 'RequireDualStack' or 'PreferDualStack' when multiple";
  if (clusterIPs.length === 2) errors.push(invalid(POLICY, "SingleStack", `${detailPrefix} cluster IPs are specified`));
  if (ipFamilies.length === 2) errors.push(invalid(POLICY, "SingleStack", `${detailPrefix} IP families are specified`));
}

/** Infers missing `ipFamilies` from the cluster IPs. */
function inferFamilies(spec: ServiceSpec, errors: Errors): ServiceSpec {
  const { clusterIPs = [], ipFamilies = [] } = spec;
  if (clusterIPs[0] === "None") return spec;
  const missing = clusterIPs.slice(ipFamilies.length);
  for (const [index, address] of missing.entries()) {
    const path = `spec.clusterIPs[${index + ipFamilies.length}]`;
    if (!isIpv4(address)) errors.push(invalid(path, clusterIPs, "IPv6 is not configured on this cluster"));
  }
  return missing.length === 0 ? spec : { ...spec, ipFamilies: [...ipFamilies, ...missing.map(() => "IPv4")] };
}

/** The user manages the endpoints of a headless Service without a selector, so it may have both families. */
function withEveryFamily(spec: ServiceSpec): ServiceSpec {
  const { ipFamilies = ["IPv4"], ipFamilyPolicy } = spec;
  const other = ipFamilies[0] === "IPv4" ? "IPv6" : "IPv4";
  const isComplete = ipFamilies.length > 1 || ipFamilyPolicy === "SingleStack";
  return withField(spec, "ipFamilies", isComplete ? ipFamilies : [...ipFamilies, other]);
}

function withClusterFamilies(spec: ServiceSpec, errors: Errors): ServiceSpec {
  const { ipFamilies = [], ipFamilyPolicy: policy } = spec;
  if (policy === "RequireDualStack")
    errors.push(invalid(POLICY, policy, "this cluster is not configured for dual-stack services"));
  for (const [index, family] of ipFamilies.entries()) {
    if (family !== "IPv4") errors.push(invalid(`spec.ipFamilies[${index}]`, family, "not configured on this cluster"));
  }
  return ipFamilies.length === 0 ? withField(spec, "ipFamilies", ["IPv4"]) : spec;
}
