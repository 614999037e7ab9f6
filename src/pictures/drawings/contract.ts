// What every drawing agrees to, in a figure, a lab or a quiz. Its reader runs beside the engine, and turns a run into JSON.
// Its component draws that JSON on the page, without the engine. docs/contributing/drawings.md says how to add one.
import type { World } from "@workbook/engine";
import type { Execution, Lab, PictureOptions } from "@workbook/labs";
import type {
  Explorable,
  ExplorableResult,
  FactsAtShare,
  Picture,
  Snapshot,
  Values,
} from "../../runtime/protocol/explorable.ts";
import type { Measure } from "../../runtime/protocol/lab-picture.ts";
import type { Size } from "../views/geometry.ts";
import type { Sight } from "./reading/sight.ts";

export interface Reader<View extends string, Content> {
  readonly read: (run: Run, options: OptionsOf<View>) => PictureResult<Content>;
  /** Whether something is drawn as a fault. It decides no verdict. A drawing for labs needs this, and `measures`. */
  readonly showsTrouble?: (content: Content) => boolean;
  /** From the most to the least telling. A pass shows the first one whose count the repair has changed. */
  readonly measures?: (content: Content) => readonly Measure[];
  /** A passing run goes on, for up to two minutes, until it is at rest. */
  readonly isAtRest?: (content: Content) => boolean;
  /** Adapts the two sides of a repair to each other, for example to one scale. */
  readonly pair?: (before: Content, after: Content) => readonly [before: Content, after: Content];
  /** Set if the drawing follows the steps of a run. A lab then gives it the recording of a check, with the check's own commands. */
  readonly replay?: (content: Content, moment: PictureRun["moment"]) => Replay;
  /** Set if the motion is the drawing's subject. A level then plays it after each move, for this long. */
  readonly playMillis?: (content: Content) => number | undefined;
  /** Another reader of the same drawing, for options that call for it. */
  readonly variant?: (options: Picture) => object | undefined;
}

/** The options of a drawing without a schema have no types. */
type OptionsOf<View> = View extends keyof PictureOptions ? PictureOptions[View] : Picture;

/** What a reader gets. Most need only one of its two halves. */
export interface Run extends PictureRun, RecordedRun {}

/** A run as the worlds that it passed through. */
export interface PictureRun {
  /** Set if the lab tests an alert. */
  readonly testDays?: Lab["testDays"];
  /** The untouched cluster. */
  readonly start: World;
  /** The moment that is shown and judged. */
  readonly world: World;
  /** The worlds from `start` to `world`, both included. In a check, the second one has the answer applied. */
  readonly worlds: readonly World[];
  /** `live` is the learner's cluster, `failed` a run until a check failed, whose picture has a ring, and `passed` any other run. */
  readonly moment: "live" | "failed" | "passed";
  /** The report's verdict on a test run. A drawing takes its goal's marks from this, and never judges such a run itself. */
  readonly isSolved?: boolean | undefined;
  /** In a level's test run: the id of the failed check that the sentence is about. */
  readonly failedCheck?: string | undefined;
  /** Set in a failed run of a lab. */
  readonly told?: Told | undefined;
  /** Whether the cluster also has faults that have nothing to do with what is told. */
  readonly hasOtherFaults?: boolean | undefined;
  /** Decides whether a fact that the learner must find is drawn. */
  readonly sight: Sight;
}

/** The failure that the sentence tells. `reading/told.ts` finds it in a picture. */
export interface Told {
  /** When it happened, on the worlds' clock, if it has a time. */
  readonly at: number | undefined;
  /** What its check has looked at: the names of objects and hosts, and the command whose output it judged. */
  readonly subject: readonly string[];
  readonly experiment: Experiment | undefined;
}

/** What a check did to the run's last world before it judged, such as a rollout. */
export interface Experiment {
  readonly command: string;
  readonly worlds: readonly World[];
}

