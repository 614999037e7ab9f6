// The data of a team's cluster, which incidents have from the third generation on: reports, and delivery by Flux.
import { ANY, byName, integer, list, mapping, text, texts } from "../../../format/schema/schema-parts.ts";
import { type DataFiles, readData } from "../../../templating/data-files.ts";
import type { SharedText } from "../catalog.ts";
import type { Generation } from "../generation.ts";

type ByName<Value> = Readonly<Record<string, Value>>;

const FIRST_TEAM_GENERATION = 3;

export function hasTeam({ number }: Generation): boolean {
  return number >= FIRST_TEAM_GENERATION;
}

export interface TeamText extends Pick<SharedText, "messages" | "phrases"> {
  readonly report: string;
  readonly values: ByName<string>;
  readonly others: ByName<string>;
  readonly delivery: string;
  readonly titles: ByName<string>;
  readonly advice: Readonly<Record<"report" | "delivery", string>>;
  readonly history: Readonly<Record<"hint" | "note" | "explanation" | "simplified", string>>;
}

/** These texts are validated later, as part of the generated lab. */
export function readTeamText(files: DataFiles): TeamText {
  return readData(files, "team/text/en/tickets.yaml", byName("Texts.", ANY));
}

/** `DELIVERY_SCHEMA` below describes each field. */
export interface DeliverySpec {
  readonly causes: readonly {
    readonly cause: number;
    readonly subject?: string;
    readonly afterwards?: readonly string[];
    readonly without?: readonly string[];
    readonly undone?: readonly string[];
  }[];
  readonly routines: ByName<readonly string[]>;
  readonly otherSubjects: readonly string[];
  readonly sharedSubjects: readonly string[];
}

const DELIVERY_SCHEMA = mapping("Delivery by Flux.", ["causes", "routines", "otherSubjects", "sharedSubjects"], {
  causes: {
    ...list(
      "The causes whose application may be delivered.",
      mapping("A cause.", ["cause"], {
        cause: integer("Its number.", 1, 999),
        subject: text("The subject of its commit. Absent if its repair changes nothing that is in Git."),
        afterwards: texts(
          "What follows the revert. Defaults to the lines of its solution that restart Pods or resend receipts.",
        ),
        without: texts("The routines whose commits would conflict with the revert."),
        undone: texts(
          "Without a subject: its other right repairs that change what is in Git, so that Flux undoes them.",
        ),
      }),
    ),
    maxItems: 999,
  },
  routines: byName("The subjects of the routines' commits.", texts("The seed chooses one.")),
  otherSubjects: texts("The subjects of all other commits."),
  sharedSubjects: texts("The subjects of all commits, from the fourth generation on."),
});

export function readDelivery(files: DataFiles): DeliverySpec {
  return readData(files, "team/delivery.yaml", DELIVERY_SCHEMA);
}
