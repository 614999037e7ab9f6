// The load balancers between the client and the Pods.
import { proxyPools, type Stored, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import { isLasting } from "../../reading/groups.ts";
import { findObject, listObjects } from "../../reading/lookup.ts";
import type { ProxyMark, Route, Upstream } from "./model.ts";

const NAMESPACE = "default";

export function readRoute(world: World, { service, proxies: names = [] }: PictureOptions["loads"]): Route {
  const selector = Object.entries(findObject(world, "services", service, NAMESPACE)?.spec.selector ?? {});
  const proxies = names.map((name): ProxyMark => {
    const pod = podsLabeled(world, name).findLast(isLasting);
    return {
      name,
      layer: pod !== undefined && isInTcpMode(world, pod) ? 4 : 7,
      isReady: pod?.status.containerStatuses?.every(({ ready }) => ready) === true,
      isSelected: selector.length > 0 && selector.every(([key, value]) => pod?.metadata.labels?.[key] === value),
    };
  });
  return {
    selector: selector.map((pair) => pair.join(": ")).join(", "),
    proxies,
    upstream: proxies.some(({ isSelected }) => isSelected) ? upstreamOf(world, service) : undefined,
  };
}

/** The oldest is first, so that new replicas appear at the end. */
export function podsLabeled(world: World, app: string): readonly Stored.Pod[] {
  const createdAt = ({ metadata }: Stored.Pod): number => Date.parse(metadata.creationTimestamp ?? "");
  return listObjects(world, "pods", NAMESPACE)
    .filter(({ metadata }) => metadata.labels?.["app"] === app)
    .toSorted((one, other) => createdAt(one) - createdAt(other));
}

/** It is HAProxy's default. */
function isInTcpMode(world: World, { spec: { containers, volumes = [] } }: Stored.Pod): boolean {
  const files = volumes.flatMap(({ configMap }) =>
    Object.values(findObject(world, "configmaps", configMap?.name ?? "", NAMESPACE)?.data ?? {}),
  );
  return containers[0]?.image?.includes("haproxy") === true && !files.some((text) => /^\s*mode\s+http/m.test(text));
}

/** From the addresses that the running proxies hold, which may differ from their files. Two proxies must share them. */
function upstreamOf(world: World, front: string): Upstream | undefined {
  const peers = proxyPools(world).flatMap((pool) => pool.peers);
  const services = listObjects(world, "services", NAMESPACE);
  const pods = listObjects(world, "pods", NAMESPACE);
  const found = peers.flatMap(({ ip, port }): readonly Upstream[] => {
    const name = services.find(({ spec }) => spec.clusterIP === ip)?.metadata.name;
    if (name !== undefined) return [name === front ? { kind: "loop" } : { kind: "service", name, port }];
    return pods.some(({ status }) => status.podIP === ip) ? [{ kind: "pods", port }] : [];
  });
  if (peers.length === 0) return undefined;
  return found.find(({ kind }) => kind === "loop") ?? found[0] ?? { kind: "gone" };
}
