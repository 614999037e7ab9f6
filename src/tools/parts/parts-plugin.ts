import { dirname, join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import type { Plugin } from "rolldown";
import { ROOT } from "../../lab-files/chapters.ts";
import type { Registry } from "./registry.ts";

const ENTRY = "\0part:";
const STUB = "\0stub:";

/**
 * Makes each part an entry point of the bundle. Code that imports one of a part's modules gets a stub, which loads the part on first use.
 *
 * @param generated the source of each part that is not in the registry
 */
export function partsPlugin(registry: Registry, generated: ReadonlyMap<string, string>): Plugin {
  const entries = new Map(generated);
  const partOfFile = new Map<string, string>();
  for (const [part, { modules }] of registry) {
    const files = modules.map((path) => join(ROOT, path));
    entries.set(part, files.map((file) => `export * from ${JSON.stringify(file)};`).join("\n"));
    for (const file of files) partOfFile.set(file, part);
  }
  return {
    name: "parts",
    buildStart() {
      for (const name of entries.keys()) this.emitFile({ type: "chunk", id: ENTRY + name, name });
    },
    resolveId(source, importer = "") {
      if (source.startsWith(ENTRY)) return source;
      const file = join(dirname(importer), source);
      const part = partOfFile.get(file);
      return part === undefined || part === partOfFile.get(importer) ? null : STUB + relative(ROOT, file);
    },
    async load(id) {
      if (id.startsWith(ENTRY)) return entries.get(id.slice(ENTRY.length));
      if (!id.startsWith(STUB)) return null;
      const file = join(ROOT, id.slice(STUB.length));
      return { code: await stubOf(file, partOfFile.get(file) ?? ""), moduleSideEffects: false };
    },
  };
}

/** Forwards a module's functions and the members of its plain objects, and copies its numbers and strings. Importing anything else from it fails the build. */
async function stubOf(file: string, part: string): Promise<string> {
  const exported = (await import(pathToFileURL(file).href)) as Record<string, unknown>;
  const lines = [`import { loadPart } from ${JSON.stringify(join(ROOT, "src/runtime/simulation/parts.ts"))};`];
  for (const [name, value] of Object.entries(exported)) {
    const target = `loadPart("${part}").${name}`;
    if (typeof value === "function" && !String(value).startsWith("class"))
      lines.push(`export const ${name} = (...args) => ${target}(...args);`);
    if (typeof value === "string") lines.push(`export const ${name} = ${JSON.stringify(value)};`);
    if (typeof value === "number") lines.push(`export const ${name} = ${value};`);
    if (isPlainObject(value)) {
      const getters = Object.keys(value).map((key) => `get "${key}"() { return ${target}["${key}"]; }`);
      lines.push(`export const ${name} = { ${getters.join(", ")} };`);
    }
  }
  return lines.join("\n");
}

function isPlainObject(value: unknown): value is object {
  return value instanceof Object && Object.getPrototypeOf(value) === Object.prototype;
}
