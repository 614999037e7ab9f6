// The node's files that are generated on each read: /proc, and the logs that containerd writes for the kubelet. Source: pkg/kubelet/kuberuntime/helpers.go
// BuildContainerLogsDirectory, legacyLogSymlink; the CRI's log format, containerd internal/cri/io/logger.go. Not modeled: rotated files.
import { asUuid } from "../../../foundations/formats/uuid.ts";
import { sha256 } from "../../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { installation } from "../packages/index.ts";
import { systemOf } from "./system.ts";
import { rfc3339Nano } from "../../../foundations/formats/time.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, values } from "../../../foundations/kernel/sorted-map.ts";
import { joinLines } from "../../../foundations/posix/tool.ts";
import { commandLine } from "./machine-boot.ts";
import { nodeDeviceAt } from "../files/devices.ts";
import type { MachineFile } from "../files/machine-file.ts";
import { logBytes, machineView } from "../processes/node-load.ts";
import type { HostProcess } from "./processes.ts";
import { machineText } from "../files/process-files.ts";
import type { Container, RuntimeState } from "../../state.ts";

const LOGS = "/var/log/pods";
/** Links to the same logs with everything in one name; here they are the files themselves. */
const LINKS = "/var/log/containers";

export function nodeFile(
  state: RuntimeState,
  path: string,
  { now, processes }: { readonly now: Millis; readonly processes: () => readonly HostProcess[] },
): MachineFile | undefined {
  if (path.startsWith("/var/log/")) return logFile(state, path);
  if (/^(?:\/var)?\/run\//.test(path)) return runtimeFile(state, path.replace(/^\/var/, ""));
  if (path.startsWith("/dev/")) return nodeDeviceAt(path);
  if (path === "/sys/class/dmi/id/product_uuid")
    return { kind: "file", text: `${asUuid(sha256(utf8(state.settings.node.name)).slice(32))}\n` };
  if (path === "/proc/swaps") return { kind: "file", text: installation.swapsText(systemOf(state).swaps) };
  if (path === "/proc/cmdline") return { kind: "file", text: commandLine(state) };
  const text = path.startsWith("/proc/")
    ? machineText(path.slice("/proc/".length), machineView(state, now))
    : undefined;
  return text === undefined ? procFile(processes, path) : { kind: "file", text };
}

/** Of containerd's state directory, only the socket for its clients is modeled. */
function runtimeFile({ containerd }: RuntimeState, path: string): MachineFile | undefined {
  const isRunning = containerd?.isStopped !== true;
  if (path === "/run/containerd") return { kind: "directory", names: isRunning ? ["containerd.sock"] : [] };
  const isSocket = isRunning && path === "/run/containerd/containerd.sock";
  return isSocket ? { kind: "socket", problem: "No such device or address" } : undefined;
}

/** What the kubelet and containerd write below /var/log. */
export function logFile(state: RuntimeState, path: string): MachineFile | undefined {
  if (path === LOGS || path.startsWith(`${LOGS}/`)) return logAt(state, path.slice(LOGS.length + 1));
  const name = ({ view }: Container): string => {
    const pod = get(state.sandboxes, view.sandbox)?.view;
    return `${pod?.name ?? ""}_${pod?.namespace ?? ""}_${view.name}-${view.id}.log`;
  };
  const containers = values(state.containers);
  if (path === LINKS) return { kind: "directory", names: containers.map(name).toSorted() };
  const found = containers.find((container) => path === `${LINKS}/${name(container)}`);
  return found === undefined ? undefined : { kind: "file", text: logText(state, found) };
}

/** `NAMESPACE_POD_UID/CONTAINER/ATTEMPT.log`. */
function logAt(state: RuntimeState, path: string): MachineFile | undefined {
  const [pod, name = "", file = ""] = path.split("/");
  const directories = values(state.sandboxes).map(({ view }) => `${view.namespace}_${view.name}_${view.uid}`);
  if (pod === "") return { kind: "directory", names: [...new Set(directories)].toSorted() };
  const podContainers = values(state.containers).filter(
    ({ view }) => pod.endsWith(`_${view.uid}`) && directories.includes(pod),
  );
  const attempts = podContainers.filter(({ view }) => view.name === name);
  if (name === "")
    return podContainers.length === 0
      ? undefined
      : { kind: "directory", names: [...new Set(podContainers.map((container) => container.view.name))].toSorted() };
  if (file === "")
    return attempts.length === 0
      ? undefined
      : { kind: "directory", names: attempts.map((container) => `${container.view.attempt}.log`).toSorted() };
  const found = attempts.find(({ view }) => `${view.attempt}.log` === file);
  return found === undefined ? undefined : { kind: "file", text: logText(state, found), sizeBytes: logBytes(found) };
}

/** Each line with its time, its stream, and F for a full one. */
function logText({ epochMillis }: RuntimeState, { log }: Container): string {
  return joinLines(log.map(({ at, stream, text }) => `${rfc3339Nano(epochMillis + at)} ${stream} F ${text}`));
}

/** `/proc/PID/ns/TYPE`, `/proc/PID/comm`, `/proc/PID/cmdline`. */
function procFile(processes: () => readonly HostProcess[], path: string): MachineFile | undefined {
  const [, first = "", pidOrSelf = "", name = "", type] = path.split("/");
  if (first !== "proc" || !/^(?:\d+|self)$/.test(pidOrSelf)) return undefined;
  const found = processes().find(({ pid }) => String(pid) === (pidOrSelf === "self" ? "1" : pidOrSelf));
  if (found === undefined) return undefined;
  if (name === "") return { kind: "directory", names: ["cmdline", "comm", "ns"] };
  if (name === "comm") return { kind: "file", text: `${found.name}\n` };
  if (name === "cmdline") return { kind: "file", text: `${found.command.replaceAll(" ", "\u0000")}\u0000` };
  if (name !== "ns") return undefined;
  if (type === undefined) return { kind: "directory", names: Object.keys(found.namespaces).toSorted() };
  const inode = (found.namespaces as Readonly<Record<string, number>>)[type];
  return inode === undefined ? undefined : { kind: "link", target: `${type}:[${inode}]` };
}
