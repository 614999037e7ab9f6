/**
 * For the page's terminal, `workbook shell` and `commands.sh` alike: whether a shell would run this, or ask for more: an open quote, a backslash at the
 * end, a here-document without its end, a loop or a condition that is not closed.
 */
export function isComplete(text: string): boolean {
  const code = withoutComments(text);
  const document = /(?<!<)<<(?!<)-?\s*(['"]?)(\w+)\1/.exec(code.replaceAll(/\(\(.*?\)\)/g, ""));
  if (document !== null)
    return text
      .split("\n")
      .slice(1)
      .some((line) => line.trim() === document[2]);
  return !/(^|[^\\])(\\\\)*\\$/.test(code) && !hasOpenQuote(code) && !hasOpenBlock(code);
}

/** A comment starts at a `#` that begins a word outside quotes. Source: POSIX.1-2024, 2.3. */
function withoutComments(text: string): string {
  return text.replaceAll(/\\[^]|'[^']*'?|"(?:\\[^]|[^"\\])*"?|(?<![^\s;&|(])#.*/g, (part) =>
    part.startsWith("#") ? "" : part,
  );
}

/** Reserved words count where a command may begin. Source: POSIX.1-2024, 2.4. */
function hasOpenBlock(text: string): boolean {
  const bare = text.replaceAll(/'[^']*'|"(?:\\.|[^"\\])*"|(?<!\S)#.*/g, "word");
  const words = bare.matchAll(
    /(?:^|[;&|\n()]|\b(?:do|then|else|elif|if|while|until)\b)\s*(if|for|while|until|case|\{|fi|done|esac|\})(?!\S*\w)/g,
  );
  let open = 0;
  for (const [, word = ""] of words) open += ["fi", "done", "esac", "}"].includes(word) ? -1 : 1;
  return open > 0;
}

function hasOpenQuote(text: string): boolean {
  let open = "";
  for (let index = 0; index < text.length; index++) {
    const character = text[index] ?? "";
    if (character === "\\" && open !== "'") index++;
    else if (open === character) open = "";
    else if (open === "" && (character === "'" || character === '"')) open = character;
  }
  return open !== "";
}
