// After kubectl pkg/describe/describe.go describeContainers and what it calls.
import { milliValue, wholeValue } from "../../../api/quantity.ts";
import { at, fieldsAt, list, number, rowsAt, sortedKeys, text, textAt, type Fields } from "../../library/json.ts";
import { formatTitleBool, writeField, timeText, write, type Writer } from "./writer.ts";

export interface ContainerContext {
  /** `Containers`. */
  readonly label: string;
  readonly containers: readonly Fields[];
  /** Statuses by name; undefined for a template. */
  readonly statuses: readonly Fields[] | undefined;
  /** The pod, for resolving `fieldRef` variables. */
  readonly pod: Fields | undefined;
  readonly space: string;
}

export function writeContainers(writer: Writer, context: ContainerContext): void {
  const { containers, space, statuses } = context;
  write(writer, 0, containers.length > 0 ? `${space}${context.label}:\n` : `${space}${context.label}: <none>\n`);
  for (const container of containers) {
    const status = statuses?.find((candidate) => candidate["name"] === container["name"]);
    writeBasics(writer, container, status, space);
    writeCommand(writer, container);
    if (status !== undefined) writeStatus(writer, status);
    writeResources(writer, fieldsAt(container, "resources"), 2);
    writeProbes(writer, container);
    writeEnvironmentFrom(writer, rowsAt(container, "envFrom"));
    writeEnvironment(writer, container, context.pod);
    writeMounts(writer, container);
  }
}

function writeBasics(writer: Writer, container: Fields, status: Fields | undefined, space: string): void {
  write(writer, 1, `${space === "" ? "" : " "}${text(container["name"])}:\n`);
  if (status !== undefined) writeField(writer, 2, "Container ID", text(status["containerID"]));
  writeField(writer, 2, "Image", text(container["image"]));
  if (status !== undefined) writeField(writer, 2, "Image ID", text(status["imageID"]));
  const ports = rowsAt(container, "ports");
  const plural = ports.length > 1 ? "s" : "";
  writeField(
    writer,
    2,
    `Port${plural}`,
    ports
      .map((port) => `${text(port["containerPort"])}/${textAt(port, "protocol") || "TCP"}${portName(port)}`)
      .join(", ") || "<none>",
  );
  writeField(
    writer,
    2,
    `Host Port${plural}`,
    ports
      .map((port) => `${number(port["hostPort"])}/${textAt(port, "protocol") || "TCP"}${portName(port)}`)
      .join(", ") || "<none>",
  );
  if (container["securityContext"] !== undefined && at(container, "securityContext", "seccompProfile") !== undefined) {
    writeField(writer, 2, "SeccompProfile", textAt(container, "securityContext", "seccompProfile", "type"));
    const profile = textAt(container, "securityContext", "seccompProfile", "localhostProfile");
    if (profile !== "") writeField(writer, 3, "LocalhostProfile", profile);
  }
}

function portName(port: Fields): string {
  const name = text(port["name"]);
  return name === "" ? "" : ` (${name})`;
}

function writeCommand(writer: Writer, container: Fields): void {
  for (const [title, part] of [
    ["Command", "command"],
    ["Args", "args"],
  ] as const) {
    const words = list(container[part]);
    if (words.length === 0) continue;
    write(writer, 2, `${title}:\n`);
    for (const word of words) for (const line of text(word).split("\n")) write(writer, 3, `${line}\n`);
  }
}

function writeStatus(writer: Writer, status: Fields): void {
  writeState(writer, "State", fieldsAt(status, "state"));
  if (at(status, "lastState", "terminated") !== undefined)
    writeState(writer, "Last State", fieldsAt(status, "lastState"));
  writeField(writer, 2, "Ready", formatTitleBool(status["ready"]));
  writeField(writer, 2, "Restart Count", number(status["restartCount"]));
}

function writeState(writer: Writer, title: string, state: Fields): void {
  if (state["running"] !== undefined) {
    writeField(writer, 2, title, "Running");
    writeField(writer, 3, "Started", timeText(at(state, "running", "startedAt")));
  } else if (state["waiting"] !== undefined) {
    writeField(writer, 2, title, "Waiting");
    const reason = textAt(state, "waiting", "reason");
    if (reason !== "") writeField(writer, 3, "Reason", reason);
  } else if (state["terminated"] !== undefined) writeTerminated(writer, title, fieldsAt(state, "terminated"));
  else writeField(writer, 2, title, "Waiting");
}

