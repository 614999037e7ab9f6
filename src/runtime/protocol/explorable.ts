// An explorable as its chapter declares it, and what the page and the worker exchange about it. docs/contributing/explorables.md introduces them.
import type { Topology } from "@workbook/engine";
import type { DataStep } from "@workbook/labs";

/** What `<<name>>` refers to: the controls' settings, and the facts that the engine reports. */
export type Values = Readonly<Record<string, unknown>>;

/** The color of each name, in the picture and in the text around it. */
export type NameColors = Readonly<Record<string, string>>;

/** The facts that hold from a share of a run onward. */
export interface FactsAtShare {
  readonly share: number;
  readonly facts: Values;
}

export interface Explorable {
  readonly id: string;
  readonly title: string;
  /** A figure with a handle has none. */
  readonly caption?: string;
  readonly alt: string;
  /** A small figure within the text. The build records each of its settings, so it plays without the engine. */
  readonly inline?: boolean;
  /** Names the one control of an inline figure, which the reader then moves inside the picture. */
  readonly handle?: string;
  readonly names?: NameColors;
  readonly cluster?: Partial<Topology> & { readonly workers?: number; readonly kubeadm?: boolean };
  readonly seed?: number;
  readonly controls?: Readonly<Record<string, Control>>;
  readonly setup?: readonly StepTemplate[];
  readonly run?: readonly StepTemplate[];
  /** How long the run takes on the screen. */
  readonly seconds?: number;
  /** At its end, the run goes on from this share of it, where the picture must look the same. */
  readonly repeatsFrom?: number;
  /** The share of the run at which the picture has shown the result. */
  readonly reveal?: number;
  /** Makes it live: the cluster keeps running, at this many simulated seconds a second. */
  readonly speed?: number;
  /** A different speed, which applies while the condition holds. */
  readonly hurry?: { readonly when: string; readonly speed: number };
  readonly buttons?: Readonly<Record<string, Button>>;
  /** By the kind of part in the picture. The first whose condition holds applies. */
  readonly clicks?: Readonly<Record<string, readonly Button[]>>;
  readonly pictures: readonly Picture[];
  /** Commands whose output becomes a value, by the value's name. */
  readonly read?: Readonly<Record<string, string>>;
  readonly readouts?: readonly { readonly label: string; readonly value: string; readonly bad?: string }[];
  readonly results: readonly ExplorableResult[];
}

/** A choice if it has `options`, a slider if it has `min` and `max`, and otherwise a switch. */
export interface Control {
  readonly label: string;
  readonly value: string | number | boolean;
  readonly options?: readonly { readonly value: string | number; readonly label?: string; readonly set?: Values }[];
  readonly min?: number;
  readonly max?: number;
  readonly step?: number;
  readonly format?: string;
  /** Replaces the slider with a button of this label. */
  readonly add?: string;
  /** The picture has a part that sets it, so it is left out of the row of controls. */
  readonly inPicture?: boolean;
  /** Its setting for a link that names only other controls, because it was made when the figure began like this. */
  readonly inOldLinks?: string | number | boolean;
  /** After a change, the run plays from this share of it, and not from its start. */
  readonly playsFrom?: number;
  /** With these, a change applies to the running cluster: `leave` with the old value, then `enter` with the new one. */
  readonly enter?: readonly StepTemplate[];
  readonly leave?: readonly StepTemplate[];
}

export interface Button {
  readonly label: string;
  readonly when?: string;
  readonly steps: readonly StepTemplate[];
}

export interface ExplorableResult {
  readonly when?: string;
  readonly tone?: "good" | "bad" | "wait";
  readonly text: string;
}

/** A view's name, and its options. */
export type Picture = Values & { readonly view: string };

/** A step may have placeholders, and is left out unless its `if` holds. */
type StepTemplate = string | (Exclude<DataStep, string> & { readonly if?: string });

/** What the reader does to a running cluster. */
export type Action =
  | { readonly kind: "steps"; readonly steps: readonly StepTemplate[]; readonly values?: Values }
  | { readonly kind: "press"; readonly button: string }
  | { readonly kind: "set"; readonly control: string; readonly value: unknown }
  | { readonly kind: "type"; readonly line: string }
  | { readonly kind: "interrupt" };

/**
 * A request to the worker: `begin` starts a run, `look` seeks to a share of it, `pass` advances a live cluster, and
 * `act` applies an action.
 */
export type ExplorableRequest =
  | { readonly kind: "begin"; readonly spec: Explorable; readonly settings: Values; readonly share: number }
  | { readonly kind: "look"; readonly share: number }
  | { readonly kind: "pass"; readonly millis: number }
  | { readonly kind: "act"; readonly action: Action };

/** Everything that the figure draws. Times count from the end of the setup. */
export interface Snapshot {
  readonly now: number;
  /** The end of the run, or of a live cluster's time so far. */
  readonly length: number;
  readonly pictures: readonly unknown[];
  /** The settings, and the facts at the end of the run. */
  readonly values: Values;
  /** The facts at `now`, if that is before the end. */
  readonly current?: Values;
  readonly moments?: readonly FactsAtShare[];
  /** The share of the run at which its pictures have shown the outcome. */
  readonly reveal?: number | undefined;
  readonly commands: readonly ShownCommand[];
  /** The prompt of the container or node that the reader has entered. */
  readonly prompt?: string | undefined;
}

export interface ShownCommand {
  readonly number: number;
  readonly line: string;
  readonly output: string;
  readonly exitCode: number | undefined;
}

/** What the build writes, so that the figure can be drawn without the engine. */
export interface ExplorableCard {
  readonly spec: Explorable;
  readonly first: Snapshot;
  /** The start of a run that needs the engine to play. It is shown while the engine loads. */
  readonly opening?: Snapshot;
  /** An inline figure's runs for the settings other than the default. */
  readonly otherRuns?: readonly Snapshot[];
  /** A recording of a live run, which plays in a loop until the engine is started. */
  readonly film?: readonly Snapshot[];
}

/** An explorable in the gallery. */
export interface ExplorableEntry extends Pick<Explorable, "id" | "title"> {
  readonly caption: string;
  readonly chapter: { readonly title: string; readonly path: string };
}
