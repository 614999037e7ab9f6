// Known failures that a team has accepted, by an annotation or in a baseline file.
import { positionOf } from "@workbook/engine";
import { parseDocuments } from "./input/documents.ts";
import { fieldAt, idOf, isFields, type Manifest } from "./manifest.ts";
import { type Acceptance, DRILL_IDS, type DrillInput, type DrillProblem, type Origin } from "./report.ts";
import { sentence } from "./text/catalog.ts";

const PREFIX = "workbook.example/accept";
const DRILLS: readonly string[] = [...DRILL_IDS, "not-tried", "contradiction"];

export function readAcceptances(
  { files, baselines = [] }: DrillInput,
  manifests: readonly Manifest[],
): { readonly acceptances: readonly Acceptance[]; readonly problems: readonly DrillProblem[] } {
  const all = [...manifests.flatMap(annotatedOn), ...baselines.flatMap((file) => listedIn(file, files[file] ?? ""))];
  return {
    acceptances: all.flatMap((item) => ("message" in item ? [] : item)),
    problems: all.flatMap((item) => ("message" in item ? item : [])),
  };
}

/** An export from a cluster has a Deployment's annotations on its ReplicaSets too, and a template's on its Pods. */
function annotatedOn({ object, origin }: Manifest): readonly (Acceptance | DrillProblem)[] {
  if (object.metadata.ownerReferences !== undefined && /^(?:Pod|ReplicaSet)$/.test(object.kind)) return [];
  const holders = [object, fieldAt(object, "spec", "template")].map((it) => fieldAt(it, "metadata", "annotations"));
  const annotations = Object.entries(Object.assign({}, ...holders.filter(isFields).toReversed()) as object);
  return annotations
    .filter(([name]) => name.startsWith(PREFIX))
    .map(([name, reason]) => checked({ subject: idOf(object), drill: name.slice(PREFIX.length + 1), reason }, origin));
}

function listedIn(file: string, text: string): readonly (Acceptance | DrillProblem)[] {
  const documents = parseDocuments(file, text);
  if (documents.kind === "problem") return [documents.problem];
  const [{ value } = { value: { accepted: [] } }, ...others] = documents.values;
  const entries = isFields(value) && Object.keys(value).join() === "accepted" ? (value["accepted"] ?? []) : undefined;
  if (!Array.isArray(entries) || others.length > 0) return [{ file, line: 1, message: sentence("badBaseline") }];
  const starts = text.split("\n").flatMap((line, index) => (/^ *- +\{? *\w+:/.test(line) ? index + 1 : []));
  return entries.map((entry, index) => {
    const line = starts.length === entries.length ? starts[index] : positionOf(text, 0, ["accepted", index]).line;
    return checked(entry, { file, line: line ?? 1 });
  });
}

function checked(entry: unknown, origin: Origin): Acceptance | DrillProblem {
  const problem = (message: DrillProblem["message"]): DrillProblem => ({
    file: origin.file,
    line: origin.line ?? 1,
    message,
  });
  const { subject, drill, causes, reason, ...unknown } = isFields(entry) ? entry : {};
  const isList = causes === undefined || (Array.isArray(causes) && causes.every((id) => typeof id === "string"));
  if (typeof subject !== "string" || typeof drill !== "string" || !isList || Object.keys(unknown).length > 0)
    return problem(sentence("badBaseline"));
  if (!DRILLS.includes(drill)) return problem(sentence("unknownAccepted", { drill, known: DRILLS.join(", ") }));
  if (typeof reason !== "string" || reason.trim() === "") return problem(sentence("noReason", { subject, drill }));
  return { subject, drill: drill as Acceptance["drill"], ...(causes && { causes }), reason: reason.trim(), origin };
}
