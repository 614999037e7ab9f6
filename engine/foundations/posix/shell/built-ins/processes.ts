// Built-ins for signals and background processes.
import { receiveSignal } from "../receive-signal.ts";
import { get, keys, remove, set } from "../../../kernel/sorted-map.ts";
import { SIGNAL_NUMBERS, signalNamed, signalProblem } from "../../signals.ts";
import { joinLines, quotedWords, type HostSteps } from "../../tool.ts";
import type { BuiltIn, BuiltInCall, BuiltInOutcome } from "../host.ts";
import { isExited, type Process, type Shell } from "../state.ts";
import { failBuiltIn, print, reportNotSimulated } from "../messages.ts";

/** `trap COMMANDS SIGNAL…`, `trap - SIGNAL…`, `trap` */
function* trap(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const { shell } = call;
  const args = call.args[0] === "--" ? call.args.slice(1) : call.args;
  const [commands, ...signals] = args.length === 1 && !args[0]?.startsWith("-") ? ["-", ...args] : args;
  if (commands === undefined) {
    const prefix = (name: string): string => (shell.shellIdentity.dialect === "bash" && name !== "EXIT" ? "SIG" : "");
    const formatTrap = (name: string): string =>
      `trap -- ${quotedWords([get(shell.traps, name) ?? ""])} ${prefix(name)}${name}`;
    return yield* print(call, joinLines(keys(shell.traps).map(formatTrap)));
  }
  const unsupported = /^-./.test(commands) ? commands : signals.find((word) => /^(?:ERR|DEBUG|RETURN)$/.test(word));
  if (unsupported !== undefined) return yield* reportNotSimulated(call, unsupported);
  for (const signal of signals) {
    const name = signal === "0" ? "EXIT" : signalNamed(signal);
    if (name !== "EXIT" && !Object.hasOwn(SIGNAL_NUMBERS, name))
      return yield* failBuiltIn(call, `${signal}: invalid signal specification`, 1);
    shell.traps = commands === "-" ? remove(shell.traps, name) : set(shell.traps, name, commands);
  }
  return 0;
}

/** A background process by its pid or as `%1`. */
function findJob({ background }: Shell, word: string): Process | undefined {
  if (word === "%%" || word === "%+") return background.at(-1);
  return word.startsWith("%")
    ? background[Number(word.slice(1)) - 1]
    : background.find(({ pid }) => String(pid) === word);
}

/** `wait`, `wait PID…`, `wait -n` */
function* wait(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const { shell, args } = call;
  if (args.length === 1 && args[0] === "-n") {
    const first = shell.background.find(isExited);
    if (first === undefined) return shell.background.length === 0 ? 127 : "blocked";
    shell.background = shell.background.filter((process) => process !== first);
    return first.code;
  }
  const option = args.find((word) => word.startsWith("-"));
  if (option !== undefined) return yield* reportNotSimulated(call, option);
  const awaited = args.length === 0 ? shell.background : args.map((word) => findJob(shell, word));
  if (awaited.some((process) => process !== undefined && !isExited(process))) return "blocked";
  if (args.length === 0) shell.background = [];
  const last = awaited.at(-1);
  if (args.length === 0) return 0;
  return last !== undefined && isExited(last) ? last.code : 127;
}

/** `kill -l [NUMBER | EXIT-CODE]` */
function listSignals(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const numbers = call.args
    .slice(1)
    .map((word) => String(SIGNAL_NUMBERS[word] ?? signalNamed(String(Number(word) % 128))));
  const all = Object.entries(SIGNAL_NUMBERS).map(([name, number]) => `${String(number).padStart(2)}) ${name}`);
  return print(call, joinLines(numbers.length === 0 ? all : numbers));
}

/** In a shared PID namespace, the first process of a container is not PID 1. */
function pidOf({ pid, leader }: BuiltInCall["shell"]): number {
  return pid === 1 ? leader : pid;
}

/** `kill $$` */
function signalItself({ shell, machine }: BuiltInCall, signal: string): BuiltInOutcome {
  if (get(shell.traps, signal) === undefined && machine.host.isForeign?.(shell.pid) === true) return "declined";
  const after = receiveSignal(shell, signal, pidOf(shell) === 1);
  Object.assign(shell, isExited(after) ? { pending: [signal], traps: null, fatalCode: after.code } : after);
  return 0;
}

/** Signals for the shell's own background processes and traps arrive at once. All others are left to the host's `kill`. */
function* kill(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const { shell, machine, args } = call;
  const optionCount =
    args[0] === "-s" || (args[0] === "-n" && shell.shellIdentity.dialect === "bash")
      ? 2
      : Number(args[0]?.startsWith("-") === true);
  const signal = signalNamed((args[optionCount - 1] ?? "TERM").replace(/^-/, ""));
  const words = args.slice(optionCount);
  if (args[0] === "-l") return yield* listSignals(call);
  const problem = signalProblem(signal);
  if (problem !== undefined) return yield* failBuiltIn(call, problem, 1);
  if (words.join(" ") === String(pidOf(shell)) && signal !== "0") return signalItself(call, signal);
  const targets = words.map((word) => findJob(shell, word));
  if (targets.length === 0 || targets.includes(undefined)) return "declined";
  const finished = targets.find((process) => process !== undefined && isExited(process));
  if (finished !== undefined) return yield* failBuiltIn(call, `(${finished.pid}) - No such process`, 1);
  if (signal !== "0")
    shell.background = shell.background.map((job) => (targets.includes(job) ? machine.host.signal(job, signal) : job));
  return 0;
}

/** `jobs [-p]`. A compound command is shown without its text. */
function* jobs(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const { shell, args } = call;
  if (args.length > 0 && args.join(" ") !== "-p") return yield* reportNotSimulated(call, args.join(" "));
  const running = shell.background.filter((process) => !isExited(process));
  const lines = running.map((process, at) => {
    const mark = ["+", "-"][running.length - 1 - at] ?? " ";
    const command = "command" in process ? String(process.command) : "(not simulated: the text of this command)";
    const number = shell.background.indexOf(process) + 1;
    return `[${number}]${mark}  Running                 ${command}${shell.shellIdentity.dialect === "bash" ? " &" : ""}`;
  });
  return yield* print(call, joinLines(args.length === 0 ? lines : running.map(({ pid }) => String(pid))));
}

export const PROCESSES: Readonly<Record<string, BuiltIn>> = {
  trap,
  wait,
  kill,
  jobs,
  // Nothing sends SIGHUP to background processes here.
  *disown() {
    return 0;
  },
};
