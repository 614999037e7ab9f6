import { join } from "node:path";
import { parseArgs } from "node:util";
import {
  type Acceptance,
  combinedPatch,
  DRILL_IDS,
  type DrillId,
  type DrillInput,
  type DrillOverview,
  type DrillRefusal,
  type DrillReport,
  drillReportOf,
  type DrillResult,
  drillTextIn,
  planDrills,
  savedPatch,
  withPatch,
} from "@workbook/labs";
import { exitCodeOf, sayDrill } from "../drill/drill-document.ts";
import { choiceOf, DRILL_OPTIONS, type DrillOptions, readDrillInput } from "../drill/drill-input.ts";
import { isReplay, patchFile, refuseOutputsIn } from "../drill/drill-outputs.ts";
import { drillReporters } from "../drill/drill-reporters.ts";
import { earlierExport, writeExport } from "../drill/export-directory.ts";
import { runDrills } from "../drill/run-drills.ts";
import { baselineOf } from "../drill/save-baseline.ts";
import { formatLocation, InvalidInput } from "../invalid.ts";
import { translation } from "../language.ts";
import { outputFile, type OutputKind, refuseOverwriting } from "../output/output-file.ts";
import { printable } from "../output/printable.ts";
import { namedReporters } from "../reporters/named-reporters.ts";
import { EXIT, type Terminal } from "../terminal.ts";
import { drillReportText } from "../text.ts";
import { integerOption } from "../input/whole-number.ts";

/** `workbook drill PATH…`: runs the reader's own manifests through the drills. */
export async function drill(args: readonly string[], terminal: Terminal): Promise<number> {
  const { values, positionals } = parseArgs({ args: [...args], allowPositionals: true, options: DRILL_OPTIONS });
  if (positionals.length === 0) throw new InvalidInput(drillReportText.usage());
  if (values.reason !== undefined && values["save-baseline"] === undefined)
    throw new InvalidInput(drillReportText.reasonAlone());
  const drills = [...new Set(values.drill?.map((text) => choiceOf("--drill", text, DRILL_IDS)) ?? DRILL_IDS)];
  const threads = integerOption("--threads", values.threads, { from: 1, to: 256 });
  const { input, sources } = readDrillInput(positionals, values, terminal);
  const outputs = checkedOutputs(values, sources, terminal);
  const writeReports = drillReporters(values, terminal);
  const plan = planDrills(input);
  if (plan.kind === "refused") {
    printProblems(plan, terminal);
    writeReports(plan);
    return EXIT.invalid;
  }
  const overview = narrowed(plan.overview, values.workload, drills);
  const workloads = overview.workloads.map(({ id }) => id);
  const replays = values["save-replays"];
  if (replays !== undefined) {
    const files = workloads.flatMap((workload) => drills.map((id) => replayFile(replays, workload, id)));
    refuseOverwriting([...outputs, ...files], sources, terminal);
    for (const file of files) outputFile(file, terminal, REPLAY);
  }
  const saveReplay = (workload: string, id: DrillId, text: string): void =>
    outputFile(replayFile(replays ?? "", workload, id), terminal, REPLAY)(text);
  const onReplay = replays === undefined ? undefined : saveReplay;
  const report = drillReportOf({ overview }, await runDrills(plan, { workloads, drills, threads, onReplay }, terminal));
  writeReports(report);
  savePatches(input, report.drills, values, terminal);
  const outside = plan.overview.acceptances.filter((entry) => !overview.acceptances.includes(entry));
  saveBaseline(report, { ...values, baselines: input.baselines ?? [], outside }, terminal);
  const code = exitCodeOf(report);
  if (report.drills.length === 0 && code !== EXIT.passed)
    say(sayDrill({ id: report.untried.length > 0 ? "nothingTried" : "nothingToTry" }), terminal);
  return code;
}

const REPLAY: OutputKind = { isOwn: isReplay };

/** `readDrillInput` has refused a baseline that exists, unless the new one is made from it. */
const BASELINE: OutputKind = { isOwn: () => true };

function say(text: string, terminal: Terminal): void {
  terminal.error(`workbook: ${printable(text)}\n`);
}

function printProblems({ problems }: DrillRefusal, terminal: Terminal): void {
  for (const { message, ...place } of problems) {
    const prefix = place.file === undefined ? "" : `${formatLocation({ ...place, file: place.file })}: `;
    say(prefix + sayDrill(message), terminal);
  }
}

