// Lays out the days before a ticket: who changed what, and when. Quiet time is skipped, and only the last minutes are
// simulated step by step. Released codes depend on every number here.
// The last minutes contain the distractions and the start of the symptom, and the customers' statistics cover only
// them. For the skipped time, Prometheus repeats each tier's last successful response.
import type { QuietOrders } from "@workbook/engine";
import { customersLine, paceLine, skipLine } from "./set-up-line.ts";
import { seededRandom } from "../../model/fingerprint.ts";
import { substitute, type Variables } from "../../scenario/placeholders.ts";
import type { DataFiles } from "../../templating/data-files.ts";
import { drawVariables, pick, type VariableSpecs } from "../../templating/variables.ts";
import type { Application } from "./application.ts";
import { readSharedText } from "./catalog.ts";
import {
  type Cause,
  type Change,
  type History,
  isClusterWide,
  type UnplacedChange,
  waitForTicket,
  wholeChangeOf,
} from "./change.ts";
import { readRoutines, type RoutineSpec } from "./routine-catalog.ts";
import type { DrawnRoutines } from "./routines.ts";

interface Ingredients {
  readonly seed: number;
  readonly application: Application;
  readonly causes: readonly Cause[];
  readonly distractions: readonly UnplacedChange[];
  readonly routines: DrawnRoutines;
  /** Whether the logs get the customers' requests or orders of the last quiet hour. */
  readonly hasLogs: boolean;
}

type Seconds = readonly [from: number, to: number];

const HOUR = 3600;

/** The pause after the installation, and after a change of each period. The whole past stays below 2^31 ms. */
const PAUSES = {
  installation: [48 * HOUR, 200 * HOUR],
  old: [3 * HOUR, 60 * HOUR],
  later: [HOUR, 14 * HOUR],
  lastQuiet: [600, 1200],
  recent: [3, 14],
} as const satisfies Readonly<Record<string, Seconds>>;

/** Time for the customers to be served before the last changes. */
const LEAD_SECONDS = 11;

/** From the start of a symptom to the wait for the ticket, if the changes in between take less. An alert fires by then. */
const SYMPTOM_SECONDS: Seconds = [130, 170];

/**
 * A front-end Pod's first errors start a new series, which `rate` cannot see. With two Pods, the alert may therefore
 * need a third peak, and then its `for`.
 */
const EXTRA_PEAK_SECONDS = 80;

export function pastOf(files: DataFiles, ingredients: Ingredients): History & { readonly skippedMillis: number } {
  const { seed, application, causes } = ingredients;
  const { old, later, before, onset, after } = periodsOf(files, ingredients);
  const installer = managerOf(files, seed, { area: "workloads", key: "installation" });
  const setUp = application.setUp.map((line) => withManager(line, installer));
  const changes: Change[] = [];
  const draw = ([from, to]: Seconds): number => from + (seededRandom(`${seed}/pause/${changes.length}`) % (to - from));
  const place = (change: UnplacedChange, pause: string): void => {
    const commands = change.commands.length === 0 ? [] : [asOneLine(change.commands)];
    changes.push({ ...change, commands, index: setUp.length });
    setUp.push(...commands, pause);
  };
  let skippedMillis = 0;
  let skips = 0;
  // The last two pauses together are longer than an hour.
  const firstLogged = old.length + later.length - 1;
  const skip = (period: Seconds): string => {
    const seconds = draw(period);
    skippedMillis += 1000 * seconds;
    return skipLine(seconds, {
      hasLogs: ingredients.hasLogs && skips++ >= firstLogged,
      orders: quietOrdersIn(period, ingredients),
    });
  };
  setUp.push(skip(PAUSES.installation));
  for (const change of old) place(change, skip(PAUSES.old));
  for (const change of later.slice(0, -1)) place(change, skip(PAUSES.later));
  // Each look at the alerts evaluates the rules from the time when they were loaded, which must not be days ago.
  setUp.push(withManager(rulesCommand(application), managerOf(files, seed, { area: "dns", key: "rules" })));
  for (const change of later.slice(-1)) place(change, skip(PAUSES.lastQuiet));
  const { resume = [], orders, leadSeconds = LEAD_SECONDS, symptomSeconds = 0 } = application.shape;
  setUp.push(...resume.map((line) => withManager(line, installer)));
  setUp.push(...(orders === undefined ? [] : [customersLine(orders)]), `sleep ${leadSeconds}`);
  for (const change of before) place(change, `sleep ${draw(PAUSES.recent)}`);
  let remaining = onset.length === 0 ? 0 : draw(SYMPTOM_SECONDS) + symptomSeconds;
  if (application.results?.includes("fail-at-peaks") === true) remaining += EXTRA_PEAK_SECONDS;
  for (const change of [...onset, ...after]) {
    const seconds = draw(PAUSES.recent);
    remaining -= seconds;
    place(change, `sleep ${seconds}`);
  }
  return { changes, skippedMillis, setUp: [...setUp, ...waitForTicket(causes, Math.max(0, remaining))] };
}

/** The last pause and the end of the one before it fill the dashboard, where a change of rate would be a false lead. */
function quietOrdersIn(period: Seconds, { application, causes }: Ingredients): QuietOrders | undefined {
  const orders = application.shape.quietOrders;
  if (orders?.earlierEverySeconds === undefined) return orders;
  if (causes.some(({ needsFewOrders }) => needsFewOrders === true))
    return { ...orders, everySeconds: orders.earlierEverySeconds, quantity: 1 };
  return period === PAUSES.lastQuiet ? { ...orders, earlierEverySeconds: orders.everySeconds } : orders;
}

