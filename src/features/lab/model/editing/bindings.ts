// Makes a level's picture interactive: dragging a part edits a number in the level's file, and clicking one edits a
// field or types a command. The picture has no state of its own, so the file and the terminal remain the whole answer.
import type { Level } from "@workbook/labs";
import type { Handles, Target } from "../../../../pictures/drawings/contract.ts";
import { chooseClick } from "../../../../pictures/explorable/clicks.ts";
import { fillTemplate } from "../../../../pictures/explorable/explorable-rules.ts";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { Values } from "../../../../runtime/protocol/explorable.ts";
import { levelText } from "../../text/level.ts";
import { findNumber, findValue, lineOf, replaceSpan, type TextSpan } from "./fields.ts";

/** The editor and the terminal, as far as a drag or a click needs them. `LevelScreen` provides it. */
export interface Workplace {
  /** The text of the level's file. */
  readonly text: string;
  readonly write: (text: string) => void;
  /** Enters a line in the terminal. */
  readonly type: (line: string) => void;
  /** Leaves a line at the terminal's prompt, without running it. */
  readonly offer: (line: string) => void;
  /** Shows a mistake of the level's author. */
  readonly report: (problem: string) => void;
}

/** What a click would do: the label that announces it, and the function that does it. */
interface ClickMove {
  readonly label: string;
  readonly make: () => void;
}

/** A name that `fillTemplate` has left in a click, because the picture has no such value. */
const UNFILLED_PLACEHOLDER = /<<[^<>]*>>/;

/**
 * Returns the handlers for the picture's drags and clicks. `facts` are the values that the picture shows, which a click
 * can use as `<<name>>`.
 */
export function bindPicture(card: BenchCard, facts: Values, place: Workplace): Handles {
  return { ...bindDrags(card, place), ...bindClicks(card, facts, place) };
}

/** A control is a part that can be dragged. It is left out if the learner has removed its number from the file. */
function bindDrags(
  { level, words }: BenchCard,
  { text, write }: Workplace,
): Pick<Handles, "controls" | "settings" | "onSet"> {
  const bound = Object.entries(level?.controls ?? {}).flatMap(([name, { field, ...range }]) => {
    const span = findNumber(text, field);
    if (span === undefined) return [];
    const label = words.level?.controls?.[name] ?? name;
    const value = Number(text.slice(span.start, span.end));
    return [{ name, span, control: { ...range, label, value } }];
  });
  return {
    // The picture takes each control's range and label from `controls`, and its present value from `settings`.
    controls: Object.fromEntries(bound.map(({ name, control }) => [name, control])),
    settings: Object.fromEntries(bound.map(({ name, control }) => [name, control.value])),
    onSet: (name, value) => {
      const moved = bound.find((one) => one.name === name);
      if (moved !== undefined && moved.control.value !== value) write(replaceSpan(text, moved.span, String(value)));
    },
  };
}

function bindClicks({ level }: BenchCard, facts: Values, place: Workplace): Pick<Handles, "clickOf" | "onClick"> {
  const moveFor = (target: Target): ClickMove | undefined => {
    try {
      // A click can depend on whether its target, such as a node, is running. That is assumed unless it says no.
      return findMove(level, { ...facts, isUp: true, ...target }, place);
    } catch (error) {
      // A level's author can name a value that the picture lacks. That shows only now, so the click reports it.
      const label = `lab.yaml: level.clicks.${target.kind}: ${error instanceof Error ? error.message : String(error)}`;
      return { label, make: () => place.report(label) };
    }
  };
  return { clickOf: (target) => moveFor(target)?.label, onClick: (target) => moveFor(target)?.make() };
}

/** Finds the level's click for this part of the picture. It either types a command, or sets a field to a value. */
function findMove(level: Level | undefined, values: Values & Target, place: Workplace): ClickMove | undefined {
  const click = chooseClick(level?.clicks, values);
  if (click === undefined) return undefined;
  const { command, waits: waitsAtPrompt = false, field = "", value = "" } = fillTemplate(click, values);
  assertFilled(command ?? `${field} ${value}`, values);
  if (command === undefined) return editField(field, value, place);
  return { label: command, make: () => (waitsAtPrompt ? place.offer(command) : place.type(command)) };
}

function assertFilled(text: string, values: Values & Target): void {
  const [placeholder] = UNFILLED_PLACEHOLDER.exec(text) ?? [];
  if (placeholder !== undefined)
    throw new Error(levelText.unknownValue({ placeholder, names: Object.keys(values).join(", ") }));
}

/** The move that sets a field, such as `spec.replicas`. Undefined if the learner has removed it from the file. */
function editField(field: string, value: string, place: Workplace): ClickMove | undefined {
  const span = findValue(place.text, field);
  if (span === undefined) return undefined;
  const key = field.split(".").at(-1);
  return { label: `${key}: ${value}`, make: () => place.write(replaceSpan(place.text, span, value)) };
}

/**
 * Returns what is selected when the level opens: the value of `level.begin.field`, or the end of `level.begin.line`.
 */
export function findBeginning({ begin }: Level, text: string): TextSpan | undefined {
  if (begin?.field !== undefined) {
    const value = findValue(text, begin.field);
    if (value === undefined) return undefined;
    // Typing over empty quotes would make JSON invalid, so the cursor goes between them.
    const isEmptyString = text.startsWith('""', value.start);
    return isEmptyString ? { start: value.start + 1, end: value.start + 1 } : value;
  }
  if (begin?.line === undefined) return undefined;
  const endOfLine = text.split("\n").slice(0, begin.line).join("\n").length;
  return { start: endOfLine, end: endOfLine };
}

/**
 * The lines that the editor highlights: those that a drag edits, and the one at which the level begins. Once a goal is
 * met, the caller passes `nextLines` to highlight in place of that one.
 */
export function listMarkedLines(level: Level, text: string, nextLines?: readonly number[]): readonly number[] {
  const linesOf = (span: TextSpan | undefined): readonly number[] => (span === undefined ? [] : [lineOf(text, span)]);
  const dragged = Object.values(level.controls ?? {}).flatMap(({ field }) => linesOf(findNumber(text, field)));
  return [...(nextLines ?? linesOf(findBeginning(level, text))), ...dragged];
}

/** The path of the one file that the learner edits in a level, if it has one. */
export function pathOfLevel({ files }: BenchCard): string | undefined {
  return files.find(({ isEditable }) => isEditable)?.path;
}
