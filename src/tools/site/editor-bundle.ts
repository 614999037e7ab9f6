// Bundles Monaco apart from the pages, so that it is built, shipped and cached once for all languages.
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { type Plugin, rolldown } from "rolldown";
import { makeEditorSchema } from "./editor-schema.ts";

const ROOT = join(import.meta.dirname, "../../..");
const GENERATED = "@generated/workbook/default/";

export interface EditorBundle {
  /** The path of the module `src/workbench/editor/monaco.ts` within the site. */
  readonly address: string;
  /** The module and its workers, by their paths. */
  readonly scripts: ReadonlyMap<string, string>;
}

export async function bundleEditor(): Promise<EditorBundle> {
  const [editor, yaml] = await Promise.all([bundleModule("editor.worker", {}), bundleModule("yaml.worker", {})]);
  const workers = { editor: editor.name, yaml: yaml.name };
  const main = await bundleModule("monaco", {
    "editor-schema.json": makeEditorSchema(ROOT),
    "editor-workers.json": workers,
  });
  return {
    address: `assets/js/${main.name}`,
    scripts: new Map([main, editor, yaml].map(({ name, code }) => [`assets/js/${name}`, code])),
  };
}

/** `data` has the values that the module imports from `@generated`. */
async function bundleModule(
  module: string,
  data: Readonly<Record<string, unknown>>,
): Promise<Record<"name" | "code", string>> {
  const plugin: Plugin = {
    name: "editor",
    resolveId: { filter: { id: /^@generated\// }, handler: (id) => `\0${id.slice(GENERATED.length)}` },
    load: {
      filter: { id: /^\0editor-|\.css$/ },
      handler: (id) => ({
        code: id.endsWith(".css") ? styleModule(id) : dataModule(data[id.slice(1)]),
        moduleType: "js",
      }),
    },
  };
  const input = `src/workbench/editor/${module}.ts`;
  const build = await rolldown({
    cwd: ROOT,
    input,
    platform: "browser",
    plugins: [plugin],
    checks: { bundlerTimings: false },
    resolve: { alias: aliases() },
  });
  const { output } = await build.generate({ format: "esm", minify: true, codeSplitting: false, comments: false });
  await build.close();
  const { code } = output[0];
  return { name: `${module}.${hash("sha256", code).slice(0, 8)}.js`, code };
}

/** monaco-worker-manager 2.0.1 and monaco-vim 0.4.4 import paths that monaco-editor 0.56 took out of its exports. */
function aliases(): Record<string, string> {
  const { resolve } = createRequire(import.meta.url);
  return {
    "monaco-editor/esm/vs": dirname(resolve("monaco-editor/editor")),
    // Its entry point for browsers would bring a second copy of Monaco.
    "monaco-vim": join(dirname(resolve("monaco-vim/package.json")), "dist/index.mjs"),
  };
}

function dataModule(value: unknown): string {
  return `export default JSON.parse(${JSON.stringify(JSON.stringify(value))});`;
}

/** A module that adds the style sheet to the page, with its font inside. */
function styleModule(file: string): string {
  const font = (_: string, name: string): string =>
    `url(data:font/ttf;base64,${readFileSync(join(dirname(file), name), "base64")})`;
  const css = readFileSync(file, "utf8")
    .replace(/\/\*[^]*?\*\//g, "")
    .replace(/\s*\n\s*/g, " ")
    .replace(/url\((\.\/[\w-]+\.ttf)\)/g, font);
  return `document.head.append(Object.assign(document.createElement("style"), { textContent: ${JSON.stringify(css)} }));`;
}
