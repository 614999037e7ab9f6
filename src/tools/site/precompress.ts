// Writes a Brotli file beside each of the large files that every learner loads. Doing so for all files would add a quarter to the package.
import { readdir, readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants } from "node:zlib";
import { writeAtomically } from "../../disk/files.ts";

const COMMON = /^(?:main|styles|studio|level|terminal|workbench-css|engine-core)\.[0-9a-f]{8}\.(?:js|css)$/;

/** The files are 12 % smaller than with gzip. Quality 11 takes twice as long for 14 %, and quality 9 gives 7 %. */
const QUALITY = 10;

/** The directory is a built site. */
export async function precompress(directory: string): Promise<void> {
  const paths = (await readdir(directory, { recursive: true })).filter((path) => COMMON.test(basename(path)));
  const options = { params: { [constants.BROTLI_PARAM_QUALITY]: QUALITY } };
  await Promise.all(
    paths.map(async (path) => {
      const file = join(directory, path);
      // `npm start` is serving the directory, and must not find half a file.
      writeAtomically(`${file}.br`, await promisify(brotliCompress)(await readFile(file), options));
    }),
  );
}
