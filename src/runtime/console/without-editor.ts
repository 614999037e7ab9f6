import { applyMergePatch, createMergePatch, editorOf, parseYaml, type World } from "@workbook/engine";
import type { OpenEditor } from "../protocol/session.ts";
import { writeFileCommand } from "./write-commands.ts";
import { isRecord } from "../protocol/record.ts";

type Fields = Readonly<Record<string, unknown>>;

/** The end of a line that opens a file in an editor. */
const FILE_EDITOR = /(?:sudo )?\b(?:vi|vim|nano) +(\S+)\s*$/;

/**
 * Rewrites a command that opened an editor as a non-interactive one, which writes the file or patches the object. An
 * edit that has no such form, such as one of several objects, stays as typed.
 */
export function withoutEditor({ line, text: shown, first: text = shown }: OpenEditor, saved: string): string {
  if (saved === text) return "true";
  const file = FILE_EDITOR.exec(line);
  if (file !== null) return line.slice(0, file.index) + writeFileCommand(file[1] ?? "", saved);
  const from = parseObject(text);
  const to = parseObject(saved);
  if (from === undefined || to === undefined) return line;
  const patch = JSON.stringify(createMergePatch(from, to)).replaceAll("'", String.raw`'\''`);
  return `${line.replace(/\bedit\b/, "patch")} --type=merge -p '${patch}'`;
}

/**
 * Returns the text that kubectl reopens after rejecting an edit, or undefined if the edit is valid or changes nothing.
 */
export function reopenIfRejected(world: World, editing: OpenEditor | undefined, saved: string): OpenEditor | undefined {
  if (editing === undefined || saved === editing.text) return undefined;
  const opened = editorOf(world, editing.line, rebaseEdit(world, editing, saved));
  if (opened === undefined) return undefined;
  const header = /^(#.*\n)*/.exec(opened.text)?.[0] ?? "";
  const body = saved.replace(/^(#.*\n)*/, "");
  return { ...editing, text: header + body, first: editing.first ?? editing.text };
}

/** Reapplies an edit from `kubectl edit` to the object's current version. */
export function rebaseEdit(world: World, editing: OpenEditor, saved: string): string {
  const latest = /\bedit\b/.test(editing.line) ? editorOf(world, editing.line) : undefined;
  return latest === undefined ? saved : mergeEdit(latest.text, editing, saved);
}

/**
 * Applies only the learner's diff, as kubectl does, so that changes in the cluster since the editor opened are
 * preserved.
 */
function mergeEdit(latest: string, { text: shown, first: text = shown }: OpenEditor, saved: string): string {
  if (latest === text) return saved;
  if (saved === text) return latest;
  const from = parseObject(text);
  const to = parseObject(saved);
  const current = parseObject(latest);
  if (from === undefined || to === undefined || current === undefined) return saved;
  return JSON.stringify(applyMergePatch(current, createMergePatch(from, to)));
}

function parseObject(text: string): Fields | undefined {
  const parsed = parseYaml(text);
  const value = parsed.kind === "documents" ? parsed.documents[0]?.value : undefined;
  return isRecord(value) && value["kind"] !== "List" ? value : undefined;
}
