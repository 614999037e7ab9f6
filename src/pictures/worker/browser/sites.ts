// Finds the addresses at which a cluster may serve pages.
import { type StoredObject, objectsIn, type World } from "@workbook/engine";

/** A host name of an Ingress or an HTTPRoute, with the address that its DNS record would have. */
export interface NamedHost {
  readonly host: string;
  readonly ip: string;
}

interface LoadBalanced {
  readonly status?: { readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] } };
}

interface Ingress extends LoadBalanced {
  readonly spec?: { readonly rules?: readonly { readonly host?: string }[] };
}

interface Route {
  readonly spec?: {
    readonly hostnames?: readonly string[];
    readonly parentRefs?: readonly { readonly name: string; readonly namespace?: string }[];
  };
}

interface Gateway {
  readonly spec?: { readonly listeners: readonly { readonly hostname?: string }[] };
  readonly status?: { readonly addresses?: readonly { readonly value: string }[] };
}

interface Service extends LoadBalanced {
  readonly spec?: {
    readonly selector?: Readonly<Record<string, string>>;
    readonly ports?: readonly { readonly port: number; readonly nodePort?: number; readonly protocol?: string }[];
  };
}

interface Pod {
  readonly spec?: {
    readonly containers: readonly { readonly ports?: readonly { readonly containerPort: number }[] }[];
  };
}

const SITES_MAX = 30;
const GATEWAY_API = "gateway.networking.k8s.io";

/** The namespaces of the cluster's own components and add-ons. */
const SYSTEM = /^(?:kube-|ingress-|local-path-)/;

/** The addresses that the view offers, with those that customers would use first. */
export function sitesOf(world: World): readonly string[] {
  const services = listed<Service>(world, "services").filter(({ spec }) => spec?.selector !== undefined);
  const hosts = namedHostsOf(world)
    .filter(({ host }) => !host.startsWith("*"))
    .toSorted((one, other) => Number(one.host === "") - Number(other.host === ""));
  const sites = [
    ...hosts.map(({ host, ip }) => (host === "" ? ip : host)),
    ...services.flatMap((service) => outsideAddressesOf(world, service)),
    ...services.flatMap((service) => tcpPortsOf(service).map(({ port }) => forwarded("service", service, port))),
    ...listed<Pod>(world, "pods").map((pod) =>
      forwarded("pod", pod, pod.spec?.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort ?? 80),
    ),
  ];
  return [...new Set(sites)].slice(0, SITES_MAX);
}

/** The host of a rule that matches every name is "". */
export function namedHostsOf(world: World): readonly NamedHost[] {
  const ofIngresses = listed<Ingress>(world, "ingresses", "networking.k8s.io").flatMap((ingress) =>
    withAddress(ingress.spec?.rules?.map(({ host = "" }) => host) ?? [""], loadBalancerOf(ingress)),
  );
  const gateways = objectsIn(world, { plural: "gateways", group: GATEWAY_API }) as readonly (StoredObject & Gateway)[];
  const ofRoutes = listed<Route>(world, "httproutes", GATEWAY_API).flatMap(({ metadata, spec }) => {
    const [parent] = spec?.parentRefs ?? [];
    const gateway = gateways.find(
      (one) =>
        one.metadata.name === parent?.name && one.metadata.namespace === (parent?.namespace ?? metadata.namespace),
    );
    const inherited = gateway?.spec?.listeners.map(({ hostname = "" }) => hostname) ?? [];
    return withAddress(spec?.hostnames ?? inherited, gateway?.status?.addresses?.[0]?.value);
  });
  return [...ofIngresses, ...ofRoutes];
}

function withAddress(hosts: readonly string[], ip: string | undefined): readonly NamedHost[] {
  return ip === undefined ? [] : hosts.map((host) => ({ host, ip }));
}

function outsideAddressesOf(world: World, service: Service): readonly string[] {
  const ip = loadBalancerOf(service);
  const node = world.topology.nodes.at(-1)?.name;
  return tcpPortsOf(service).flatMap(({ port, nodePort }) => {
    if (ip !== undefined) return [withPort(ip, port)];
    return node === undefined || nodePort === undefined ? [] : [withPort(node, nodePort)];
  });
}

function loadBalancerOf({ status }: LoadBalanced): string | undefined {
  return status?.loadBalancer?.ingress?.[0]?.ip;
}

function tcpPortsOf({ spec }: Service): NonNullable<NonNullable<Service["spec"]>["ports"]> {
  return (spec?.ports ?? []).filter(({ protocol = "TCP" }) => protocol === "TCP");
}

function forwarded(kind: "pod" | "service", { metadata }: StoredObject, port: number): string {
  const { name, namespace } = metadata;
  return withPort(`${kind}/${name}${namespace === "default" ? "" : `.${namespace}`}`, port);
}

function withPort(host: string, port: number): string {
  return port === 80 ? host : `${host}:${port}`;
}

/** The objects of a type outside the system's namespaces. The API server has validated them, so they have that type's fields. */
function listed<Fields>(world: World, plural: string, group?: string): readonly (StoredObject & Fields)[] {
  const objects = objectsIn(world, group === undefined ? { plural } : { plural, group });
  return objects.filter(({ metadata }) => !SYSTEM.test(metadata.namespace ?? "")) as (StoredObject & Fields)[];
}
