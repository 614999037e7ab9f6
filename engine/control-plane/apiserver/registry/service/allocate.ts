// After kubernetes v1.36 pkg/registry/core/service/storage/{storage,alloc}.go; not modelled: dual stack.
import { invalid } from "../validation/field-error.ts";
import { mapShared, withField } from "../copy-on-write.ts";
import type { Allocated, Supply } from "../strategy.ts";
import { withFamilies } from "./families.ts";
import { type ServiceAllocationContext, withHealthCheckPort, withNodePorts } from "./node-ports.ts";
import {
  needsNodePorts,
  mayHaveClusterIp,
  needsHealthCheck,
  type Service,
  type ServicePort,
  type ServiceSpec,
} from "./scope.ts";

/** Allocates the cluster IP and node ports that a Service's type needs and that the user left unset. */
export function allocate(service: Service, old: Service | undefined, supply: Supply): Allocated<Service> {
  const context: ServiceAllocationContext = { supply, errors: [], failures: [] };
  const patched = old === undefined ? service : patchAllocated(service, old);
  let spec = normalizeClusterIps(patched.spec ?? {}, old?.spec);
  for (const allocateStep of [withFamilies, withClusterIp, withNodePorts, withHealthCheckPort]) {
    spec = allocateStep(spec, old?.spec, context);
    if (context.errors.length > 0) return { kind: "refused", errors: context.errors };
    const [failure] = context.failures;
    if (failure !== undefined) return { kind: "failed", ...failure };
  }
  return { kind: "allocated", object: withField(patched, "spec", spec) };
}

/** Keeps previously allocated values that the update omits. */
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

/** Restores omitted node ports, matching old and new ports by name. */
function patchPorts(
  ports: readonly ServicePort[] | undefined,
  old: readonly ServicePort[] | undefined,
): readonly ServicePort[] | undefined {
  const used = new Set((ports ?? []).map(({ nodePort = 0 }) => nodePort));
  return ports === undefined
    ? undefined
    : mapShared(ports, (port) => {
        if ((port.nodePort ?? 0) !== 0) return port;
        const previous = old?.findLast((oldPort) => (oldPort.name ?? "") === (port.name ?? ""));
        return previous?.nodePort === undefined || used.has(previous.nodePort)
          ? port
          : { ...port, nodePort: previous.nodePort };
      });
}

/** Updates `clusterIPs` when only the legacy `clusterIP` was changed. */
function normalizeClusterIps(spec: ServiceSpec, old: ServiceSpec | undefined): ServiceSpec {
  const { clusterIP = "", clusterIPs = [] } = spec;
  if (old === undefined)
    return clusterIP !== "" && clusterIPs.length === 0 ? { ...spec, clusterIPs: [clusterIP] } : spec;
  const isSameList = clusterIPs.join() === (old.clusterIPs ?? []).join();
  if (clusterIP === (old.clusterIP ?? "") || !isSameList) return spec;
  return withField(spec, "clusterIPs", clusterIP === "" ? undefined : [clusterIP]);
}

/** Allocates a cluster IP for a new Service, or for one that was of type ExternalName. */
function withClusterIp(
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  context: ServiceAllocationContext,
): ServiceSpec {
  const isNew = old === undefined || old.type === "ExternalName";
  if (!isNew || spec.type === "ExternalName" || spec.clusterIPs?.[0] === "None") return spec;
  const { clusterIPs = [] } = spec;
  const requestedIp = clusterIPs[0];
  if (requestedIp === undefined) {
    const address = context.supply.freeAddress();
    if (address !== undefined) return { ...spec, clusterIP: address, clusterIPs: [address] };
    context.failures.push({ message: "failed to allocate a serviceIP: range is full" });
    return spec;
  }
  const problem = context.supply.addressProblem(requestedIp);
  if (problem !== undefined)
    context.errors.push(invalid("spec.clusterIPs", clusterIPs, `failed to allocate IP ${requestedIp}: ${problem}`));
  return spec;
}
