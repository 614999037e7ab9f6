// After kubernetes v1.36 pkg/registry/core/service/storage/alloc.go initNodePorts, updateNodePorts, allocHealthCheckNodePort.
import { invalid } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import type { Supply } from "../strategy.ts";
import { mayHaveNodePorts, needsHealthCheck, needsNodePorts, type ServicePort, type ServiceSpec } from "./scope.ts";

export interface AllocationFailure {
  readonly message: string;
  /** Upstream returns this failure without wrapping it as an internal error. */
  readonly isPlain?: boolean;
}

export interface ServiceAllocationContext {
  readonly supply: Supply;
  readonly errors: Errors;
  /** Server-side failures, as opposed to mistakes in the Service. */
  readonly failures: AllocationFailure[];
}

/** Allocates a node port for each port that needs one, or reserves the one that it requests. */
export function withNodePorts(
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  context: ServiceAllocationContext,
): ServiceSpec {
  const { ports = [] } = spec;
  if (!mayHaveNodePorts(spec)) return spec;
  const isNeeded = needsNodePorts(spec);
  const oldNodePorts = (old?.ports ?? []).map(({ nodePort = 0 }) => nodePort).filter((port) => port !== 0);
  const nodePortByPort = new Map<number, number>();
  const allocated: ServicePort[] = [];
  for (const [index, port] of ports.entries()) {
    if ((port.nodePort ?? 0) === 0 && !isNeeded) allocated.push(port);
    else if (old === undefined) allocated.push(allocateOnCreate(port, { index, ports, nodePortByPort }, context));
    else allocated.push(allocateOnUpdate(port, { index, oldNodePorts, others: allocated }, context));
  }
  return allocated.every((port, index) => port === ports[index]) ? spec : { ...spec, ports: allocated };
}

interface CreateContext {
  readonly index: number;
  readonly ports: readonly ServicePort[];
  /** The node port of each port number: TCP and UDP of the same number share it. */
  readonly nodePortByPort: Map<number, number>;
}

function allocateOnCreate(
  port: ServicePort,
  { index, ports, nodePortByPort }: CreateContext,
  context: ServiceAllocationContext,
): ServicePort {
  const { port: number = 0, nodePort = 0 } = port;
  const shared = nodePortByPort.get(number);
  if (shared !== undefined) {
    if (nodePort === 0) return { ...port, nodePort: shared };
    if (nodePort !== shared) reservePort(nodePort, index, context);
    return port;
  }
  const requested = ports.find((other) => other.port === number && (other.nodePort ?? 0) !== 0)?.nodePort;
  if (requested !== undefined) reservePort(requested, index, context);
  const assigned = requested ?? allocateFreePort(context);
  nodePortByPort.set(number, assigned);
  return nodePort === assigned ? port : { ...port, nodePort: assigned };
}

interface UpdateContext {
  readonly index: number;
  /** The node ports that the Service had before the update. */
  readonly oldNodePorts: readonly number[];
  /** The ports that precede this one. */
  readonly others: readonly ServicePort[];
}

function allocateOnUpdate(
  port: ServicePort,
  { index, oldNodePorts, others }: UpdateContext,
  context: ServiceAllocationContext,
): ServicePort {
  const { nodePort = 0, protocol = "" } = port;
  if (nodePort === 0) return { ...port, nodePort: allocateFreePort(context) };
  const same = others.filter((other) => other.nodePort === nodePort);
  if (!oldNodePorts.includes(nodePort) && same.length === 0) reservePort(nodePort, index, context);
  if (same.some((other) => other.protocol === protocol))
    context.failures.push({ message: `duplicate nodePort: {${protocol} ${nodePort}}`, isPlain: true });
  return port;
}

function reservePort(nodePort: number, index: number, { supply, errors }: ServiceAllocationContext): void {
  const problem = supply.takePort(nodePort);
  // Upstream stops at the first error.
  if (problem !== undefined && errors.length === 0)
    errors.push(invalid(`spec.ports[${index}].nodePort`, nodePort, problem));
}

function allocateFreePort({ supply, failures }: ServiceAllocationContext): number {
  const port = supply.freePort();
  if (port === undefined) failures.push({ message: "failed to allocate a nodePort: range is full" });
  return port ?? 0;
}

/** Allocates the port on which the load balancer checks whether a node has a local endpoint. */
export function withHealthCheckPort(
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  context: ServiceAllocationContext,
): ServiceSpec {
  if (!needsHealthCheck(spec) || (old !== undefined && needsHealthCheck(old))) return spec;
  const { healthCheckNodePort: requested = 0 } = spec;
  if (requested === 0) return { ...spec, healthCheckNodePort: allocateFreePort(context) };
  const problem = context.supply.takePort(requested);
  if (problem !== undefined)
    context.failures.push({ message: `failed to allocate requested HealthCheck NodePort ${requested}: ${problem}` });
  return spec;
}