function writeTerminated(writer: Writer, title: string, terminated: Fields): void {
  writeField(writer, 2, title, "Terminated");
  if (textAt(terminated, "reason") !== "") writeField(writer, 3, "Reason", textAt(terminated, "reason"));
  if (textAt(terminated, "message") !== "") writeField(writer, 3, "Message", textAt(terminated, "message"));
  writeField(writer, 3, "Exit Code", number(terminated["exitCode"]));
  if (number(terminated["signal"]) > 0) writeField(writer, 3, "Signal", number(terminated["signal"]));
  writeField(writer, 3, "Started", timeText(terminated["startedAt"]));
  writeField(writer, 3, "Finished", timeText(terminated["finishedAt"]));
}

export function writeResources(writer: Writer, resources: Fields, level: number): void {
  for (const [title, part] of [
    ["Limits", "limits"],
    ["Requests", "requests"],
  ] as const) {
    const amounts = fieldsAt(resources, part);
    if (Object.keys(amounts).length === 0) continue;
    write(writer, level, `${title}:\n`);
    for (const name of sortedKeys(amounts)) writeField(writer, level + 1, name, text(amounts[name]));
  }
}

function writeProbes(writer: Writer, container: Fields): void {
  for (const [title, part] of [
    ["Liveness", "livenessProbe"],
    ["Readiness", "readinessProbe"],
    ["Startup", "startupProbe"],
  ] as const) {
    if (container[part] !== undefined) writeField(writer, 2, title, probeText(fieldsAt(container, part)));
  }
}

/** Source: DescribeProbe. */
export function probeText(probe: Fields): string {
  const attributes = `delay=${number(probe["initialDelaySeconds"])}s timeout=${number(probe["timeoutSeconds"])}s period=${number(probe["periodSeconds"])}s #success=${number(probe["successThreshold"])} #failure=${number(probe["failureThreshold"])}`;
  if (probe["exec"] !== undefined)
    return `exec [${list(at(probe, "exec", "command"))
      .map(text)
      .join(" ")}] ${attributes}`;
  if (probe["httpGet"] !== undefined) return `http-get ${probeUrl(fieldsAt(probe, "httpGet"))} ${attributes}`;
  if (probe["tcpSocket"] !== undefined)
    return `tcp-socket ${textAt(probe, "tcpSocket", "host")}:${textAt(probe, "tcpSocket", "port")} ${attributes}`;
  if (probe["grpc"] !== undefined)
    return `grpc <pod>:${textAt(probe, "grpc", "port")} ${textAt(probe, "grpc", "service")} ${attributes}`;
  return `unknown ${attributes}`;
}

function probeUrl(get: Fields): string {
  const path = textAt(get, "path");
  const scheme = (textAt(get, "scheme") || "HTTP").toLowerCase();
  const port = textAt(get, "port");
  return `${scheme}://${textAt(get, "host")}${port === "" ? "" : `:${port}`}${path === "" || path.startsWith("/") ? path : `/${path}`}`;
}

function writeEnvironmentFrom(writer: Writer, sources: readonly Fields[]): void {
  if (sources.length === 0) return;
  write(writer, 2, "Environment Variables from:\n");
  for (const source of sources) {
    const isConfigMap = source["configMapRef"] !== undefined;
    const reference = fieldsAt(source, isConfigMap ? "configMapRef" : "secretRef");
    const prefix = textAt(source, "prefix");
    const prefixText = prefix === "" ? "" : ` with prefix '${prefix}'`;
    write(
      writer,
      3,
      `${textAt(reference, "name")}\t${isConfigMap ? "ConfigMap" : "Secret"}${prefixText}\tOptional: ${reference["optional"] === true}\n`,
    );
  }
}

