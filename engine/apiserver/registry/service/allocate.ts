// After kubernetes v1.36 pkg/registry/core/service/storage/{storage,alloc}.go; not modelled: dual stack.
import { invalid } from "../field-error.ts";
import { mapShared, withField } from "../shared-change.ts";
import type { Allocated, Supply } from "../strategy.ts";
import { withFamilies } from "./families.ts";
import { type Means, withHealthCheckPort, withNodePorts } from "./node-ports.ts";
import {
  needsNodePorts,
  mayHaveClusterIp,
  needsHealthCheck,
  type Service,
  type ServicePort,
  type ServiceSpec,
} from "./scope.ts";

/** Gives a Service its addresses and ports, as far as its type needs them and its author left them open. */
export function allocate(service: Service, old: Service | undefined, supply: Supply): Allocated<Service> {
  const means: Means = { supply, errors: [], failures: [] };
  const patched = old === undefined ? service : patchAllocated(service, old);
  let spec = normalize(patched.spec ?? {}, old?.spec);
  for (const give of [withFamilies, withClusterIp, withNodePorts, withHealthCheckPort]) {
    spec = give(spec, old?.spec, means);
    if (means.errors.length > 0) return { kind: "refused", errors: means.errors };
    const [failure] = means.failures;
    if (failure !== undefined) return { kind: "failed", ...failure };
  }
  return { kind: "allocated", object: withField(patched, "spec", spec) };
}

/** What the author left out stays as it was given out before. */
function patchAllocated(service: Service, old: Service): Service {
  let spec = service.spec ?? {};
  const before = old.spec ?? {};
  if (mayHaveClusterIp(before) && mayHaveClusterIp(spec)) {
    if ((spec.clusterIP ?? "") === "") spec = withField(spec, "clusterIP", before.clusterIP);
    if ((spec.clusterIPs ?? []).length === 0) spec = withField(spec, "clusterIPs", before.clusterIPs);
  }
  if (needsNodePorts(before) && needsNodePorts(spec))
    spec = withField(spec, "ports", patchPorts(spec.ports, before.ports));
  if (needsHealthCheck(before) && needsHealthCheck(spec) && (spec.healthCheckNodePort ?? 0) === 0) {
    spec = withField(spec, "healthCheckNodePort", before.healthCheckNodePort);
  }
  return withField(service, "spec", spec);
}

/** A port is known by its name, whatever else the author has changed. */
function patchPorts(
  ports: readonly ServicePort[] | undefined,
  old: readonly ServicePort[] | undefined,
): readonly ServicePort[] | undefined {
  const used = new Set((ports ?? []).map(({ nodePort = 0 }) => nodePort));
  return ports === undefined
    ? undefined
    : mapShared(ports, (port) => {
        if ((port.nodePort ?? 0) !== 0) return port;
        const same = old?.findLast((one) => (one.name ?? "") === (port.name ?? ""));
        return same?.nodePort === undefined || used.has(same.nodePort) ? port : { ...port, nodePort: same.nodePort };
      });
}

/** The list of addresses follows the older field, when only that one was touched. */
function normalize(spec: ServiceSpec, old: ServiceSpec | undefined): ServiceSpec {
  const { clusterIP = "", clusterIPs = [] } = spec;
  if (old === undefined)
    return clusterIP !== "" && clusterIPs.length === 0 ? { ...spec, clusterIPs: [clusterIP] } : spec;
  const isSameList = clusterIPs.join() === (old.clusterIPs ?? []).join();
  if (clusterIP === (old.clusterIP ?? "") || !isSameList) return spec;
  return withField(spec, "clusterIPs", clusterIP === "" ? undefined : [clusterIP]);
}

/** An address for a new Service, and for one that had none. */
function withClusterIp(spec: ServiceSpec, old: ServiceSpec | undefined, means: Means): ServiceSpec {
  const isNew = old === undefined || old.type === "ExternalName";
  if (!isNew || spec.type === "ExternalName" || spec.clusterIPs?.[0] === "None") return spec;
  const { clusterIPs = [] } = spec;
  const wanted = clusterIPs[0];
  if (wanted === undefined) {
    const address = means.supply.freeAddress();
    if (address !== undefined) return { ...spec, clusterIP: address, clusterIPs: [address] };
    means.failures.push({ message: "failed to allocate a serviceIP: range is full" });
    return spec;
  }
  const problem = means.supply.addressProblem(wanted);
  if (problem !== undefined)
    means.errors.push(invalid("spec.clusterIPs", clusterIPs, `failed to allocate IP ${wanted}: ${problem}`));
  return spec;
}
