// The lines that ssh runs on a node. Most end in the step that starts them. One that sleeps, or waits for kubectl or
// etcdctl, is stored and goes on in later steps, and so does a job that it leaves in the background.
import type { Address, Effect, Moment, Outcome } from "../../../foundations/kernel/process.ts";
import type { ClientQuestion, ClientReport, LineOrder, LineOutput } from "../../../foundations/posix/remote.ts";
import { codeOfSignal } from "../../../foundations/posix/signals.ts";
import { outputsOf } from "../../container-runtime/log-text.ts";
import type { RuntimeState } from "../../state.ts";
import { emitProblem } from "../processes/output.ts";
import { exited, type NodeLine, type Task, type TaskContext } from "../processes/task.ts";
import { answerEffect } from "../shell/answer-client.ts";
import { waitsIn } from "../shell/remote.ts";
import { openShell } from "../shell/shell.ts";
import { canOutliveStep, waitsForLaterStep } from "./line-waits.ts";
import { isShutdown } from "./power.ts";
import { receivedKeyNotes } from "./received-keys.ts";
import { FIRST_PID } from "./proc-files.ts";
import { editNoticesOf, runInNodeContext, runUntilDone } from "./shell.ts";

export type LineMessage = { readonly id: number } & (
  | { readonly kind: "node-shell"; readonly line: string; readonly servers?: unknown }
  | LineOrder
  | { readonly kind: "cancel-watch" }
);

/** How many ended jobs keep their exit code and output, and how many pieces of output a job keeps. */
const ENDED_MAX = 20;
const UNSENT_MAX = 1000;

export function receiveFromSsh(state: RuntimeState, message: LineMessage, moment: Moment): Outcome<RuntimeState> {
  const { lines = [] } = state;
  const { id } = message;
  const { from } = moment;
  switch (message.kind) {
    case "node-shell": {
      const owner = `${from.slice(from.indexOf("/") + 1)}-${id}`;
      const session = { command: from, servers: message.servers };
      const line = { name: owner, owner, session, task: exited(FIRST_PID, 0), nextPid: 0, unsent: [] };
      return runStep(state, line, moment, {
        replyId: id,
        received: message.line,
        run: (context) => openShell(message.line, FIRST_PID, context, { input: "", name: "bash" }),
      });
    }
    case "ssh-follow": {
      const line = lines.find(({ name }) => name === message.line);
      if (line === undefined) return { state, effects: [] };
      const followed = { ...line, stream: id, unsent: [] };
      const others = lines.filter((other) => other !== line);
      return {
        state: withLines(state, line.task.kind === "exited" ? others : [...others, followed]),
        effects: [...line.unsent.map((output) => outputEffect(line, id, output)), wakeOf(line, moment.now)],
      };
    }
    case "ssh-answer":
      return { state, effects: [answerEffect(message.question, message.answer)] };
    case "cancel-watch": {
      const others = lines.filter(({ session, stream }) => session.command !== from || stream !== id);
      if (others.length === lines.length) return { state, effects: [] };
      return { state: withLines(state, others), effects: interruptsFor(lines, others) };
    }
  }
}

export function wakeLine(state: RuntimeState, name: string, moment: Moment): Outcome<RuntimeState> {
  const line = state.lines?.find((candidate) => candidate.name === name && candidate.task.kind !== "exited");
  return line === undefined ? { state, effects: [] } : advanceLine(state, line, moment);
}

export function advanceLine(
  state: RuntimeState,
  line: NodeLine,
  moment: Moment,
  report?: ClientReport,
): Outcome<RuntimeState> {
  return runStep(state, line, moment, {
    report,
    received: report === undefined ? "" : keptText(line, report),
    run: (context) => context.tools.advance(line.task, context),
  });
}

/** What a client's report leaves on the node, in a file or a pipe. */
function keptText({ task }: NodeLine, { pid, stdout, question }: ClientReport): string {
  const route = waitsIn(task).find(({ client }) => client?.pid === pid)?.remote?.routes.stdout;
  return (typeof route === "string" ? "" : stdout) + (question?.request.kind === "write" ? question.request.text : "");
}

