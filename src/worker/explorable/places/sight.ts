// What a node has, and how much of it a restricted process sees.
import { exec } from "@workbook/engine";
import type { Picture } from "../../../session/explorable.ts";
import { type PictureResult, type RecordedRun, textOption } from "../picture-source.ts";

export interface SightOptions {
  readonly node: string;
  readonly rows: readonly {
    readonly label: string;
    /** The name of the wall, and the switch that raises it. */
    readonly note?: string;
    readonly control?: string;
    readonly icon: "process" | "port" | "memory";
    /** Prints one thing on each line. */
    readonly command: string;
  }[];
}

export type SightPicture = readonly { readonly things: readonly string[]; readonly isSeen: boolean }[];

export function sightOf({ execution: { world } }: RecordedRun, picture: Picture): PictureResult<SightPicture> {
  const linesOf = (command: string): readonly string[] =>
    exec(world, `ssh ${textOption(picture, "node")} ${command}`).stdout.match(/.+/g) ?? [];
  const data = (picture as Picture & SightOptions).rows.map(({ command }) => {
    const things = [...linesOf(command)];
    const seen = linesOf(`${textOption(picture, "within")} ${command}`);
    return { things, isSeen: things.every((thing) => seen.includes(thing)) };
  });
  return { data, facts: {}, reveal: 0.9 };
}
