// The limits on a reader's own files, in the page and on the command line. They apply to the unpacked size.

export const MIB: number = 1024 * 1024;

/** How many files and directories one import may have. */
export const ENTRIES_MAX = 20_000;

export const FILE_MIB_MAX = 16;
export const TOTAL_MIB_MAX = 64;

/** How many directories may be inside each other. */
export const DEPTH_MAX = 64;

/** How many files and directories are looked through for those that matter. */
export const LISTED_MAX = 200_000;

/** How much of a file is read to decide whether it matters. */
export const HEAD_BYTES = 8192;

/** How many entries a zip file may have, including those that are skipped. */
export const ZIP_ENTRIES_MAX = 200_000;