interface LineStep {
  readonly run: (context: TaskContext) => Task;
  /** The data that this step brings to the node. */
  readonly received: string;
  readonly report?: ClientReport | undefined;
  /** Set in the first step, which answers ssh's call. */
  readonly replyId?: number;
}

function runStep(before: RuntimeState, line: NodeLine, moment: Moment, step: LineStep): Outcome<RuntimeState> {
  const { state, effects, result, delayMillis } = runInNodeContext(
    before,
    { ...moment, from: line.session.command },
    (context) => runTask(before, line, step, context),
  );
  const notices = editNoticesOf(before, state, moment);
  const output: LineOutput = {
    ...result.output,
    stderr: result.output.stderr + notices.text,
    ...jobsStarted(before, state),
    ...(effects.some(isShutdown) ? { endsSession: true } : {}),
  };
  const id = step.replyId ?? line.stream;
  const isNews = isWorthSending(output) || step.replyId !== undefined;
  const unsent = id === undefined && isNews ? [...line.unsent.slice(1 - UNSENT_MAX), output] : line.unsent;
  const next = { ...result.line, unsent };
  const isOver = next.task.kind === "exited" && id !== undefined;
  const lines = withoutOldJobs([...result.others, ...(isOver ? [] : [next]), ...result.jobs]);
  // A line may be waiting for a job that has just printed or ended.
  const waiters = line.isJob === true && isNews ? lines.filter(({ stream }) => stream !== undefined) : [];
  // ssh may have been interrupted before it could follow the line, which then must not run on unseen.
  const isHeard = line.isJob === true || line.stream !== undefined;
  return {
    state: withLines(state, lines),
    effects: [
      ...receivedKeyNotes(step.received),
      ...notices.effects,
      ...effects,
      ...result.orders,
      ...interruptsFor(before.lines ?? [], lines).filter(
        (effect) => step.report?.code === undefined || effect.to !== moment.from,
      ),
      ...(isHeard && result.nextAt !== undefined ? [wakeOf(line, result.nextAt)] : []),
      ...result.jobs.map((job) => wakeOf(job, moment.now + delayMillis)),
      ...waiters.map((waiter) => wakeOf(waiter, moment.now + delayMillis)),
      ...(id !== undefined && isNews ? [{ ...outputEffect(line, id, output), delayMillis }] : []),
    ],
  };
}

function jobsStarted(
  { detached: earlier = [] }: RuntimeState,
  { detached = [] }: RuntimeState,
): Pick<LineOutput, "jobs"> {
  const jobs = detached.filter((process) => !earlier.includes(process)).map(({ pid }) => pid);
  return jobs.length === 0 ? {} : { jobs };
}

function isWorthSending({ stdout, stderr, running, question, jobs, endsSession }: LineOutput): boolean {
  return stdout + stderr !== "" || running === undefined || (question ?? jobs ?? endsSession) !== undefined;
}

interface TaskResult {
  readonly line: NodeLine;
  /** The jobs that the line has left behind at its end. */
  readonly jobs: readonly NodeLine[];
  readonly others: readonly NodeLine[];
  readonly output: LineOutput;
  readonly orders: readonly Effect[];
  readonly nextAt: number | undefined;
}

function runTask(
  { lines = [], settings }: RuntimeState,
  line: NodeLine,
  { run, report }: LineStep,
  initial: TaskContext,
): { readonly context: TaskContext; readonly result: TaskResult } {
  const orders: Effect[] = [];
  const questions: ClientQuestion[] = [];
  let others = lines.filter(({ name }) => name !== line.name);
  const first: TaskContext = {
    ...initial,
    nextPid: Math.max(initial.nextPid, ...lines.map(({ nextPid }) => nextPid)),
    remoteResult: report,
    line: {
      node: settings.node.name,
      owner: line.owner,
      session: line.session,
      orders,
      askTerminal: (question) => line.isJob !== true && questions.push(question) > 0,
      takeJob: (pid) => {
        const job = others.find(({ name }) => name === jobName(pid));
        others = others.map((other) => (other === job ? { ...job, unsent: [] } : other));
        return job;
      },
    },
  };
  const { last, context } = runUntilDone(run(first), first);
  const task = last.kind === "exited" || waitsForLaterStep(last, context) ? last : refuseToWait(last, context);
  const { nextPid, detached = [] } = context;
  const isListed = ({ pid }: Task): boolean => detached.some((process) => process.pid === pid);
  const jobs = orphansOf(task, context)
    .filter(isListed)
    .map((job): NodeLine => {
      const { owner, session } = line;
      return { name: jobName(job.pid), owner, session, task: job, nextPid, unsent: [], isJob: true };
    });
  // `kill` and its like only remove a job from the node's processes.
  others = others.map((other) =>
    other.isJob === true && other.task.kind !== "exited" && !isListed(other.task)
      ? { ...other, task: exited(other.task.pid, codeOfSignal("TERM")) }
      : other,
  );
  const next = { ...line, task: task.kind === "exited" ? exited(task.pid, task.code) : task, nextPid };
  const output = outputOf(next, context, questions[0]);
  const nextAt = context.tools.nextAt(task, context.now);
  return { context, result: { line: next, jobs, others, output, orders, nextAt } };
}

