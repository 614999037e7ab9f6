import type { LabMoment } from "./moment.ts";
import type { OpenEditor } from "./session.ts";

/** What was done on a task's host: the moment restores its cluster, and the commands are graded. */
export interface TaskWork {
  readonly moment: LabMoment;
  readonly commands: readonly string[];
  /** The editor to reopen at the next login. */
  readonly editing?: OpenEditor | undefined;
}