function writeEnvironment(writer: Writer, container: Fields, pod: Fields | undefined): void {
  const variables = rowsAt(container, "env");
  if (variables.length === 0) {
    writeField(writer, 2, "Environment", "<none>");
    return;
  }
  write(writer, 2, "Environment:\n");
  for (const variable of variables) {
    const name = textAt(variable, "name");
    if (variable["valueFrom"] === undefined) {
      for (const [index, line] of textAt(variable, "value").split("\n").entries())
        write(writer, 3, index === 0 ? `${name}:\t${line}\n` : `\t${line}\n`);
    } else {
      const line = sourceLine(name, fieldsAt(variable, "valueFrom"), { container, pod });
      if (line !== "") write(writer, 3, line);
    }
  }
}

interface VariableContext {
  readonly container: Fields;
  readonly pod: Fields | undefined;
}

function sourceLine(name: string, source: Fields, { container, pod }: VariableContext): string {
  const field = fieldsAt(source, "fieldRef");
  if (source["fieldRef"] !== undefined) {
    return `${name}:\t${fieldValue(textAt(field, "fieldPath"), pod)} (${textAt(field, "apiVersion")}:${textAt(field, "fieldPath")})\n`;
  }
  const resource = fieldsAt(source, "resourceFieldRef");
  if (source["resourceFieldRef"] !== undefined) {
    return `${name}:\t${resourceValue(resource, container)} (${textAt(resource, "resource")})\n`;
  }
  for (const [part, phrase] of [
    ["secretKeyRef", "in secret"],
    ["configMapKeyRef", "of config map"],
  ] as const) {
    const key = fieldsAt(source, part);
    if (source[part] !== undefined)
      return `${name}:\t<set to the key '${textAt(key, "key")}' ${phrase} '${textAt(key, "name")}'>\tOptional: ${key["optional"] === true}\n`;
  }
  return "";
}

/** Source: EnvValueRetriever: only fields of the metadata are looked up. */
function fieldValue(path: string, pod: Fields | undefined): string {
  if (pod === undefined) return "";
  const known: Readonly<Record<string, readonly string[]>> = {
    "metadata.name": ["metadata", "name"],
    "metadata.namespace": ["metadata", "namespace"],
    "metadata.uid": ["metadata", "uid"],
  };
  const steps = known[path];
  return steps === undefined ? "" : textAt(pod, ...steps);
}

/** The container's own amount, whichever container the variable names. Source: describe.go describeContainerEnvVars. */
function resourceValue(reference: Fields, container: Fields): string {
  const resource = textAt(reference, "resource");
  const [part, name = ""] = resource.split(".");
  const quantity = textAt(container, "resources", part, name);
  if (quantity === "") return resource === "limits.cpu" || resource === "limits.memory" ? "node allocatable" : "0";
  return String(Math.ceil(inUnits(quantity, name) / Math.max(1, inUnits(textAt(reference, "divisor") || "1", name))));
}

/** Milli-CPU for cpu, whole units for all else: a divisor may be a part of one CPU. */
function inUnits(quantity: string, resource: string): number {
  const unit = quantity === "0" ? "1" : quantity;
  return resource === "cpu" ? milliValue(unit) : wholeValue(unit);
}

function byText(name: string): (one: Fields, other: Fields) => number {
  return (one, other) => (textAt(one, name) < textAt(other, name) ? -1 : 1);
}

function writeMounts(writer: Writer, container: Fields): void {
  const mounts = rowsAt(container, "volumeMounts");
  if (mounts.length === 0) writeField(writer, 2, "Mounts", "<none>");
  else write(writer, 2, "Mounts:\n");
  for (const mount of mounts.toSorted(byText("mountPath"))) {
    const flags = [mount["readOnly"] === true ? "ro" : "rw"];
    if (textAt(mount, "subPath") !== "") flags.push(`path="${textAt(mount, "subPath")}"`);
    write(writer, 3, `${textAt(mount, "mountPath")} from ${textAt(mount, "name")} (${flags.join(",")})\n`);
  }
  const devices = rowsAt(container, "volumeDevices");
  if (devices.length > 0) write(writer, 2, `Devices:${mounts.length === 0 ? "\t<none>" : ""}\n`);
  for (const device of devices.toSorted(byText("devicePath")))
    write(writer, 3, `${textAt(device, "devicePath")} from ${textAt(device, "name")}\n`);
}
