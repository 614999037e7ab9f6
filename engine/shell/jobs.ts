// Jobs: commands that run beside the prompt, each in a process of its own. After bash 5, jobs.c. Not simulated: fg, bg and stopped jobs.
import type { Job, JobOrder, ShellMemory } from "../client/command.ts";
import type { BuiltIn, Call, Outcome } from "../posix/shell/host.ts";
import { complain, print, refuse } from "../posix/shell/voice.ts";
import type { Steps } from "./say.ts";

/** What opens a port of the laptop. The rest of the line starts once the port is open, so that it finds it. */
const SERVES = /^(?:kubectl|k)\s.*\b(?:proxy|port-forward)\b/;

/** Starts a job and adds it to the list; undefined if the command cannot have one. */
export function* startJob(jobs: Job[], line: string, memory: ShellMemory): Steps<Job | undefined> {
  const number = (jobs.at(-1)?.number ?? 0) + 1;
  const answer = yield { kind: "start-job", number, line, memory };
  if (answer.kind !== "job") return undefined;
  const job = { number, line, pid: answer.pid };
  jobs.push(job);
  return job;
}

export function* awaitPort({ line, pid }: Job): Steps<void> {
  if (SERVES.test(line)) yield* order(pid, "serve");
}

/** The result is the job's exit code; undefined if it is still running, or if there is no such job. */
function* order(pid: number, what: JobOrder): Steps<number | undefined> {
  const answer = yield { kind: "order-job", pid, order: what };
  return answer.kind === "reply" ? (answer.message as { readonly exitCode?: number }).exitCode : undefined;
}

/** `[1]+  Running                 kubectl proxy &` */
function shown({ number, line }: Job, how: "Running" | "Terminated"): string {
  return `[${number}]+  ${how.padEnd(24)}${line}${how === "Running" ? " &" : ""}\n`;
}

function named(jobs: readonly Job[], word: string): Job | undefined {
  return /^%[%+]?$/.test(word)
    ? jobs.at(-1)
    : jobs.find(({ number, pid }) => word === `%${number}` || word === String(pid));
}

function forget(jobs: Job[], pid: number): void {
  jobs.splice(0, jobs.length, ...jobs.filter((job) => job.pid !== pid));
}

function* list(jobs: Job[], call: Call): Steps<Outcome> {
  const [option] = call.args;
  if (option !== undefined && option !== "-p") return yield* refuse(call, option) as Steps<number>;
  if (call.shell.background.length > 0) return "declined";
  const lines = jobs.map((job) => (option === undefined ? shown(job, "Running") : `${job.pid}\n`));
  return yield* print(call, lines.join("")) as Steps<number>;
}

/** Every signal that ends a process acts like Ctrl-C. */
function* kill(jobs: Job[], call: Call): Steps<Outcome> {
  const signal = /^(?:-s \S+|-\S+)?/.exec(call.args.join(" "))?.[0] ?? "";
  const words = call.args.slice(signal === "" ? 0 : signal.split(" ").length);
  if (call.shell.background.length > 0 || words[0] === String(call.shell.pid)) return "declined";
  if (!/^(?:-(?:s )?(?:SIG)?(?:0|1|2|9|15|HUP|INT|KILL|TERM))?$/.test(signal))
    return yield* refuse(call, signal) as Steps<number>;
  if (words.length === 0)
    return yield* complain(call, "usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec", 2) as Steps<number>;
  let code = 0;
  for (const word of words) {
    const job = named(jobs, word);
    if (job === undefined)
      code = yield* complain(
        call,
        word.startsWith("%") ? `${word}: no such job` : `(${word}) - No such process`,
      ) as Steps<number>;
    if (job === undefined || signal === "-0") continue;
    yield* order(job.pid, "interrupt");
    forget(jobs, job.pid);
    if (call.machine.session.depth === 1) yield* print(call, shown(job, "Terminated")) as Steps<number>;
  }
  return code;
}

function* wait(jobs: Job[], { args, shell }: Call): Steps<Outcome> {
  if (args.length > 0 && (shell.background.length > 0 || args[0] === "-n")) return "declined";
  // A subshell waits only for its own background processes.
  if (shell.background.length > 0 && shell.routes.stdout !== "stdout") return "declined";
  let code = 0;
  for (const pid of args.length === 0
    ? jobs.map((job) => job.pid)
    : args.map((word) => named(jobs, word)?.pid ?? Number(word))) {
    code = (yield* order(pid, "end")) ?? 127;
    forget(jobs, pid);
  }
  return args.length === 0 ? "declined" : code;
}

export function jobBuiltIns(jobs: Job[]): Readonly<Record<string, BuiltIn>> {
  return { jobs: (call) => list(jobs, call), kill: (call) => kill(jobs, call), wait: (call) => wait(jobs, call) };
}
