import { hash } from "node:crypto";
import { basename, join } from "node:path";
import { build, type OutputChunk } from "rolldown";
import { allManuals } from "../../cli/kubectl/manuals.ts";
import { labParts, workerLabsPlugin } from "../../lab-files/bundled.ts";
import { ROOT } from "../../lab-files/chapters.ts";
import { type Chunks, fileOf } from "../../runtime/protocol/worker-chunks.ts";
import { partsPlugin } from "../parts/parts-plugin.ts";
import { readRegistry } from "../parts/registry.ts";

export interface WorkerBundle {
  /** The script that the page starts as a worker. */
  readonly loader: string;
  readonly chunks: Chunks;
  /** The code of the loader and of each chunk, by file name. */
  readonly scripts: ReadonlyMap<string, string>;
}

/** Builds the page's worker. Chunks refer to each other by name, and only the loader has their hashes, so a change to one does not rename the others. */
export async function bundleWorker(): Promise<WorkerBundle> {
  const scripts = new Map<string, string>();
  const chunks: Record<string, Chunks[string]> = {};
  for (const { fileName: name, code, imports } of await bundleChunks()) {
    chunks[name] = { hash: hashOf(code), imports };
    scripts.set(fileOf(name, hashOf(code)), code);
  }
  const loaderCode = await bundleLoader(chunks);
  const loader = fileOf("loader", hashOf(loaderCode));
  scripts.set(loader, loaderCode);
  return { loader, chunks, scripts };
}

async function bundleChunks(): Promise<readonly OutputChunk[]> {
  const main = join(ROOT, "src/worker/main.ts");
  const manuals = allManuals(ROOT).map(
    ([path, text]) => [basename(path, ".json"), `export default ${JSON.stringify(text)};`] as const,
  );
  const { output } = await build({
    cwd: ROOT,
    input: { core: main },
    platform: "browser",
    plugins: [partsPlugin(readRegistry(), new Map([...labParts(), ...manuals])), workerLabsPlugin],
    write: false,
    checks: { bundlerTimings: false },
    output: {
      // A worker can load CommonJS synchronously, which it cannot do with an ES module.
      format: "cjs",
      strict: true,
      exports: "named",
      entryFileNames: "[name]",
      chunkFileNames: "[name]",
      postBanner: "defineChunk((require, exports) => {",
      postFooter: "});",
      // A group includes its dependencies.
      codeSplitting: { groups: [{ name: "core", test: (id) => id === main }] },
      minify: true,
      // Short names would change in every chunk whenever the core gets another export.
      minifyInternalExports: false,
      comments: false,
    },
  });
  return output.filter((file) => file.type === "chunk");
}

async function bundleLoader(chunks: Chunks): Promise<string> {
  const hashes = Object.fromEntries(Object.entries(chunks).map(([name, chunk]) => [name, chunk.hash]));
  const { output } = await build({
    cwd: ROOT,
    input: "src/worker/loader.ts",
    transform: { define: { CHUNK_HASHES: JSON.stringify(hashes) } },
    write: false,
    output: { format: "iife", minify: true },
  });
  return output[0].code;
}

function hashOf(code: string): string {
  return hash("sha256", code).slice(0, 8);
}
