// Puts a slip in a YAML file into words, which the editor, the check and the command line share.
import { findYamlSlip, type YamlSlip } from "@workbook/engine";
import type { Lab, Submission } from "../model/lab.ts";
import { type Phrase, phrase } from "../model/phrase.ts";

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

export function slipIn(file: string, text: string): Slip | undefined {
  // A Helm template is not YAML until it is rendered.
  const isYaml = /\.ya?ml$/.test(file) && !/(?:^|\/)templates\//.test(file);
  const found = isYaml ? findYamlSlip(text) : undefined;
  return found && { file, fileLine: found.line, ...describe(found) };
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
