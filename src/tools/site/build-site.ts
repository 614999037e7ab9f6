// The program that build.ts runs. For each language it bundles, simulates in reading order, and renders the pages last, because they show the results.
// `npm start` serves a language as soon as it is bundled, and exchanges the messages of unfinished-site.ts with this program.
// Its argument, which only `npm start` gives, is the directory of the reader's language. That one is finished before another begins,
// unless a browser asks for the other.
import { cpSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { inspect } from "node:util";
import { ROOT } from "../../lab-files/chapters.ts";
import { addPreviewTags } from "../generators/preview-tags.ts";
import { openSimulationQueue, THREADS_MAX, uncached } from "../site-data/simulation-threads.ts";
import { prepareSiteData, type LocalizedSite } from "../site-data/site-data.ts";
import { makeDataWriter } from "./data-writer.ts";
import { bundleClient, bundleRenderer, loadLanguage, renderPages } from "./docusaurus-steps.ts";
import { emptyPage } from "./empty-page.ts";
import { finishLanguage, shareAssets, writeServiceWorker } from "./finish-site.ts";
import { buildInOrder, type BundledLanguage } from "./language-order.ts";
import { addLabPreloads } from "./lab-preloads.ts";
import { siteLanguages } from "./site-languages.ts";
import { siteOutput } from "./site-output.ts";
import type { BuildMessage, BuildRequest } from "./unfinished-site.ts";

const BUILD = siteOutput(ROOT);

const queue = openSimulationQueue();
const writer = makeDataWriter(BUILD, queue);

const readersDirectory = process.argv.at(2);
/** For the directory of each language, whether a reader has asked for a page in it. */
const wanted = new Map<string, PromiseWithResolvers<void>>();

process.on("message", (request: BuildRequest) => {
  if (request.kind === "language") wantedIn(request.directory).resolve();
  else void writer.request(request.path).then(() => send({ kind: "answered", path: request.path }));
});
// Without its parent, a build would go on unnoticed, and overwrite the files of the next one.
process.on("disconnect", () => process.exit(1));
process.on("unhandledRejection", fail);
buildSite().then(() => process.exit(0), fail);

async function buildSite(): Promise<void> {
  const languages = siteLanguages();
  // The parent may have ended while the imports were loading, which only a failed message reveals in time.
  await send({ kind: "started" });
  rmSync(BUILD, { recursive: true, force: true });
  prepareSiteData(ROOT, queue);
  // Only the bundle of the language at the top has these files, but every language needs them.
  cpSync(join(ROOT, "static"), BUILD, { recursive: true });
  const directoryOf = (language: string): string => (language === languages[0] ? "" : language);
  const first = languages.find((language) => directoryOf(language) === readersDirectory) ?? languages[0];
  await buildInOrder([...new Set([first, ...languages])], {
    bundle: bundleLanguage,
    // Without a reader only the end counts, which comes soonest if bundles and simulations overlap.
    whenWanted: async (language) =>
      readersDirectory === undefined ? undefined : wantedIn(directoryOf(language)).promise,
  });
  writeServiceWorker(ROOT, BUILD, languages);
  addPreviewTags(BUILD);
}

function wantedIn(directory: string): PromiseWithResolvers<void> {
  const known = wanted.get(directory) ?? Promise.withResolvers<void>();
  wanted.set(directory, known);
  return known;
}

async function bundleLanguage(language: string): Promise<BundledLanguage> {
  // The bundler needs a core too.
  queue.allowThreads(THREADS_MAX - 1);
  const props = await loadLanguage(language, BUILD);
  const { fetched } = props.plugins.find(({ name }) => name === "workbook")!.content as LocalizedSite;
  // Only the first chapter is simulated beside the first bundle, which a reader is waiting for.
  const opening = fetched.files.filter(({ page }) => page === fetched.files[0]?.page);
  void queue.add(uncached(opening.flatMap(({ simulations }) => simulations)), "normal");
  console.log(`Bundling the pages (${language}) …`);
  const client = await bundleClient(props);
  shareAssets(props.outDir, BUILD);
  const assets = [...client.assets, ...fetched.files.map(({ path }) => path)].map((path) => join(BUILD, path));
  const directory = relative(BUILD, props.outDir);
  const written = writer.add(fetched.files);
  await send({ kind: "bundled", directory, page: emptyPage(props, client.entries) });
  const renderer = await bundleRenderer(props);
  // So does a reader's browser.
  if (readersDirectory === undefined) queue.allowThreads(THREADS_MAX);
  const finish = async (): Promise<void> => {
    // All simulations have run, and rendering needs the memory of their threads.
    queue.close();
    console.log(`Rendering the pages (${language}) …`);
    await renderPages(props, renderer);
    addLabPreloads(props.outDir, props.i18n.localeConfigs[props.i18n.defaultLocale]?.baseUrl ?? "/", client, fetched);
    finishLanguage({ ...props, assets }, language, props.i18n.locales);
    await send({ kind: "finished", directory });
  };
  return { written, finish };
}

function send(message: BuildMessage): Promise<void> {
  return new Promise((resolve, reject) => {
    if (process.send === undefined) resolve();
    else process.send(message, (error: Error | null) => (error === null ? resolve() : reject(error)));
  });
}

/** Docusaurus nests the cause of an error deeply. */
function fail(error: unknown): void {
  process.stderr.write(`${inspect(error, { depth: Infinity })}\n`, () => process.exit(1));
}
