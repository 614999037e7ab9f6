import { exec } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";

export interface CardsOptions {
  readonly rows: readonly { readonly label: string; readonly command: string }[];
  /** A card has the first tone whose pattern matches its line. */
  readonly tones?: Readonly<Record<string, string>>;
  /** The English columns that the figure's own script prints. `{name}` stands for any text. */
  readonly phrases?: readonly string[];
  /** In a translation, what is shown for each of the `phrases`. */
  readonly shown?: readonly string[];
}

export type Card = Readonly<Record<"title" | "note" | "tone", string>>;

export type CardsPicture = readonly (readonly Card[])[];

export const cardsReader: Reader<"cards", CardsPicture> = { read: cardsOf };

/** Columns are two or more spaces apart, as in kubectl's tables. The first is the title. */
function cardsOf({ execution: { world } }: RecordedRun, picture: Picture): PictureResult<CardsPicture> {
  const { rows, tones = {} } = picture as Picture & CardsOptions;
  const cardOf = (line: string): Card => {
    const [title = "", ...others] = line.trim().split(/ {2,}/);
    const [tone = "plain"] = Object.entries(tones).find(([, pattern]) => new RegExp(pattern).test(line)) ?? [];
    return { title, note: others.join(", "), tone };
  };
  const data = rows.map(({ command }) => (exec(world, command).stdout.match(/.+/g) ?? []).map(cardOf));
  return { data };
}
