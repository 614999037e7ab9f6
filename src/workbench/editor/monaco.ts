import schema from "@generated/workbook/default/editor-schema.json";
import workers from "@generated/workbook/default/editor-workers.json";
import * as monaco from "monaco-editor/editor";
import { createWebWorker } from "monaco-editor/internal/common/workers";
import "monaco-editor/languages/definitions/typescript/register";
import "monaco-editor/languages/definitions/yaml/register";
import "monaco-editor/editor/contrib/bracketMatching/browser/bracketMatching";
import "monaco-editor/editor/contrib/clipboard/browser/clipboard";
import "monaco-editor/editor/contrib/comment/browser/comment";
import "monaco-editor/editor/contrib/find/browser/findController";
import "monaco-editor/editor/contrib/folding/browser/folding";
import "monaco-editor/editor/contrib/gotoError/browser/gotoError";
import "monaco-editor/editor/contrib/hover/browser/hoverContribution";
import "monaco-editor/editor/contrib/indentation/browser/indentation";
import "monaco-editor/editor/contrib/linesOperations/browser/linesOperations";
import "monaco-editor/editor/contrib/snippet/browser/snippetController2";
// The package's own features/suggest/register leaves the controller out.
import "monaco-editor/editor/contrib/suggest/browser/suggestController";
import "monaco-editor/editor/contrib/unicodeHighlighter/browser/unicodeHighlighter";
import "monaco-editor/editor/contrib/wordOperations/browser/wordOperations";
import * as vim from "monaco-vim";
import { configureMonacoYaml } from "monaco-yaml";
import { yamlSettings } from "./yaml-settings.ts";

export type Monaco = typeof monaco;

export const initVimMode: typeof vim.initVimMode = vim.initVimMode;
export const VimMode: typeof vim.VimMode = vim.VimMode;

/** The editor with what it knows of Kubernetes. The page gets this module only through `load-monaco.ts`. */
export async function prepareMonaco(): Promise<Monaco> {
  globalThis.MonacoEnvironment = { getWorker: (_, label) => workerFor(label) };
  // monaco-yaml 5.5.1 calls createWebWorker as it was before monaco-editor 0.53 (monaco-yaml issue 272).
  const withWorkers = { ...monaco, editor: { ...monaco.editor, createWebWorker } } as unknown as Parameters<
    typeof configureMonacoYaml
  >[0];
  configureMonacoYaml(withWorkers, yamlSettings(schema as object));
  defineThemes();
  // Loads the grammar, so that the text keeps its colors when Monaco replaces the text area.
  await monaco.editor.colorize("", "yaml", {});
  return monaco;
}

function workerFor(label: string): Worker {
  const name = label === "yaml" ? "yaml" : "editor";
  return new Worker(new URL((workers as Record<typeof name, string>)[name], import.meta.url), { type: "module", name });
}

/** The colors of code on the page (src/css/code-theme.ts), which are checked for contrast. */
function defineThemes(): void {
  monaco.editor.defineTheme("workbook-light", {
    base: "vs",
    inherit: true,
    rules: [
      { token: "type", foreground: "2d43c0" },
      { token: "string", foreground: "1b6b3a" },
      { token: "number", foreground: "5b3f95" },
      { token: "comment", foreground: "5a616e" },
    ],
    colors: {
      "editor.background": "#ffffff",
      "editorLineNumber.foreground": "#5a616e",
      "editorLineNumber.activeForeground": "#1e2430",
    },
  });
  monaco.editor.defineTheme("workbook-dark", {
    base: "vs-dark",
    inherit: true,
    rules: [
      { token: "type", foreground: "aab8ff" },
      { token: "string", foreground: "97d5a6" },
      { token: "number", foreground: "cfb6ff" },
      { token: "comment", foreground: "a6aab5" },
    ],
    colors: {
      "editor.background": "#1b1e25",
      "editorLineNumber.foreground": "#a6aab5",
      "editorLineNumber.activeForeground": "#e8e6df",
    },
  });
}
