// Gives some lines of a code block a CSS class. Docusaurus does that for the line after a "magic comment", and leaves
// the comment out of what it shows and copies.
const LINE_CLASSES = ["folded-wait", "table-row"] as const;

export const magicComments: { className: string; line: string }[] = LINE_CLASSES.map((className) => ({
  className,
  line: className,
}));

export function markLines(code: string, indexes: readonly number[], className: (typeof LINE_CLASSES)[number]): string {
  return code
    .split("\n")
    .flatMap((line, index) => (indexes.includes(index) ? [`# ${className}`, line] : [line]))
    .join("\n");
}
