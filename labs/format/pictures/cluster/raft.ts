import { byName, choice, flag, integer, list, name, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

const PARTS = ["quorum", "timers", "revisions", "logs", "unlisted", "terms", "copies", "votes"] as const;
const GOALS = [
  "new-leader",
  "lagging-voter",
  "read",
  "write",
  "sale",
  "stale-read",
  "lost-update",
  "retry",
  "blackout",
  "maintenance",
  "sold-out",
  "fewest",
  "partition",
  "conflict",
] as const;

export interface RaftOptions {
  readonly key?: string;
  readonly show?: readonly (typeof PARTS)[number][];
  readonly goals?: readonly (typeof GOALS)[number][];
  readonly checks?: Readonly<Record<string, string>>;
  readonly site?: string;
  readonly member?: string;
  readonly sellers?: readonly string[];
  readonly without?: readonly string[];
  readonly flightMillis?: number;
  readonly votes?: boolean;
  readonly client?: boolean;
  readonly plain?: boolean;
}

export const raftFormat: PictureFormat<RaftOptions> = {
  description: "The members of etcd, and the messages between them.",
  required: [],
  fields: {
    key: text("The key whose copies are drawn. A lab needs one, and a cluster with `etcd.machines`."),
    show: list(
      "What is drawn besides the copies. With `unlisted`, the quorum appears once the members are listed.",
      choice("A part.", PARTS),
    ),
    goals: list("What the learner must cause, which gets a dashed outline.", choice("A goal.", GOALS)),
    checks: byName(
      "For each goal, the check that fills its outline. By default, that takes all checks.",
      text("Its id."),
    ),
    site: name("The site that the goal `blackout` is about. By default, any will do."),
    member: name("The member that the goal `maintenance` is about. By default, any will do."),
    sellers: list("The names of two clients, which call the first and the second member.", text("A name.")),
    without: list("The members or sites whose loss must leave a quorum.", name("One of them.")),
    flightMillis: integer("In a figure, how long a message takes.", 1, 10_000),
    votes: flag("In a figure, counts the votes."),
    client: flag("In a figure without a `key`, draws the client."),
    plain: flag("In a figure without `show`, draws only who has the write, without logs, terms or timers."),
  },
};
