// What the diagram in an incident's ticket shows of the running cluster. The keys are the diagram's parts.
export interface LiveMap {
  /** The Pods of each tier that the learner has looked at, oldest first. */
  readonly pods: Readonly<Record<string, readonly ("ready" | "unready" | "pending" | "failing")[]>>;
  /** The wire to each part whose caller's log the learner has read, if that log says how the latest call went. */
  readonly wires: Readonly<Record<string, "passed" | "slow" | "broken">>;
}
