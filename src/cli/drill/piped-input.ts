// Reads the manifests that `workbook drill -` is given.
import { readSync } from "node:fs";
import { contentOf } from "../../own-files/content.ts";
import { FILE_MIB_MAX, MIB } from "../../own-files/limits.ts";
import { InvalidInput } from "../invalid.ts";
import { readOrThrow } from "../submission/file-tree.ts";
import { ownFilesText } from "../text.ts";

/** The name of standard input in reports. */
export const STDIN = "<stdin>";

export function readPiped(descriptor: number): string {
  const bytes = Buffer.alloc(FILE_MIB_MAX * MIB + 1);
  let length = 0;
  while (length < bytes.length) {
    const count = readOrThrow(STDIN, readMore.bind(undefined, descriptor, bytes.subarray(length)));
    if (count === 0) return contentOf("piped.yaml", bytes.subarray(0, length));
    length += count;
  }
  throw new InvalidInput(ownFilesText.fileTooLarge({ max: FILE_MIB_MAX }), { file: STDIN });
}

const RETRY_MILLIS = 20;

/** A pipe may be non-blocking, and on Windows its end is an error. */
function readMore(descriptor: number, into: Uint8Array): number {
  for (;;) {
    try {
      return readSync(descriptor, into);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === "EOF") return 0;
      if (code !== "EAGAIN") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MILLIS);
    }
  }
}
