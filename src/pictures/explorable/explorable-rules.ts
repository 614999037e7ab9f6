// Evaluates an explorable's templates, conditions and results against its settings and facts.
import { holds, substitute, substituteText } from "@workbook/labs";
import type { Control, Explorable, ExplorableResult, Values } from "../../runtime/protocol/explorable.ts";

/** A part of the declaration with its placeholders replaced, and without the list items whose `if` does not hold. */
export function fillTemplate<Template>(template: Template, values: Values): Template {
  return substitute(selectItems(template, values) as Template, values);
}

function selectItems(template: unknown, values: Values): unknown {
  if (typeof template !== "object" || template === null) return template;
  if (!Array.isArray(template))
    return Object.fromEntries(Object.entries(template).map(([key, part]) => [key, selectItems(part, values)]));
  return template.flatMap((item: unknown) => {
    if (typeof item !== "object" || item === null || !("if" in item)) return [selectItems(item, values)];
    const { if: condition, ...rest } = item;
    return holds(String(condition), values) ? [selectItems(rest, values)] : [];
  });
}

export function resultOf({ results }: Explorable, values: Values): ExplorableResult {
  const result = results.find(({ when }) => holds(when, values)) ?? { text: "" };
  return { ...result, text: substituteText(result.text, values) };
}

/** Returns the setting of each control: its override if that is valid, and otherwise its default. */
export function settingsOf({ controls = {} }: Explorable, overrides: Values = {}): Values {
  return Object.fromEntries(
    Object.entries(controls).map(([name, control]) => [
      name,
      rangeOf(control).find((value) => String(value) === String(overrides[name])) ?? control.value,
    ]),
  );
}

/** The query of a link to these settings. It is empty for the defaults. */
export function queryOf({ controls = {} }: Explorable, settings: Values): string {
  const all = Object.entries(controls).map(([name, { value, inOldLinks = value }]) => ({
    name,
    text: String(settings[name] ?? value),
    initial: String(value),
    implied: String(inOldLinks),
  }));
  if (all.every(({ text, initial }) => text === initial)) return "";
  const named = all.filter(({ text, initial, implied }) => text !== initial || text !== implied);
  return `?${new URLSearchParams(named.map(({ name, text }) => [name, text])).toString()}`;
}

/** The settings that the query of a link asks for. */
export function overridesIn({ controls = {} }: Explorable, query: string): Values {
  const given = [...new URLSearchParams(query)].filter(([name]) => Object.hasOwn(controls, name));
  if (given.length === 0) return {};
  const implied = Object.entries(controls).map(([name, { value, inOldLinks = value }]) => [name, inOldLinks] as const);
  return Object.fromEntries([...implied, ...given]);
}

export function rangeOf({ options, min, max = 0, step = 1 }: Control): readonly Control["value"][] {
  if (options !== undefined) return options.map(({ value }) => value);
  if (min === undefined) return [false, true];
  return Array.from({ length: Math.floor((max - min) / step) + 1 }, (_, index) => min + index * step);
}

/** Every setting that one move of one control leads to. The build computes these for a level and for an inline figure. */
export function listMoves(controls: Explorable["controls"] = {}): readonly (readonly [name: string, value: unknown])[] {
  return Object.entries(controls).flatMap(([name, control]) => rangeOf(control).map((value) => [name, value] as const));
}

/** The settings, with the values that the chosen options set. */
export function valuesOf({ controls = {} }: Explorable, settings: Values): Values {
  const chosen = Object.entries(controls).map(
    ([name, { options }]) => options?.find(({ value }) => value === settings[name])?.set,
  );
  return Object.assign({}, ...chosen, settings) as Values;
}
