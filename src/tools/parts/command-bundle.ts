import { join } from "node:path";
import { build, type Plugin, type RolldownOutput } from "rolldown";
import { commandLabParts, labFilesPlugin } from "../../lab-files/bundled.ts";
import { ROOT } from "../../lab-files/chapters.ts";
import { partsPlugin } from "./parts-plugin.ts";
import { readRegistry, type Registry } from "./registry.ts";

/**
 * Bundles the command line. Like the page's worker, it loads each chapter and each part of the engine on first use.
 * It is CommonJS, because `warm-core.ts` caches the bytecode of a script.
 * The package adds its libraries as `input`.
 */
export function bundleCommand(input: Readonly<Record<string, string>> = {}): Promise<RolldownOutput> {
  return build({
    cwd: ROOT,
    input: { main: "src/cli/program.ts", thread: "src/cli/threads/thread.ts", ...input },
    platform: "node",
    plugins: [partsPlugin(engineParts(), new Map(commandLabParts())), labFilesPlugin, partLoader],
    checks: { bundlerTimings: false },
    write: false,
    output: {
      format: "cjs",
      strict: true,
      exports: "named",
      entryFileNames: "[name].cjs",
      chunkFileNames: "[name]-[hash].cjs",
      // A group includes its dependencies. The first one starts a thread, which loads the core at the same time as the main thread.
      codeSplitting: {
        groups: [
          { name: "launch", test: (id) => id === join(ROOT, "src/cli/main.ts") },
          { name: "core", test: (id) => CORE.includes(id) },
        ],
      },
      // Node.js reads ASCII faster than other UTF-8.
      minify: { compress: false, mangle: false, codegen: { asciiOnly: true, removeWhitespace: false } },
      comments: false,
    },
  });
}

const CORE = ["labs/grading/grade.ts", "labs/format/build-chapter.ts"].map((path) => join(ROOT, path));

function engineParts(): Registry {
  return readRegistry()
    .map(([name, { modules }]) => [name, { modules: modules.filter((path) => path.startsWith("engine/")) }] as const)
    .filter(([, { modules }]) => modules.length > 0);
}

/** Replaces the worker's loader. It reads the list of files at the start, so a running program keeps its own parts after a rebuild. */
const partLoader: Plugin = {
  name: "part-loader",
  load: {
    filter: { id: /src\/runtime\/simulation\/parts\.ts$/ },
    handler: () => `import { createRequire } from "node:module";
const read = createRequire(import.meta.url), files = read("./parts.json"), loaded = {};
export const loadPart = (name) => (loaded[name] ??= read("./" + files[name]));
export const hasLoadFailed = () => false;
export const catchLoadFailure = (action) => void action();`,
  },
  generateBundle(_, bundle) {
    const entries = Object.values(bundle).filter(
      (file) => file.type === "chunk" && (file.isEntry || file.name === "core"),
    );
    const files = Object.fromEntries(entries.map(({ name, fileName }) => [name, fileName]));
    this.emitFile({ type: "asset", fileName: "parts.json", source: JSON.stringify(files) });
  },
};
