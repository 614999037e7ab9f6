// Translates the lab syntax of earlier releases into that of labs/scenario. This happens when a lab is built and not
// when it is parsed, because a lock file has the hash of the lab as its author wrote it.
import { type Input, record, type World } from "@workbook/engine";
import type { Move, TimedSteps } from "./lab.ts";
import { startExecution } from "../scenario/execution.ts";
import { substitute, type Variables } from "../scenario/placeholders.ts";
import { runToEnd } from "../scenario/runner.ts";
import type { DataStep, Step } from "../scenario/step.ts";
import { mapStrings } from "./map-strings.ts";
import type { FaultSpec } from "./spec.ts";

const CASE_VALUE = /<([\w-]+)>/g;

/**
 * Whether a template of `each` uses the old `<name>` syntax. If so, its `<<name>>` means that value between angle
 * brackets.
 */
export function hasSingleBrackets(template: unknown, values: Variables): boolean {
  const text = JSON.stringify(template).replaceAll(/<<[\w-]+>>/g, "");
  return Object.keys(values).some((name) => text.includes(`<${name}>`));
}

/** `<name>` is `<<name>>` where it is a whole list item, and `<<name.text>>` elsewhere. A list as text is joined by commas. */
export function substituteSingleBrackets(template: unknown, values: Variables): unknown {
  const upgrade = (text: string, isItem: boolean): string =>
    text.replace(CASE_VALUE, (placeholder, name: string) => {
      if (!Object.hasOwn(values, name)) return placeholder;
      return isItem && placeholder === text ? `<<${name}>>` : `<<${name}.text>>`;
    });
  const texts = Object.fromEntries(Object.entries(values).map(([name, value]) => [`${name}.text`, String(value)]));
  const items = substitute(mapStrings(values, upgrade), { ...values, ...texts });
  return substitute(mapStrings(template, upgrade), { ...items, ...texts });
}

/** Doubles the brackets of `<podOf/APP>` and `<nodeOf/APP>` in every string. */
export function upgradeNames<Template>(template: Template): Template {
  return mapStrings(template, (text) => doubleBrackets(text, /^(?:pod|node)Of\/[\w.-]+(?:\/\d+)?$/));
}

/**
 * Doubles the brackets of `<pod/NAME>`, `<service/NAME>` and `<node/NAME>`, but only in a step that is a command line.
 */
export function upgradeAddresses(step: DataStep): DataStep {
  return typeof step === "string" ? doubleBrackets(step, /^(?:pod|node|service)\/./) : step;
}

/** Under a run's `start`, a `sleep` with a fraction is a command. */
export function upgradeStartStep(step: DataStep): DataStep {
  return typeof step === "string" && /^sleep \d*\./.test(step) ? { command: step } : step;
}

/** A fault's `command` and `inject` are the steps `background` and `faults`. */
export function stepsOfFault({ steps, command, inject }: FaultSpec): readonly DataStep[] | undefined {
  if (command !== undefined) return [{ background: command }];
  return inject === undefined ? steps : [{ faults: inject }];
}

/** A caller of the package may pass a move that has only `faults` and `commands`. */
export function stepsOfMove({ steps, faults, commands }: Move): readonly Step[] {
  return (
    steps ?? [({ world }) => [{ faults: faults(world) }], ({ world }) => [{ background: commands?.(world) ?? [] }]]
  );
}

/** Derives `faults` and `commands` from the steps, because callers of the package may still read them. */
export function toMove(timed: TimedSteps): Move {
  const inputsIn = (world: World): readonly Input[] =>
    record(runToEnd(startExecution(world, timed.steps)).world).inputs.slice(record(world).inputs.length);
  return {
    ...timed,
    faults: (world) => inputsIn(world).flatMap((input) => (input.kind === "fault" ? [input.fault] : [])),
    commands: (world) => inputsIn(world).flatMap((input) => (input.kind === "command" ? [input.line] : [])),
  };
}

function doubleBrackets(text: string, names: RegExp): string {
  return text.replaceAll(/<<[\w./-]+>>|<([\w./-]+)>/g, (placeholder, name: string = "") =>
    names.test(name) ? `<${placeholder}>` : placeholder,
  );
}
