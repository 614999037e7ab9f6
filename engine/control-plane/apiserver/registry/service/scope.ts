// Service types, and predicates for the features that each `spec.type` uses.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";

export type Service = DecodedObject<api.Service>;
export type ServiceSpec = Decoded<api.ServiceSpec>;
export type ServicePort = Decoded<api.ServicePort>;

export function isHeadless(spec: ServiceSpec): boolean {
  const { clusterIPs = [] } = spec;
  return clusterIPs.length === 1 && clusterIPs[0] === "None";
}

/** Whether clients outside reach it: by a node port, a load balancer or external addresses. */
export function isExternallyAccessible(spec: ServiceSpec): boolean {
  const { type, externalIPs = [] } = spec;
  return type === "NodePort" || type === "LoadBalancer" || (type === "ClusterIP" && externalIPs.length > 0);
}

export function needsClusterIp(spec: ServiceSpec): boolean {
  return spec.type === "ClusterIP" || spec.type === "NodePort" || spec.type === "LoadBalancer";
}

/** Unlike `needsClusterIp`, also true for an unknown type, which validation rejects later. */
export function mayHaveClusterIp(spec: ServiceSpec): boolean {
  return spec.type !== "ExternalName";
}

/** A LoadBalancer that does not allocate node ports may still keep those that it has. */
export function mayHaveNodePorts({ type }: ServiceSpec): boolean {
  return type === "NodePort" || type === "LoadBalancer";
}

/** Whether every port must be allocated a node port. */
export function needsNodePorts(spec: ServiceSpec): boolean {
  return spec.type === "NodePort" || (spec.type === "LoadBalancer" && spec.allocateLoadBalancerNodePorts !== false);
}

/** Whether the load balancer asks each node if it has an endpoint. */
export function needsHealthCheck(spec: ServiceSpec): boolean {
  return spec.type === "LoadBalancer" && spec.externalTrafficPolicy === "Local";
}
