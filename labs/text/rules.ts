// A lab's own rules, as Markdown. Those that hold everywhere, such as granting no needless privilege, are stated only by
// the check that finds them broken.
import type { Lab } from "../model/lab.ts";
import shared from "./en.json" with { type: "json" };
import { type CommonText, fill, type LabWords } from "./words.ts";

/** All of them as sentences, for a task in a file. */
export function rulesOf(lab: Lab, words: LabWords | undefined, text: CommonText = shared): readonly string[] {
  const scope = ruleWithList(text.rules.mayChange, allowedChangesOf(lab, text), text);
  return [...requirementsOf(lab, words, text), ...scope];
}

/** What an answer must leave intact. These sentences end the task, whose own text therefore need not state them. */
export function requirementsOf(lab: Lab, words: LabWords | undefined, text: CommonText = shared): readonly string[] {
  const guards = lab.checks.filter(({ isInvariant, isScope, isQuiet }) => isInvariant && !isScope && !isQuiet);
  const titles = guards.flatMap(({ id }) => words?.checks[id]?.title ?? []);
  const kept = isKeptFieldIn(titles, lab, text) ? [] : lab.mustKeep;
  return [
    ...titles.map((title) => fill(text.rules.guard, { title: title.replace(/[.。]$/, "") })),
    ...ruleWithList(text.rules.mustKeep, describeEntries(kept, text), text),
    ...ruleWithList(text.rules.mustSurvive, describeEntries(lab.mustSurvive, text), text),
  ];
}

/** Whether a guard's title already names the lab's only kept field. A teacher's guard may be about another object. */
function isKeptFieldIn(titles: readonly string[], { mustKeep = [], simulatedOnly }: Lab, text: CommonText): boolean {
  const fields = new Set(
    mustKeep.flatMap((entry) => entry.split(" ").slice(2)).map((path) => describeField(path, text)),
  );
  const field = (["image", "command"] as const).find((name) => fields.has(`\`${name}\``));
  const isSingle = fields.size === 1 && describeEntries(mustKeep, text).length === 1;
  if (field === undefined || !isSingle || simulatedOnly === "custom") return false;
  return titles.some((title) => title.includes(text.rules[field]));
}

export function allowedChangesOf({ mayChange }: Lab, text: CommonText = shared): readonly string[] {
  return describeEntries(mayChange, text);
}

function ruleWithList(sentence: string, list: readonly string[], { phrases }: CommonText): readonly string[] {
  return list.length === 0 ? [] : [fill(sentence, { list }, phrases)];
}

/** An entry is `KIND NAME PATH…`. Those about one object are merged. */
function describeEntries(entries: readonly string[] | undefined, text: CommonText): readonly string[] {
  const split = (entries ?? []).map((entry) => entry.split(" "));
  const byObject = Map.groupBy(split, ([kind, name]) => `${kind} ${name}`);
  return [...byObject.values()].map((same) => {
    const [kind = "", name = "*"] = same[0] ?? [];
    if (kind === "File" || kind === "Unit") {
      const [node, file = "*"] = name.split(":");
      return fill(file === "*" ? text.rules.wholeNode : text.rules.onNode, { name: file, node });
    }
    const object = describeObject({ kind, name }, text);
    if (same.some((entry) => entry.length <= 2)) return object;
    const fields = same.flatMap((entry) => entry.slice(2)).map((path) => describeField(path, text));
    return fill(text.rules.fieldsOf, { object, fields: [...new Set(fields)] }, text.phrases);
  });
}

function describeObject({ kind, name: qualified }: Record<"kind" | "name", string>, { rules }: CommonText): string {
  const [name = "", namespace = "default"] = qualified.split("/").toReversed();
  const object = fill(name === "*" ? rules.anyObject : rules.object, { kind, name });
  return namespace === "default" ? object : fill(rules.inNamespace, { object, namespace });
}

/** Names a field as a person would, by its own key. The key of a label or an annotation can have dots. */
function describeField(path: string, { rules }: CommonText): string {
  if (/template(?:\.spec)?$/.test(path)) return rules.podTemplate;
  if (path.endsWith("template.metadata")) return rules.podMetadata;
  if (/containers\.\d+$/.test(path)) return rules.containerList;
  const key =
    /(?:labels|annotations)\.(.+)/.exec(path)?.[1] ??
    path.split(".").findLast((step) => !/^(?:\d+|\*|name)$/.test(step));
  return `\`${key ?? path}\``;
}