/** The files that the run will replace. It fails now if one is an input, or cannot be written. */
function checkedOutputs(
  options: DrillOptions,
  sources: readonly (string | number)[],
  terminal: Terminal,
): readonly string[] {
  const { reporter = ["pretty"], output, "export-patch": directory } = options;
  const { "save-patch": patch, "save-baseline": baseline } = options;
  const saved = [patch, baseline].filter((file) => file !== undefined);
  const reports = namedReporters(reporter, output).flatMap(({ file }) => file ?? []);
  const outputs = [...reports, ...saved, ...(directory === undefined ? [] : earlierExport(directory, terminal))];
  refuseOverwriting(outputs, sources, terminal);
  if (directory !== undefined) refuseOutputsIn(directory, [...reports, ...saved, options["save-replays"]], terminal);
  if (patch !== undefined) patchFile(patch, options.patch ?? [], terminal);
  if (baseline !== undefined) outputFile(baseline, terminal, BASELINE);
  return outputs;
}

/** The new fixes build on the patches that were given. Nothing is written if no drill ran. */
function savePatches(
  input: DrillInput,
  results: readonly DrillResult[],
  { patch: given = [], "save-patch": file, "export-patch": directory }: DrillOptions,
  terminal: Terminal,
): void {
  const found = results.flatMap(({ patch }) => patch ?? []);
  const added = found.length === 0 ? "" : savedPatch(combinedPatch(results), found, drillTextIn(translation()));
  const patched = withPatch(input, { text: added });
  const texts = (patched.patches ?? []).filter((text) => text.trim() !== "");
  if (texts.length === 0 || results.every(({ status }) => status === "untried")) {
    for (const name of [file, directory])
      if (name !== undefined) say(drillReportText.noPatchSaved({ file: name }), terminal);
    return;
  }
  if (file !== undefined) patchFile(file, given, terminal)(texts.map((text) => `${text.trimEnd()}\n`).join("---\n"));
  if (directory !== undefined) writeExport(directory, patched, found, terminal);
}

function saveBaseline(
  report: DrillReport,
  options: DrillOptions & { readonly baselines: readonly string[]; readonly outside: readonly Acceptance[] },
  terminal: Terminal,
): void {
  const { "save-baseline": file, reason = "" } = options;
  if (file === undefined) return;
  const { text, added: count } = baselineOf(report, { ...options, reason });
  outputFile(file, terminal, BASELINE)(text);
  say(drillReportText.baselineSaved({ file, count }), terminal);
  if (count > 0 && reason.trim() === "") say(drillReportText.baselineNeedsReasons({ file }), terminal);
}

/** A workload is named by its id, or by its name alone. An image that matches nothing may be meant for any workload. */
function narrowed(
  overview: DrillOverview,
  names: readonly string[] | undefined,
  drills: readonly DrillId[],
): DrillOverview {
  const { workloads, untried, skipped, acceptances } = overview;
  const metrics = skipped.filter(({ message }) => message.id === "skippedOnlyMetrics");
  const known = [...workloads.map(({ id }) => id), ...[...untried, ...metrics].map(({ subject }) => subject)];
  const isNamed = (id: string, name: string): boolean => id === name || id.endsWith(`/${name}`);
  for (const name of names ?? []) if (!known.some((id) => isNamed(id, name))) choiceOf("--workload", name, known);
  const images = untried.flatMap(({ subject, message }) => (message.id === "unmatchedImage" ? subject : []));
  const isWanted = (id: string): boolean => images.includes(id) || (names?.some((name) => isNamed(id, name)) ?? true);
  const isLeftOut = (id: string): boolean => DRILL_IDS.some((other) => other === id && !drills.includes(other));
  const contradictions = overview.contradictions.filter((note) => [note.subject, ...note.workloads].some(isWanted));
  const isAboutContradiction = ({ subject, drill: id }: Acceptance): boolean =>
    id === "contradiction" && contradictions.some((note) => note.subject === subject);
  return {
    ...overview,
    contradictions,
    warnings: overview.warnings.filter(({ subject }) => isWanted(subject)),
    workloads: workloads.filter(({ id }) => isWanted(id)),
    untried: untried.filter(({ subject }) => isWanted(subject)),
    acceptances: acceptances.filter(
      (entry) => isAboutContradiction(entry) || (isWanted(entry.subject) && !isLeftOut(entry.drill)),
    ),
  };
}

function replayFile(directory: string, workload: string, id: DrillId): string {
  return join(directory, `${workload.replaceAll(/[^\w.-]/g, "_")}_${id}.json`);
}
