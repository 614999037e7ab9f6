// The data of routines.yaml: the teams, and the harmless changes in the past of an incident.
import { byName, choice, flag, list, mapping, text, texts } from "../format/schema-parts.ts";
import { type DataFiles, readData } from "../templating/data-files.ts";
import { AREAS, type CauseSpec, CHANGE_FIELDS, type ChangeSpec } from "./catalog.ts";

/** What a routine can add to the youngest lines of `kubectl get pods,services,ingresses`. */
export const YOUNG_OBJECTS = ["replica", "workload", "address"] as const;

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

const ROUTINES_SCHEMA = mapping("The everyday work on a cluster.", ["teams", "changes"], {
  teams: list(
    "Who changes the cluster.",
    mapping("A team.", ["managers", "areas"], {
      managers: texts("The seed chooses one of these as its field manager."),
      areas: list("What it changes.", choice("An area.", AREAS), 1),
    }),
  ),
  changes: list(
    "Harmless changes. Codes depend on their order.",
    mapping("A change.", ["name", "area", "touches", "change"], {
      ...ROUTINE_FIELDS,
      name: text("Its entry of past.routines in text/en.yaml."),
      area: choice("Selects the teams that may make it.", AREAS),
      shapes: texts("The shapes in which it can happen. Defaults to all."),
      rollsOut: flag("It replaces Pods, and leaves everything that a cause needs as it was."),
      adds: choice("The young and healthy object that it leaves. Only the last minutes have it.", YOUNG_OBJECTS),
      installs: byName("Other values of variables, with which the application is installed.", text("A value.")),
    }),
  ),
});

export function readRoutines(files: DataFiles): Routines {
  return readData(files, "routines.yaml", ROUTINES_SCHEMA);
}
