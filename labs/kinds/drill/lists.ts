// Cuts a `kind: List`, as `kubectl get` writes it in YAML or JSON, into its items.

export interface SplitList {
  /** The document without the items. */
  readonly rest: string;
  /** Each is a document. `offset` is the number of lines before it. */
  readonly items: readonly { readonly text: string; readonly offset: number }[];
}

export function splitList(document: string): SplitList | undefined {
  if (!/\bkind"? ?: *["']?\w*List\b/.test(document)) return undefined;
  return /^(?:---)?\s*\{/.test(document) ? splitJson(document) : splitYaml(document);
}

function splitYaml(document: string): SplitList | undefined {
  const lines = document.split("\n");
  const start = lines.findIndex((line) => /^items: *(?:#.*)?$/.test(line)) + 1;
  const isBlank = (line: string): boolean => /^ *(?:#|$)/.test(line);
  const dash = /^ *-(?= |$)/.exec(lines.find((line, index) => index >= start && !isBlank(line)) ?? "")?.[0];
  if (start === 0 || dash === undefined) return undefined;
  const isItem = (line: string): boolean => line === dash || line.startsWith(`${dash} `);
  const after = lines.findIndex((line, index) => index >= start && /^[\w"'.]/.test(line));
  const end = after === -1 ? lines.length : after;
  const starts = lines.flatMap((line, index) => (index >= start && index < end && isItem(line) ? index : []));
  const indent = new RegExp(`^ {${dash.length + 1}}`);
  const items = starts.map((offset, index) => {
    const [first = "", ...others] = lines.slice(offset, starts[index + 1] ?? end);
    const own = [" ".repeat(dash.length) + first.slice(dash.length), ...others];
    return { text: `${own.map((line) => line.replace(indent, "")).join("\n")}\n`, offset };
  });
  return { rest: [...lines.slice(0, start), ...lines.slice(end)].join("\n"), items };
}

function splitJson(document: string): SplitList | undefined {
  const items: { readonly text: string; readonly offset: number }[] = [];
  const item = { at: 0, offset: 0 };
  let [depth, offset, listAt, key] = [0, 0, -1, ""];
  for (const { 0: token, index } of document.matchAll(/"[^"\\\n]*(?:\\.[^"\\\n]*)*"|[[\]{}\n]/g)) {
    if (token === "\n") offset += 1;
    else if (token.startsWith('"')) key = token;
    else if (token === "{" || token === "[") {
      depth += 1;
      if (depth === 2 && token === "[" && key === '"items"') listAt = index;
      if (depth === 3) Object.assign(item, { at: index, offset });
    } else {
      depth -= 1;
      if (listAt === -1) continue;
      if (depth === 2) items.push({ text: document.slice(item.at, index + 1), offset: item.offset });
      if (depth === 1) return { rest: document.slice(0, listAt + 1) + document.slice(index), items };
    }
  }
  return undefined;
}
