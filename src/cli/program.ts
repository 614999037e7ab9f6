import { run } from "./main.ts";
import { runAsProcess } from "./process.ts";

/** `bin.mjs` awaits this, which the bundle cannot do at its top level. */
export const finished: Promise<boolean> = runAsProcess(run);
