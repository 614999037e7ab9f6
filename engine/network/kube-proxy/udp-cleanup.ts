// kube-proxy's cleanup of UDP flows in conntrack. Follows kubernetes v1.36 pkg/proxy/conntrack/cleanup.go.
// Not modeled: the kernel's own expiry of IPVS connections whose real server is gone.
import type { Millis } from "../../foundations/kernel/process.ts";
import type { Table, UdpCleanup } from "../stack/fabric.ts";
import { addressOf } from "./endpoints.ts";
import type { ServiceRoute } from "./rule-set.ts";
import type { ServicePort } from "./service-port.ts";

/** The cleanups after a sync, by the destination that clients call. */
export function cleanupsAfter(
  routes: readonly ServiceRoute[],
  { before = {}, now }: { readonly before: Table<UdpCleanup> | undefined; readonly now: Millis },
): Table<UdpCleanup> {
  const cleanups: Record<string, UdpCleanup> = {};
  for (const { port, to } of routes.filter((route) => route.port.protocol === "UDP"))
    for (const destination of destinationsOf(port)) {
      const cleanup = nextCleanup(before[destination], to.serving.map(addressOf), now);
      if (cleanup !== undefined) cleanups[destination] = cleanup;
    }
  return cleanups;
}

function destinationsOf({ clusterIp, loadBalancerIps, externalIps, port, nodePort }: ServicePort): readonly string[] {
  const addresses = [clusterIp, ...loadBalancerIps, ...externalIps].map((ip) => addressOf({ ip, port }));
  return nodePort === 0 ? addresses : [...addresses, `*:${nodePort}`];
}

/** Only a change of endpoints starts a cleanup. 1.36 skips a Service that has none, so its flows keep their last one. */
function nextCleanup(last: UdpCleanup | undefined, serving: readonly string[], now: Millis): UdpCleanup | undefined {
  if (serving.length === 0 || serving.join() === Object.keys(last?.servingSince ?? {}).join()) return last;
  const since = serving.map((endpoint) => [endpoint, last?.servingSince[endpoint] ?? now] as const);
  return { at: now, servingSince: Object.fromEntries(since) };
}