function rulesCommand({ shape: { rules } }: Application): string {
  return `kubectl -n monitoring create configmap prometheus-rules --from-literal=application.yaml='${rules}'`;
}

/** A set-up has at most 50 lines. A second cause may keep a rollout from finishing, which must not stop the change. */
function asOneLine(commands: readonly string[]): string {
  const separatorAfter = (command: string): string => (/\nEOF$|rollout status/.test(command) ? "\n" : " &&\n");
  return commands
    .map((command, index) => command + (index + 1 < commands.length ? separatorAfter(command) : ""))
    .join("");
}

/** `onset` has the changes with which the symptom begins. */
function periodsOf(
  files: DataFiles,
  { seed, application, causes, distractions, routines }: Ingredients,
): Readonly<Record<keyof DrawnRoutines | "onset", readonly UnplacedChange[]>> {
  const signed = (change: UnplacedChange, area: string): UnplacedChange => {
    const by = managerOf(files, seed, { area, key: change.commands.join() });
    return { ...change, by, commands: change.commands.map((line) => withManager(line, by)) };
  };
  // Only commands count, because the texts differ by language.
  const used = JSON.stringify([
    causes.map(({ change, exposedBy, solution, right, wrong }) => [change, exposedBy, solution, right, wrong]),
    distractions.map(({ commands }) => commands),
  ]);
  const routineOf = ({ name, area, change, variables = {} }: RoutineSpec): UnplacedChange => {
    const description = readSharedText(files).past.routines[name] ?? "";
    const values = withUnusedName(variables, used, (specs) =>
      drawVariables(specs, `${seed}/${name}`, application.variables),
    );
    return signed(substitute({ role: "routine", routine: name, commands: change, description } as const, values), area);
  };
  const shuffled = (changes: readonly UnplacedChange[]): readonly UnplacedChange[] => {
    const rank = ({ commands }: UnplacedChange): number => seededRandom(`${seed}/order/${commands.join()}`);
    return changes.toSorted((a, b) => rank(a) - rank(b));
  };
  // A distraction may crash, so it is always recent, and its Pod needs a control plane that works until then.
  const isOld = ({ isDormant, exposedBy, area }: Cause): boolean =>
    (isDormant === true || exposedBy !== undefined) && (area !== "control-plane" || distractions.length === 0);
  const dormant = causes
    .filter(isOld)
    .map(({ change, text, number, area }) =>
      signed({ role: "cause", commands: change, description: text.change, cause: number }, area),
    );
  const onset = causes.flatMap((cause): readonly UnplacedChange[] => {
    const { exposedBy: commands, text, number, area } = cause;
    if (!isOld(cause)) return [signed(wholeChangeOf(withPace(cause, application)), area)];
    if (text.exposedBy === undefined) return [];
    const exposure = {
      role: "exposure",
      commands: commands ?? [],
      description: text.exposedBy,
      cause: number,
    } as const;
    return [commands === undefined ? exposure : signed(exposure, "workloads")];
  });
  const noise = distractions.map((change) => signed(change, "workloads"));
  const earlierCount = causes.some(isClusterWide) ? noise.length : 1;
  const aged = routines.later.filter(({ adds }) => adds === "aged").map(routineOf);
  const later = routines.later.filter(({ adds }) => adds !== "aged").map(routineOf);
  return {
    old: shuffled(routines.old.map(routineOf)),
    // A routine comes last, so that a dormant cause is at least an hour old.
    later: [...aged, ...later.toSpliced(seededRandom(`${seed}/dormant`) % Math.max(1, later.length), 0, ...dormant)],
    before: shuffled([...routines.before.map(routineOf), ...noise.slice(0, earlierCount)]),
    onset,
    after: shuffled([...routines.after.map(routineOf), ...noise.slice(earlierCount)]),
  };
}

function withPace(cause: Cause, { shape: { orders } }: Application): Cause {
  if (cause.orderEverySeconds === undefined || orders === undefined) return cause;
  return { ...cause, change: [...cause.change, paceLine(orders.name, cause.orderEverySeconds)] };
}

/** Draws a routine's variables, with a `name` that is not in the text `used`. */
function withUnusedName(specs: VariableSpecs, used: string, draw: (specs: VariableSpecs) => Variables): Variables {
  const { name } = specs;
  const values = draw(specs);
  if (!Array.isArray(name)) return values;
  return draw({ ...specs, name: substitute<readonly string[]>(name, values).filter((one) => !used.includes(one)) });
}

/** Causes and harmless changes of one area are made by the same teams, so a name identifies neither. */
function managerOf(files: DataFiles, seed: number, { area, key }: Readonly<Record<"area" | "key", string>>): string {
  const teams = readRoutines(files).teams.filter(({ areas }) => areas.includes(area));
  const { managers = [] } = pick(teams, `${seed}/team/${key}`) ?? {};
  return pick(managers, `${seed}/manager/${managers.join()}`) ?? "";
}

/** The kubectl commands that take `--field-manager`, up to their last subcommand. */
const WRITE_COMMAND =
  /\bkubectl (?:-n \S+ )?(?:create(?: (?:service|secret) [a-z]+| [a-z]+)?|set [a-z]+|rollout (?:restart|pause)|patch|replace|annotate|label|expose|run)(?= )/g;

function withManager(line: string, manager: string): string {
  return line.replaceAll(WRITE_COMMAND, `$& --field-manager=${manager}`);
}
