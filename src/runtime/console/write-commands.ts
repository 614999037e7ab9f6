import type { World } from "@workbook/engine";
import { HOME } from "@workbook/labs";

/** Returns a shell command that writes a file with a here-document. */
export function writeFileCommand(path: string, text: string): string {
  const end = text === "" || text.endsWith("\n") ? "" : "\n";
  return `cat > ${path} <<'END OF FILE'\n${text}${end}END OF FILE`;
}

/** Whether a line ends as those of `writeFileCommand` do, which stand for an editor in the history. */
export function isWriteFileCommand(line: string): boolean {
  return line.endsWith("\nEND OF FILE");
}

/**
 * Returns commands that reproduce the page's file edits since the last command, so that grading sees the same files.
 * Returns none inside an ssh or container session, which cannot reach those files. The edits then wait until it has
 * ended, and `remoteCount` says how many of the latest commands ran there.
 */
export function pendingWriteCommands({ inputs, shell }: World, remoteCount: number): readonly string[] {
  const texts = new Map<string, string>();
  let passed = 0;
  for (let link = inputs; link !== null && passed <= remoteCount; link = link.before) {
    const { input } = link;
    if (input.kind === "command") passed += 1;
    if (input.kind === "file" && input.text !== null && !texts.has(input.path)) texts.set(input.path, input.text);
  }
  const homeFiles = [...texts].filter(([path]) => path.startsWith(HOME));
  return shell?.inside === undefined
    ? homeFiles.map(([path, text]) => writeFileCommand(quote(path), text)).toReversed()
    : [];
}

function quote(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", String.raw`'\''`)}'`;
}
