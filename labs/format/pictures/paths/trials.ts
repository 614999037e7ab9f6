import { text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";
import { TRIAL_FIELDS, trialErrors, type TrialOptions } from "../trial.ts";

export interface TrialsOptions extends TrialOptions {
  readonly gate?: string;
}

export const trialsFormat: PictureFormat<TrialsOptions> = {
  description: "A road for each trial, through a wall.",
  required: ["trials"],
  fields: {
    ...TRIAL_FIELDS,
    trials: { ...TRIAL_FIELDS.trials, minItems: 1 },
    gate: text("The name on the wall, such as NetworkPolicy."),
  },
  validate: trialErrors,
};
