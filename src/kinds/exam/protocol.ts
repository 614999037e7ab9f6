// What the page of a mock exam and its host exchange, in the fields that the runtime passes on unread.
import type { LabMoment } from "../../runtime/protocol/moment.ts";
import type { OpenEditor, SessionFrame } from "../../runtime/protocol/session.ts";

/** What was done on a task's host: the moment restores its cluster, and the commands are graded. */
export interface TaskWork {
  readonly moment: LabMoment;
  readonly commands: readonly string[];
  /** The editor to reopen at the next login. */
  readonly editing?: OpenEditor | undefined;
}

/** The state of an exam's host: the work on each task. */
export type PaperWork = readonly (TaskWork | null)[];

/** Undefined if the worker has failed. */
export function askForWork(session: { hostState(): Promise<unknown> }): Promise<PaperWork | undefined> {
  return session.hostState() as Promise<PaperWork | undefined>;
}

/** The number of the task whose host has the terminal. Undefined on base. */
export function taskOf(frame: SessionFrame | undefined): number | undefined {
  return frame?.extra as number | undefined;
}
