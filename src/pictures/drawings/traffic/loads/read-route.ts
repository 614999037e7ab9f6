// Reads what lies between the client and the Pods in the loads drawing. The client calls a Service, which selects either
// those Pods or a proxy, such as nginx. A proxy forwards each request to one of its upstream addresses.
import { proxyPools, type Stored, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import { isLasting } from "../../reading/groups.ts";
import { findObject, listObjects } from "../../reading/lookup.ts";
import type { LoadProxyMark, LoadRoute, Upstream } from "./model.ts";
import { formatLabels, podsOfApp } from "./read-pods.ts";

const DEFAULT_NAMESPACE = "default";

export function readRoute(world: World, options: PictureOptions["loads"]): LoadRoute {
  const { service = "", namespace = DEFAULT_NAMESPACE, proxies: proxyNames = [] } = options;
  const selector = findObject(world, "services", service, namespace)?.spec.selector ?? {};
  const proxies = proxyNames.map((name): LoadProxyMark => {
    // The newest Pod that is not terminating stands for the proxy.
    const pod = podsOfApp(world, name, namespace).findLast(isLasting);
    return {
      name,
      kind: runsImage(pod, "ingress-controller") ? "ingress" : "proxy",
      // Layer 4 forwards TCP connections, and layer 7 HTTP requests.
      layer: pod !== undefined && isHaproxyInTcpMode(world, pod) ? 4 : 7,
      isReady: pod?.status.containerStatuses?.every(({ ready }) => ready) === true,
      node: pod?.spec.nodeName,
      isSelected: service === "" || selects(selector, pod),
    };
  });
  const isProxied = proxies.some(({ isSelected }) => isSelected);
  return {
    selector: formatLabels(selector),
    proxies,
    upstream: isProxied ? readUpstream(world, { name: service, namespace }) : undefined,
    backends: isProxied ? proxyPools(world).flatMap(({ peers }) => peers.map(({ ip }) => ip).toSorted()) : [],
    headless: listObjects(world, "services", DEFAULT_NAMESPACE).find(({ spec }) => spec.clusterIP === "None")?.metadata
      .name,
    rules: readRules(world),
  };
}

function readRules(world: World): LoadRoute["rules"] {
  return listObjects(world, "ingresses", DEFAULT_NAMESPACE)
    .flatMap(({ spec }) => spec?.rules ?? [])
    .flatMap(({ host = "", http }) =>
      (http?.paths ?? []).map(({ path = "", backend }) => ({ url: host + path, service: backend.service?.name ?? "" })),
    );
}

/** A Service without a selector selects no Pod. */
function selects(selector: Readonly<Record<string, string>>, pod: Stored.Pod | undefined): boolean {
  const required = Object.entries(selector);
  return required.length > 0 && required.every(([key, value]) => pod?.metadata.labels?.[key] === value);
}

function runsImage(pod: Stored.Pod | undefined, name: string): boolean {
  return pod?.spec.containers[0]?.image?.includes(name) === true;
}

/** TCP mode is HAProxy's default, unless its configuration, which is in a ConfigMap, says `mode http`. */
function isHaproxyInTcpMode(world: World, pod: Stored.Pod): boolean {
  const files = (pod.spec.volumes ?? []).flatMap(({ configMap }) =>
    Object.values(findObject(world, "configmaps", configMap?.name ?? "", pod.metadata.namespace)?.data ?? {}),
  );
  return runsImage(pod, "haproxy") && !files.some((text) => /^\s*mode\s+http/m.test(text));
}

/**
 * Finds where the proxies behind the client's Service forward to. It reads the addresses that the running proxies hold,
 * which may differ from their files, and assumes that all proxies have the same ones.
 */
function readUpstream(
  world: World,
  clientService: Pick<Stored.Service["metadata"], "name" | "namespace">,
): Upstream | undefined {
  // The lab's apps are in the default namespace, even if its proxies are not.
  const namespaces = [...new Set([clientService.namespace, DEFAULT_NAMESPACE])];
  const services = namespaces.flatMap((namespace) => listObjects(world, "services", namespace));
  const pods = namespaces.flatMap((namespace) => listObjects(world, "pods", namespace));
  // A pool is a proxy's group of upstream addresses, which are its `peers`.
  const upstreams = proxyPools(world).flatMap(({ peers, method }) =>
    peers.map(({ ip, port }): Upstream => {
      const service = services.find(({ spec }) => spec.clusterIP === ip)?.metadata;
      // The proxy forwards to the Service that has sent it the request.
      if (service?.name === clientService.name && service.namespace === clientService.namespace)
        return { kind: "loop" };
      if (service !== undefined) return { kind: "service", name: service.name, port };
      // The load-balancing method matters only if there are several addresses to choose from.
      if (pods.some(({ status }) => status.podIP === ip))
        return { kind: "pods", port, method: peers.length > 1 ? method : undefined };
      // No Service or Pod has this address any more.
      return { kind: "gone", ip };
    }),
  );
  // Only one is drawn: a loop if there is one, and an address that is gone only if all of them are.
  return upstreams.find(({ kind }) => kind === "loop") ?? upstreams.find(({ kind }) => kind !== "gone") ?? upstreams[0];
}
