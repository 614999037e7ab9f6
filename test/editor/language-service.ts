// Runs the code of the editor's YAML worker in Node.js. Its validator is not a standard one, so no other may stand in for it.
import { registerHooks } from "node:module";
import { makeEditorSchema } from "../../src/tools/site/editor-schema.ts";
import { isFalseAlarm, isPatch, isTemplate, yamlSettings } from "../../src/workbench/editor/yaml-settings.ts";
import { top } from "../structure/tree.ts";

interface Position {
  readonly line: number;
  readonly character: number;
}

interface Service {
  doValidation(
    uri: string,
  ): Promise<readonly { readonly range: Record<"start" | "end", Position>; readonly message: string }[]>;
  doComplete(uri: string, position: Position): Promise<{ readonly items: readonly { readonly label: string }[] }>;
}

let model = { uri: "", version: 0, getValue: () => "" };
const service = await startService();

/** Each mark as `LINE: MESSAGE`. */
export async function marksIn(path: string, files: Readonly<Record<string, string>>): Promise<readonly string[]> {
  if (isTemplate(path) || !/\.ya?ml$/.test(path)) return [];
  const text = files[path]!;
  const offsetOf = ({ line, character }: Position) =>
    text.split("\n", line).reduce((sum, { length }) => sum + length + 1, character);
  return (await service.doValidation(open(path, text)))
    .filter(
      ({ message, range: { start, end } }) =>
        !isFalseAlarm(message, text.slice(offsetOf(start), offsetOf(end)), isPatch(path, files)),
    )
    .map(({ range, message }) => `${range.start.line + 1}: ${message}`);
}

export async function suggestionsAfter(text: string): Promise<readonly string[]> {
  const lines = text.split("\n");
  const end = { line: lines.length - 1, character: lines.at(-1)!.length };
  return (await service.doComplete(open("new.yaml", text), end)).items.map(({ label }) => label);
}

function open(path: string, text: string): string {
  model = { uri: `file:///editor-1/${path}`, version: model.version + 1, getValue: () => text };
  return model.uri;
}

/** The worker hands its service to a module that needs a browser, so that module is replaced by one that keeps it. */
async function startService(): Promise<Service> {
  const keeper = "data:text/javascript,export let create; export function initialize(given) { create = given; }";
  const hooks = registerHooks({
    resolve: (name, context, next) => next(name === "monaco-worker-manager/worker" ? keeper : name, context),
  });
  await import("monaco-yaml/yaml.worker.js");
  hooks.deregister();
  const { create } = (await import(keeper)) as { create(context: object, settings: object): Service };
  return create({ getMirrorModels: () => [model] }, yamlSettings(makeEditorSchema(top)));
}
