// How the tools start Node.js.
import { delimiter, dirname, join } from "node:path";
import { root } from "../run.ts";

/** The root package.json cannot have a `type`, so Node.js would warn about every module outside the other packages. */
export const NODE_FLAGS: readonly string[] = ["--disable-warning=MODULE_TYPELESS_PACKAGE_JSON"];

/** Variables that add the packages' programs and this Node.js to PATH, and enable the compile cache. */
export function nodeEnv(): Record<string, string> {
  // Node.js may share its directory with other programs, which must not hide those that PATH chooses.
  const directories = [join(root, "node_modules/.bin"), process.env["PATH"] ?? "", dirname(process.execPath)];
  const cache = process.env["NODE_COMPILE_CACHE"] ?? join(root, ".cache/node-compile-cache");
  return { PATH: directories.join(delimiter), NODE_COMPILE_CACHE: cache };
}
