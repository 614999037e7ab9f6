import { join } from "node:path";
import { parseArgs } from "node:util";
import { record } from "@workbook/engine";
import {
  combinedPatch,
  DRILL_IDS,
  type DrillId,
  type DrillPlan,
  type DrillReport,
  drillReportOf,
  type DrillResult,
  drillTextIn,
  planDrills,
  replayDrill,
  runDrill,
  savedPatch,
} from "@workbook/labs";
import { sayDrill } from "./drill/drill-document.ts";
import { choiceOf, DRILL_OPTIONS, readDrillInput } from "./drill/drill-input.ts";
import { refuseOverwriting } from "./drill/drill-outputs.ts";
import { drillReporters } from "./drill/drill-reporters.ts";
import { formatLocation, InvalidInput } from "./invalid.ts";
import { translation } from "./language.ts";
import { outputFile } from "./output-file.ts";
import { printable } from "./printable.ts";
import { namedReporters } from "./reporters/named-reporters.ts";
import { EXIT, type Terminal } from "./terminal.ts";
import { drillReportText } from "./text.ts";

/** `workbook drill PATH…`: runs the reader's own manifests through the drills. */
export function drill(args: readonly string[], terminal: Terminal): number {
  const { values, positionals } = parseArgs({ args: [...args], allowPositionals: true, options: DRILL_OPTIONS });
  if (positionals.length === 0) throw new InvalidInput(drillReportText.usage());
  const ids = [...new Set(values.drill?.map((text) => choiceOf("--drill", text, DRILL_IDS)) ?? DRILL_IDS)];
  const { reporter: reporters = ["pretty"], "save-patch": patchFile, "save-replays": replays } = values;
  const { input, sources } = readDrillInput(positionals, values, terminal);
  const reportFiles = namedReporters(reporters, values.output).map(({ file }) => file);
  const outputs = [...reportFiles, patchFile].filter((file) => file !== undefined);
  refuseOverwriting(outputs, sources, terminal);
  const writeReports = drillReporters(reporters, values.output, terminal);
  const savePatch = patchFile === undefined ? undefined : outputFile(patchFile, terminal);
  const whole = planDrills(input);
  if (whole.kind === "refused") {
    for (const { message, ...place } of whole.problems) {
      const prefix = place.file === undefined ? "" : `${formatLocation({ ...place, file: place.file })}: `;
      terminal.error(`workbook: ${printable(prefix + sayDrill(message))}\n`);
    }
    writeReports(whole);
    return EXIT.invalid;
  }
  const plan = values.workload === undefined ? whole : narrowed(whole, values.workload);
  if (replays !== undefined) {
    const files = plan.overview.workloads.flatMap(({ id }) => ids.map((it) => replayFile(replays, id, it)));
    refuseOverwriting([...outputs, ...files], sources, terminal);
  }
  const results = runAll(plan, ids, { terminal, replays });
  const report = drillReportOf(plan, results);
  writeReports(report);
  const patch = patchToSave(input.patches ?? [], results);
  if (patch !== "") savePatch?.(patch);
  else if (patchFile !== undefined)
    terminal.error(`workbook: ${printable(drillReportText.noPatchSaved({ file: patchFile }))}\n`);
  return conclude(report, terminal);
}

/** Returns the exit code, and says why if no drill ran. */
function conclude({ drills, untried, passed }: DrillReport, terminal: Terminal): number {
  if (drills.length === 0)
    terminal.error(`workbook: ${sayDrill({ id: untried.length > 0 ? "nothingTried" : "nothingToTry" })}\n`);
  if (drills.some(({ observed }) => observed.id === "limitReached")) return EXIT.engineFailed;
  if (drills.every(({ status }) => status === "untried")) return EXIT.invalid;
  return passed ? EXIT.passed : EXIT.answerFails;
}

/** The new fixes build on the patches that were given. It is empty if no drill ran. */
function patchToSave(given: readonly string[], results: readonly DrillResult[]): string {
  if (results.every(({ status }) => status === "untried")) return "";
  const found = results.flatMap(({ patch }) => patch ?? []);
  const added = found.length === 0 ? "" : savedPatch(combinedPatch(results), found, drillTextIn(translation()));
  return [...given, added]
    .filter((text) => text.trim() !== "")
    .map((text) => `${text.trimEnd()}\n`)
    .join("---\n");
}

/** A workload is named by its id, or by its name alone. */
function narrowed(plan: DrillPlan, names: readonly string[]): DrillPlan {
  const { workloads, untried } = plan.overview;
  const known = [...workloads.map(({ id }) => id), ...untried.map(({ subject }) => subject)];
  const isNamed = (id: string, name: string): boolean => id === name || id.endsWith(`/${name}`);
  for (const name of names) if (!known.some((id) => isNamed(id, name))) choiceOf("--workload", name, known);
  const isWanted = (id: string): boolean => names.some((name) => isNamed(id, name));
  const wanted = {
    workloads: workloads.filter(({ id }) => isWanted(id)),
    untried: untried.filter(({ subject }) => isWanted(subject)),
  };
  return { ...plan, overview: { ...plan.overview, ...wanted } };
}

function runAll(
  plan: DrillPlan,
  ids: readonly DrillId[],
  { terminal, replays }: { readonly terminal: Terminal; readonly replays: string | undefined },
): readonly DrillResult[] {
  const { workloads } = plan.overview;
  const showProgress = (text: string): void => {
    if (terminal.isInteractive === true) terminal.error(`\r\u001b[K${printable(text)}`);
  };
  const results = workloads.flatMap(({ id: workload }, index) => {
    showProgress(drillReportText.progress({ number: index + 1, total: workloads.length, workload }));
    return ids.map((id) => {
      const result = runDrill(plan, workload, id);
      if (replays !== undefined) saveReplay(plan, result, replays, terminal);
      return result;
    });
  });
  showProgress("");
  return results;
}

function saveReplay(
  plan: DrillPlan,
  { id, workload, passed, replay }: DrillResult,
  directory: string,
  terminal: Terminal,
): void {
  if (passed || replay === undefined) return;
  const { start, frames } = replayDrill(plan, replay).recording;
  outputFile(
    replayFile(directory, workload, id),
    terminal,
  )(`${JSON.stringify(record(frames.at(-1)?.world ?? start))}\n`);
}

function replayFile(directory: string, workload: string, id: DrillId): string {
  return join(directory, `${workload.replaceAll(/[^\w.-]/g, "_")}_${id}.json`);
}
