// Collects the objects of the input: from plain files, charts and kustomizations.
import type { World } from "@workbook/engine";
import { manifestsIn, parseDocuments, splitDocuments } from "./documents.ts";
import { idOf, type Manifest, noteOn } from "./manifest.ts";
import type { DrillInput, DrillNote, DrillProblem } from "./report.ts";
import { isSavedPatch } from "./saved-patch.ts";
import { redact, withoutQuotations } from "./secrets.ts";
import { directoryOf, joinPath, sourcesOf } from "./sources.ts";
import { sentence } from "./text/catalog.ts";
import { type Output, renderChart, renderKustomization, withFiles } from "./tools.ts";

export interface Reading {
  readonly manifests: readonly Manifest[];
  readonly skipped: readonly DrillNote[];
  readonly untried: readonly DrillNote[];
  readonly problems: readonly DrillProblem[];
}

const NOTHING: Reading = { manifests: [], skipped: [], untried: [], problems: [] };

export function readInput(input: DrillInput, cluster: World): Reading {
  const { charts, kustomizations, unused, others } = sourcesOf(input);
  const hasChartOptions = (input.values?.length ?? 0) + (input.set?.length ?? 0) > 0 || input.release !== undefined;
  if (hasChartOptions && charts.length === 0) return { ...NOTHING, problems: [{ message: sentence("noChart") }] };
  const world = charts.length + kustomizations.length === 0 ? cluster : withFiles(cluster, input);
  const rendered = [
    ...charts.map((chart) => readRendered(chart, renderChart(world, chart, input), input)),
    ...kustomizations.map((file) => readRendered(file, renderKustomization(world, directoryOf(file)), input)),
  ];
  const plain = others.map((path) => readFile(path, input.files[path] ?? ""));
  const skipped = unused.map((subject) => ({ subject, message: sentence("skippedUnused") }));
  const all = joined([...plain, ...rendered, { ...NOTHING, skipped }]);
  if (all.manifests.length === 0) return all;
  // Beside usable objects, a broken file that is no manifest is skipped, and a chart that does not render is not tried.
  const { problems } = joined(plain);
  const isFatal = ({ file = "" }: DrillProblem): boolean =>
    input.paths?.includes(file) === true || /\b(?:apiVersion|kind)\b/.test(input.files[file] ?? "");
  const unique = withoutDuplicates(all.manifests);
  return {
    manifests: unique.manifests,
    skipped: [...all.skipped, ...problems.filter((problem) => !isFatal(problem)).map(noteOf), ...unique.skipped],
    untried: [...joined(rendered).problems.map(noteOf), ...unique.untried],
    problems: problems.filter(isFatal),
  };
}

function noteOf({ file = "", line, message }: DrillProblem): DrillNote {
  return { subject: file, message, origin: line === undefined ? { file } : { file, line } };
}

function joined(readings: readonly Reading[]): Reading {
  return {
    manifests: readings.flatMap(({ manifests }) => manifests),
    skipped: readings.flatMap(({ skipped }) => skipped),
    untried: readings.flatMap(({ untried }) => untried),
    problems: readings.flatMap(({ problems }) => problems),
  };
}

function readFile(file: string, text: string): Reading {
  const skipped = { ...NOTHING, skipped: [{ subject: file, message: sentence("skippedFile") }] };
  if (isSavedPatch(text)) return { ...NOTHING, skipped: [{ subject: file, message: sentence("skippedPatch") }] };
  const isCandidate =
    /\.(?:ya?ml|json)$|^<stdin>$/i.test(file) || (!/\.\w+$/.test(file) && /^\W*(?:apiVersion|kind)\b/m.test(text));
  if (!isCandidate) return skipped;
  const documents = parseDocuments(file, text);
  if (documents.kind === "problem") return { ...NOTHING, problems: [documents.problem] };
  const manifests = documents.values.flatMap(({ value, line }) => manifestsIn(value, { file, line }));
  return manifests.length === 0 ? skipped : { ...NOTHING, manifests };
}

function readRendered(source: string, output: Output, input: DrillInput): Reading {
  if ("error" in output) {
    const message = sentence("notRendered", { cause: redact(withoutQuotations(output.error), input, []) });
    return { ...NOTHING, problems: [{ file: source, message }] };
  }
  return joined(
    splitDocuments(output.text).map((text) => {
      const template = /^# Source: [^/\n]+\/(.+)$/m.exec(text)?.[1];
      const file = template === undefined ? source : joinPath(source, template);
      const documents = parseDocuments(file, text);
      if (documents.kind === "problem") return { ...NOTHING, problems: [{ file, message: documents.problem.message }] };
      return { ...NOTHING, manifests: documents.values.flatMap(({ value }) => manifestsIn(value, { file })) };
    }),
  );
}

/** The kinds in which another version could change a result. */
const DECISIVE_KINDS = /^(?:Deployment|StatefulSet|DaemonSet|Service|PodDisruptionBudget|HorizontalPodAutoscaler)$/;

/** The last version of an object wins, as in `kubectl apply`. */
function withoutDuplicates(all: readonly Manifest[]): Omit<Reading, "problems"> {
  const keyOf = ({ object }: Manifest): string => `${object.apiVersion.replace(/\/?v\w+$/, "")} ${idOf(object)}`;
  const latest = new Map(all.map((manifest) => [keyOf(manifest), manifest]));
  const skipped: DrillNote[] = [];
  const untried: DrillNote[] = [];
  for (const manifest of all) {
    const winner = latest.get(keyOf(manifest)) ?? manifest;
    if (winner === manifest || JSON.stringify(winner.object) === JSON.stringify(manifest.object)) continue;
    const notes = DECISIVE_KINDS.test(manifest.object.kind) ? untried : skipped;
    notes.push(noteOn(manifest, sentence("definedAgain", { file: winner.origin.file })));
  }
  return { manifests: [...latest.values()], skipped, untried };
}
