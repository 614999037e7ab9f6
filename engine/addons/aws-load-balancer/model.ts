// Derives AWS load balancers from Services and Ingresses.
// Source: the AWS Load Balancer Controller's guides to Service and Ingress annotations.
import type { Ingress, IngressBackend, Service } from "../../api/generated/stored.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { isLoadBalancerTarget } from "../../control-plane/controllers/service-load-balancer/reconcile.ts";
import { nodes, services } from "../../control-plane/controllers/library/watched.ts";
import { passesHealthCheck } from "../cloud-balancer/balancer.ts";
import type { PortName } from "../ingress/routing.ts";
import { resolveBackend, type BackendServer } from "../ingress/backend.ts";
import { ingressClasses, ingresses } from "../ingress/kinds.ts";

export const INGRESS_CONTROLLER = "ingress.k8s.aws/alb";
const NLB_PREFIX = "service.beta.kubernetes.io/aws-load-balancer-";
const ALB_PREFIX = "alb.ingress.kubernetes.io/";

export type LoadBalancerOwner = Service | Ingress;

export function nlbServices(lister: Lister): readonly Service[] {
  return lister
    .list(services)
    .filter(({ spec }) => spec.type === "LoadBalancer" && spec.loadBalancerClass === "service.k8s.aws/nlb");
}

export function albIngresses(lister: Lister): readonly Ingress[] {
  return lister
    .list(ingresses)
    .filter(
      ({ spec }) => lister.get(ingressClasses, spec.ingressClassName ?? "")?.spec.controller === INGRESS_CONTROLLER,
    );
}

export function addressOf({ status }: LoadBalancerOwner): string | undefined {
  return status?.loadBalancer?.ingress?.[0]?.ip;
}

/**
 * The simulated annotations and their accepted values. A deregistration delay has no effect, because no connection
 * stays open.
 */
const ANNOTATIONS: ReadonlyMap<string, RegExp> = new Map([
  [`${NLB_PREFIX}scheme`, /^internet-facing$/],
  [`${NLB_PREFIX}type`, /^external$/],
  [`${NLB_PREFIX}nlb-target-type`, /^(?:instance|ip)$/],
  [
    `${NLB_PREFIX}target-group-attributes`,
    /^(?:(?:preserve_client_ip\.enabled=(?:true|false)|deregistration_delay\.timeout_seconds=\d+)\s*(?:,\s*|$))+$/,
  ],
  [`${ALB_PREFIX}scheme`, /^internet-facing$/],
  [`${ALB_PREFIX}target-type`, /^(?:instance|ip)$/],
]);

function annotationProblem({ metadata: { annotations = {} } }: LoadBalancerOwner, prefix: string): string | undefined {
  const [key, value] =
    Object.entries(annotations).find(
      ([name, text]) => name.startsWith(prefix) && ANNOTATIONS.get(name)?.test(text) !== true,
    ) ?? [];
  if (key !== undefined) return `workbook: not simulated: the annotation ${key}: ${value}`;
  return annotations[`${prefix}scheme`] === undefined
    ? `workbook: not simulated: an internal load balancer, which is the default; set ${prefix}scheme to internet-facing`
    : undefined;
}

export function nlbProblem(service: Service): string | undefined {
  const { ports = [] } = service.spec;
  if (ports.some(({ protocol = "TCP" }) => protocol !== "TCP"))
    return "workbook: not simulated: listeners other than TCP";
  const hasNoPort = !nlbTargetsPods(service) && ports.some(({ nodePort }) => nodePort === undefined);
  return annotationProblem(service, NLB_PREFIX) ?? (hasNoPort ? NO_NODE_PORT : undefined);
}

const NO_NODE_PORT =
  "Failed build model due to TargetGroup port is empty. When using Instance targets, your service must be of type 'NodePort' or 'LoadBalancer'";

export function albProblem(ingress: Ingress, lister: Lister): string | undefined {
  const { rules = [], defaultBackend, tls } = ingress.spec;
  if (tls !== undefined) return "workbook: not simulated: HTTPS on an Application Load Balancer";
  const backends = [...rules.flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend), defaultBackend];
  const ports = backends.map((backend) => {
    const service = serviceOf(ingress, backend, lister);
    return service && portOf(service, backend?.service?.port ?? {});
  });
  const hasNoPort = !albTargetsPods(ingress) && ports.some((port) => port !== undefined && port.nodePort === undefined);
  return annotationProblem(ingress, ALB_PREFIX) ?? (hasNoPort ? NO_NODE_PORT : undefined);
}

export function nlbTargetsPods({ metadata }: Service): boolean {
  return metadata.annotations?.[`${NLB_PREFIX}nlb-target-type`] === "ip";
}

export function albTargetsPods({ metadata }: Ingress): boolean {
  return metadata.annotations?.[`${ALB_PREFIX}target-type`] === "ip";
}

/** For TCP, the default is to preserve the client's address for nodes but not for Pods. */
export function preservesClient(service: Service): boolean {
  const attributes = service.metadata.annotations?.[`${NLB_PREFIX}target-group-attributes`] ?? "";
  return attributes.includes("enabled=") ? attributes.includes("enabled=true") : !nlbTargetsPods(service);
}

export function serviceOf(
  { metadata }: Ingress,
  backend: IngressBackend | undefined,
  lister: Lister,
): Service | undefined {
  return lister.get(services, `${metadata.namespace}/${backend?.service?.name ?? ""}`);
}

function portOf(
  { spec }: Service,
  { number, name }: PortName,
): NonNullable<Service["spec"]["ports"]>[number] | undefined {
  return spec.ports?.find((port) => (name === undefined ? port.port === number : port.name === name));
}

/** The healthy members of a target group: ready Pods, or the node port of ready nodes. */
export function targetsOf(
  service: Service,
  port: PortName,
  arePods: boolean,
  lister: Lister,
): readonly BackendServer[] {
  const { namespace, name } = service.metadata;
  if (arePods) return resolveBackend({ kind: "service", namespace, name, port }, lister).servers;
  const nodePort = portOf(service, port)?.nodePort;
  if (nodePort === undefined) return [];
  const healthy = lister
    .list(nodes)
    .filter((node) => isLoadBalancerTarget(node) && passesHealthCheck(node, service, lister));
  return healthy.map(({ metadata, status }) => ({
    ip: status?.addresses?.find(({ type }) => type === "InternalIP")?.address ?? "",
    port: nodePort,
    node: metadata.name,
  }));
}
