// Builds a page of `npm run pictures` from the site's components, without the site.
import { misconceptions, type Words } from "@workbook/labs";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Plugin, rolldown } from "rolldown";
import { parse } from "yaml";
import { ROOT } from "../../src/lab-files/chapters.ts";

export const DIRECTORY: string = join(ROOT, "test-results/pictures");

const STYLES = {
  page: ["src/css/theme.css", "src/css/names.css"],
  "failure-page": ["node_modules/infima/dist/css/default/default.css", "src/css/theme.css", "src/css/lab.css"],
};

/** Returns the page's address. */
export async function writePage(entry: keyof typeof STYLES, words: Words): Promise<string> {
  const { language } = words;
  const styles = STYLES[entry].map((path) => readFileSync(join(ROOT, path), "utf8"));
  const collectStyles = (path: string) => {
    styles.push(readFileSync(path, "utf8"));
    return { code: "", moduleType: "js" };
  };
  const bundle = await rolldown({
    input: join(import.meta.dirname, `photograph-${entry}.tsx`),
    logLevel: "silent",
    tsconfig: false,
    transform: { jsx: "react-jsx", define: { "process.env.NODE_ENV": '"production"' } },
    plugins: [
      { name: "styles", load: { filter: { id: /\.css$/ }, handler: collectStyles } },
      { name: "catalogs", load: { filter: { id: /\.json$/ }, handler: (path) => translatedCatalog(path, language) } },
      siteModules(words),
    ],
  });
  mkdirSync(DIRECTORY, { recursive: true });
  await bundle.write({ file: join(DIRECTORY, `${entry}.${language}.js`), format: "iife", codeSplitting: false });
  // The site sets the dark theme on the whole page, and this page on single boxes.
  const css = styles
    .join("\n")
    .replaceAll(/(?:html|:root)(\[data-theme="dark"\])/g, "$1")
    .replaceAll("./fonts/", `${pathToFileURL(join(ROOT, "src/css/fonts")).href}/`);
  const body = `<body style="font: 13px Inter; background: #ddd"><script src="${entry}.${language}.js"></script>`;
  const file = join(DIRECTORY, `${entry}.${language}.html`);
  writeFileSync(file, `<!doctype html><html lang="${language}"><meta charset="utf-8"><style>${css}</style>${body}`);
  return pathToFileURL(file).href;
}

/** Stands in for the modules that only a build of the site has. */
function siteModules(words: Words): Plugin {
  const data = {
    "misconceptions.json": words.misconceptions,
    "models.json": misconceptions.filter(({ asIf }) => asIf !== undefined).map(({ id }) => id),
    "worker-address.json": {},
    "data-address.json": {},
  };
  const modules = new Map<string, string>([
    ["@docusaurus/Link", 'export default "a"'],
    ["@docusaurus/router", "export const useLocation = () => location"],
    ["@docusaurus/useBaseUrl", "export default (path) => path"],
  ]);
  for (const [name, value] of Object.entries(data))
    modules.set(`@generated/workbook/default/${name}`, JSON.stringify(value));
  const filter = { id: /^@(docusaurus|generated)\// };
  return {
    name: "site",
    resolveId: { filter, handler: (id) => id },
    load: { filter, handler: (id) => modules.get(id) },
  };
}

function translatedCatalog(path: string, language: string): string | undefined {
  const name = /src\/(?:[\w/]+\/)?text\/en\/([\w-]+)\.json$/.exec(path)?.[1];
  const file = join(ROOT, `i18n/${language}/site/${name}.yaml`);
  if (name === undefined || !existsSync(file)) return undefined;
  const units = parse(readFileSync(file, "utf8")) as Record<string, { readonly text?: string }>;
  const english = Object.entries(JSON.parse(readFileSync(path, "utf8")) as object);
  return JSON.stringify(
    Object.fromEntries(english.map(([id, text]: [string, unknown]) => [id, units[id]?.text ?? text])),
  );
}
