// After kubectl pkg/describe/describe.go RoleDescriber, ClusterRoleDescriber, RoleBindingDescriber; component-helpers auth/rbac/validation BreakdownRule, CompactRules.
import { formatGoList } from "../../library/failure.ts";
import { list, rowsAt, sameJson, text, textAt, type Fields } from "../../library/json.ts";
import type { Session, CommandSteps } from "../session.ts";
import type { Info } from "../resources/info.ts";
import { writeField, renderDescription, newWriter, write, writeMetadata } from "./writer.ts";

interface SimpleRule {
  readonly verbs: readonly string[];
  /** `deployments.apps/scale`. */
  readonly resource: string;
  readonly urls: readonly string[];
  readonly names: readonly string[];
}

function strings(rule: Fields, part: string): readonly string[] {
  return list(rule[part]).map(text);
}

/** One rule for each resource, or for each URL and verb. */
function breakDown(rule: Fields): readonly SimpleRule[] {
  const verbs = strings(rule, "verbs");
  const groups = strings(rule, "apiGroups");
  const resources = strings(rule, "resources");
  const names = strings(rule, "resourceNames");
  const simpleRules: SimpleRule[] = [];
  for (const group of groups) {
    for (const resource of resources) {
      const qualified = combineResourceGroup(resource, group);
      if (names.length === 0) simpleRules.push({ verbs, resource: qualified, urls: [], names: [] });
      for (const name of names) simpleRules.push({ verbs, resource: qualified, urls: [], names: [name] });
    }
  }
  for (const url of strings(rule, "nonResourceURLs"))
    for (const verb of verbs) simpleRules.push({ verbs: [verb], resource: "", urls: [url], names: [] });
  return simpleRules;
}

function combineResourceGroup(resource: string, group: string): string {
  if (group === "") return resource;
  const [name, ...sub] = resource.split("/");
  return sub.length > 0 ? `${name}.${group}/${sub.join("/")}` : `${name}.${group}`;
}

/** Merges resource rules that differ only in their verbs. */
function compactRules(rules: readonly Fields[]): readonly SimpleRule[] {
  const merged: SimpleRule[] = [];
  for (const rule of rules.flatMap(breakDown)) {
    const index = merged.findIndex(
      (candidate) =>
        candidate.resource === rule.resource &&
        sameJson(candidate.urls, rule.urls) &&
        sameJson(candidate.names, rule.names),
    );
    const other = merged[index];
    if (other === undefined) merged.push(rule);
    else if (rule.resource !== "") merged[index] = { ...other, verbs: [...new Set([...other.verbs, ...rule.verbs])] };
    else merged.push(rule);
  }
  return merged;
}

/** Returns the sorted, tab-separated rows of a role's rules. */
export function rulesTable(rules: readonly Fields[]): readonly string[] {
  const sorted = compactRules(rules).toSorted((one, other) =>
    sortKey(one) < sortKey(other) ? -1 : sortKey(one) === sortKey(other) ? 0 : 1,
  );
  return sorted.map(
    (rule) =>
      `${rule.resource}\t${formatGoList(rule.urls)}\t${formatGoList(rule.names)}\t${formatGoList(rule.verbs)}\n`,
  );
}

/** Source: rbac SortableRuleSlice: by the text that Go prints for the rule. */
function sortKey(rule: SimpleRule): string {
  const [first, sub] = rule.resource.split("/");
  const [plural, ...group] = first.split(".");
  const resource = sub === undefined ? plural : `${plural}/${sub}`;
  return `Verbs:${formatGoList(rule.verbs)},APIGroups:[${group.join(".")}],Resources:[${resource}],ResourceNames:${formatGoList(rule.names)},NonResourceURLs:${formatGoList(rule.urls)}`;
}

export function* describeRole(_session: Session, info: Info): CommandSteps<string> {
  const writer = newWriter();
  writeField(writer, 0, "Name", info.name);
  writeMetadata(writer, info.object);
  write(writer, 0, "PolicyRule:\n");
  write(writer, 1, "Resources\tNon-Resource URLs\tResource Names\tVerbs\n");
  write(writer, 1, "---------\t-----------------\t--------------\t-----\n");
  for (const line of rulesTable(rowsAt(info.object, "rules"))) write(writer, 1, line);
  return renderDescription(writer);
}

export function* describeRoleBinding(_session: Session, info: Info): CommandSteps<string> {
  const writer = newWriter();
  writeField(writer, 0, "Name", info.name);
  writeMetadata(writer, info.object);
  write(writer, 0, "Role:\n");
  writeField(writer, 1, "Kind", textAt(info.object, "roleRef", "kind"));
  writeField(writer, 1, "Name", textAt(info.object, "roleRef", "name"));
  write(writer, 0, "Subjects:\n");
  write(writer, 1, "Kind\tName\tNamespace\n");
  write(writer, 1, "----\t----\t---------\n");
  for (const subject of rowsAt(info.object, "subjects")) {
    write(writer, 1, `${textAt(subject, "kind")}\t${textAt(subject, "name")}\t${textAt(subject, "namespace")}\n`);
  }
  return renderDescription(writer);
}
