// Runs a chapter's blocks from top to bottom in one cluster, as a reader would who types everything.
import { type Block, blocksOf, stepOf } from "../../src/tools/site-data/chapter-blocks.ts";
import { drawView, viewTagsOf } from "../../src/tools/site-data/chapter-views.ts";
import { openChapter, type ChapterState, takeStep } from "../../src/features/book/worker/read-along.ts";

export interface Run {
  readonly problems: readonly string[];
  /** Each block of commands with what it printed. */
  readonly transcripts: readonly { readonly block: Block; readonly printed: string }[];
  /** Each block of output that differs from what was printed, with the text that it should have. */
  readonly corrections: readonly { readonly block: Block; readonly text: string }[];
}

export function runChapter(id: string, text: string): Run {
  const problems: string[] = [];
  const transcripts: Run["transcripts"][number][] = [];
  const corrections: Run["corrections"][number][] = [];
  let stand = openChapter(id);
  const stands = [stand];
  for (const block of blocksOf(text).filter(({ language }) => language !== "figure" && language !== "explorable")) {
    const step = stepOf(block);
    if (step !== undefined) stands.push((stand = takeStep(stand, step)));
    if (step?.kind === "commands") {
      transcripts.push({
        block,
        printed: stand.printed.map(({ line, terminal }) => `$ ${line}\n${terminal}`).join(""),
      });
      problems.push(...failuresOf(block, stand).map((failure) => `line ${block.line}: ${failure}`));
    } else if (step === undefined && !isLocal(block) && !isRecorded(block)) {
      const printed = outputFor(block, stand);
      if (matches(tidied(block.text), printed)) continue;
      problems.push(`line ${block.line}: the book shows\n${tidied(block.text)}\nbut the cluster printed\n${printed}`);
      if (!/^\s*…$/m.test(block.text)) corrections.push({ block, text: printed });
    }
  }
  for (const tag of viewTagsOf(text)) {
    const { problem } = drawView(tag, stands[tag.steps] ?? stand);
    if (problem !== undefined) problems.push(`line ${tag.line}: ${problem}`);
  }
  return { problems, transcripts, corrections };
}

/** Whether a block has commands for the reader's own computer. */
export function isLocal({ language, meta }: Block): boolean {
  return language === "bash" && meta.trim() === "local";
}

/** Whether a block shows what such commands printed on real nodes. */
export function isRecorded({ language, meta }: Block): boolean {
  return language === "text" && meta.trim() === "recorded";
}

function failuresOf({ meta }: Block, { printed }: ChapterState): readonly string[] {
  const failed = printed.filter(({ exitCode }) => exitCode !== 0);
  if (/\bfails\b/.test(meta))
    return failed.length > 0 ? [] : ["the block is marked `fails`, but every command succeeded"];
  return failed.map(({ line, exitCode, stderr }) => `${line}: exit ${exitCode}: ${stderr}`);
}

/** What the last command printed, or with `all` what the whole block of commands printed. */
function outputFor({ meta }: Block, { printed }: ChapterState): string {
  const shown = /\ball\b/.test(meta) ? printed : printed.slice(-1);
  return tidied(shown.map(({ terminal }) => terminal.replace(/(?<=.)$/, "\n")).join(""));
}

export function tidied(text: string): string {
  return text.replace(/[ \t\r]+$/gm, "").replace(/^\n+|\n+$/g, "");
}

/** A line with only `…` represents any number of omitted lines. */
export function matches(shown: string, printed: string): boolean {
  const literal = (line: string): string => `${line.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")}\n`;
  const pattern = shown.split("\n").map((line) => (line.trim() === "…" ? "(?:.*\n)*?" : literal(line)));
  return new RegExp(`^${pattern.join("")}$`).test(`${printed}\n`);
}
