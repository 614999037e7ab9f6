// After kubernetes v1.36 pkg/kubelet/kubelet_pods.go makeEnvironmentVariables, pkg/kubelet/envvars; not modelled: fileKeyRef.
import { decodeBase64Text } from "../../../foundations/formats/encoding/base64.ts";
import type { Container, EnvVar, ResourceFieldSelector, Service } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { milliValue, wholeValue } from "../../../api/quantity.ts";
import { forEach, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { JobResponse, JobRequest, JobInput } from "../pod-worker/job.ts";
import { unsyncedProblem } from "../volumes/unsynced.ts";

type Variables = (readonly [string, string])[];
export type EnvironmentResult =
  | { readonly kind: "environment"; readonly variables: Variables }
  | { readonly kind: "problem"; readonly message: string };

/**
 * Builds a container's environment. `env` overrides `envFrom`, and Service variables are added last, for names that are
 * still unset.
 */
export function* environmentOf(
  input: JobInput,
  container: Container,
  podIp: string,
): Generator<JobRequest, EnvironmentResult, JobResponse> {
  const { pod } = input;
  const services = new Map(serviceVariables(input.services, pod));
  const defined = new Map<string, string>();
  for (const source of container.envFrom ?? []) {
    const problem = yield* addEnvFrom(pod, source, defined);
    if (problem !== undefined) return { kind: "problem", message: problem };
  }
  for (const variable of container.env ?? []) {
    const value = yield* valueOf(input, container, { variable, podIp });
    if (value.kind === "problem") return value;
    if (value.text !== undefined)
      defined.set(variable.name, variable.value === undefined ? value.text : expand(value.text, defined, services));
  }
  for (const [name, value] of services) if (!defined.has(name)) defined.set(name, value);
  return { kind: "environment", variables: [...defined.entries()] };
}

interface ConfigMapOrSecret {
  readonly data?: Readonly<Record<string, string>>;
}

type Source = NonNullable<Container["envFrom"]>[number];

function* addEnvFrom(
  pod: Pod,
  source: Source,
  defined: Map<string, string>,
): Generator<JobRequest, string | undefined, JobResponse> {
  const isSecret = source.secretRef !== undefined;
  const reference = source.secretRef ?? source.configMapRef;
  const name = reference?.name ?? "";
  const result = yield {
    kind: "config",
    key: `${isSecret ? "secrets" : "configmaps"}/${pod.metadata.namespace}/${name}`,
  };
  const unsynced = unsyncedProblem(result, { isSecret });
  if (unsynced !== undefined) return unsynced;
  const object = result.kind === "object" ? result.object : null;
  if (object === null)
    return reference?.optional === true ? undefined : `${isSecret ? "secret" : "configmap"} "${name}" not found`;
  for (const [key, value] of Object.entries((object as ConfigMapOrSecret).data ?? {})) {
    defined.set(`${source.prefix ?? ""}${key}`, isSecret ? decodeBase64Text(value) : value);
  }
  return undefined;
}

type Value =
  | { readonly kind: "value"; readonly text: string | undefined }
  | { readonly kind: "problem"; readonly message: string };

function* valueOf(
  input: JobInput,
  container: Container,
  context: { readonly variable: EnvVar; readonly podIp: string },
): Generator<JobRequest, Value, JobResponse> {
  const { variable, podIp } = context;
  const from = variable.valueFrom;
  if (from === undefined) return { kind: "value", text: variable.value ?? "" };
  if (from.fieldRef !== undefined)
    return {
      kind: "value",
      text: downwardValue(input.pod, from.fieldRef.fieldPath, { ip: podIp, hostIp: input.settings.node.ip }) ?? "",
    };
  if (from.resourceFieldRef !== undefined)
    return { kind: "value", text: resourceField(input, container, from.resourceFieldRef) };
  const reference = from.secretKeyRef ?? from.configMapKeyRef;
  if (reference === undefined)
    return { kind: "problem", message: `not simulated: a value from ${Object.keys(from).join(", ")}` };
  return yield* keyValue(input.pod, { isSecret: from.secretKeyRef !== undefined, ...reference });
}

interface KeyReference {
  readonly isSecret: boolean;
  readonly name?: string;
  readonly key: string;
  readonly optional?: boolean;
}

/** Source: test/parity/data/kubelet-kubectl/06-config-errors. */
function* keyValue(pod: Pod, reference: KeyReference): Generator<JobRequest, Value, JobResponse> {
  const { isSecret, name = "", key, optional } = reference;
  const namespace = pod.metadata.namespace;
  const result = yield { kind: "config", key: `${isSecret ? "secrets" : "configmaps"}/${namespace}/${name}` };
  const unsynced = unsyncedProblem(result, { isSecret });
  if (unsynced !== undefined) return { kind: "problem", message: unsynced };
  const object = result.kind === "object" ? result.object : null;
  const missing: Value = { kind: "value", text: undefined };
  if (object === null)
    return optional === true
      ? missing
      : { kind: "problem", message: `${isSecret ? "secret" : "configmap"} "${name}" not found` };
  const text = (object as ConfigMapOrSecret).data?.[key];
  if (text !== undefined) return { kind: "value", text: isSecret ? decodeBase64Text(text) : text };
  if (optional === true) return missing;
  return {
    kind: "problem",
    message: `couldn't find key ${key} in ${isSecret ? "Secret" : "ConfigMap"} ${namespace}/${name}`,
  };
}

/** A field of the pod that its containers may read. Source: pkg/fieldpath. */
export function downwardValue(
  pod: Pod,
  path: string,
  host: { readonly ip: string; readonly hostIp: string } | undefined,
): string | undefined {
  const subscript = /^metadata\.(labels|annotations)\['(.+)'\]$/.exec(path);
  if (subscript?.[2] !== undefined) return pod.metadata[subscript[1] as "labels"]?.[subscript[2]] ?? "";
  switch (path) {
    case "metadata.name":
      return pod.metadata.name;
    case "metadata.namespace":
      return pod.metadata.namespace;
    case "metadata.uid":
      return pod.metadata.uid;
    case "spec.nodeName":
      return pod.spec.nodeName;
    case "spec.serviceAccountName":
      return pod.spec.serviceAccountName;
    case "status.hostIP":
    case "status.hostIPs":
      return host?.hostIp;
    case "status.podIP":
    case "status.podIPs":
      return host?.ip;
    case "metadata.labels":
    case "metadata.annotations": {
      const map = pod.metadata[path === "metadata.labels" ? "labels" : "annotations"] ?? {};
      return Object.keys(map)
        .toSorted()
        .map((key) => `${key}=${JSON.stringify(map[key])}`)
        .join("\n");
    }
    default:
      return undefined;
  }
}

/** Resolves a resourceFieldRef for the container that it names, or else for the current one. */
export function resourceField(
  input: JobInput,
  current: Container | undefined,
  { containerName, resource, divisor = "1" }: ResourceFieldSelector,
): string {
  const { containers, initContainers = [] } = input.pod.spec;
  const named = [...containers, ...initContainers].find((it) => it.name === containerName);
  return resourceValue(input, named ?? current ?? { name: "" }, { resource, divisor });
}

/** A missing limit defaults to the node's capacity. */
function resourceValue(
  input: JobInput,
  container: Container,
  field: { readonly resource: string; readonly divisor: string },
): string {
  const [kind, name = ""] = field.resource.split(".");
  const { node } = input.settings;
  const { limits, requests } = container.resources ?? {};
  const quantity = kind === "limits" ? limits?.[name] : (requests?.[name] ?? limits?.[name]);
  const hasDefaultDivisor = field.divisor === "0";
  if (name === "cpu")
    return divideRoundingUp(
      quantity === undefined ? capacityFor(kind, node.cpuMilli) : milliValue(quantity),
      hasDefaultDivisor ? 1000 : milliValue(field.divisor),
    );
  return divideRoundingUp(
    quantity === undefined ? capacityFor(kind, node.memoryBytes) : wholeValue(quantity),
    hasDefaultDivisor ? 1 : wholeValue(field.divisor),
  );
}

function capacityFor(kind: string, capacity: number): number {
  return kind === "limits" ? capacity : 0;
}

function divideRoundingUp(amount: number, divisor: number): string {
  return String(Math.ceil(amount / divisor));
}

/**
 * Expands `$(NAME)` references. `$$` is a literal dollar sign, and unknown names stay unchanged. Source:
 * third_party/forked/golang/expansion.
 */
export function expand(
  text: string,
  defined: ReadonlyMap<string, string>,
  services: ReadonlyMap<string, string> = defined,
): string {
  return text.replace(/\$\$|\$\(([^)]*)\)/g, (match, name: string | undefined) =>
    name === undefined ? "$" : (defined.get(name) ?? services.get(name) ?? match),
  );
}

