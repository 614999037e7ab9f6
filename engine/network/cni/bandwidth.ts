// The chained CNI plugin `bandwidth`, which adjusts the result of an earlier plugin.
// Follows containernetworking/plugins plugins/meta/bandwidth. Not modelled: unshaped subnets.
import { changeDevice } from "../stack/netlink.ts";
import { hostVethName } from "./veth.ts";
import { applyChanges, type Config, NOT_CHAINED_ERROR, type Plugin, type Rates } from "./call.ts";

function rateProblem(rate: number, burst: number): string | undefined {
  if (rate !== 0 && burst === 0) return "if rate is set, burst must also be set";
  return rate === 0 && burst !== 0 ? "if burst is set, rate must also be set" : undefined;
}

/** Rates in the configuration take precedence over those from the Pod's annotations. */
function ratesOf({ runtimeConfig, ...configured }: Config): Required<Rates> {
  const { ingressRate, ingressBurst, egressRate, egressBurst } = configured;
  const isSet = [ingressRate, ingressBurst, egressRate, egressBurst].some((value) => value !== undefined);
  const rates = isSet ? configured : runtimeConfig?.bandwidth;
  return { ingressRate: 0, ingressBurst: 0, egressRate: 0, egressBurst: 0, ...rates };
}

export const bandwidth: Plugin = (host, call) => {
  const { verb, config, space } = call;
  const { ingressRate, ingressBurst, egressRate, egressBurst } = ratesOf(config);
  const refusal = rateProblem(ingressRate, ingressBurst) ?? rateProblem(egressRate, egressBurst);
  if (refusal !== undefined) return { host, refusal };
  if (verb === "DEL") return { host, result: {} };
  const { prevResult } = config;
  if (ingressRate + egressRate === 0) return { host, result: prevResult ?? {} };
  if (prevResult === undefined) return { host, refusal: NOT_CHAINED_ERROR };
  const hostSide = { space: host.machine, device: hostVethName(call) };
  if (space === undefined || host.fabric.spaces[host.machine]?.devices[hostSide.device] === undefined)
    return { host, refusal: `container interface ${call.interface} has no veth peer: <nil>` };
  // Ingress is shaped on the host's end of the veth pair. The real plugin also shapes egress there, through an extra
  // interface, which `tc` reports as not simulated.
  const shaping = { bitsPerSecond: ingressRate, burstBits: ingressBurst };
  const limits = { ...(ingressRate === 0 ? {} : { shaping }), ...(egressRate === 0 ? {} : { hasEgressLimit: true }) };
  const shaped = applyChanges(host, (fabric) => changeDevice(fabric, hostSide, limits));
  return "refusal" in shaped ? shaped : { host: shaped, result: prevResult };
};
