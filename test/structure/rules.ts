// The rules of docs/contributing/architecture.md and style.md, each as a function from the files to its violations.
import { posix } from "node:path";
import { exportsOfKinds, isInCore, knowledgeOfKinds } from "./core-boundary.ts";
import { DIRECTORY_LAYERS, findLayer } from "./directory-layers.ts";
import { LAYERS, mayImport, moduleOf } from "./layers.ts";
import { codeOf, importsOf, isCode, isTest, type SourceFile } from "./tree.ts";

export type Rule = (files: readonly SourceFile[]) => readonly string[];

/** Packages from outside that may be imported, each in one file. */
const wrapped: Readonly<Record<string, string>> = {
  re2js: "engine/foundations/formats/regexp/re2.ts",
  "@noble/hashes/hmac.js": "engine/foundations/formats/encoding/sha256.ts",
  "@noble/hashes/legacy.js": "engine/foundations/formats/encoding/htpasswd.ts",
  "@noble/hashes/sha2.js": "engine/foundations/formats/encoding/sha256.ts",
  "@noble/hashes/utils.js": "engine/foundations/formats/encoding/sha256.ts",
  fflate: "engine/foundations/formats/gzip.ts",
  yaml: "engine/foundations/posix/yq/nodes.ts",
  acorn: "engine/foundations/javascript/typescript-syntax.ts",
  "@sveltejs/acorn-typescript": "engine/foundations/javascript/typescript-syntax.ts",
  "@prometheus-io/lezer-promql": "engine/addons/prometheus/promql/grammar.ts",
  "@marcbachmann/cel-js": "engine/control-plane/apiserver/cel/expression.ts",
};

function sources(files: readonly SourceFile[]): readonly SourceFile[] {
  return files.filter((file) => isCode(file) && !isTest(file));
}

/** A module of the engine imports only the layers below it. */
export const importDown: Rule = (files) =>
  sources(files).flatMap((file) => {
    const from = moduleOf(file.path);
    if (from === undefined) return [];
    if (from !== "cluster" && LAYERS[from] === undefined)
      return [`${file.path}: engine/${from} is not in the table of layers`];
    return importsOf(file)
      .filter((one) => one.isRelative)
      .flatMap((one) => {
        const to = moduleOf(one.to);
        if (to !== undefined && mayImport(from, to)) return [];
        return [`${file.path}: ${from} may not import ${to ?? one.to}`];
      });
  });

/** So does a directory of `labs` or `src`. Imports that leave the package are the next rule's subject. */
export const followLayers: Rule = (files) =>
  sources(files).flatMap((file) => {
    const [home] = /^(?:src|labs)\/(?!index\.ts|public\.ts)/.exec(file.path) ?? [];
    if (home === undefined) return [];
    const from = findLayer(file.path);
    if (from === undefined) return [`${file.path}: its directory is not in test/structure/directory-layers.ts`];
    return importsOf(file)
      .filter(({ to }) => to.startsWith(home) && !isTableOfCalls(file, to))
      .map(({ to }) => findLayer(to) ?? to)
      .filter((to) => to !== from && !DIRECTORY_LAYERS[from]?.includes(to))
      .map((to) => `${file.path}: ${from} may not import ${to}`);
  });

/** The types of the page's calls follow from the worker's handlers. That is the only import that goes up, and it loads no code. */
function isTableOfCalls({ path, text }: SourceFile, to: string): boolean {
  const isOnlyType = !/^import (?!type ).*\/handlers\.ts"/m.test(text);
  return path === "src/runtime/client/engine-worker.ts" && to === "src/worker/handlers.ts" && isOnlyType;
}

/** The grader, the runtime and the level code know no drill, shop, exam or incident. */
export const coreKnowsNoKind: Rule = (files) => {
  const kindExports = exportsOfKinds(files);
  return sources(files)
    .filter(isInCore)
    .flatMap((file) => knowledgeOfKinds(file, kindExports).map((found) => `${file.path}: the core ${found}`));
};

