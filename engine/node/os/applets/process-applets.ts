// The BusyBox 1.36 applets that list and signal a container's processes. Not modeled: some columns of ps.
import { regexOf } from "../../../foundations/formats/regexp/posix.ts";
import { type Options, optionsOf } from "../../../foundations/posix/options.ts";
import { SIGNAL_NUMBERS, signalNamed, signalOption, signalProblem } from "../../../foundations/posix/signals.ts";
import { failWith, joinLines, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import type { AppletCall } from "../processes/applet-call.ts";
import { userName } from "../files/accounts.ts";
import type { Disk } from "../files/file-system.ts";
import type { TaskContext, ListedProcess, Program } from "../processes/task.ts";
import { withNewShells, withSessionShells } from "../processes/new-shells.ts";

const SUCCESS: ToolResult = { code: 0, stdout: "", stderr: "" };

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

const DEFAULT_COLUMNS = "pid,user,args";

/** ps lists itself too, with the next PID. Source: test/parity/data/kubelet-kubectl/02, test/parity/data/kubelet/28. */
function ps({ words }: AppletCall, context: TaskContext): ToolResult {
  // BusyBox accepts the usual letters of procps, and lists every process anyway.
  const { values, unknown } = optionsOf(words, { letters: "aAdeflwuxo:" });
  if (unknown !== undefined) return notSimulated("ps", unknown);
  const chosen = values("o").flatMap((word) => word.split(","));
  const names = chosen.length === 0 ? DEFAULT_COLUMNS.split(",") : chosen;
  const columns = names.flatMap((name) => COLUMNS[name] ?? []);
  if (columns.length < names.length)
    return notSimulated("ps", "this column", { instead: `use -o with ${Object.keys(COLUMNS).join(",")}` });
  const psProcess = { pid: context.nextPid++, command: words.join(" "), uid: context.user?.uid ?? 0 };
  const line = (cell: (column: Column) => string): string =>
    columns.map((column, index) => cell(column).padEnd(index === columns.length - 1 ? 0 : column.width)).join(" ");
  const rows = [...withNewShells(context), psProcess].map((process) =>
    line((column) => column.of(process, context.disk)),
  );
  return stdoutResult(joinLines([line(({ head }) => head), ...rows]));
}

function programOf(command: string): string {
  return command.split(" ")[0].replace(/^.*\//, "");
}

/** A script's line breaks are shown as blanks. Source: busybox libbb/procps.c read_cmdline. */
function onOneLine(command: string): string {
  return command.replaceAll(/\p{Cc}/gu, " ");
}

function pidof({ words }: AppletCall, context: TaskContext): ToolResult {
  const { has, unknown, operands } = optionsOf(words, { letters: "s" });
  if (unknown !== undefined) return notSimulated("pidof", unknown);
  const found = withSessionShells(context).filter(({ command }) => operands.includes(programOf(command)));
  const pids = found.map(({ pid }) => pid).toReversed();
  return pids.length === 0
    ? { ...SUCCESS, code: 1 }
    : stdoutResult(`${pids.slice(0, has("s") ? 1 : undefined).join(" ")}\n`);
}

/** `pgrep [-aflnovx] [-P PPID] PATTERN` and `pkill [-SIGNAL] [-efnovx] [-P PPID] PATTERN`. Source: procps/pgrep.c. */
function findOrKillByPattern({ words }: AppletCall, context: TaskContext): ToolResult {
  const name = programOf(words[0] ?? "");
  const signal = name === "pgrep" ? undefined : signalOption(words[1]);
  const options = optionsOf(words.slice(signal === undefined ? 0 : 1), {
    letters: name === "pgrep" ? "aflnovxP:" : "efnovxP:",
    most: 1,
  });
  // A shell cannot be signaled in the step that starts it.
  const matches = matchProcesses(options, name === "pgrep" ? withSessionShells(context) : context.processes());
  if (typeof matches === "string") return failWith(`${name}: ${matches}`, 2);
  if (matches.length === 0) return { ...SUCCESS, code: 1 };
  const { has } = options;
  // BusyBox takes the order of the PIDs for that of age.
  const found = has("n") ? matches.slice(-1) : matches.slice(0, has("o") ? 1 : undefined);
  if (name === "pgrep")
    return stdoutResult(
      joinLines(found.map(({ pid, shown }) => (has("l") || has("a") ? `${pid} ${shown}` : `${pid}`))),
    );
  const stdout = joinLines(has("e") ? found.map(({ pid, shown }) => `${shown} killed (pid ${pid})`) : []);
  return { ...killAll(found, signal, context), stdout };
}

/** The pattern is tried on the first argument, or on all with `-f`, and then on the name. A title is one argument. */
function matchProcesses(
  { has, value, unknown, operands: [pattern] }: Options,
  candidates: readonly ListedProcess[],
): readonly { readonly pid: number; readonly shown: string }[] | string {
  if (unknown !== undefined || (pattern ?? value("P")) === undefined)
    return `not simulated: ${unknown ?? "no pattern"}`;
  const regex = regexOf(has("x") ? `^(${pattern ?? ".*"})$` : (pattern ?? "^"), {
    isExtended: true,
    isCaseIgnored: false,
  });
  if ("problem" in regex) return regex.problem;
  return candidates
    .toSorted((a, b) => a.pid - b.pid)
    .flatMap(({ pid, parent = 0, command, title }) => {
      const first = title ?? command.split(" ")[0];
      const whole = onOneLine(title ?? command);
      const match = [has("f") ? whole : first, programOf(command)].findIndex(
        (text) => regex.find(text, 0) !== undefined,
      );
      const isSelected = match >= 0 && parent === Number(value("P") ?? parent);
      const shown = has("a") && has("f") ? whole : first;
      return isSelected === has("v") ? [] : [{ pid, shown: match === 0 ? shown : programOf(command) }];
    });
}

/** `killall [-q] [-SIGNAL] NAME…` */
function killall({ words }: AppletCall, context: TaskContext): ToolResult {
  const signal = words.map(signalOption).find((name) => name !== undefined);
  const { has, unknown, operands } = optionsOf(
    words.filter((word) => signalOption(word) === undefined),
    { letters: "q" },
  );
  if (unknown !== undefined || operands.length === 0) return notSimulated("killall", unknown ?? "no name");
  const found = context.processes().filter(({ command }) => operands.includes(programOf(command)));
  const missing = operands.filter((name) => !found.some(({ command }) => programOf(command) === name));
  const { code, stderr } = found.length === 0 ? SUCCESS : killAll(found, signal, context);
  const problems = has("q") ? [] : missing.map((name) => `killall: ${name}: no process killed`);
  return { code: missing.length > 0 ? 1 : code, stdout: "", stderr: stderr + joinLines(problems) };
}

export function killAll(
  processes: readonly { readonly pid: number }[],
  signal: string | undefined,
  context: TaskContext,
): ToolResult {
  return kill({ words: ["kill", `-${signal ?? "TERM"}`, ...processes.map(({ pid }) => String(pid))] }, context);
}

/** `kill [-SIGNAL] PID…`. Source of the texts: busybox procps/kill.c; test/parity/data/kubelet-kubectl/18. */
function kill({ words }: Pick<AppletCall, "words">, context: TaskContext): ToolResult {
  const [first = "", ...rest] = words.slice(1);
  if (first === "-l")
    return stdoutResult(
      joinLines(Object.entries(SIGNAL_NUMBERS).map(([name, number]) => `${String(number).padStart(2)}) ${name}`)),
    );
  let signalName = "TERM";
  let targets = [first, ...rest];
  if (/^-[sn]$/.test(first)) {
    signalName = rest[0] ?? "";
    targets = rest.slice(1);
  } else if (first.startsWith("-")) {
    signalName = first.slice(1);
    targets = rest;
  }
  const signal = signalNamed(signalName);
  const problem = signalProblem(signal);
  if (problem !== undefined) return resultWithErrors([problem]);
  if (targets.length === 0 || targets[0] === "") return resultWithErrors(["you need to specify whom to kill"]);
  return resultWithErrors(targets.flatMap((word) => sendSignal(word, signal, context)));
}

/** Source: kill(2): the same user, or CAP_KILL, which in a container only root has in effect. */
function maySignal(pid: number, { user, processes, lacksKill }: TaskContext): boolean {
  const { uid: senderUid = 0 } = user ?? {};
  const { uid = 0 } = processes().find((process) => process.pid === pid) ?? {};
  return uid === senderUid || (senderUid === 0 && lacksKill?.() !== true);
}

function resultWithErrors(problems: readonly string[]): ToolResult {
  return { code: problems.length === 0 ? 0 : 1, stdout: "", stderr: joinLines(problems.map((text) => `sh: ${text}`)) };
}

/** Returns error messages. The PID -1 means every process except PID 1 and the sender. */
function sendSignal(word: string, signal: string, context: TaskContext): readonly string[] {
  if (!/^-?\d+$/.test(word)) return [`invalid number '${word}'`];
  if (Number(word) <= 0 && word !== "-1") return ["not simulated: a signal to a process group; give each PID"];
  const all = context.processes().map(({ pid }) => pid);
  const pids = word === "-1" ? all.filter((pid) => pid !== 1) : all.filter((pid) => pid === Number(word));
  if (pids.length === 0) return [`can't kill pid ${word}: No such process`];
  const permitted = pids.filter((pid) => maySignal(pid, context));
  if (permitted.length === 0) return [`can't kill pid ${word}: Operation not permitted`];
  const targets = context.processes().filter(({ pid }) => signal !== "0" && permitted.includes(pid));
  if (targets.some(({ host }) => host?.ownPid === 0))
    return ["not simulated: a signal to a daemon of the node, although the kernel would deliver it"];
  const sender = context.nextPid - 1;
  for (const { pid, parent = 0, host, isWorker } of targets) {
    if (isWorker === true) context.sent.push({ pid: parent, signal, delivery: { sender, worker: pid } });
    // The first process of a namespace cannot be killed from within: pid_namespaces(7).
    else if (pid !== 1 || signal !== "KILL") context.sent.push({ pid, signal, host, delivery: { sender } });
  }
  return [];
}

export const PROCESS_APPLETS: Readonly<Record<string, Program>> = {
  kill,
  pgrep: findOrKillByPattern,
  pkill: findOrKillByPattern,
  killall,
  pidof,
  ps,
};
