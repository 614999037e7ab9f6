// After kubernetes v1.36 pkg/apis/core/v1/defaults.go SetDefaults_Service.
import { isSet } from "../validation/rules.ts";
import { mapShared, withDefaults, withField, withParts } from "../copy-on-write.ts";
import { isExternallyAccessible, needsClusterIp, type Service, type ServicePort, type ServiceSpec } from "./scope.ts";

/** Source: DefaultClientIPServiceAffinitySeconds: three hours. */
const AFFINITY_SECONDS = 10_800;

export function defaultService(service: Service): Service {
  const defaulted = withField(service, "spec", defaultSpec(service.spec ?? {}));
  if (defaulted.spec?.type !== "LoadBalancer") return defaulted;
  return withParts(defaulted, {
    status: (status) =>
      withParts(status, {
        loadBalancer: (balancer) =>
          withParts(balancer, {
            ingress: (list) =>
              mapShared(list, (ingress) => (isSet(ingress.ip) ? withDefaults(ingress, { ipMode: "VIP" }) : ingress)),
          }),
      }),
  });
}

function defaultSpec(spec: ServiceSpec): ServiceSpec {
  const filled = withParts(withDefaults(spec, { sessionAffinity: "None", type: "ClusterIP" }), {
    ports: (list) => mapShared(list, defaultPort),
  });
  return defaultTraffic(defaultAffinity(filled));
}

function defaultAffinity(spec: ServiceSpec): ServiceSpec {
  if (spec.sessionAffinity === "None") return withField(spec, "sessionAffinityConfig", undefined);
  if (spec.sessionAffinity !== "ClientIP") return spec;
  if (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds !== undefined) return spec;
  return { ...spec, sessionAffinityConfig: { clientIP: { timeoutSeconds: AFFINITY_SECONDS } } };
}

function defaultPort(port: ServicePort): ServicePort {
  const filled = withDefaults(port, { protocol: "TCP" });
  const { targetPort, port: number = 0 } = filled;
  return targetPort === undefined || targetPort === 0 || targetPort === ""
    ? withField(filled, "targetPort", number)
    : filled;
}

function defaultTraffic(spec: ServiceSpec): ServiceSpec {
  let defaulted = spec;
  if (isExternallyAccessible(spec)) defaulted = withDefaults(defaulted, { externalTrafficPolicy: "Cluster" });
  if (needsClusterIp(spec) && spec.internalTrafficPolicy === undefined)
    defaulted = { ...defaulted, internalTrafficPolicy: "Cluster" };
  return spec.type === "LoadBalancer" ? withDefaults(defaulted, { allocateLoadBalancerNodePorts: true }) : defaulted;
}
