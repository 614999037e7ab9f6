import { FAULT_KINDS } from "../spec.ts";
import type { Schema } from "../schema/json-schema.ts";
import * as base from "../schema/schema-base.ts";
import { choice, exactlyOne, flag, integer, list, mapping, matching, seconds, text } from "../schema/schema-parts.ts";

function extended(
  { description = "", properties }: Schema,
  required: readonly string[],
  fields: Record<string, Schema>,
): Schema {
  return mapping(description, required, { ...properties, ...fields });
}

const fault = extended(base.fault, ["atSeconds", "says"], {
  says: text("How a report describes it."),
  command: base.COMMAND,
});

const condition = extended(base.condition, ["expected"], {
  expected: text("What the learner is told was expected."),
  hint: text("The next step that the learner is given."),
});

const check = extended(base.check, ["id", "title", "conditions"], {
  title: text("What the check asks for."),
  proves: text("Shown when the check passes."),
  conditions: list(
    "The first one that fails is reported.",
    exactlyOne(["object", "objects", "command", "traffic"], condition),
    1,
  ),
});

/** The schema of `workbook.lab/v1`, which has its texts in `lab.yaml`. A test publishes it in static/schema. */
export const LAB_SCHEMA_V1: Schema = extended(base.lab, ["schema", "answer", "checks"], {
  schema: choice("The version of this format.", ["workbook.lab/v1"]),
  answer: choice("Whether the learner edits files or types commands.", ["files", "commands"]),
  cluster: extended(base.cluster, [], {
    networkPolicies: flag("Whether the network plugin enforces NetworkPolicies. Defaults to true."),
  }),
  apply: list("Commands that hand in the edited files. Defaults to kubectl apply for each.", base.COMMAND, 1),
  mayChange: list(
    "The existing objects that an answer may change or delete. Defaults to none.",
    matching("An object, optionally with a field.", "^(\\*|[A-Z]\\w* \\S+( \\S+)?)$", "Deployment default/web"),
  ),
  settleSeconds: seconds("The time between the answer and the start of the run. Defaults to 60."),
  durationSeconds: seconds("The length of the run. Required with traffic, faults, always, eventually or never.", 1),
  schedules: integer("With jitterSeconds: how many runs a grade has. Defaults to 5.", 1, 100),
  faults: list("Faults.", exactlyOne(["command", ...FAULT_KINDS], fault)),
  checks: list("What is graded.", check, 1),
  hints: list("Hints, from the most general to the most specific.", text("A hint in Markdown.")),
});
