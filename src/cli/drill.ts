import { join } from "node:path";
import { parseArgs } from "node:util";
import { record } from "@workbook/engine";
import {
  combinedPatch,
  DRILL_IDS,
  type DrillId,
  type DrillPlan,
  drillReportOf,
  type DrillResult,
  planDrills,
  replayDrill,
  runDrill,
} from "@workbook/labs";
import { sayDrill } from "./drill/drill-document.ts";
import { choiceOf, DRILL_OPTIONS, readDrillInput } from "./drill/drill-input.ts";
import { drillReporters } from "./drill/drill-reporters.ts";
import { formatLocation, InvalidInput } from "./invalid.ts";
import { outputFile } from "./output-file.ts";
import { printable } from "./printable.ts";
import { EXIT, type Terminal } from "./terminal.ts";
import { drillReportText } from "./text.ts";

/** `workbook drill PATH…`: runs the reader's own manifests through the drills. */
export function drill(args: readonly string[], terminal: Terminal): number {
  const { values, positionals } = parseArgs({ args: [...args], allowPositionals: true, options: DRILL_OPTIONS });
  if (positionals.length === 0) throw new InvalidInput(drillReportText.usage());
  const ids = values.drill?.map((text) => choiceOf("--drill", text, DRILL_IDS)) ?? DRILL_IDS;
  const writeReports = drillReporters(values.reporter ?? ["pretty"], values.output, terminal);
  const savePatch = values["save-patch"] === undefined ? undefined : outputFile(values["save-patch"], terminal);
  const input = readDrillInput(positionals, values, terminal);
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
  const results = runAll(plan, [...new Set(ids)], { terminal, replays: values["save-replays"] });
  const report = drillReportOf(plan, results);
  writeReports(report);
  // The new fixes build on the patches that were given.
  const patches = [...(input.patches ?? []), combinedPatch(results)].filter((text) => text.trim() !== "");
  savePatch?.(patches.map((text) => `${text.trimEnd()}\n`).join("---\n"));
  if (results.length === 0) terminal.error(`workbook: ${sayDrill({ id: "nothingToTry" })}\n`);
  if (results.some(({ observed }) => observed.id === "limitReached")) return EXIT.engineFailed;
  if (results.every(({ status }) => status === "untried")) return EXIT.invalid;
  return report.passed ? EXIT.passed : EXIT.answerFails;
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
  const file = join(directory, `${workload.replaceAll(/[^\w.-]/g, "_")}_${id}.json`);
  outputFile(file, terminal)(`${JSON.stringify(record(frames.at(-1)?.world ?? start))}\n`);
}
