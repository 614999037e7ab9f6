// What a node has, and how much of it a restricted process sees.
import { exec } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { textOption } from "../../reading/options.ts";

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
    /** Prints what the process has instead, on its side of the wall. */
    readonly own?: string;
  }[];
}

export type SightPicture = readonly {
  readonly things: readonly string[];
  readonly isSeen: boolean;
  readonly own: string | undefined;
}[];

export const sightReader: Reader<"sight", SightPicture> = { read: sightOf };

function sightOf({ execution: { world } }: RecordedRun, picture: Picture): PictureResult<SightPicture> {
  const linesOf = (command: string): readonly string[] =>
    exec(world, `ssh ${textOption(picture, "node")} ${command}`).stdout.match(/.+/g) ?? [];
  const within = textOption(picture, "within");
  const data = (picture as Picture & SightOptions).rows.map(({ command, own }) => {
    const things = [...linesOf(command)];
    const seen = linesOf(`${within} ${command}`);
    const isSeen = things.every((thing) => seen.includes(thing));
    return { things, isSeen, own: isSeen || own === undefined ? undefined : linesOf(`${within} ${own}`)[0] };
  });
  return { data, reveal: 0.9 };
}
