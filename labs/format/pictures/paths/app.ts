// An application and the things that belong to it, as several drawings name them.
import type { Schema } from "../../schema/json-schema.ts";
import { PATTERN } from "../../schema/schema-condition.ts";
import { choice, flag, integer, labels, list, mapping, name, text } from "../../schema/schema-parts.ts";
import type { LabFieldError, YamlFieldPath } from "../../source.ts";
import { labFormatText } from "../../text/catalog.ts";
import { errorIf, requireOneOf } from "../../yaml-file.ts";
import { type LabNames, patternErrors } from "../format.ts";

const PART_KINDS = [
  "variable",
  "secret",
  "account",
  "memory",
  "page",
  "file",
  "server",
  "database",
  "chart",
  "lock",
  "probe",
  "timer",
] as const;

/** A setting of an application, or something that it needs or produces. */
export interface PartOptions {
  readonly kind: (typeof PART_KINDS)[number];
  readonly name?: string;
  readonly command?: string;
  readonly wanted?: string;
  readonly matches?: string;
}

/** A workload or a single Pod. */
export interface AppOptions {
  readonly name: string;
  readonly namespace?: string;
  readonly replicas?: number;
  readonly image?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly absent?: boolean;
  readonly parts?: readonly PartOptions[];
}

export interface TrafficOptions {
  readonly traffic?: string;
  readonly maxFailed?: number;
}

const APPS_MAX = 4;
const PARTS_MAX = 4;

const part = mapping("A setting, or something that the application needs or produces.", ["kind"], {
  kind: choice("Its icon.", PART_KINDS),
  name: text("Its name, which is not translated. Defaults to a word for its kind."),
  command: text("A command that prints its value. A page without one is requested from the first Pod."),
  wanted: text("The value that the task asks for."),
  matches: text(`What the value must match, if it need not equal wanted. ${PATTERN}`),
});

export const PARTS: Schema = { ...list("What belongs to it.", part), maxItems: PARTS_MAX };

const app = mapping("A workload or a single Pod, whose Pods must be ready.", ["name"], {
  name: name("Its name."),
  namespace: name("Defaults to default."),
  replicas: integer("The number of Pods that it must have. Defaults to its own desired number.", 1, 300),
  image: text("The image that its Pods must run."),
  labels: labels("The labels that its Pods must have."),
  absent: flag("It must not exist."),
  parts: PARTS,
});

export const APP_LIST: Schema = { ...list("The applications.", app, 1), maxItems: APPS_MAX };

export const TRAFFIC_FIELDS: Readonly<Record<keyof TrafficOptions, Schema>> = {
  traffic: name("The client under traffic whose requests are drawn over time."),
  maxFailed: integer("With traffic: how many requests may fail. Defaults to 0.", 0, 1_000_000),
};

export function partErrors(path: YamlFieldPath, parts: readonly PartOptions[] = []): readonly LabFieldError[] {
  return parts.flatMap(({ kind, command, matches }, index) => [
    ...patternErrors([...path, index, "matches"], matches),
    ...errorIf(
      command === undefined && kind !== "page",
      [...path, index],
      labFormatText.required({ field: "command" }),
    ),
  ]);
}

export function appListErrors(apps: readonly AppOptions[]): readonly LabFieldError[] {
  return apps.flatMap(({ parts }, index) => partErrors(["apps", index, "parts"], parts));
}

export function trafficErrors({ traffic }: TrafficOptions, lab: LabNames): readonly LabFieldError[] {
  return requireOneOf(["traffic"], traffic, lab.traffic);
}
