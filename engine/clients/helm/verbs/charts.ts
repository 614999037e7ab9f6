// After helm v4 pkg/cmd: create, show, pull and package.
import { printYaml } from "../../../api/yaml/print.ts";
import { commandError } from "../../library/failure.ts";
import { boolFlag, textFlag } from "../../kubectl/flags/flag-set.ts";
import { printStderr, print, printLine, type CommandSteps } from "../../kubectl/session.ts";
import { type HelmContext, read, write } from "../context.ts";
import { packChart } from "../archive.ts";
import { type Chart, chartFromFiles, missingDependencies } from "../chart.ts";
import { starterChart } from "../charts/starter.ts";
import { chartFiles, locateChart } from "../locate.ts";
import { crdFilesOf } from "../prepare.ts";

export function* create({ args: [path = ""] }: HelmContext): CommandSteps<void> {
  yield* printLine(`Creating ${path}`);
  const name = path.replace(/\/+$/, "").split("/").at(-1);
  if (!/^[\w.-]+$/.test(name)) throw commandError('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');
  for (const [file, content] of starterChart(name)) {
    if ((yield* read(`${path}/${file}`)) !== undefined)
      yield* printStderr(`WARNING: File "${path}/${file}" already exists. Overwriting.\n`);
    yield* write(`${path}/${file}`, content);
  }
  yield { kind: "make-directory", path: `${path}/charts` };
}

export function* show(context: HelmContext, part: string): CommandSteps<void> {
  const chart = yield* locateChart(context, context.args[0] ?? "");
  const file = (pattern: RegExp): readonly string[] =>
    [...chart.files].flatMap(([path, content]) => (pattern.test(path) ? [`${content}\n`] : []));
  const parts = {
    chart: [`${printYaml(chart.metadata)}\n`],
    values: file(/^values\.yaml$/),
    readme: file(/^readme(?:\.md|\.txt)?$/i),
  };
  const shown = Object.entries(parts).flatMap(([name, texts]) => (part === name || part === "all" ? texts : []));
  const definitions = part === "crds" || part === "all" ? crdFilesOf(chart) : [];
  yield* print(
    shown.join("---\n") +
      definitions.map(([, source]) => `${source.startsWith("---") ? "" : "---\n"}${source}\n`).join(""),
  );
}

export function archiveName({ name, version }: Chart): string {
  return `${name}-${version}.tgz`;
}

export function* pull(context: HelmContext): CommandSteps<void> {
  const { flags } = context;
  const joinPath = (...parts: readonly string[]): string => parts.filter((part) => part !== ".").join("/");
  for (const reference of context.args) {
    const chart = yield* locateChart(context, reference, "remote");
    if (!boolFlag(flags, "untar")) {
      yield* write(joinPath(textFlag(flags, "destination"), archiveName(chart)), packChart(chart));
      continue;
    }
    const untarDirectory = textFlag(flags, "untardir");
    const directory = joinPath(
      untarDirectory.startsWith("/") ? "." : textFlag(flags, "destination"),
      untarDirectory,
      chart.name,
    );
    if ((yield* read(directory)) !== undefined)
      throw commandError(`failed to untar: a file or directory with the name ${directory} already exists`);
    for (const [path, content] of chart.files) yield* write(`${directory}/${path}`, content);
  }
}

export function* localChart(context: HelmContext, path: string): CommandSteps<Chart> {
  const files = yield* chartFiles(context, path);
  if (files === undefined) throw commandError(`stat ${path}: no such file or directory`);
  return chartFromFiles(files);
}

export function* pack(context: HelmContext): CommandSteps<void> {
  if (context.args.length === 0) throw commandError("need at least one argument, the path to the chart");
  for (const path of context.args) {
    const { files, metadata } = yield* localChart(context, path);
    const overrides = Object.entries({
      version: textFlag(context.flags, "version"),
      appVersion: textFlag(context.flags, "app-version"),
    }).filter(([, value]) => value !== "");
    const chart = chartFromFiles(
      new Map([...files, ["Chart.yaml", printYaml({ ...metadata, ...Object.fromEntries(overrides) })]]),
    );
    const missing = missingDependencies(chart).join(", ");
    if (missing !== "") throw commandError(`found in Chart.yaml, but missing in charts/ directory: ${missing}`);
    const destination = textFlag(context.flags, "destination");
    const target = `${destination === "." ? context.invocation.workingDirectory : destination.replace(/\/$/, "")}/${archiveName(chart)}`;
    yield* write(target, packChart(chart));
    yield* printLine(`Successfully packaged chart and saved it to: ${target}`);
  }
}
