// After Go 1.26 encoding/csv, one record: a flag that takes a list reads it so. Source: github.com/spf13/pflag v1.0 string_slice.go.

/** The fields of a line, or why it is none. Fields in double quotes may hold commas. */
export function readRecord(line: string): readonly string[] | { readonly problem: string } {
  const fields: string[] = [];
  let at = 0;
  for (;;) {
    const isQuoted = line[at] === '"';
    const field = (isQuoted ? /"((?:[^"]|"")*)(?:"|$)/y : /[^,\n]*/y).exec(line.slice(at));
    const [whole = "", inner = whole] = field ?? [];
    const bare = isQuoted ? -1 : whole.indexOf('"');
    if (bare >= 0) return wrong(at + bare, 'bare " in non-quoted-field');
    at += whole.length;
    const isOpen = isQuoted && !isClosed(whole);
    if (isOpen || (isQuoted && at < line.length && line[at] !== "," && line[at] !== "\n"))
      return wrong(isOpen ? at : at - 1, 'extraneous or missing " in quoted-field');
    fields.push(inner.replaceAll('""', '"'));
    if (line[at] !== ",") return fields;
    at++;
  }
}

function isClosed(quoted: string): boolean {
  const ending = /"*$/.exec(quoted.slice(1))?.[0].length ?? 0;
  return ending % 2 === 1;
}

function wrong(at: number, what: string): { readonly problem: string } {
  return { problem: `parse error on line 1, column ${at + 1}: ${what}` };
}
