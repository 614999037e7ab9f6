// The BusyBox 1.36 applets that report on the underlying node, which no namespace hides.
// Not modeled: the page cache, the memory of processes other than servers, load averages (the current load is shown),
// and a top that refreshes.
import { restrictOptions } from "./restrict-options.ts";
import { userName } from "../files/accounts.ts";
import { df } from "./df.ts";
import { mountsOf } from "./mounts.ts";
import type { Disk } from "../files/file-system.ts";
import { isCapable } from "../files/permissions.ts";
import { optionsOf } from "../../../foundations/posix/options.ts";
import { fail, joinLines, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import { dateText, printTime } from "../../../foundations/formats/date-text.ts";
import { humanSize } from "../../../foundations/posix/files/modes.ts";
import type { AppletCall } from "../processes/applet-call.ts";
import type { MachineView } from "../processes/machine-view.ts";
import type { TaskContext, Program } from "../processes/task.ts";
import { withNewShells } from "../processes/new-shells.ts";

/** Passes the node's view to a program, which is not simulated without one. */
function onMachine(run: (call: AppletCall, context: TaskContext, machine: MachineView) => ToolResult): Program {
  return (call, context) => {
    const machine = context.machine?.();
    return machine === undefined ? notSimulated(call.words[0] ?? "", "this program here") : run(call, context, machine);
  };
}

/** The file systems without a size: the kernel's own. */
const KERNEL_MOUNTS: readonly string[] = [
  "proc /proc proc rw,nosuid,nodev,noexec,relatime 0 0",
  "devpts /dev/pts devpts rw,nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666 0 0",
  "mqueue /dev/mqueue mqueue rw,nosuid,nodev,noexec,relatime 0 0",
  "sysfs /sys sysfs ro,nosuid,nodev,noexec,relatime 0 0",
  "cgroup /sys/fs/cgroup cgroup2 ro,nosuid,nodev,noexec,relatime 0 0",
];

/** `/proc/mounts`. */
export function mountTable(disk: Disk, machine: MachineView): string {
  const [root = "", ...rest] = mountsOf(disk, machine).map(
    ({ device, path, type, options }) => `${device} ${path} ${type} ${options} 0 0`,
  );
  return joinLines([root, ...KERNEL_MOUNTS, ...rest]);
}

function mount({ words }: AppletCall, context: TaskContext, machine: MachineView): ToolResult {
  const isAllowed = isCapable(context.disk, "SYS_ADMIN") && context.capabilities !== undefined;
  if (words.length > 1)
    return isAllowed ? notSimulated("mount", "mounting") : fail("mount: permission denied (are you root?)");
  const lines = mountTable(context.disk, machine).trimEnd().split("\n");
  return stdoutResult(
    joinLines(
      lines.map((line) => {
        const [device, path = "", type = "", options = ""] = line.split(" ");
        return `${device} on ${path} type ${type} (${options})`;
      }),
    ),
  );
}

function free(call: AppletCall, _: TaskContext, machine: MachineView): ToolResult {
  const { has, unknown } = optionsOf(call.words, { letters: "bkmgh", most: 0 });
  if (unknown !== undefined) return notSimulated("free", unknown);
  let unit = 1024;
  if (has("b")) unit = 1;
  else if (has("m")) unit = 2 ** 20;
  else if (has("g")) unit = 2 ** 30;
  const cell = (bytes: number): string => (has("h") ? humanSize(bytes) : String(Math.floor(bytes / unit))).padStart(12);
  const freeBytes = machine.memoryBytes - machine.memoryUsedBytes;
  const memory = [machine.memoryBytes, machine.memoryUsedBytes, freeBytes, 0, 0, freeBytes].map(cell).join("");
  return stdoutResult(
    joinLines([
      "              total        used        free      shared  buff/cache   available",
      `Mem:   ${memory}`,
      `Swap:  ${[machine.swapBytes, 0, machine.swapBytes].map(cell).join("")}`,
    ]),
  );
}

/** Formats the number of busy CPUs, such as `0.25`. */
export function formatLoad({ busyMilli }: MachineView): string {
  return `${Math.floor(busyMilli / 1000)}.${String(Math.floor((busyMilli % 1000) / 10)).padStart(2, "0")}`;
}

/** `5 min`, ` 1:02`, `3 days,  1:02`. Source: busybox procps/uptime.c. */
export function formatUptime(millis: number): string {
  const minutes = Math.floor(millis / 60_000);
  const days = Math.floor(minutes / 1440);
  const hours = Math.floor(minutes / 60) % 24;
  const head = days === 0 ? "" : `${days} day${days === 1 ? "" : "s"}, `;
  return head + (hours === 0 ? `${minutes % 60} min` : `${String(hours).padStart(2)}:${dateText("%M", millis)}`);
}

function uptime(_: AppletCall, { now, epochMillis }: TaskContext, machine: MachineView): ToolResult {
  const load = formatLoad(machine);
  return stdoutResult(
    ` ${printTime(epochMillis + now)} up ${formatUptime(machine.upMillis)},  0 users,  load average: ${load}, ${load}, ${load}\n`,
  );
}

/** Prints one snapshot. Source: busybox procps/top.c. */
function top(_: AppletCall, context: TaskContext, machine: MachineView): ToolResult {
  const kib = (bytes: number): number => Math.floor(bytes / 1024);
  const busy = Math.min(100, Math.floor(machine.busyMilli / 10 / machine.cpus));
  const processes = withNewShells(context);
  const load = formatLoad(machine);
  const rows = processes.map(({ pid, command, uid = 0, memoryBytes = 0, cpuMilli = 0 }) => {
    const share = Math.floor((memoryBytes * 100) / machine.memoryBytes);
    const cpu = Math.floor(cpuMilli / 10 / machine.cpus);
    const parent = pid === 1 ? 0 : 1;
    const size = String(kib(memoryBytes)).padStart(5);
    return `${String(pid).padStart(5)} ${String(parent).padStart(5)} ${(userName(context.disk, uid) ?? String(uid)).padEnd(8)} S    ${size} ${`${share}%`.padStart(4)}   0 ${`${cpu}%`.padStart(4)} ${command}`;
  });
  return stdoutResult(
    joinLines([
      `Mem: ${kib(machine.memoryUsedBytes)}K used, ${kib(machine.memoryBytes - machine.memoryUsedBytes)}K free, 0K shrd, 0K buff, 0K cached`,
      `CPU: ${`${busy}%`.padStart(4)} usr   0% sys   0% nic ${`${100 - busy}%`.padStart(4)} idle   0% io   0% irq   0% sirq`,
      `Load average: ${load} ${load} ${load} 1/${processes.length} ${context.nextPid}`,
      "  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND",
      ...rows,
    ]),
  );
}

export const MACHINE_APPLETS: Readonly<Record<string, Program>> = {
  df: onMachine(df),
  free: onMachine(free),
  mount: onMachine(mount),
  nproc: restrictOptions(
    { letters: "a", long: { all: "a" } },
    onMachine((_, __, { cpus }) => stdoutResult(`${cpus}\n`)),
  ),
  top: restrictOptions({ letters: "bn:" }, onMachine(top)),
  uptime: restrictOptions({ letters: "" }, onMachine(uptime)),
};
