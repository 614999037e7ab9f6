// Puts a slip in a YAML or JSON file into words, which the editor, the check and the command line share.
import { findYamlSlip, type YamlSlip } from "@workbook/engine";
import type { Lab, Submission } from "../model/lab.ts";
import { type Phrase, phrase } from "../model/phrase.ts";
import { findJsonSlip } from "./json-slip.ts";

export interface Slip {
  readonly file: string;
  readonly fileLine: number;
  readonly slip: Phrase;
  readonly repair: Phrase;
}

const SLIPS_MAX = 3;

/** The slips in the learner's own files. One in an untouched starter may be what the task asks the learner to find. */
export function slipsOf(lab: Lab, { files }: Submission): readonly Slip[] {
  const slips: Slip[] = [];
  for (const [file, text] of Object.entries(files)) {
    const isUntouched = lab.files.some((starter) => starter.path === file && starter.text === text);
    const slip = isUntouched || slips.length === SLIPS_MAX ? undefined : slipIn(file, text);
    if (slip !== undefined) slips.push(slip);
  }
  return slips;
}

export function isJsonFile(file: string): boolean {
  return /\.(?:json|conflist)$/.test(file);
}

export function slipIn(file: string, text: string): Slip | undefined {
  // A Helm template is neither YAML nor JSON until it is rendered.
  if (/(?:^|\/)templates\//.test(file)) return undefined;
  if (isJsonFile(file)) return jsonSlipIn(file, text);
  const found = /\.ya?ml$/.test(file) ? findYamlSlip(text) : undefined;
  return found && { file, fileLine: found.line, ...describe(found) };
}

function jsonSlipIn(file: string, text: string): Slip | undefined {
  const found = findJsonSlip(text);
  if (found === undefined) return undefined;
  const { kind, ...facts } = found;
  const repair = phrase(kind === "character" ? "repair-syntax" : `repair-json-${kind}`);
  return { file, fileLine: facts.line, slip: phrase(`slip-json-${kind}`, facts), repair };
}

type Description = Pick<Slip, "slip" | "repair">;

function describe(found: YamlSlip): Description {
  if (found.kind === "indentation") return describeIndentation(found);
  const { kind, ...facts } = found;
  const id = found.kind === "level" && found.home === "" ? "top" : kind;
  return { slip: phrase(`slip-${id}`, facts), repair: phrase(`repair-${kind}`, facts) };
}

function describeIndentation(found: Extract<YamlSlip, { readonly kind: "indentation" }>): Description {
  const { name, line, lineCount, sibling, parent } = found;
  const count = Math.abs(found.spaces);
  const spaces = count === 1 ? phrase("one-space") : phrase("spaces", { count });
  const lines =
    lineCount === 1 ? phrase("one-line", { line }) : phrase("line-range", { line, last: line + lineCount - 1 });
  const direction = found.spaces > 0 ? "less" : "more";
  const repair = phrase(`repair-${direction}`, { spaces, lines });
  if (sibling !== undefined) return { slip: phrase(`slip-${direction}`, { name, line, spaces, sibling }), repair };
  if (parent === undefined) return { slip: phrase("slip-top", { name, line }), repair };
  return { slip: phrase(`slip-${direction}-under`, { name, line, spaces, parent }), repair };
}