/** A run as its steps, with their commands and requests. */
export interface RecordedRun {
  readonly start: World;
  readonly execution: Execution;
  /** Set if the run is that of a figure. */
  readonly figure?: {
    readonly spec: Explorable;
    /** The world before the latest click or command. */
    readonly beforeAction: World;
  };
}

export interface PictureResult<Content> {
  readonly data: Content;
  /** What a figure's results can ask about the end of the run. */
  readonly facts?: Values;
  /** The facts that counters show during the run, in order. The first moment is at share 0. */
  readonly moments?: readonly FactsAtShare[];
  /** The share of the run at which the picture shows the outcome. The verdict waits for it. */
  readonly reveal?: number;
}

export interface Replay {
  readonly isEmpty: boolean;
  /** Whether it shows only some of the requests that the feedback counts. */
  readonly isSample?: boolean;
  /** The part of the run on its time axis, if it has one. */
  readonly window?: Readonly<Record<"from" | "to", number>> | undefined;
}

/** What a component gets. It has no timers, so the same props always give the same picture. */
export interface DrawingProps<Content, Options = Values> {
  readonly data: Content;
  readonly options: Options;
  /** How much of the run has been played, from 0 to 1. */
  readonly share: number;
  /** The box that it lays itself out for. */
  readonly size: Size;
  readonly snapshot: Snapshot;
  /** Simulated seconds a second, or 0 while a live cluster is not running. */
  readonly speed: number;
  /** In a level: what the report says of the answer that is drawn. */
  readonly verdict?: Verdict | undefined;
  /** Sets a control, for parts that can be clicked or dragged. Only figures and levels have controls. */
  readonly onSet?: ((control: string, value: unknown) => void) | undefined;
  readonly controls?: Explorable["controls"];
  /** The controls' settings, which are ahead of the data while the engine computes. */
  readonly settings?: Values;
  /** In a figure with a handle, whose drawing then uses `HandleSheet` and `HandleVerdict`. */
  readonly handle?: FigureHandle | undefined;
  readonly onClick: (target: Target) => void;
  /** In a level: the command or the edit that a click on this part would make. Without one, the part is no button. */
  readonly clickOf?: ((target: Target) => string | undefined) | undefined;
}

/** The one cause that the reader moves in a figure, and what follows from it. */
export interface FigureHandle {
  /** The name of its control. */
  readonly name: string;
  /** Each of its values, with the result that the engine has found there. */
  readonly stops: readonly (ExplorableResult & { readonly value: number })[];
  /** The result of the run that is drawn. */
  readonly result: ExplorableResult;
  readonly isTouched: boolean;
}

/**
 * A task with several goals is too much to read at once, so its drawing may show only the present goal: the first that is
 * not reached yet. A drawing that does so has these two functions in its `present-goal.ts`.
 */
export interface PresentGoal<Content, Goal> {
  /** Undefined if the whole picture is drawn. */
  readonly find: (whole: Content) => Goal | undefined;
  /** Leaves out what concerns only the other goals. */
  readonly reduce: (whole: Content, goal: Goal) => Content;
}

/** The present goal, and what is drawn for it. */
export function forPresentGoal<Content, Goal>(
  { find, reduce }: PresentGoal<Content, Goal>,
  whole: Content,
): { readonly goal: Goal | undefined; readonly content: Content } {
  const goal = find(whole);
  return { goal, content: goal === undefined ? whole : reduce(whole, goal) };
}

/** What fills a picture's goal marks. */
export interface Verdict {
  readonly isSolved: boolean;
  /** The ids of the checks that hold. */
  readonly passed: readonly string[];
}

/** What lets a learner drag and click in a picture. */
export type Handles = Pick<DrawingProps<unknown>, "controls" | "settings" | "onSet" | "onClick" | "clickOf">;

/** A part of a picture that can be clicked. */
export interface Target {
  readonly kind: string;
  readonly name: string;
  readonly isUp?: boolean | undefined;
}
