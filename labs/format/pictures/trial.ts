// A trial is something that a picture tries on a copy of the cluster. Several drawings have them.
import type { PolicyPeer } from "@workbook/engine";
import type { Schema } from "../schema/json-schema.ts";
import { commandList, condition, fieldsOf, PATTERN } from "../schema/schema-condition.ts";
import { exactlyOne, flag, list, mapping, text } from "../schema/schema-parts.ts";
import type { LabFieldError } from "../source.ts";
import type { PermissionLimit } from "../../model/permissions.ts";
import { patternErrors } from "./format.ts";

export interface TrialOptions {
  readonly trials?: readonly PictureTrial[];
  /** Commands that run on the copy of the cluster before the trials. */
  readonly after?: readonly string[];
  /** A command. Until it succeeds, the picture does not show how the trials end. */
  readonly hiddenUntil?: string;
}

interface Ends {
  readonly from: string;
  readonly to: string;
}

const TRIAL_KINDS = ["connection", "ping", "policies", "permissions", "request", "command", "serves"] as const;

/** Something to try on a copy of the cluster. It has one of the `TRIAL_KINDS`. */
export interface PictureTrial extends Partial<Ends> {
  readonly connection?: Ends & { readonly port: number };
  readonly ping?: Ends & { readonly address?: string };
  readonly policies?: {
    readonly from: readonly PolicyPeer[];
    readonly to: readonly PolicyPeer[];
    readonly open?: number | "all";
  };
  readonly permissions?: PermissionLimit;
  /** A kubectl command, which passes unless the API server refuses it. */
  readonly request?: string;
  readonly command?: string;
  readonly serves?: string;
  readonly matches?: string;
  readonly after?: readonly string[];
  /** Whether the task wants it to be stopped. */
  readonly fails?: boolean;
  /** Whether it is drawn only if it goes wrong while the trials before it go right. */
  readonly spare?: boolean;
  readonly label?: string;
  /** The name of what must let it through or stop it, where the trials differ in that. */
  readonly gate?: string;
  /** The name of the port that a connection goes to. */
  readonly portName?: string;
  /** A command whose output explains a failed check in which this trial goes wrong. */
  readonly why?: string;
}

const TRIAL_CONDITIONS = ["connection", "ping", "policies", "permissions", "serves"];

const trial = mapping("Something to try on a copy of the cluster.", [], {
  ...Object.fromEntries(Object.entries(fieldsOf(condition)).filter(([field]) => TRIAL_CONDITIONS.includes(field))),
  request: text("A kubectl command, which passes unless the API server refuses it."),
  command: text("A command, which passes if it succeeds."),
  matches: text(`With command or serves: what the output must match. ${PATTERN}`),
  after: commandList("Commands that run before this trial."),
  fails: flag("The task wants it to be stopped."),
  spare: flag("It is drawn only if it goes wrong while the trials before it go right."),
  from: text("The name of the sender."),
  to: text("The name of the destination. In the view apps it is an app, and in the view nodes a node."),
  label: text("What is sent, such as a path or an image. It is not translated."),
  gate: text("What must let it through or stop it. It is not translated."),
  portName: text("With connection: the name of the port on the destination Pod."),
  why: text("A command whose output explains a failed check in which this trial goes wrong."),
});

export const TRIAL_FIELDS: Readonly<Record<keyof TrialOptions, Schema>> = {
  trials: list("What the picture tries.", exactlyOne(TRIAL_KINDS, trial)),
  after: commandList("Commands that run on the copy before the trials."),
  hiddenUntil: text("A command. Until it succeeds, the live picture does not show how the trials end."),
};

export function trialErrors({ trials = [] }: TrialOptions): readonly LabFieldError[] {
  return trials.flatMap(({ matches }, index) => patternErrors(["trials", index, "matches"], matches));
}
