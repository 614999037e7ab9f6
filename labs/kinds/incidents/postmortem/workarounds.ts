// Finds what a cause broke and the learner left as it was.
import { exec, machineChanges, type World } from "@workbook/engine";
import { evaluateCondition } from "../../../checks/goals.ts";
import { conditionOf } from "../../../format/conditions.ts";
import { type Incident, inNamespace, repairOf } from "../incident.ts";
import { type Configuration, configurationOf, keepsFields } from "./configuration.ts";

/**
 * Returns the objects and files that a cause's change names, that the reference repair corrects, and that the learner
 * did not touch. A reference that only adds something, or that completes the change elsewhere, shows no such object.
 */
export function causesLeft({ causes, application }: Incident, start: World, end: World): readonly string[] {
  // A revert always undoes the change, although the better repair may be elsewhere.
  const byHand = causes.map((cause) => Object.assign({}, cause, { solution: cause.manualSolution ?? cause.solution }));
  const reference = repairOf(byHand).reduce((world, line) => exec(world, line).world, start);
  const [before, repaired, after]: readonly [Configuration, Configuration, Configuration] = [
    configurationOf(start),
    configurationOf(reference),
    configurationOf(end),
  ];
  const isUntouched = (key: string): boolean =>
    keepsFields(before.get(key), after.get(key)) && keepsFields(after.get(key), before.get(key));
  const editedFiles = machineChanges(start, end);
  // A file that the reference deletes may have been emptied instead, which a comparison of texts does not always show.
  const files = machineChanges(start, reference).filter(
    (file) => file.how === "changed" && !editedFiles.some(({ node, name }) => node === file.node && name === file.name),
  );
  const left = causes.flatMap(({ change, completedWhen }) => {
    const completion = completedWhen && conditionOf(inNamespace(completedWhen, application.namespaces[0] ?? ""), "");
    if (completion !== undefined && evaluateCondition(completion, end, []) === undefined) return [];
    const words = new Set(change.join(" ").match(/[\w.-]+|(?<= )\/[\w./-]+/g));
    const named = [...before].filter(([, { name }]) => words.has(name));
    // A change of several objects can be undone in any of them. It often names a workload only to restart it.
    const isUndoneElsewhere = named.some(
      ([key, { name }]) => !isUntouched(key) && !application.workloads.some((workload) => workload.name === name),
    );
    return [
      ...(isUndoneElsewhere ? [] : named)
        .filter(([key, object]) => !keepsFields(object, repaired.get(key)) && isUntouched(key))
        .map(([key]) => key),
      ...files.filter(({ name }) => words.has(name)).map(({ node, name }) => `${node}:${name}`),
    ];
  });
  return [...new Set(left)];
}
