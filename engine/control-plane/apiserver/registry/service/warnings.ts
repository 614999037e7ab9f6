// After kubernetes v1.36 pkg/api/service/warnings.go.
import { cidrWarnings, ipWarnings } from "../validation/ip-warnings.ts";
import { isSet } from "../validation/rules.ts";
import { isHeadless, type Service, type ServiceSpec } from "./scope.ts";

const HINTS = "service.kubernetes.io/topology-aware-hints";

export function serviceWarnings({ metadata, spec = {} }: Service): readonly string[] {
  return [
    ...(metadata.annotations?.[HINTS] === undefined
      ? []
      : [`annotation ${HINTS} is deprecated, please use service.kubernetes.io/topology-mode instead`]),
    ...addressWarnings(spec),
    ...typeWarnings(spec),
    ...(spec.trafficDistribution === "PreferClose"
      ? ['spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"']
      : []),
  ];
}

function addressWarnings(spec: ServiceSpec): readonly string[] {
  const { clusterIPs = [], externalIPs = [], loadBalancerIP, loadBalancerSourceRanges = [] } = spec;
  const isClusterIp = spec.type === "ClusterIP";
  const headless = isClusterIp && isHeadless(spec);
  const isExternalName = spec.type === "ExternalName";
  return [
    ...clusterIPs.flatMap((ip, index) => ipWarnings(ip, `spec.clusterIPs[${index}]`)),
    ...(headless ? headlessWarnings(spec) : []),
    ...externalIPs.flatMap((ip, index) => ipWarnings(ip, `spec.externalIPs[${index}]`)),
    ...(externalIPs.length > 0 && !headless && !isExternalName
      ? ["spec.externalIPs is deprecated and may no longer be implemented in some clusters"]
      : []),
    ...(isSet(loadBalancerIP) ? ipWarnings(loadBalancerIP, "spec.loadBalancerIP") : []),
    ...loadBalancerSourceRanges.flatMap((range, index) =>
      cidrWarnings(range, `spec.loadBalancerSourceRanges[${index}]`),
    ),
  ];
}

function headlessWarnings({ loadBalancerIP, externalIPs = [], sessionAffinity }: ServiceSpec): readonly string[] {
  return [
    ...(isSet(loadBalancerIP) ? ["spec.loadBalancerIP is ignored for headless services"] : []),
    ...(externalIPs.length > 0 ? ["spec.externalIPs is ignored for headless services"] : []),
    ...(sessionAffinity === "None" ? [] : ["spec.SessionAffinity is ignored for headless services"]),
  ];
}

function typeWarnings({ type, externalIPs = [], externalName }: ServiceSpec): readonly string[] {
  if (type === "ExternalName")
    return externalIPs.length > 0 ? ['spec.externalIPs is ignored when spec.type is "ExternalName"'] : [];
  return isSet(externalName) ? ['spec.externalName is ignored when spec.type is not "ExternalName"'] : [];
}
