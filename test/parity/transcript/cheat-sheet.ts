/** A step of a file of command lines. */
export type SheetStep =
  | { readonly kind: "file"; readonly path: string; readonly text: string }
  | { readonly kind: "setup"; readonly line: string }
  | { readonly kind: "line"; readonly line: string };

/**
 * Reads `$ line` (run and compared), `# setup: line` (run only), and files between `--- file PATH` and `--- end`; other lines that begin with # are for the
 * reader.
 */
export function stepsIn(text: string): readonly SheetStep[] {
  const steps: SheetStep[] = [];
  const lines = text.split("\n");
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? "";
    if (line.startsWith("--- file ")) {
      const end = lines.indexOf("--- end", index);
      if (end < 0) throw new Error(`${line}: no "--- end" follows`);
      steps.push({
        kind: "file",
        path: line.slice("--- file ".length),
        text: `${lines.slice(index + 1, end).join("\n")}\n`,
      });
      index = end;
    } else if (line.startsWith("# setup: ")) steps.push({ kind: "setup", line: line.slice("# setup: ".length) });
    else if (line.startsWith("$ ")) steps.push({ kind: "line", line: line.slice(2) });
    else if (line !== "" && !line.startsWith("#"))
      throw new Error(`line ${index + 1} is none of $, # and ---: ${line}`);
  }
  return steps;
}