function refuseToWait({ pid }: Task, context: TaskContext): Task {
  emitProblem(context, "sh: not simulated: a command on a node that takes time\n");
  return exited(pid, 1);
}

/** The node's list of processes alone stands for a background program that only waits. */
function orphansOf(task: Task, context: TaskContext): readonly Task[] {
  const { orphans = [] } = task.kind === "exited" ? task : {};
  const active = orphans.filter((orphan) => orphan.kind === "shell" || waitsIn(orphan)[0]?.client !== undefined);
  const kept = active.filter(canOutliveStep);
  if (kept.length < active.length)
    emitProblem(context, "bash: not simulated: this background script on a node after its line has ended\n");
  return kept;
}

function outputOf({ name, task }: NodeLine, { log }: TaskContext, question: ClientQuestion | undefined): LineOutput {
  const firstOutput = log.findIndex(({ stream }) => stream === "stdout");
  return {
    ...outputsOf(log),
    ...(firstOutput > 0 && { earlyStderrLength: outputsOf(log.slice(0, firstOutput)).stderr.length }),
    ...(task.kind === "exited" ? { code: task.code } : { code: 0, running: name }),
    ...(question && { question }),
  };
}

function jobName(pid: number): string {
  return `job-${pid}`;
}

function withoutOldJobs(lines: readonly NodeLine[]): readonly NodeLine[] {
  const old = lines.filter(({ task }) => task.kind === "exited").slice(0, -ENDED_MAX);
  return lines.filter((line) => !old.includes(line));
}

/** Stores the lines, and removes the jobs that have ended from the node's processes. */
function withLines(before: RuntimeState, lines: readonly NodeLine[]): RuntimeState {
  const { lines: _, detached = [], ...state } = before;
  const running = new Set(lines.flatMap(({ task }) => pidsIn(task)));
  const kept = detached.filter(({ pid, job }) => job === undefined || running.has(pid));
  return { ...state, ...(lines.length > 0 && { lines }), ...(kept.length > 0 && { detached: kept }) };
}

function pidsIn(task: Task | undefined): readonly number[] {
  if (task === undefined || task.kind === "exited") return [];
  return [task.pid, ...(task.kind === "shell" ? [...task.background, task.child].flatMap(pidsIn) : [])];
}

type Send = Extract<Effect, { readonly kind: "send" }>;

/** Ends the clients that a deadline, a signal or a closed pipe has taken from their shells. */
function interruptsFor(before: readonly NodeLine[], after: readonly NodeLine[]): readonly Send[] {
  const clientsOf = (lines: readonly NodeLine[]): readonly Address[] =>
    lines.flatMap(({ task }) => waitsIn(task).flatMap(({ client }) => client?.address ?? []));
  const running = clientsOf(after);
  return clientsOf(before)
    .filter((address) => !running.includes(address))
    .map(interruptOf);
}

export function interruptOf(client: Address): Send {
  return { kind: "send", to: client, message: { kind: "interrupt" } };
}

function outputEffect({ session }: NodeLine, id: number, output: LineOutput): Send {
  return { kind: "send", to: session.command, message: { kind: "node-shell-output", id, ...output } };
}

function wakeOf({ name }: NodeLine, at: number): Effect {
  return { kind: "wake", key: `line ${name}`, at };
}
