// Runs helm and kubectl on the reader's files, in a cluster that has nothing else.
import { boot, exec, type Executed, type World, writeFile } from "@workbook/engine";
import { HOME } from "../../scenario/environment.ts";
import { type Fields, isFields, type ManifestObject, without } from "./manifest.ts";
import { isWithin } from "./input/paths.ts";
import type { DrillInput } from "./report.ts";

export type Output = { readonly text: string } | { readonly error: string };

export function emptyCluster(): World {
  return boot({ nodes: [], controllers: [], bootstrap: "minimal" }, { seed: 1 });
}

export function renderChart(cluster: World, chart: string, input: DrillInput): Output {
  const { files, values = [], set = [], release } = input;
  const needed = Object.entries(files).filter(([path]) => isWithin(chart, path) || values.includes(path));
  const world = needed.reduce((next, [path, text]) => writeFile(next, inHome(path), text), cluster);
  const options = [...values.flatMap((path) => ["--values", inHome(path)]), ...set.flatMap((text) => ["--set", text])];
  return run(world, ["helm", "template", release ?? DEFAULT_RELEASE, inHome(chart), ...options]);
}

/** The name that `helm template` uses if it is given none. */
export const DEFAULT_RELEASE = "release-name";

/** What the API server says against the object. The fields that only fit the reader's own cluster are not checked. */
export function refusalOf(world: World, object: ManifestObject): string | undefined {
  const metadata = without(object.metadata, ["namespace", "resourceVersion", "uid", "managedFields"]);
  const spec = object.kind === "Service" && isFields(object.spec) ? withoutAddresses(object.spec) : object.spec;
  const text = JSON.stringify({ ...without(object, ["status"]), metadata, spec });
  const output = run(writeFile(world, `${HOME}object.json`, text), DRY_RUN);
  if ("text" in output) return undefined;
  return output.error
    .replace(/^.*?"object\.json": /, "")
    .replace(/ from "object\.json"/, "")
    .replace(CRD_ADVICE, "");
}

/** Only built-in kinds are validated, so no CRD can help. */
const CRD_ADVICE = / ensure CRDs are installed first/;

const DRY_RUN = ["kubectl", "create", "--dry-run=server", "-f", "object.json"];

function withoutAddresses(spec: Fields): Fields {
  const fields = ["clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort"];
  const { ports, clusterIP } = spec;
  const open = Array.isArray(ports)
    ? ports.map((port) => (isFields(port) ? without(port, ["nodePort"]) : port))
    : ports;
  return { ...without(spec, clusterIP === "None" ? fields : [...fields, "clusterIP"]), ports: open };
}

export const ROOT: string = `${HOME}drill/`;

export function inHome(path: string): string {
  return ROOT + path.replace(/^\//, "");
}

function run(world: World, words: readonly string[]): Output {
  const line = words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(" ");
  return outputOf(exec(world, line));
}

export function outputOf({ stdout, stderr, exitCode }: Pick<Executed, "stdout" | "stderr" | "exitCode">): Output {
  if (exitCode === 0) return { text: stdout };
  const lines = stderr.split("\n").filter((text) => text !== "" && !/^(?:Warning|# Warning|Use --debug)/.test(text));
  return { error: lines.join(" ").replaceAll(ROOT, "") };
}
