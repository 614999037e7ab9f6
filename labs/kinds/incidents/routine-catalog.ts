// The data of routines.yaml and decoys.yaml: the teams, and the harmless changes in the past of an incident.
import { byName, choice, flag, integer, list, mapping, text, texts } from "../../format/schema/schema-parts.ts";
import { type DataFiles, readData } from "../../templating/data-files.ts";
import { VARIABLES_SCHEMA, type VariableSpecs } from "../../templating/variables.ts";
import { AREAS, type CauseSpec, CHANGE_FIELDS, type ChangeSpec } from "./catalog.ts";

/** What a routine can add to the youngest lines of `kubectl get`. A `rule` is a policy or the like, and `aged` a Pod that is hours old. */
export const YOUNG_OBJECTS = ["replica", "workload", "address", "rule", "aged"] as const;

/**
 * An everyday change in the past of an incident. It shares no `touches` with a cause or a distraction, unless it
 * `rollsOut` and comes first.
 */
export interface RoutineSpec extends Omit<ChangeSpec, "version"> {
  readonly name: string;
  readonly area: CauseSpec["area"];
  readonly shapes?: readonly string[];
  readonly rollsOut?: boolean;
  readonly adds?: (typeof YOUNG_OBJECTS)[number];
  readonly resembles?: readonly number[];
  /** Other variables, from the third generation on. */
  readonly revised?: VariableSpecs;
  readonly installs?: Readonly<Record<string, string>>;
}

export interface Routines {
  readonly teams: readonly {
    readonly managers: readonly string[];
    readonly areas: readonly string[];
  }[];
  readonly changes: readonly RoutineSpec[];
}

const { version: _, ...ROUTINE_FIELDS } = CHANGE_FIELDS;

const CHANGES = list(
  "Harmless changes. Codes depend on their order.",
  mapping("A change.", ["name", "area", "touches", "change"], {
    ...ROUTINE_FIELDS,
    name: text("Its entry of past.routines in text/en.yaml."),
    area: choice("Selects the teams that may make it.", AREAS),
    shapes: texts("The shapes in which it can happen. Defaults to all."),
    rollsOut: flag("It replaces Pods, and leaves everything that a cause needs as it was."),
    adds: choice("The young and healthy object that it leaves.", YOUNG_OBJECTS),
    resembles: list("The causes that leave such an object. Their incidents prefer it.", integer("A cause.", 1, 999)),
    revised: VARIABLES_SCHEMA,
    installs: byName("Other values of variables, with which the application is installed.", text("A value.")),
  }),
);

const DECOYS_SCHEMA = mapping("More of that work.", ["changes"], { changes: CHANGES });

const ROUTINES_SCHEMA = mapping("The everyday work on a cluster.", ["teams", "changes"], {
  teams: list(
    "Who changes the cluster.",
    mapping("A team.", ["managers", "areas"], {
      managers: texts("The seed chooses one of these as its field manager."),
      areas: list("What it changes.", choice("An area.", AREAS), 1),
    }),
  ),
  changes: CHANGES,
});

export function readRoutines(files: DataFiles): Routines {
  const { teams, changes } = readData<Routines>(files, "routines.yaml", ROUTINES_SCHEMA);
  const decoys = readData<Pick<Routines, "changes">>(files, "decoys.yaml", DECOYS_SCHEMA);
  return { teams, changes: [...changes, ...decoys.changes] };
}
