// After busybox 1.36 procps: what tells of processes and signals them, as a process of the container sees them. Not modelled: some columns of ps.
import { joinLines, type Printed, say } from "../../posix/tool.ts";
import type { Call } from "../processes/printed.ts";
import { userName } from "../files/accounts.ts";
import type { Disk } from "../files/file-system.ts";
import { SIGNAL_NUMBERS, signalNamed } from "../../posix/signals.ts";
import type { Context, ListedProcess, Program } from "../processes/task.ts";

const done: Printed = { code: 0, stdout: "", stderr: "" };

interface Column {
  readonly head: string;
  readonly width: number;
  readonly of: (process: ListedProcess, disk: Disk) => string;
}

/** Source: busybox 1.36 procps/ps.c, out_spec. */
const COLUMNS: Readonly<Record<string, Column>> = {
  pid: { head: "PID", width: 5, of: ({ pid }) => String(pid).padStart(5) },
  user: { head: "USER", width: 8, of: ({ uid = 0 }, disk) => userName(disk, uid) ?? String(uid) },
  comm: { head: "COMMAND", width: 16, of: ({ command }) => programOf(command) },
  args: { head: "COMMAND", width: 26, of: ({ command, title = command }) => onOneLine(title) },
};

const USUAL = "pid,user,args";

/** The lister itself is among the processes, under the next number. Source: test/parity/data/kubelet-kubectl/02, test/parity/data/kubelet/28. */
function ps({ words }: Call, context: Context): Printed {
  const chosen = words.flatMap((word, index) => (words[index - 1] === "-o" ? word.split(",") : []));
  const names = chosen.length === 0 ? USUAL.split(",") : chosen;
  const columns = names.flatMap((name) => COLUMNS[name] ?? []);
  if (columns.length < names.length)
    return { ...done, code: 1, stderr: `ps: -o: only ${Object.keys(COLUMNS).join(",")} are modelled\n` };
  const own = { pid: context.nextPid++, command: words.join(" "), uid: context.user?.uid ?? 0 };
  const line = (cell: (column: Column) => string): string =>
    columns.map((column, index) => cell(column).padEnd(index === columns.length - 1 ? 0 : column.width)).join(" ");
  const rows = [...context.processes(), own].map((process) => line((column) => column.of(process, context.disk)));
  return say(joinLines([line(({ head }) => head), ...rows]));
}

function programOf(command: string): string {
  return (command.split(" ")[0] ?? "").replace(/^.*\//, "");
}

/** A script's line breaks are shown as blanks. Source: busybox libbb/procps.c read_cmdline. */
function onOneLine(command: string): string {
  return command.replaceAll(/\p{Cc}/gu, " ");
}

/** The pids of programs with that name, or with the text anywhere in their words. */
function pidsOf(name: string, context: Context, isFull = false): readonly number[] {
  return context
    .processes()
    .filter(({ command }) => (isFull ? command.includes(name) : programOf(command) === name))
    .map(({ pid }) => pid);
}

function pidof({ words }: Call, context: Context): Printed {
  const pids = words.slice(1).flatMap((name) => pidsOf(name, context));
  return pids.length === 0 ? { ...done, code: 1 } : say(`${pids.toReversed().join(" ")}\n`);
}

function pgrep({ words }: Call, context: Context): Printed {
  const pids = pidsOf(words.at(-1) ?? "", context, words.includes("-f"));
  return pids.length === 0 ? { ...done, code: 1 } : say(joinLines(pids.map(String)));
}

function pkill({ words }: Call, context: Context): Printed {
  const flag = words.slice(1).find((word) => word.startsWith("-") && word !== "-f");
  const pids = pidsOf(words.at(-1) ?? "", context, words.includes("-f"));
  for (const pid of pids) context.sent.push({ pid, signal: signalNamed(flag?.slice(1) ?? "TERM") });
  return { ...done, code: pids.length === 0 ? 1 : 0 };
}

/** `kill [-SIGNAL] PID…`. Source of the texts: busybox procps/kill.c; test/parity/data/kubelet-kubectl/18. */
function kill({ words }: Call, context: Context): Printed {
  const [first = "", ...rest] = words.slice(1);
  if (first === "-l")
    return say(
      joinLines(Object.entries(SIGNAL_NUMBERS).map(([name, number]) => `${String(number).padStart(2)}) ${name}`)),
    );
  const isNamed = first.startsWith("-");
  const named = first === "-s" ? rest[0] : isNamed ? first.slice(1) : "TERM";
  const targets = first === "-s" ? rest.slice(1) : isNamed ? rest : [first, ...rest];
  const signal = signalNamed(named ?? "");
  if (signal !== "0" && !Object.hasOwn(SIGNAL_NUMBERS, signal)) return complaint([`bad signal name '${named ?? ""}'`]);
  if (targets.length === 0 || targets[0] === "") return complaint(["you need to specify whom to kill"]);
  return complaint(targets.flatMap((word) => sentTo(word, signal, context)));
}

/** Source: kill(2): the same user, or CAP_KILL, which in a container only root has in effect. */
function maySignal(pid: number, { user, processes, lacksKill }: Context): boolean {
  const { uid: own = 0 } = user ?? {};
  const { uid = 0 } = processes().find((one) => one.pid === pid) ?? {};
  return uid === own || (own === 0 && lacksKill?.() !== true);
}

function complaint(problems: readonly string[]): Printed {
  return { code: problems.length === 0 ? 0 : 1, stdout: "", stderr: joinLines(problems.map((text) => `sh: ${text}`)) };
}

/** Sends a signal; -1 means everybody but the first process and the sender. */
function sentTo(word: string, signal: string, context: Context): readonly string[] {
  if (!/^-?\d+$/.test(word)) return [`invalid number '${word}'`];
  const all = context.processes().map(({ pid }) => pid);
  const pids = word === "-1" ? all.filter((pid) => pid !== 1) : all.filter((pid) => pid === Number(word));
  if (pids.length === 0) return [`can't kill pid ${word}: No such process`];
  const permitted = pids.filter((pid) => maySignal(pid, context));
  if (permitted.length === 0) return [`can't kill pid ${word}: Operation not permitted`];
  // The first process of a namespace cannot be killed from within: pid_namespaces(7).
  for (const pid of permitted)
    if (signal !== "0" && !(pid === 1 && signal === "KILL")) context.sent.push({ pid, signal });
  return [];
}

export const PROCESS_APPLETS: Readonly<Record<string, Program>> = { kill, pgrep, pidof, pkill, ps };
