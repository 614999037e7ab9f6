// The fields of `quiz.yaml` that describe a question's run, and how a typed answer is judged.
import type { Schema } from "./json-schema.ts";
import { condition } from "./schema-condition.ts";
import { ANY, byName, either, exactlyOne, integer, labels, list, mapping, text, texts } from "./schema-parts.ts";
import { CLUSTER, STEPS } from "./schema.ts";
import { SUBJECTS } from "../spec.ts";

const picture = (description: string): Schema => ({ ...byName(description, ANY), required: ["view"] });

export const RUN_SCHEMA: Schema = mapping("The run that gives the situation, the evidence and the key.", [], {
  cluster: CLUSTER,
  files: labels("Files in the home directory, by name."),
  setup: { ...STEPS, description: "Hidden steps, whose commands must succeed." },
  given: { ...STEPS, description: "The steps that are shown with the question." },
  steps: { ...STEPS, description: "The steps that are shown after the answer." },
  marks: either(
    "Regular expressions for the deciding lines in the output of the steps.",
    texts("All must match, in this order."),
    labels("By option or step. Those that match are the answer, in the order of their lines."),
  ),
  picture: picture("A drawing of the steps."),
  givenPicture: picture("A drawing of the cluster before the steps."),
});

export const SAMPLES: Schema = list(
  "Sample answers.",
  either("An answer.", text("A command line."), byName("With fix: what replaces each of these texts.", ANY)),
  1,
);

export const TASK_FIELDS: Readonly<Record<string, Schema>> = {
  file: text("With fix: the faulty one of the run's files. Defaults to the first."),
  apply: texts("With fix: the commands that apply it. Defaults to kubectl apply."),
  mustKeep: texts("With fix: the fields that must keep their values, as in a lab, or as paths in the first object."),
  prints: texts("With command: regular expressions that its output must match."),
  omits: texts("With prints: regular expressions that it must not match."),
  linesMax: integer("With prints: the most lines that it may have. Defaults to 250.", 1, 300),
  sends: texts("With command: regular expressions that the list of its requests and connections must match."),
  again: mapping("With command: a second trial, in a changed cluster.", ["after", "prints"], {
    after: { ...STEPS, description: "The hidden steps that change the cluster." },
    prints: texts("Regular expressions that the output must match there."),
    omits: texts("Regular expressions that it must not match."),
  }),
  conditions: list("What must hold after the steps, as in a lab.", exactlyOne(Object.keys(SUBJECTS), condition), 1),
  limits: list("Conditions that an answer breaks by going too far.", exactlyOne(Object.keys(SUBJECTS), condition), 1),
  mayCreate: list("The new objects that the answer may leave. Defaults to any.", text("KIND, or KIND NAMESPACE/NAME.")),
  mayChange: texts("The existing objects that the answer may change, as in a lab."),
  mustSurvive: texts("The objects that must not be deleted, as in a lab."),
  diagnoses: labels("By explanation: a regular expression for a wrong answer or its output."),
  wrong: SAMPLES,
};
