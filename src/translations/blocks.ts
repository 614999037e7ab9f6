// The units in the fenced blocks and components of a page.
import { type Fields, translateData, writeYaml } from "./data.ts";
import { hasWords, type Translate } from "./unit.ts";

export const BLOCK: RegExp = /^(`{3,})[^`\n]*\n[^]*?^\1$|^<(?:[A-Z]\w*|a)\s[^]*?\/>$/gm;

const FIELDS: Readonly<Record<string, Fields>> = {
  figure: {
    only: [
      "(caption|alt|unit)",
      "lanes.*",
      "(boxes|groups|arrows|messages|rows).*.(label|note|step)",
      "rows.*.(spans|marks|fields).*.(label|note|step)",
    ],
  },
  explorable: {
    only: [
      "(title|caption|alt)",
      "controls.*.(label|format|add)",
      "controls.*.options.*.(label|set.cause)",
      "(buttons|readouts).*.(label|value)",
      "clicks.*.*.label",
      "pictures.*.(label|note)",
      "pictures.*.*.(label|note)",
      "pictures.*.*.*.*.*.(label|note)",
      "pictures.*.*.*.(label|note)",
      "pictures.*.phrases.*",
      "results.*.text",
    ],
    into: { phrases: "shown" },
  },
};

const TEXT_PROPERTY = /(?<=\s)(caption|alt|title|label)="([^"]*)"/g;

/** The language of a fenced block, or the name of a component. */
export function kindOf(block: string): string {
  return /^[`<]+(\w*)/.exec(block)?.[1] ?? "";
}

/** Tells a translator which block a placeholder replaces. */
export function summaryOf(block: string): string {
  const kind = kindOf(block);
  const detail = /^.*\b(?:title|id)="([^"]*)"/.exec(block)?.[1] ?? (kind === "sh" ? block.split("\n")[1] : "");
  return `${kind} ${detail?.slice(0, 60) ?? ""}`.trim();
}

export function translateBlock(block: string, translate: Translate, read: (yaml: string) => unknown): string {
  if (block.startsWith("<"))
    return block.replace(TEXT_PROPERTY, (whole, key: string, english: string) => {
      const text = hasWords(english) ? translate({ key, english, format: "prose" }) : undefined;
      return text === undefined ? whole : `${key}="${text.replaceAll('"', "&quot;")}"`;
    });
  const kind = kindOf(block);
  if (!Object.hasOwn(FIELDS, kind)) return block;
  const start = block.indexOf("\n") + 1;
  const end = block.lastIndexOf("\n") + 1;
  const english = (read(block.slice(start, end)) ?? {}) as Sequence;
  const translated = withLanes(english, translateData(english, FIELDS[kind] ?? {}, translate) as Sequence);
  if (JSON.stringify(translated) === JSON.stringify(english)) return block;
  return block.slice(0, start) + writeYaml(translated) + block.slice(end);
}

interface Sequence {
  readonly lanes?: readonly string[];
  readonly messages?: readonly Readonly<Record<string, string>>[];
}

/** The messages of a sequence name their lanes by the displayed text. */
function withLanes({ lanes }: Sequence, translated: Sequence): Sequence {
  if (lanes === undefined) return translated;
  const renameLane = ([field, value]: readonly [string, string]): readonly [string, string] => [
    field,
    field === "from" || field === "to" ? (translated.lanes?.[lanes.indexOf(value)] ?? value) : value,
  ];
  const messages = (translated.messages ?? []).map((message) =>
    Object.fromEntries(Object.entries(message).map(renameLane)),
  );
  return { ...translated, messages };
}
