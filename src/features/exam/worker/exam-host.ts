// The terminal of a mock exam. It begins on the base host, and passes each line to the host of the task that the learner has logged in to.
import { BASE_PROMPT, type PaperSheet, route, type TaskSheet, type Translation } from "@workbook/labs";
import type { PaperWork, TaskWork } from "../../../kinds/exam/protocol.ts";
import type { Completion, SessionFrame } from "../../../runtime/protocol/session.ts";
import { createHost, type ClusterHost } from "../../../workbench/worker/host.ts";
import { loadNotice } from "../../../runtime/simulation/load-recovery.ts";
import { catchLoadFailure, hasLoadFailed } from "../../../runtime/simulation/parts.ts";
import type { ClusterEvent, ClusterInput, ClusterQueries } from "../../../runtime/protocol/protocol.ts";

/** A task whose cluster has been booted. */
interface BootedTask {
  readonly task: TaskSheet;
  readonly host: ClusterHost;
  /** Messages from its host that have not been relayed to the page yet. */
  readonly outbox: ClusterEvent[];
  frame: SessionFrame;
  /** When it last ran a command, on the exam's clock. */
  activeAt: number;
  /** The exam time up to which its cluster has been simulated. */
  advancedTo: number;
}

interface ExamState {
  readonly sheet: PaperSheet;
  readonly stored: PaperWork;
  readonly booted: Map<number, BootedTask>;
  readonly post: (message: ClusterEvent) => void;
  readonly translation: Translation | undefined;
  current: BootedTask | undefined;
  /** The number of command lines that were handled without a task's host. */
  ended: number;
  now: number;
}

export type ExamHost = Omit<ClusterHost, "queries"> &
  Pick<ClusterQueries, "complete"> & { readonly work: () => PaperWork };

/** A grade repeats every pause, so a cluster stops this long after its last command. */
const IDLE_MILLIS_MAX = 300_000;

const ON_BASE: SessionFrame = {
  now: 0,
  latest: 0,
  pace: 1,
  ended: 0,
  hasEtcdMembers: false,
  editing: undefined,
  files: {},
  typed: [],
  commands: [],
  prompt: BASE_PROMPT,
};

export function createExamHost(
  sheet: PaperSheet,
  stored: ExamState["stored"],
  post: ExamState["post"],
  translation?: Translation,
): ExamHost {
  const exam: ExamState = {
    sheet,
    stored,
    post,
    translation,
    booted: new Map(),
    current: undefined,
    ended: 0,
    now: 0,
  };
  publish(exam, "");
  return {
    receive: (message) => receive(exam, message),
    pass: (millis, budget) => pass(exam, millis, budget),
    complete: (line) => exam.current?.host.queries.complete(line) ?? completionOnBase(sheet, line),
    work: () => sheet.tasks.map(({ number }) => workOf(exam.booted.get(number)) ?? stored[number - 1] ?? null),
  };
}

/** Travel in time and faults would help the learner, so only a terminal's messages get through. */
function receive(exam: ExamState, message: ClusterInput): void {
  const { current } = exam;
  if (message.kind === "command") return enter(exam, message);
  if (!["interrupt", "write"].includes(message.kind)) return;
  current?.host.receive(message);
  relay(exam, current, "");
}

function enter(exam: ExamState, message: Extract<ClusterInput, { kind: "command" }>): void {
  const { sheet, current } = exam;
  const login = current && { task: current.task, prompt: current.frame.prompt };
  const routed =
    message.edited === undefined ? route(sheet, login, message.line, exam.translation) : ({ kind: "run" } as const);
  if (current !== undefined && (routed.kind === "run" || routed.kind === "leave")) {
    current.host.receive(message);
    current.activeAt = exam.now;
    if (routed.kind === "leave") exam.current = undefined;
    return relay(exam, current, routed.kind === "leave" ? routed.text : "");
  }
  const failure = routed.kind === "enter" ? tryLogIn(exam, routed.task) : undefined;
  exam.ended += 1;
  if (failure !== undefined) return publish(exam, loadNotice("notRun", failure));
  publish(exam, routed.kind === "print" ? routed.text : "");
  relay(exam, exam.current, "");
}

/** The first login to stored work restores an attempt, and unsaved lines may follow it. If it lacks a part, the whole start fails, so that they are kept. */
function tryLogIn(exam: ExamState, task: TaskSheet): Error | undefined {
  const isRestoring = exam.ended === 0 && exam.stored[task.number - 1]?.moment !== undefined;
  if (!isRestoring) return catchLoadFailure(() => logIn(exam, task));
  logIn(exam, task);
  return undefined;
}

function logIn(exam: ExamState, task: TaskSheet): void {
  const booted = exam.booted.get(task.number) ?? boot(exam, task);
  if (hasLoadFailed()) return;
  const missed = Math.min(exam.now, booted.activeAt + IDLE_MILLIS_MAX) - booted.advancedTo;
  booted.host.receive({ kind: "catch-up", at: booted.frame.latest + Math.max(0, Math.trunc(missed)) });
  booted.activeAt = booted.advancedTo = exam.now;
  exam.booted.set(task.number, booted);
  exam.current = booted;
}

function boot({ stored, now }: ExamState, task: TaskSheet): BootedTask {
  const host = createHost((message) => {
    if (message.kind === "frame") booted.frame = message.frame;
    booted.outbox.push(message);
  });
  const booted: BootedTask = { task, host, outbox: [], frame: ON_BASE, activeAt: now, advancedTo: now };
  const { moment, editing } = stored[task.number - 1] ?? {};
  host.receive({ kind: "start", lab: task.id, files: {}, moment, editing });
  host.receive({ kind: "pace", pace: 1 });
  return booted;
}

function pass(exam: ExamState, millis: number, budget: () => boolean): void {
  const { current, now } = exam;
  if (current?.frame.isBusy === true) current.activeAt = now;
  if (current !== undefined && now - current.activeAt < IDLE_MILLIS_MAX) {
    current.host.pass(millis, budget);
    current.advancedTo = now + millis;
    relay(exam, current, "");
  }
  exam.now += millis;
}

/** Passes on what a task's host has posted, without the event log. */
function relay(exam: ExamState, from: BootedTask | undefined, logoutText: string): void {
  const messages = from?.outbox.splice(0) ?? [];
  const outputs = messages.flatMap((message) => (message.kind === "frame" ? [message.output] : []));
  if (outputs.length > 0) publish(exam, outputs.join("") + logoutText);
  for (const message of messages) if (message.kind !== "frame") exam.post(message);
}

function publish({ current, booted, ended: endedOnBase, post }: ExamState, output: string): void {
  const ended = [...booted.values()].reduce((sum, { frame }) => sum + frame.ended, endedOnBase);
  const frame = { ...(current?.frame ?? ON_BASE), ended, extra: current?.task.number } as const;
  post({ kind: "frame", frame, logKept: 0, logAdded: [], output, sideOutput: {} });
}

function workOf(booted: BootedTask | undefined): TaskWork | undefined {
  return booted && { moment: booted.host.queries.moment(), commands: booted.frame.typed };
}

function completionOnBase({ tasks }: PaperSheet, { text, cursor }: { text: string; cursor: number }): Completion {
  const [, prefix] = /^\s*ssh\s+(\S*)$/.exec(text.slice(0, cursor)) ?? [];
  const matches = tasks.map(({ host }) => host).filter((host) => prefix !== undefined && host.startsWith(prefix));
  const [only = ""] = matches;
  return matches.length === 1 ? { insert: only.slice(prefix?.length), options: [] } : { insert: "", options: matches };
}
