// Warns in the page before the learner's work becomes too large for `workbook grade` to accept.
import { FILE_BYTES_MAX, type Submission } from "@workbook/labs";
import {
  COMMANDS_MAX,
  countCommands,
  DOCUMENTS_MAX,
  SCRIPT_BYTES_MAX,
} from "../../../../runtime/protocol/submission-limits.ts";
import { scoreText } from "../../text/score.ts";

/** The share of a limit from which the page warns. */
const WARNING_SHARE = 0.8;

interface Usage {
  /** The number of commands, their size in bytes, the size of one `file`, or its number of YAML documents. */
  readonly kind: "commands" | "script" | "bytes" | "documents";
  readonly file?: string;
  readonly used: number;
  readonly max: number;
}

/** A sentence if the work is close to one of the limits of `workbook grade`, or beyond it. */
export function findLimitWarning({ files, commands }: Submission): string | undefined {
  const usages: readonly Usage[] = [
    { kind: "commands", used: countCommands(commands), max: COMMANDS_MAX },
    { kind: "script", used: countBytes(`${commands.join("\n")}\n`), max: SCRIPT_BYTES_MAX },
    ...Object.entries(files).flatMap(([file, text]): readonly Usage[] => [
      { kind: "bytes", file, used: countBytes(text), max: FILE_BYTES_MAX },
      { kind: "documents", file, used: text.match(/^---/gm)?.length ?? 0, max: DOCUMENTS_MAX },
    ]),
  ];
  const near = usages.find(({ used, max }) => used >= max * WARNING_SHARE);
  if (near === undefined) return undefined;
  const { kind, file = "", used, max } = near;
  return scoreText[`limit.${kind}`]({ file, used: used.toLocaleString("en"), max: max.toLocaleString("en") });
}

function countBytes(text: string): number {
  return new TextEncoder().encode(text).length;
}