/** The logic of a move must run without a page, as it does in the tests. */
export const noReactInModel: Rule = (files) =>
  sources(files)
    .filter(({ path }) => /^src\/features\/lab\/(?:model|reply)\//.test(path))
    .filter((file) => importsOf(file).some(({ to }) => /^(?:react|@docusaurus)|\.tsx$|\/use-[\w-]+\.ts$/.test(to)))
    .map(({ path }) => `${path}: hooks and components belong in the later directories of src/features/lab`);

/** The engine imports nothing but its wrapped packages, labs only the engine and their own files as data, src only the two packages' entry points. */
export const stayInPackage: Rule = (files) =>
  sources(files).flatMap((file) => {
    const home = file.path.split("/")[0] ?? "";
    return importsOf(file)
      .filter((one) => (one.isRelative ? leaves(file.path, home, one.to) : !mayUse(home, file.path, one.to)))
      .map((one) => `${file.path}: ${home} may not import ${one.to}`);
  });

function leaves(path: string, home: string, to: string): boolean {
  if (path === "labs/files/on-disk.ts" && to.startsWith("src/lab-files/")) return false;
  if (["engine", "labs"].includes(home)) return !to.startsWith(`${home}/`);
  return to.startsWith("engine/") || to.startsWith("labs/");
}

function mayUse(home: string, path: string, to: string): boolean {
  if (home === "engine") return wrapped[to] === path;
  // Every page and the site's configuration use this entry point, which loads nothing of the simulation.
  if (to === "@workbook/engine/text-catalog") return true;
  if (home === "labs") return to === "@workbook/engine" || to === "@workbook/labs/files";
  return entryPoints[to]?.split(" ").includes(path) === true || !/^@workbook\/(engine|labs)\//.test(to);
}

/** The packages' other entry points, and the files that may import each. They let kubectl and the tests load only what they need. */
const entryPoints: Readonly<Record<string, string>> = {
  "@workbook/labs/files": "src/cli/input/generated-labs.ts src/runtime/simulation/labs/generated-labs.ts",
  "@workbook/labs/format": "src/lab-files/chapters.ts",
  "@workbook/labs/complete-line": "src/cli/input/split-script.ts",
  "@workbook/labs/generated-ids": "src/runtime/protocol/moment.ts",
  "@workbook/engine/fault-fields": "src/runtime/protocol/input-shape.ts",
  "@workbook/engine/edit-distance": "src/cli/input/closest-match.ts",
  "@workbook/engine/go-regexp": "src/cli/kubectl/http-proxy.ts",
  "@workbook/engine/kubectl": "src/cli/kubectl/run-kubectl.ts",
  "@workbook/engine/manuals": "src/cli/kubectl/manuals.ts",
};

/** The command line and the console work without the page. They may import the drawings' data, and of the features only texts and the year's story. */
export const stayOffThePage: Rule = (files) =>
  sources(files)
    .filter(({ path }) => /^src\/(cli|runtime\/console)\//.test(path))
    .flatMap((file) =>
      importsOf(file)
        .filter(({ to }) =>
          /^src\/(?:pages|runtime\/client|pictures(?!\/(?:drawings|text|worker)\/.*\.(?:ts|json)$)|theme|ui|workbench|worker|features(?!\/\w+\/(?:story|text)))\//.test(
            to,
          ),
        )
        .filter(({ to }) => !(/^src\/cli\/(?:play|console)\//.test(file.path) && REPLY_LOGIC.test(to)))
        // A level's child process is the terminal's worker.
        .filter(
          ({ to }) => !(file.path.startsWith("src/cli/threads/level/") && to === "src/workbench/worker/evaluate.ts"),
        )
        .map(({ to }) => `${file.path}: the command line may not import ${to}`),
    );

/** A level that is played in a terminal gets the page's replies. `noReactInModel` keeps their logic free of the page. */
const REPLY_LOGIC =
  /^src\/(?:features\/lab\/(?:model|reply)\/|workbench\/findings\/findings\.ts|ui\/(?:contents\/(?:series-answer|subjects)|literal-text)\.ts)/;

/** Everything in `src` may import the catalogs, so an import in the other direction would close a cycle between directories. */
export const catalogsImportNothing: Rule = (files) =>
  sources(files)
    .filter(({ path }) => path.startsWith("src/text/"))
    .flatMap((file) =>
      importsOf(file)
        .filter(({ to, isRelative }) => isRelative && !to.startsWith("src/text/"))
        .map(({ to }) => `${file.path}: a catalog may not import ${to}`),
    );

/** A drawing is a directory of `src/pictures/drawings` with a reader and a README. Its component never loads a reader, and so the engine. */
export const drawingsStayHome: Rule = (files) => {
  const paths = new Set(files.map(({ path }) => path));
  const homes = new Set(
    [...paths].flatMap(
      (path) => /^src\/pictures\/drawings\/(?!kit\/|reading\/|sketch\/)[^/]+\/[^/]+\//.exec(path) ?? [],
    ),
  );
  const missing = [...homes]
    .flatMap((home) => [`${home}reader.ts`, `${home}README.md`])
    .filter((path) => !paths.has(path));
  const strays = sources(files).filter(
    ({ path, text }) =>
      /^src\/(?!pictures\/drawings\/)/.test(path) && /\b(?:Reader<"|PictureResult<|DrawingProps<)/.test(text),
  );
  const mixed = sources(files).filter(
    ({ path, text }) =>
      /^src\/pictures\/drawings\/.*\.tsx$/.test(path) && /^import (?!type )[^;]*\/reader\.ts"/m.test(text),
  );
  return [
    ...missing.map((path) => `${path}: is missing`),
    ...strays.map(({ path }) => `${path}: a drawing belongs in src/pictures/drawings`),
    ...mixed.map(({ path }) => `${path}: a component may import only types from a reader`),
  ];
};

/** The drawings, the incidents, the drill and the year take these shapes from the kit, which has each once. */
export const oneKit: Rule = (files) => {
  const homes = {
    Pod: "shapes/shapes.tsx",
    Request: "shapes/shapes.tsx",
    NodeTray: "cluster/node-tray.tsx",
    Cable: "shapes/strokes.tsx",
    Text: "shapes/text.tsx",
    fit: "layout/fit.ts",
    wrap: "layout/fit.ts",
  };
  return sources(files)
    .filter(({ path }) => /^src\/(?:pictures\/drawings|features\/(?:drill|incident|project\/year))\//.test(path))
    .flatMap(({ path, text }) =>
      Object.entries(homes)
        .filter(([name, home]) => path !== `src/pictures/drawings/kit/${home}` && text.includes(`function ${name}(`))
        .map(([name, home]) => `${path}: take ${name} from src/pictures/drawings/kit/${home}`),
    );
};

/** From the bottom up. */
const KIT_DIRECTORIES = ["layout", "shapes", "controls", "cluster", "canvas"];

/** Each file of the kit is in one of its directories, and imports only from that and the ones below it. */
export const kitImportsDown: Rule = (files) => {
  const kit = "src/pictures/drawings/kit/";
  const rankOf = (path: string): number => KIT_DIRECTORIES.findIndex((name) => path.startsWith(`${kit}${name}/`));
  return sources(files)
    .filter(({ path }) => path.startsWith(kit))
    .flatMap((file) =>
      rankOf(file.path) < 0
        ? [`${file.path}: belongs in one of ${KIT_DIRECTORIES.join(", ")}`]
        : importsOf(file)
            .filter(({ to }) => rankOf(to) > rankOf(file.path))
            .map(({ to }) => `${file.path}: may not import ${to}`),
    );
};

/** Directories whose members never import each other. */
const families =
  /^(labs\/chapters|engine\/control-plane\/controllers|engine\/node\/applications\/images|(?:engine\/.*)\/plugins|engine\/control-plane\/apiserver\/admission)\/([^/]+)\//;

/** The directory that all members of a family may import. */
const LIBRARY = "library";

/** A chapter, controller or plugin never imports a sibling. */
export const keepApart: Rule = (files) =>
  sources(files).flatMap((file) => {
    const [, family, member] = families.exec(file.path) ?? [];
    if (family === undefined) return [];
    return importsOf(file).flatMap((one) => {
      const [, otherFamily, other] = families.exec(one.to) ?? [];
      return otherFamily === family && other !== member && other !== LIBRARY
        ? [`${file.path}: ${member} may not import its sibling ${other}`]
        : [];
    });
  });

/** Every controller and plugin is listed in its index. Chapters and labs are found by their directories. */
export const register: Rule = (files) => {
  const members = new Set(
    sources(files).flatMap(({ path }) => {
      const [, family, member] = families.exec(path) ?? [];
      return family === undefined || family === "labs/chapters" || member === LIBRARY
        ? []
        : [`${family}/index.ts ${member}`];
    }),
  );
  return [...members].flatMap((pair) => {
    const [index = "", member = ""] = pair.split(" ");
    const text = files.find((file) => file.path === index)?.text ?? "";
    return text.includes(`"./${member}/`) ? [] : [`${index}: ${member} is not listed`];
  });
};

/** A file has at most 600 lines. */
export const staySmall: Rule = (files) =>
  sources(files).flatMap(({ path, text }) => {
    const lines = text.split("\n").length - 1;
    return lines > 600 ? [`${path}: ${lines} lines, the limit is 600`] : [];
  });

const impure: readonly (readonly [RegExp, string])[] = [
  [/\bDate\b/, "Date: time is virtual"],
  [/\b(setTimeout|setInterval|queueMicrotask|requestAnimationFrame|performance)\b/, "timers: send a wake effect"],
  [
    /\bMath\.(?!imul\b|clz32\b|min\b|max\b|abs\b|floor\b|ceil\b|trunc\b|sign\b)\w+/,
    "Math beyond the allowed functions",
  ],
  [/\b(localeCompare|toLocale\w+|Intl)\b/, "locale: depends on the machine"],
  // Generators are allowed as scripts (engine/api-client/conversation.ts); they are never part of a state.
  [/\b(async|await|Promise)\b/, "promises: the engine is synchronous"],
  [/\bconsole\b/, "console: write to the trace"],
  [/^(?:export\s+)?(let|var)\b/m, "module state"],
  [/^(?:export\s+)?(?:abstract\s+)?class\b(?! InvariantError\b)/m, "classes: data is plain"],
  [/\bstructuredClone\b/, "deep clones: share structure"],
];

/** The engine and the labs have no clock, randomness, locale, promise, I/O or state of their own. */
export const stayPure: Rule = (files) =>
  sources(files)
    .filter(({ path }) => /^(engine|labs)\//.test(path))
    .flatMap((file) => violations(file, impure));

/** NodeInfo, PodInfo and RequestInfo are upstream words (scheduler framework, apiserver request). */
const bannedPatterns: readonly (readonly [RegExp, string])[] = [
  [/:\s*any\b|\bas any\b|<any>/, "any: use unknown and parse"],
  [/^\s*(?:export\s+)?(?:const\s+)?enum\s+\w+\s*\{/m, "enums are not erasable"],
  [/^\s*(?:export\s+)?namespace\s+\w+\s*\{/m, "namespaces are not erasable"],
  [
    /\b(?:interface|type|class)\s+(?!NodeInfo\b|PodInfo\b|RequestInfo\b|I18n)(?:\w+(?:Manager|Helper|Util|Impl|Base|Like|Data|Info)|I[A-Z][a-z]\w+)\b(?=\s*[<={]|\s+extends)/,
    "a name that says nothing",
  ],
];

/** Words and shapes that the style guide bans everywhere. */
export const banned: Rule = (files) =>
  files
    .filter(isCode)
    .flatMap((file) => [
      ...violations(file, bannedPatterns),
      ...(/\b(TODO|FIXME|XXX|HACK)\b/.test(file.text.replace(/\\b.*/g, ""))
        ? [`${file.path}: a note about unfinished work`]
        : []),
      ...(/(^|\/)(utils?|helpers?|common|shared)(\/|\.|$)/.test(file.path)
        ? [`${file.path}: name the module after its job`]
        : []),
      ...(/^test|\.test\./.test(file.path) && /\b(it|test|describe)\.(skip|only|todo)\b/.test(codeOf(file))
        ? [`${file.path}: a skipped or focused test`]
        : []),
    ]);

function violations(file: SourceFile, words: readonly (readonly [RegExp, string])[]): readonly string[] {
  const code = codeOf(file);
  return words.flatMap(([pattern, why]) => {
    const found = pattern.exec(code);
    if (found === null) return [];
    const line = code.slice(0, found.index).split("\n").length + (found[0].startsWith("\n") ? 1 : 0);
    return [`${file.path}:${line}: ${found[0].trim()} (${why})`];
  });
}

/** Only a package's entry point re-exports. */
export const noBarrels: Rule = (files) =>
  sources(files).flatMap((file) => {
    const entryFiles = ["engine/index.ts", "engine/public.ts", "labs/index.ts", "labs/public.ts"];
    const found =
      !entryFiles.includes(file.path) && /^export\s+(?:type\s+)?(?:\*|\{[^}]*\})[^;"]*\bfrom\b/m.test(codeOf(file));
    return found ? [`${file.path}: re-exports belong in a package's index.ts only`] : [];
  });

/** No file reaches itself through its imports, types included. */
export const noCycles: Rule = (files) => {
  const graph = new Map(sources(files).map((file) => [file.path, importsOf(file).map((one) => one.to)]));
  const done = new Set<string>();
  const found: string[] = [];
  const visit = (path: string, trail: readonly string[]): void => {
    const start = trail.indexOf(path);
    if (start >= 0) found.push([...trail.slice(start), path].join(" → "));
    if (start >= 0 || done.has(path)) return;
    for (const to of graph.get(path) ?? []) visit(to, [...trail, path]);
    done.add(path);
  };
  for (const path of graph.keys()) visit(path, []);
  return found;
};

/** A chapter has one title: a line that starts with one `#`, outside code. */
export const oneTitle: Rule = (files) =>
  files
    .filter(({ path }) => /^docs\/book\/.*\.mdx$/.test(path))
    .flatMap(({ path, text }) => {
      const titles = text.replace(/^```[\s\S]*?^```/gm, "").match(/^# /gm) ?? [];
      return titles.length === 1 ? [] : [`${path}: ${titles.length} titles, a chapter has one`];
    });

/** Each module's tsconfig.json references exactly the layers below it. */
export const referenceLayers: Rule = (files) => {
  const modules = [...new Set(files.flatMap(({ path }) => moduleOf(path) ?? []))];
  return modules.flatMap((module) => {
    const config = files.find(({ path }) => path === `engine/${module}/tsconfig.json`);
    if (config === undefined) return [`engine/${module}: no tsconfig.json`];
    const expected = modules.filter((other) => other !== module && mayImport(module, other)).toSorted();
    const found = [...config.text.matchAll(/"path": "(.+?)"/g)]
      .map(([, path = ""]) => posix.join(module, path))
      .toSorted();
    return expected.join() === found.join()
      ? []
      : [`${config.path}: references ${found.join()}, the table says ${expected.join()}`];
  });
};

const COMMAND_TEXT_IN_CEL = /\w\.\??line\b|\[["']line["']\]/;
const COMMAND_TEXT_IN_CODE =
  /\bRanLine\b|\binputsOf\b|submission(?:\.|: \{[^}]*)commands\b|\bcommands\b[^{}]*\} = (?:\w+\.)?submission\b/;

/** A command that writes a file directly would leave half of it on a full disk. */
export const writeWholeFiles: Rule = (files) =>
  sources(files)
    .filter(({ path }) => path.startsWith("src/cli/"))
    .filter(({ text }) => /\b(?:(?:write|append)File|createWriteStream)\w*[^;]*from "node:fs/.test(text))
    .map(({ path }) => `${path}: write files with src/cli/output/write-whole.ts`);

/** Teachers' labs may still read a command's `line` in CEL, so the grader cannot withhold it. */
export const noCommandText: Rule = (files) =>
  files
    .filter(
      (file) =>
        /^labs\/(?:chapters|checks|kinds\/incidents|kinds\/exams\/templates|authoring(?=\/node-loss))\//.test(
          file.path,
        ) && !isTest(file),
    )
    .filter(({ path, text }) => (path.endsWith(".yaml") ? COMMAND_TEXT_IN_CEL : COMMAND_TEXT_IN_CODE).test(text))
    .map(({ path }) => `${path}: judge the state, the trace or the requests, not the text of commands`);

const CONTINUES_WORLD =
  /import \{[^}]*\b(?:advance|advanceWhen|exec|inject|open|sendHttp|writeFile)\b[^}]*\} from "@workbook\/engine"/;

/** A replay would silently lack the steps that a check takes with the engine's own functions. */
export const logCheckSteps: Rule = (files) =>
  sources(files)
    .filter(
      ({ path }) =>
        /^labs\/(?:chapters|checks|authoring)\//.test(path) && !/(?:experiments|unrecorded)\.ts$/.test(path),
    )
    .filter(({ text }) => CONTINUES_WORLD.test(text))
    .map(({ path }) => `${path}: continue a world with fork.ts or unrecorded.ts`);

/** These wait for real servers and terminals. */
const WAITS_IN_REAL_TIME =
  /^src\/cli\/(?:serve\/|kubectl\/real-server|commands\/shell)|^test\/(?:tea-shop\/(?:real-shop|comparison)|scenarios\/images\/redis-replication|parity\/side-by-side)/;

/** A busy machine can exceed any limit that is close to a test's usual time. */
export const noTimeLimits: Rule = (files) =>
  files
    .filter(({ path }) => /\.test\.tsx?$/.test(path) && !WAITS_IN_REAL_TIME.test(path))
    .filter((file) => /\{ timeout: [1-9][\d_]* \}[,;]|(?:test|hook)Timeout|^\}, \d+_000\);/m.test(codeOf(file)))
    .map(({ path }) => `${path}: a deterministic test needs no time limit`);