/** Source: pkg/kubelet/envvars FromServices: services of the pod's namespace with a cluster IP, and the master's of "default". */
export function serviceVariables(services: SortedMap<string, Service>, pod: Pod): Variables {
  const variables: Variables = [];
  const namespace = pod.metadata.namespace;
  forEach(services, (service) => {
    const isMaster = service.metadata.name === "kubernetes" && service.metadata.namespace === "default";
    const isLinked = service.metadata.namespace === namespace && pod.spec.enableServiceLinks !== false;
    const ip = service.spec?.clusterIP ?? "";
    if ((!isMaster && !isLinked) || ip === "" || ip === "None") return;
    variables.push(...variablesOf(service, ip));
  });
  return variables;
}

function variablesOf(service: Service, ip: string): Variables {
  const prefix = service.metadata.name.toUpperCase().replace(/-/g, "_");
  const ports = service.spec?.ports ?? [];
  const [first] = ports;
  if (first === undefined) return [];
  const variables: Variables = [
    [`${prefix}_SERVICE_HOST`, ip],
    [`${prefix}_SERVICE_PORT`, String(first.port)],
  ];
  for (const port of ports) {
    if (port.name !== undefined && port.name !== "")
      variables.push([`${prefix}_SERVICE_PORT_${port.name.toUpperCase().replace(/-/g, "_")}`, String(port.port)]);
  }
  ports.forEach((port, index) => {
    const protocol = port.protocol ?? "TCP";
    const url = `${protocol.toLowerCase()}://${ip}:${port.port}`;
    if (index === 0) variables.push([`${prefix}_PORT`, url]);
    const head = `${prefix}_PORT_${port.port}_${protocol}`;
    variables.push(
      [head, url],
      [`${head}_PROTO`, protocol.toLowerCase()],
      [`${head}_PORT`, String(port.port)],
      [`${head}_ADDR`, ip],
    );
  });
  return variables;
}
