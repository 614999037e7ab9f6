// Turns a template and a seed into the source of a lab.
import { isList, resourceNamed, topologyOf } from "../../format/cluster.ts";
import { splitCommands } from "../../format/edits.ts";
import type { CheckSpec, ClusterSettings, ConditionSpec, LabSpec } from "../../format/spec.ts";
import type { LabText } from "../../format/text.ts";
import type { GeneratedSource } from "../../templating/assemble.ts";
import type { Template, TemplateText, Variation } from "./template.ts";
import { examText } from "./text/catalog.ts";

/** A template and its texts, without placeholders. */
export interface FilledTemplate {
  readonly id: string;
  readonly seed: number;
  readonly namespace: string;
  readonly template: Template;
  readonly text: TemplateText;
}

export function sourceOf(filled: FilledTemplate): GeneratedSource {
  const { id, template, text } = filled;
  const solution = { commands: splitCommands(template.solution) };
  return { id, spec: specOf(filled), title: text.title, task: text.task.trim(), text: textOf(text), solution };
}

/** Long enough for a rollout that the last command has started. */
const DURATION_SECONDS = 30;

function specOf({ seed, namespace, template }: FilledTemplate): LabSpec {
  const {
    covers: _covers,
    chapter: _chapter,
    movedTo: _movedTo,
    codeVersion: _codeVersion,
    replacedBy: _replacedBy,
    variables: _variables,
    solution: _solution,
    right: _right,
    wrong: _wrong,
    ...rest
  } = template;
  const { files = {}, objects, setUp = [], cluster, checks, ...fields } = rest;
  const scope = fields.mayChange === undefined ? [] : [{ id: "scope", scope: true }];
  const hasNoCluster = topologyOf(cluster).nodes.every(({ joins }) => joins === "later");
  return {
    answer: "commands",
    seed,
    mayChange: "anything",
    durationSeconds: DURATION_SECONDS,
    ...fields,
    cluster: withPreloadedImages({ ...(isList(cluster?.nodes) ? {} : { workers: 1 }), ...cluster }),
    setUp: [
      hasNoCluster
        ? "mkdir -p /opt/answers"
        : `mkdir -p /opt/answers && kubectl create namespace ${namespace} && sleep 1`,
      ...Object.entries(files).map(([path, contents]) => `cat > ${path} ${hereDocument(contents)}`),
      ...(objects === undefined ? [] : [`kubectl -n ${namespace} apply -f - ${hereDocument(objects)}`]),
      ...setUp,
    ],
    checks: [...checks.map((check) => withDefaultNamespace(namespace, check)), ...scope],
  };
}

function hereDocument(text: string): string {
  return `<<'END OF FILE'\n${text.trimEnd()}\nEND OF FILE`;
}

/** Preloads all images, so that the learner spends no exam time on pulls. */
function withPreloadedImages(cluster: ClusterSettings): ClusterSettings {
  const { nodes = {} } = cluster;
  if (isList(nodes)) return { ...cluster, nodes: nodes.map((node) => ({ images: "all", ...node })) };
  const entries = topologyOf(cluster).nodes.map(({ name }) => [name, { images: "all", ...nodes[name] }] as const);
  return { ...cluster, nodes: { ...nodes, ...Object.fromEntries(entries) } };
}

function withDefaultNamespace(namespace: string, check: CheckSpec): CheckSpec {
  const conditions = (check.conditions ?? []).map((condition) =>
    isNamespaced(condition) ? { namespace, ...condition } : condition,
  );
  return { ...check, conditions };
}

function isNamespaced({ object, objects = object?.split("/")[0], holds }: ConditionSpec): boolean {
  return objects === undefined ? holds !== undefined : resourceNamed(objects)?.namespaced !== false;
}

/** A failed check expects what its title says, unless the condition names a message. */
function textOf({ checks, messages, phrases = {} }: TemplateText): LabText {
  return {
    phrases,
    checks: Object.fromEntries(Object.entries(checks).map(([id, title]) => [id, { title }])),
    messages: Object.fromEntries(
      Object.entries({ ...checks, ...messages }).map(([id, expected]) => [id, { expected }]),
    ),
  };
}

/** The template's other answers in the form of `cases.yaml`. Throws if one replaces a text that is not there. */
export function casesOf({ solution, right = {}, wrong }: Template): object {
  const caseOf = <Spec extends Variation>([name, spec]: readonly [string, Spec]): readonly [string, object] => {
    const { script = solution, replace = {}, append = "", ...verdict } = spec;
    const changed = Object.entries(replace).reduce((text, [old, next]) => {
      if (!text.includes(old)) throw new SyntaxError(examText.nothingToReplace({ name, text: old }));
      return text.split(old).join(next);
    }, script);
    return [name, { ...verdict, commands: splitCommands(`${changed.trimEnd()}\n${append}`) }];
  };
  return {
    right: Object.fromEntries(Object.entries(right).map(caseOf)),
    wrong: Object.fromEntries(Object.entries(wrong).map(caseOf)),
  };
}
