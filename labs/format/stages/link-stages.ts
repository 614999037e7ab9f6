// Finds the projects among the labs of one directory.
import { parseYaml } from "@workbook/engine";
import { nameOf } from "./inherit.ts";
import type { LabProblem, LabSource } from "../source.ts";
import { labFormatText } from "../text/catalog.ts";
import { problemOf, requireOneOf } from "../yaml-file.ts";

const STAGES_MAX = 30;

interface Link {
  readonly source: LabSource;
  readonly name: string;
  readonly project: string | undefined;
  readonly continues: string | undefined;
  /** False if `lab.yaml` is not a mapping, which is reported when the lab is parsed. */
  readonly isReadable: boolean;
}

type Linked = { readonly sources: readonly LabSource[] } | { readonly name: string; readonly problem: LabProblem };

/** Gives each stage its `previous` one. In the result, the stages of a project follow its first one in their order. */
export function linkStages(sources: readonly LabSource[]): Linked {
  const links = sources.map(linkOf);
  for (const link of links) {
    const [field, message] = errorIn(link, links) ?? [];
    if (field === undefined || message === undefined) continue;
    const problem = problemOf({ file: "lab.yaml", text: link.source.definition }, { path: [field], message });
    return { name: link.source.name, problem };
  }
  const chainFrom = ({ name }: Link, source: LabSource): readonly LabSource[] => {
    const next = links.find(({ continues }) => continues === name);
    return [source, ...(next === undefined ? [] : chainFrom(next, { ...next.source, previous: source }))];
  };
  const firsts = links.filter(({ continues }) => continues === undefined);
  return { sources: firsts.flatMap((link) => chainFrom(link, link.source)) };
}

/** Whether a `lab.yaml` is that of a stage. */
export function isStage(definition: string): boolean {
  const fields = fieldsIn(definition);
  return fields?.["project"] !== undefined || fields?.["continues"] !== undefined;
}

function fieldsIn(definition: string): Readonly<Record<string, unknown>> | undefined {
  // Most labs are not stages, and need not be parsed twice.
  if (!/\b(?:project|continues)\b/.test(definition)) return {};
  const parsed = parseYaml(definition, "1.2");
  const value = parsed.kind === "error" ? undefined : parsed.documents[0]?.value;
  return typeof value === "object" && value !== null ? (value as Readonly<Record<string, unknown>>) : undefined;
}

function linkOf(source: LabSource): Link {
  const fields = fieldsIn(source.definition);
  const [project, continues] = [fields?.["project"], fields?.["continues"]];
  return {
    source,
    name: nameOf(source),
    project: typeof project === "string" ? project : undefined,
    continues: typeof continues === "string" ? continues : undefined,
    isReadable: fields !== undefined && [project, continues].every((value) => typeof (value ?? "") === "string"),
  };
}

function errorIn(link: Link, links: readonly Link[]): readonly [field: string, message: string] | undefined {
  const { project, continues } = link;
  const before = links.slice(0, links.indexOf(link));
  if (project !== undefined) {
    if (continues !== undefined) return ["project", labFormatText.onlyFirstStage()];
    const isTaken = links.some(({ name }) => name === project) || before.some((other) => other.project === project);
    return isTaken ? ["project", labFormatText.projectTaken({ name: project })] : undefined;
  }
  if (continues === undefined) return undefined;
  const names = links.filter((other) => other !== link).map(({ name }) => name);
  const previous = links.find(({ name }) => name === continues);
  if (previous === undefined) return ["continues", requireOneOf([], continues, names)[0]?.message ?? ""];
  const chain = ancestorsOf(link, links);
  if (chain.at(-1)?.continues === link.name)
    return ["continues", labFormatText.cycle({ names: [...chain, link].map(({ name }) => name).join(" → ") })];
  const rival = before.find((other) => other.continues === continues);
  if (rival !== undefined) return ["continues", labFormatText.continuedTwice({ name: continues, other: rival.name })];
  if (previous.isReadable && (previous.project ?? previous.continues) === undefined)
    return ["continues", labFormatText.notAStage({ name: continues })];
  return chain.length > STAGES_MAX ? ["continues", labFormatText.manyStages({ limit: STAGES_MAX })] : undefined;
}

/** The stage and those before it, nearest first, each once. */
function ancestorsOf(link: Link, links: readonly Link[]): readonly Link[] {
  const chain = [link];
  for (const { continues } of chain) {
    const previous = links.find(({ name }) => name === continues);
    if (previous !== undefined && !chain.includes(previous)) chain.push(previous);
  }
  return chain;
}
